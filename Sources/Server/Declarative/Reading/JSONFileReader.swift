internal import Flags

/// Reads JSON files with the line of each value.
struct JSONFileReader {
    private let bytes: [UInt8]
    private var position = 0
    private var line = 1
    private var count = 0

    /// The value in a file, whose numbers are typed by people.
    static func read(_ bytes: [UInt8], _ room: inout FileLimits) throws(FlagsError) -> FileNode {
        let bounds = JSONReader.Bounds(
            bytesMax: room.bytes,
            depthMax: FileLimits.depthMax,
            valuesMax: room.values
        )
        // What follows relies on a text that is valid.
        _ = try JSONReader.value(bytes, within: bounds)
        var reader = JSONFileReader(bytes: bytes)
        let root = try reader.node()
        room.bytes -= bytes.count
        room.values -= reader.count
        return root
    }

    private init(bytes: [UInt8]) { self.bytes = bytes }

    private var next: UInt8 { self.bytes[self.position] }

    private mutating func node() throws(FlagsError) -> FileNode {
        self.count += 1
        self.skipSpace()
        let line = self.line
        switch self.next {
        case UInt8(ascii: "{"):
            var members: [FileNode.Member] = []
            while self.hasMore(until: "}") {
                let line = self.line
                let name = try self.string()
                self.skipSpace()
                self.position += 1
                members.append(FileNode.Member(name: name, line: line, node: try self.node()))
            }
            return FileNode(.object(members), line: line)
        case UInt8(ascii: "["):
            var nodes: [FileNode] = []
            while self.hasMore(until: "]") { nodes.append(try self.node()) }
            return FileNode(.list(nodes), line: line)
        case UInt8(ascii: "\""):
            return FileNode(.scalar(.string(try self.string())), line: line)
        default:
            let start = self.position
            while self.position < self.bytes.count, !",]} \t\r\n".utf8.contains(self.next) {
                self.position += 1
            }
            let text = String(decoding: self.bytes[start..<self.position], as: UTF8.self)
            let value = try JSONReader.value(text)
            guard value.kind == .number, Value.isRounded(text) else {
                return FileNode(.scalar(value), written: text, line: line)
            }
            return FileNode(.invalid(Value.roundingRefusal(of: text).english), line: line)
        }
    }

    /// Goes behind the opening bracket or the comma, and behind the closing bracket at the end.
    private mutating func hasMore(until bracket: Unicode.Scalar) -> Bool {
        self.skipSpace()
        if self.next != UInt8(ascii: bracket) {
            self.position += 1
            self.skipSpace()
        }
        guard self.next == UInt8(ascii: bracket) else { return true }
        self.position += 1
        return false
    }

    private mutating func string() throws(FlagsError) -> String {
        let start = self.position
        var hasEscapes = false
        self.position += 1
        while self.next != UInt8(ascii: "\"") {
            if self.next == UInt8(ascii: "\\") {
                hasEscapes = true
                self.position += 1
            }
            self.position += 1
        }
        self.position += 1
        let token = self.bytes[start..<self.position]
        guard hasEscapes, case .string(let text) = try JSONReader.value(Array(token)) else {
            return String(decoding: token.dropFirst().dropLast(), as: UTF8.self)
        }
        return text
    }

    private mutating func skipSpace() {
        while self.position < self.bytes.count, self.next <= 0x20 {
            if self.next == 0x0A { self.line += 1 }
            self.position += 1
        }
    }
}
