internal import Foundation

/// Turns a node's server-sent events into the values of complete revisions.
struct EventReader: BodyReader {
    struct Revision: Equatable, Sendable {
        let number: UInt64
        let epoch: String
        let values: Values
    }

    private struct Message: Decodable {
        let revision: UInt64
        let snapshot: Bool
        let partial: Bool
        let flags: [Evaluation]
    }

    private(set) var output: Revision?
    private var values = Values()
    private var line = Data()
    private var data = Data()
    private var epoch = ""
    private var hasValues = false

    mutating func read(_ chunk: Data) throws(AppFlagsError) {
        var rest = chunk
        while true {
            let end = rest.firstIndex(of: UInt8(ascii: "\n"))
            self.line.append(rest[..<(end ?? rest.endIndex)])
            guard self.line.count + self.data.count <= Limits.messageBytesMax else {
                throw .tooLarge
            }
            guard let end else { return }
            try self.endLine()
            rest = rest[(end + 1)...]
        }
    }

    func finish() throws(AppFlagsError) { throw .closed }

    private mutating func endLine() throws(AppFlagsError) {
        defer { self.line = Data() }
        if self.line.last == UInt8(ascii: "\r") { self.line.removeLast() }
        if self.line.isEmpty {
            try self.endEvent()
        } else if let name = self.field("event:") {
            self.hasValues = name.elementsEqual("values".utf8)
        } else if let id = self.field("id:") {
            self.epoch = String(decoding: id.drop { $0 != UInt8(ascii: "-") }, as: UTF8.self)
        } else if let data = self.field("data:") {
            self.data.append(data)
            self.data.append(UInt8(ascii: "\n"))
        }
    }

    private func field(_ name: String) -> Data? {
        guard self.line.starts(with: name.utf8) else { return nil }
        return self.line.dropFirst(name.utf8.count).drop { $0 == UInt8(ascii: " ") }
    }

    private mutating func endEvent() throws(AppFlagsError) {
        defer {
            self.data = Data()
            self.hasValues = false
        }
        guard self.hasValues, !self.data.isEmpty else { return }
        guard let message = try? JSONDecoder().decode(Message.self, from: self.data) else {
            throw .malformed
        }
        if message.snapshot { self.values = Values() }
        try self.values.apply(message.flags)
        guard !message.partial else { return }
        self.output = Revision(number: message.revision, epoch: self.epoch, values: self.values)
    }
}
