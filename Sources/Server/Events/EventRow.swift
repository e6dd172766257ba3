package import BanderaClientProtocol
internal import Flags
internal import SQLite

/// An event on its way to the disk.
package struct EventRow: Sendable {
    /// The event without its metadata.
    package var event: RawEvent
    /// A JSON object.
    let metadata: String
    /// About the bytes that it takes on the disk, with its index.
    package let size: Int

    /// Bounds the texts and the count; metadata beyond its limits is replaced by a note.
    package init(_ event: consuming RawEvent) {
        let given = event.metadata.take()
        event.bound()
        self.metadata =
            switch given {
            case nil, .null?: "{}"
            case let metadata?:
                metadata.storableText ?? #"{"$omitted":"no object, too large or too deep"}"#
            }
        self.size = event.size + self.metadata.utf8.count
        self.event = event
    }

    /// Sets the columns of a node's file from `time_ms` on, and returns the size with the user as it is stored.
    func bind(to insert: Statement, user: String, hash: Int64) -> Int64 {
        let size = Int64(self.size - self.event.user.utf8.count + user.utf8.count)
        insert.bind(self.event.time.milliseconds)
        insert.bind(self.event.name)
        insert.bind(self.event.flag)
        insert.bind(self.event.variation)
        insert.bind(Int64(clamping: self.event.revision.rawValue))
        insert.bind(Int64(clamping: self.event.phase.rawValue))
        insert.bind(user)
        insert.bind(hash)
        insert.bind(self.event.company)
        insert.bind(self.event.plan)
        insert.bind(self.event.role)
        insert.bind(self.event.region)
        insert.bind(Int64(bitPattern: self.event.count))
        insert.bind(self.event.total.sum)
        insert.bind(size)
        insert.bind(self.metadata)
        return size
    }
}

extension Sequence<EventRow> {
    /// The number of events in the rows.
    package var eventCount: UInt64 { self.reduce(0) { $0 &+ $1.event.count } }
}

extension Value {
    /// As `metadataText`, but without NUL, at which the JSON functions of PostgreSQL fail.
    fileprivate var storableText: String? {
        guard let text = self.metadataText else { return nil }
        guard text.utf8.contains(UInt8(ascii: "\\")) else { return text }
        var (bytes, index) = (Array(text.utf8), 0)
        while index < bytes.count {
            if bytes[index...].starts(with: #"\u0000"#.utf8) {
                bytes.replaceSubrange(index + 2..<index + 6, with: "fffd".utf8)
            }
            index += bytes[index] == UInt8(ascii: "\\") ? 2 : 1
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}

extension RawEvent {
    /// The columns that `init(columns:)` reads.
    static let columns = """
        origin, seq, time_ms, name, flag, variation, revision, phase, user_id, company, plan, role, \
        region, occurrences, thousandths, metadata
        """

    init(columns: [String]) throws(EventError) {
        guard columns.count == 16, let time = Int64(columns[2]), let revision = UInt64(columns[6]),
            let phase = UInt64(columns[7]), let count = UInt64(columns[13]),
            let sum = Int64(columns[14])
        else { throw EventError("a row of feature_usage has other columns than Bandera wrote") }
        self.init(
            id: "\(columns[0])-\(columns[1])",
            time: Timestamp(milliseconds: time),
            name: columns[3],
            flag: columns[4],
            variation: columns[5],
            revision: Revision(revision),
            phase: Revision(phase),
            user: columns[8],
            company: columns[9],
            plan: columns[10],
            role: columns[11],
            region: columns[12],
            count: 0,
            value: 0
        )
        self.total = EventTotal(count: count, sum: sum)
        let metadata = columns[15] == "{}" ? nil : try? JSONReader.context(Array(columns[15].utf8))
        self.metadata = metadata ?? .object([])
    }

    /// Its place in the order of all events.
    package var position: EventPosition {
        EventPosition("\(self.time.milliseconds)-\(self.id)")
            ?? EventPosition(time: 0, origin: 0, sequence: 0)
    }
}

/// A place in the order of all events: by time, and then by ID.
package struct EventPosition: Comparable, Sendable, LosslessStringConvertible {
    let time: Int64
    /// The random ID of the file that first held the event, and the event's number there.
    let origin: Int64
    package let sequence: Int64

    init(time: Int64, origin: Int64, sequence: Int64) {
        (self.time, self.origin, self.sequence) = (time, origin, sequence)
    }

    package init?(_ text: String) {
        let parts = text.utf8.split(separator: UInt8(ascii: "-"), maxSplits: 2).compactMap {
            Int64(Substring($0))
        }
        guard parts.count == 3 else { return nil }
        self.init(time: parts[0], origin: parts[1], sequence: parts[2])
    }

    package var description: String { "\(self.time)-\(self.origin)-\(self.sequence)" }

    package static func < (a: Self, b: Self) -> Bool {
        (a.time, a.origin, a.sequence) < (b.time, b.origin, b.sequence)
    }
}
