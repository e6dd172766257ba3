internal import BanderaChecksum
package import BanderaClientProtocol
internal import Flags
internal import SQLite

/// Answers one request from a node's file, beside its writer.
package struct EventReader {
    private let database: Database
    private let request: LocalEventsRequest
    private var response = LocalEventsResponse()

    /// Reads a page.
    package static func read(
        _ request: LocalEventsRequest,
        in folder: String,
        tallies: OpenTallies
    ) throws -> LocalEventsResponse {
        var reader = Self(
            database: try Database(eventsIn: folder),
            request: request
        )
        try reader.database.execute(sql: "PRAGMA query_only = ON; BEGIN")
        let stream = request.selection.stream
        reader.response.lost = UInt64(
            try reader.database.number("SELECT lost FROM streams WHERE stream = \(stream)")
        )
        switch request.reading {
        case .gaps:
            let rows =
                "feature_usage NOT INDEXED WHERE \(Database.undelivered) AND stream = \(stream)"
            reader.response.undelivered = UInt64(
                try reader.database.number("SELECT sum(occurrences) FROM \(rows)")
            )
        case .newest, .oldest:
            let last = try reader.readEvents(
                try reader.page(RawEvent.columns, limit: reader.limit + 1)
            )
            reader.response.next = last?.position.description ?? ""
        case .arrivals: try reader.readArrivals()
        case .members where request.outcomes != nil:
            try tallies.advance(
                request,
                in: reader.database,
                visible: try reader.visible,
                &reader.response
            )
        case .members, .outcomes: try reader.readUnits()
        }
        return reader.response
    }

    /// The rows whose report is committed.
    private var visible: String {
        get throws {
            try self.database.number("SELECT count(*) FROM pending") == 0
                ? "1"
                : "(seq <= \(try self.database.lastSettledRow()) OR NOT EXISTS (SELECT 1 FROM pending WHERE seq BETWEEN first AND last))"
        }
    }

    private var limit: Int { min(max(1, Int(self.request.limit)), EventLimits.pageRowsMax) }

    private func page(
        _ columns: String,
        and condition: String = "1",
        limit: Int
    ) throws -> String {
        let (position, isNewestFirst) = (
            EventPosition(self.request.after), self.request.reading == .newest
        )
        let selection = self.request.selection.narrowed(to: position, isNewestFirst: isNewestFirst)
        return """
            SELECT \(columns) FROM feature_usage WHERE \(SQLDialect.sqlite.condition(selection)) AND \(condition)
            AND \(try self.visible)
            """
                + SQLDialect.sqlite.page(
                    after: position,
                    isNewestFirst: isNewestFirst,
                    limit: limit
                )
    }

    /// Fills the page, and returns its last event if more follow.
    private mutating func readEvents(_ sql: String) throws -> RawEvent? {
        let rows = try self.database.prepare(sql: sql)
        var bytes = 0
        while try rows.step() {
            guard self.response.events.count < self.limit, bytes < EventLimits.pageBytesMax else {
                return self.response.events.last
            }
            let columns = rows.columns.map(rows.text)
            bytes += columns.reduce(0) { $0 + $1.utf8.count }
            self.response.events.append(try RawEvent(columns: columns))
        }
        return nil
    }

    private mutating func readArrivals() throws {
        let end = try self.database.lastSettledRow()
        let last = try self.readEvents(
            """
            SELECT \(RawEvent.columns) FROM feature_usage NOT INDEXED
            WHERE seq > \(Int64(self.request.after) ?? end) AND seq <= \(end)
            AND \(SQLDialect.sqlite.condition(self.request.selection)) ORDER BY seq LIMIT \(self.limit + 1)
            """
        )
        self.response.next = "\(last?.position.sequence ?? end)"
    }

    private mutating func readUnits() throws {
        let unit = UnitColumn(
            isByCompany: self.request.isByCompany,
            in: self.request.selection.stream
        )
        let labels =
            self.request.reading == .members
            ? "\(self.request.dimension.column), variation" : "name, ''"
        let columns = "\(unit.name), time_ms, \(labels), occurrences, thousandths, origin, seq"
        let rows = try self.database.prepare(
            sql: try self.page(columns, and: unit.isPresent, limit: -1)
        )
        var (known, numbers, room) = ([UInt64: Int64](), [Int64](), EventLimits.pageBytesMax)
        func hash(_ column: Int32) -> UInt64 { XXH64.hash(rows.bytes(column).span, seed: 0) }
        while try rows.step() {
            numbers.append(self.request.isByCompany ? Int64(bitPattern: hash(0)) : rows.integer(0))
            numbers.append(rows.integer(1))
            for column in Int32(2)...3 {
                let key = hash(column)
                if known[key] == nil {
                    known[key] = Int64(self.response.labels.count)
                    self.response.labels.append(rows.text(column))
                    room -= rows.bytes(column).count
                }
                numbers.append(known[key] ?? 0)
            }
            numbers.append(rows.integer(4))
            numbers.append(rows.integer(5))
            room -= 8 * CohortJoin.width
            guard room <= 0 else { continue }
            self.response.next =
                EventPosition(
                    time: rows.integer(1),
                    origin: rows.integer(6),
                    sequence: rows.integer(7)
                ).description
            break
        }
        self.response.units = numbers.map(\.littleEndian).withUnsafeBytes(Array.init)
    }
}
