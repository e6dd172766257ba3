internal import FlagStore
internal import Flags
internal import SQLite

extension UncountedEvents: StoredObject {
    static let table = "uncounted_events"
    static let columns = ["organization", "environment"]
    static let keyCount = 2

    var values: [DatabaseValue] {
        [self.environment.organization.databaseValue, self.environment.environment.databaseValue]
    }
}

extension EventMarks {
    /// The key of the row in `event_batches`.
    var place: (String, UInt32, Revision) {
        (self.organization, self.table.rawValue, self.revision)
    }
}

/// The table `event_batches`.
extension Database {
    func write(_ stored: StoredMarks) throws {
        let marks = stored.marks
        let numbers = marks.marks.flatMap { [$0.key, $0.value] }
        try self.cachedStatement(sql: "INSERT OR REPLACE INTO event_batches VALUES (?, ?, ?, ?, ?)")
            .execute(arguments: [
                marks.organization, marks.table.rawValue, marks.revision.stored,
                stored.time.milliseconds,
                numbers.map { String($0, radix: 16) }.joined(separator: " "),
            ])
    }

    func remove(_ marks: EventMarks) throws {
        try self.cachedStatement(
            sql: "DELETE FROM event_batches WHERE (organization, mark_table, revision) = (?, ?, ?)"
        )
        .execute(arguments: [marks.organization, marks.table.rawValue, marks.revision.stored])
    }

    /// All marks, sorted by organization, table and revision.
    func marks() throws -> [StoredMarks] {
        try self.rows(sql: "SELECT * FROM event_batches ORDER BY 1, 2, 3").map { row in
            let words = try row.text("marks").split(separator: " ")
            let numbers = words.compactMap { UInt64($0, radix: 16) }
            guard numbers.count == words.count, numbers.count.isMultiple(of: 2),
                let number = UInt32(exactly: try row.integer("mark_table")),
                let table = EventMarks.Table(rawValue: number)
            else {
                throw DatabaseError.corrupt(
                    "event_batches has an invalid row"
                )
            }
            let marks = EventMarks(
                organization: try row.text("organization"),
                table: table,
                revision: try row.revision("revision"),
                marks: stride(from: 0, to: numbers.count, by: 2).map {
                    EventMarks.Mark(key: numbers[$0], value: numbers[$0 + 1])
                }
            )
            return StoredMarks(marks, time: try row.timestamp("time_ms"))
        }
    }
}
