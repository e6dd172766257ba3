internal import BanderaChecksum
internal import BanderaUsage
internal import FlagStore
internal import Flags
internal import SQLite

/// An organization's rows of usage before a day.
///
/// Expired periods are left out: each node removes them at its own pace.
struct OldUsage {
    private static let period = """
        FROM feature_usage WHERE resolution = ? AND start_ms = ? AND organization = ?
            AND (dimension = 'total' OR start_ms >= ?)
        """

    private let organization: String
    private let clock: Timestamp
    private let end: Timestamp

    init(of organization: String, before: Timestamp, clock: Timestamp) {
        self.organization = organization
        self.clock = clock
        self.end = UsageResolution.day.start(of: min(before, clock))
    }

    /// The arguments of `period`; one search for each avoids reading other organizations' rows.
    private func periods(_ database: Database) throws -> [StatementArguments] {
        let retention = try database.retention()
        return UsageResolution.allCases.flatMap { resolution in
            let ofOthers = retention.oldestKept(resolution, by: .company, at: self.clock)
                .milliseconds
            let first = resolution.oldestKept(at: self.clock).milliseconds
            return stride(from: first, to: self.end.milliseconds, by: Int(resolution.milliseconds))
                .map {
                    [resolution.rawValue, $0, self.organization, ofOthers] as StatementArguments
                }
        }
    }

    func count(_ database: Database) throws -> Int {
        let statement = try database.cachedStatement(sql: "SELECT count(*) \(Self.period)")
        return try self.periods(database).reduce(0) {
            try $0 + (statement.value(Int.self, arguments: $1) ?? 0)
        }
    }

    /// The rows of the next step, and a line of JSON for each.
    func step(_ database: Database) throws -> (rows: [Row], lines: String) {
        let statement = try database.cachedStatement(
            sql: "SELECT * \(Self.period) ORDER BY \(Database.usageKey)"
        )
        var (rows, lines) = ([Row](), "")
        for period in try self.periods(database) {
            let cursor = statement.cursor(arguments: period)
            while let row = try cursor.next() {
                guard lines.utf8.count < PruningStep.usageBytes else { return (rows, lines) }
                rows.append(row)
                lines += Self.line(row)
            }
        }
        return (rows, lines)
    }

    /// Deletes the rows of the next step if their lines have the hash, and describes them.
    func prune(expecting sha256: String, _ database: Database, hash: HashFunction) throws -> Value?
    {
        let (rows, lines) = try self.step(database)
        guard !rows.isEmpty, hash(lines.utf8.span).hex == sha256 else { return nil }
        let statement = try database.cachedStatement(
            sql: "DELETE FROM feature_usage WHERE (\(Database.usageKey)) = (?, ?, ?, ?, ?, ?, ?, ?)"
        )
        for row in rows {
            try statement.execute(arguments: Array(row.values.prefix(8)))
        }
        return [
            "rows": .whole(UInt64(rows.count)), "before_ms": .number(Double(self.end.milliseconds)),
            "sha256": .string(sha256),
        ]
    }

    /// The day before which the last step of pruning removed usage; `nil` if there was none.
    static func prunedUntil(of organization: String, _ database: Database) throws -> Timestamp? {
        let end = try database.value(
            Int64.self,
            sql: """
                SELECT json_extract(new_value, '$.before_ms') FROM release_history
                WHERE organization = ?1 AND environment = '' AND kind = 'usage' AND kind <> 'flag'
                    AND subject = ?1
                ORDER BY id DESC LIMIT 1
                """,
            arguments: [organization]
        )
        return end.map { Timestamp(milliseconds: $0) }
    }

    private static func line(_ row: Row) -> String {
        let members = zip(row.columns, row.values).map { column, value in
            let text = String(databaseValue: value).map { Value.string($0).json }
            return "\"\(column)\":\(text ?? String(Int64(databaseValue: value) ?? 0))"
        }
        return "{\(members.joined(separator: ","))}\n"
    }
}
