internal import BanderaSDKProtocol
internal import BanderaWire
internal import Flags

/// The last ruleset that a client received, or its last values for several contexts, as the bytes of a file.
///
/// Header: 8 bytes of magic, format version (u32), checksum of the rest (u32); then the
/// environment's name and a part for each ruleset or context. A part is the watch's request, and snapshot
/// messages or values as on the wire. Everything comes after its length (u32), all big-endian. Version 2 has
/// one part without its length, and is written when one is enough, so that released clients can read it.
/// Version 1 has no request and only rules. A file that is cut short, damaged, of another environment or of a
/// newer format is refused: no flags are better than wrong ones.
package enum LastKnownGood {
    private static let magic = Array("BANDERAL".utf8)
    private static let version: UInt32 = 3
    private static let headerByteCount = 16
    /// Flags, segments or values of one message: small enough for every bound of the protocol.
    private static let itemsPerPart = 256

    /// The file's bytes for `sources`, which are of one environment and not none.
    ///
    /// - Parameter epoch: that of the ruleset's revision; 0 if no watch may continue from it.
    package static func encode(_ sources: [FlagSource], epoch: UInt64 = 0) -> [UInt8] {
        var body: [UInt8] = []
        if let first = sources.first {
            self.append(Array(first.environment.description.utf8), to: &body)
        }
        let isOne = sources.count == 1
        for source in sources {
            let part = self.part(source, epoch: epoch)
            if isOne { body += part } else { self.append(part, to: &body) }
        }
        var bytes = self.magic
        self.append(isOne ? 2 : self.version, to: &bytes)
        self.append(self.checksum(body[...]), to: &bytes)
        return bytes + body
    }

    private static func part(_ source: FlagSource, epoch: UInt64) -> [UInt8] {
        var part: [UInt8] = []
        let events: [WatchEvent]
        switch source {
        case .rules(let ruleset):
            var request = WatchRequest(environment: ruleset.environment)
            if epoch != 0 { (request.epoch, request.level) = (epoch, EvaluationLevel.newest) }
            self.append(request.encode(), to: &part)
            events = self.parts(ruleset).map { .snapshot($0) }
        case .values(let values):
            let request = WatchRequest(environment: values.environment, context: values.context)
            self.append(request.encode(), to: &part)
            events = self.parts(values).map { .values($0) }
        }
        for event in events { self.append(event.encode(), to: &part) }
        return part
    }

    private static func parts(_ ruleset: Ruleset) -> [WatchEvent.Snapshot] {
        let flags = self.portions(ruleset.flags)
        let segments = self.portions(ruleset.segments)
        let count = max(1, flags.count + segments.count)
        return (0..<count).map { index in
            WatchEvent.Snapshot(
                revision: ruleset.revision,
                flags: index < flags.count ? flags[index] : [],
                segments: index < flags.count || segments.isEmpty
                    ? [] : segments[index - flags.count],
                isFirst: index == 0,
                isLast: index == count - 1
            )
        }
    }

    private static func parts(_ values: EvaluatedValues) -> [WatchEvent.Values] {
        let portions = self.portions(values.all)
        let count = max(1, portions.count)
        return (0..<count).map { index in
            WatchEvent.Values(
                revision: values.revision,
                values: portions.isEmpty ? [] : portions[index],
                isSnapshot: index == 0,
                isPartial: index < count - 1
            )
        }
    }

    private static func portions<Item>(_ items: [Item]) -> [[Item]] {
        stride(from: 0, to: items.count, by: self.itemsPerPart).map { start in
            Array(items[start..<min(start + self.itemsPerPart, items.count)])
        }
    }

    /// What is in a file's bytes; throws ``BanderaError`` saying what is wrong with them.
    package static func decode(
        _ bytes: [UInt8],
        environment: EnvironmentID
    ) throws(BanderaError) -> [FlagSource] {
        guard bytes.count >= self.headerByteCount, bytes.starts(with: self.magic) else {
            throw self.refused("it is not a last-known-good file")
        }
        let version = self.number(bytes, at: 8)
        guard (1...self.version).contains(version) else {
            throw self.refused("this version does not support its format")
        }
        let body = bytes[self.headerByteCount...]
        guard self.number(bytes, at: 12) == self.checksum(body) else {
            throw self.refused("its checksum is wrong")
        }
        var position = self.headerByteCount
        let name = try self.record(bytes, at: &position)
        guard name.elementsEqual(environment.description.utf8) else {
            throw self.refused("it belongs to environment \(String(decoding: name, as: UTF8.self))")
        }
        if version < 3 {
            let rest = Array(bytes[position...])
            return [try self.source(rest, environment, hasRequest: version > 1)]
        }
        var sources: [FlagSource] = []
        while position < bytes.count {
            let part = Array(try self.record(bytes, at: &position))
            sources.append(try self.source(part, environment, hasRequest: true))
        }
        return sources
    }

    /// The epoch with which a watch continues from the rules of a valid file; 0 if none may.
    ///
    /// A client of another evaluation level may have dropped parts of the flags.
    static func epoch(of bytes: [UInt8]) -> UInt64 {
        var position = self.headerByteCount
        guard self.number(bytes, at: 8) == 2, (try? self.record(bytes, at: &position)) != nil,
            let record = try? self.record(bytes, at: &position),
            let request = try? WatchRequest.decode(Array(record)),
            request.level == EvaluationLevel.newest
        else { return 0 }
        return request.epoch
    }

    /// Whose flags a file has that begins with `start`; `nil` when it is no such file.
    package static func environment(_ start: [UInt8]) -> String? {
        var position = self.headerByteCount
        guard start.count > position, start.starts(with: self.magic),
            let name = try? self.record(start, at: &position)
        else { return nil }
        return String(decoding: name, as: UTF8.self)
    }

    private static func source(
        _ part: [UInt8],
        _ environment: EnvironmentID,
        hasRequest: Bool
    ) throws(BanderaError) -> FlagSource {
        var position = 0
        var context: EvaluationContext?
        if hasRequest {
            context = try self.read(try self.record(part, at: &position)) {
                (bytes) throws(WireError) in try WatchRequest.decode(bytes)
            }.context
        }
        var receiver = WatchReceiver(environment: environment, context: context)
        while position < part.count {
            let event = try self.read(try self.record(part, at: &position)) {
                (bytes) throws(WireError) in try WatchEvent.decode(bytes)
            }
            if case .broken(let reason) = receiver.received(event) { throw self.refused(reason) }
        }
        guard receiver.hasBasis else { throw self.refused("it is incomplete") }
        return receiver.source
    }

    private static func read<Message>(
        _ record: ArraySlice<UInt8>,
        _ decode: ([UInt8]) throws(WireError) -> Message
    ) throws(BanderaError) -> Message {
        do throws(WireError) {
            return try decode(Array(record))
        } catch {
            throw self.refused("a part of it cannot be read: \(error.message)")
        }
    }

    private static func checksum(_ bytes: ArraySlice<UInt8>) -> UInt32 {
        var hash = Murmur3()
        hash.update(bytes.span)
        return hash.finalized()
    }

    private static func record(
        _ bytes: [UInt8],
        at position: inout Int
    ) throws(BanderaError) -> ArraySlice<UInt8> {
        guard bytes.count - position >= 4 else { throw self.refused("it is cut short") }
        let count = Int(self.number(bytes, at: position))
        let start = position + 4
        guard bytes.count - start >= count else { throw self.refused("it is cut short") }
        position = start + count
        return bytes[start..<position]
    }

    private static func number(_ bytes: [UInt8], at position: Int) -> UInt32 {
        bytes[position..<position + 4].reduce(0) { $0 << 8 | UInt32($1) }
    }

    private static func append(_ number: UInt32, to bytes: inout [UInt8]) {
        for shift in [24, 16, 8, 0] as [UInt32] { bytes.append(UInt8(number >> shift & 0xff)) }
    }

    private static func append(_ record: [UInt8], to bytes: inout [UInt8]) {
        self.append(UInt32(record.count), to: &bytes)
        bytes.append(contentsOf: record)
    }

    private static func refused(_ reason: String) -> BanderaError {
        BanderaError(.invalidConfiguration, "cannot use the last-known-good file: \(reason)")
    }
}
