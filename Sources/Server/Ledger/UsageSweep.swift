internal import BanderaUsage
internal import FlagStore
internal import Flags
internal import SQLite

/// Deletes expired usage by company, plan, role and region, a few rows at a time.
///
/// These rows lie between totals, which stay longer. So each step continues where the last one ended,
/// and a node that starts passes over the old totals once.
struct UsageSweep: Sendable {
    /// Totals that are passed over for the cost of deleting one row.
    private static let totalsPerDeletion = 16

    private static let key = "(\(Database.usageKey))"
    private static let range = """
        FROM feature_usage
        WHERE \(key) >= (\(Statement.placeholders(8))) AND \(key) < (\(Statement.placeholders(8)))
        """

    /// The first key that was not examined yet.
    private struct Place {
        let start: Int64
        /// From organization to value; empty texts precede all rows of the period.
        var names = [String](repeating: "", count: 6)

        func key(_ resolution: UsageResolution) -> StatementArguments {
            [resolution.rawValue, self.start] + self.names
        }
    }

    private var places: [UsageResolution: Place] = [:]

    /// Deletes at most `countMax` rows of each resolution; returns whether it deleted any.
    mutating func step(in database: Database, at clock: Timestamp, countMax: Int) throws -> Bool {
        let retention = try database.retention()
        var hasDeleted = false
        for resolution in UsageResolution.allCases {
            let oldest = retention.oldestKept(resolution, by: .company, at: clock).milliseconds
            // Older periods are deleted as a whole.
            var first = Place(start: resolution.oldestKept(at: clock).milliseconds)
            if let place = self.places[resolution], place.start >= first.start { first = place }
            var end = Place(start: oldest)
            if first.start < oldest {
                let from = first.key(resolution)
                end = try Self.stop(from + end.key(resolution), database, countMax) ?? end
                try database.cachedStatement(sql: "DELETE \(Self.range) AND dimension <> 'total'")
                    .execute(arguments: from + end.key(resolution))
                if database.changesCount > 0 { hasDeleted = true }
            }
            self.places[resolution] = end
        }
        return hasDeleted
    }

    /// The first row of a range that is beyond one step; `nil` if the step covers the range.
    private static func stop(
        _ range: StatementArguments,
        _ database: Database,
        _ countMax: Int
    ) throws -> Place? {
        let rows = try database.cachedStatement(
            sql: """
                SELECT dimension = 'total', \(Database.usageKey) \(Self.range)
                ORDER BY \(Database.usageKey)
                """
        ).cursor(arguments: range)
        var cost = 0
        while try rows.step() {
            let row = rows.statement
            guard cost / Self.totalsPerDeletion < countMax else {
                return Place(start: row.integer(2), names: (3...8).map { row.text($0) })
            }
            cost += row.integer(0) == 1 ? 1 : Self.totalsPerDeletion
        }
        return nil
    }
}
