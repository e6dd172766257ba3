package import BanderaClientProtocol
internal import FlagStore
package import Flags
internal import SQLite

/// An event on its way to the disk.
///
/// The rows of a report share one array of texts, so that a row costs no allocation and little to copy.
package struct EventRow: Sendable {
    /// The texts of a row; the metadata is a JSON object.
    package enum Text: Int, Sendable {
        case name, flag, variation, user, company, plan, role, region, metadata
    }

    package var time = Timestamp(milliseconds: 0)
    package var total = EventTotal(count: 1)
    package var revision = Revision.zero
    package var phase = Revision.zero
    /// About the bytes that it takes on the disk, with its index.
    package private(set) var size = 0
    private var texts: [UInt8] = []
    private var ranges = InlineArray<9, Range<Int32>>(repeating: 0..<0)

    /// The bytes of the texts of all rows of its report.
    package var sharedBytes: Int { self.texts.count }

    package subscript(text: Text) -> String {
        self.withBytes(of: text) {
            $0.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
        }
    }

    func withBytes<Found>(of text: Text, _ read: (Span<UInt8>) -> Found) -> Found {
        let range = self.ranges[text.rawValue]
        return read(self.texts.span.extracting(Int(range.lowerBound)..<Int(range.upperBound)))
    }

    /// Sets the columns of a node's file from `time_ms` on, and returns its size there.
    ///
    /// - Parameter user: the form in which the user is stored, if it differs.
    func bind(to insert: Statement, user: String?, hash: Int64) -> Int64 {
        func bind(_ text: Text) { self.withBytes(of: text) { insert.bind($0) } }
        let size = Int64(
            self.size + (user.map { $0.utf8.count - self.ranges[Text.user.rawValue].count } ?? 0)
        )
        insert.bind(self.time.milliseconds)
        bind(.name)
        bind(.flag)
        bind(.variation)
        insert.bind(Int64(clamping: self.revision.rawValue))
        insert.bind(Int64(clamping: self.phase.rawValue))
        if let user { insert.bind(user) } else { bind(.user) }
        insert.bind(hash)
        bind(.company)
        bind(.plan)
        bind(.role)
        bind(.region)
        insert.bind(Int64(bitPattern: self.total.count))
        // The intake can replace the total of a finished row.
        insert.bind(self.total.sum.magnitude <= MetricReader.limit ? self.total.sum : 0)
        insert.bind(size)
        bind(.metadata)
        return size
    }
}

extension EventRow {
    /// Makes rows with texts and counts that all stores can hold.
    package struct Builder {
        /// The row that is being made.
        package var row = EventRow()
        private var rows: [EventRow] = []
        fileprivate var texts: [UInt8] = []
        /// The bytes of `texts` that finished rows need.
        private var used = 2
        private var json = JSONWriter()

        package init(reservingBytes count: Int = 0) {
            self.texts.reserveCapacity(count + self.used)
            self.texts.append(contentsOf: "{}".utf8)
        }

        /// Sets a text that is printable ASCII.
        package mutating func set(_ text: Text, plain: Span<UInt8>) {
            self.store(plain.extracting(first: RawEvent.textBytesMax), as: text)
        }

        package mutating func set(_ text: Text, to value: String) {
            value.storable.withBytes { self.store($0, as: text) }
        }

        /// Metadata beyond its limits is replaced by a note.
        package mutating func setMetadata(_ value: Value) {
            if case .null = value { return }
            guard value.writeMetadata(to: &self.json) else {
                return self.set(.metadata, to: #"{"$omitted":"no object, too large or too deep"}"#)
            }
            let text = self.json.bytes.withoutEscapedNUL
            self.store(text.span, as: .metadata)
        }

        /// Whether the row has a name.
        package var isNamed: Bool { !self.row.ranges[Text.name.rawValue].isEmpty }

        /// Keeps the row or drops it, and begins the next.
        package mutating func endRow(isKept: Bool = true) {
            let row = self.takeRow()
            guard isKept else { return self.texts.removeLast(self.texts.count - self.used) }
            self.rows.append(row)
            self.used = self.texts.count
        }

        fileprivate mutating func takeRow() -> EventRow {
            var row = exchange(&self.row, with: EventRow())
            if row.ranges[Text.metadata.rawValue].isEmpty {
                row.ranges[Text.metadata.rawValue] = 0..<2
            }
            row.total.count = min(row.total.count, RawEvent.countMax)
            row.size = RawEvent.fixedBytes
            for index in row.ranges.indices { row.size += row.ranges[index].count }
            return row
        }

        fileprivate mutating func set(_ event: RawEvent) {
            (self.row.time, self.row.total) = (event.time, event.total)
            (self.row.revision, self.row.phase) = (event.revision, event.phase)
            self.set(.name, to: event.name)
            self.set(.flag, to: event.flag)
            self.set(.variation, to: event.variation)
            self.set(.user, to: event.user)
            self.set(.company, to: event.company)
            self.set(.plan, to: event.plan)
            self.set(.role, to: event.role)
            self.set(.region, to: event.region)
            self.setMetadata(event.metadata ?? .null)
        }

        package consuming func finish() -> [EventRow] {
            for index in self.rows.indices { self.rows[index].texts = self.texts }
            return self.rows
        }

        private mutating func store(_ bytes: Span<UInt8>, as text: Text) {
            let start = self.texts.count
            bytes.withUnsafeBufferPointer { self.texts.append(contentsOf: $0) }
            self.row.ranges[text.rawValue] = Int32(start)..<Int32(self.texts.count)
        }
    }

    /// A row with texts of its own, in one allocation.
    package init(_ event: RawEvent) {
        var builder = Builder(reservingBytes: event.size)
        builder.set(event)
        self = builder.takeRow()
        self.texts = builder.texts
    }
}

extension [EventRow] {
    package init(events: [RawEvent]) {
        var builder = EventRow.Builder(reservingBytes: events.reduce(0) { $0 + $1.size })
        for event in events {
            builder.set(event)
            builder.endRow()
        }
        self = builder.finish()
    }
}

extension Sequence<EventRow> {
    /// The number of events in the rows.
    package var eventCount: UInt64 { self.reduce(0) { $0 &+ $1.total.count } }
}

extension [UInt8] {
    /// The JSON text without NUL, at which the JSON functions of PostgreSQL fail.
    fileprivate var withoutEscapedNUL: [UInt8] {
        var (bytes, next) = (self, 0)
        while next < bytes.count, let index = bytes[next...].firstIndex(of: UInt8(ascii: "\\")) {
            if bytes[index...].starts(with: #"\u0000"#.utf8) {
                bytes.replaceSubrange(index + 2..<index + 6, with: "fffd".utf8)
            }
            next = index + 2
        }
        return bytes
    }
}
