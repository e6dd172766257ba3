internal import BanderaUsage
internal import FlagStore
package import Flags
internal import SQLite

/// Which usage is wanted.
package struct UsageSelection: Hashable, Sendable {
    package var environment: EnvironmentID
    /// The only flag; empty means all.
    package var flag: String
    /// Unless empty, all flags from `flag` through this one are selected.
    package var lastFlag = ""
    /// The first period's beginning, inclusive.
    package var from: Timestamp
    /// Exclusive.
    package var to: Timestamp
    package var resolution: UsageResolution
    package var dimension: UsageDimension
    /// The only value of the dimension; empty means all.
    package var value: String

    /// Selects usage; by default everything together.
    package init(
        environment: EnvironmentID,
        flag: String = "",
        from: Timestamp,
        to: Timestamp,
        resolution: UsageResolution,
        dimension: UsageDimension = .total,
        value: String = ""
    ) {
        self.environment = environment
        self.flag = flag
        self.from = from
        self.to = to
        self.resolution = resolution
        self.dimension = dimension
        self.value = value
    }
}

/// What was used when, sorted by start, flag, variation and value.
package struct UsagePage: Hashable, Sendable {
    /// The revision that the rows are of.
    package let revision: Revision
    package let rows: [UsageRow]
    /// Whether there was more than `usageRowsMax`: ask for less.
    package let isCut: Bool
    /// Whether the oldest periods are missing, because only their totals are still kept.
    package let hasExpired: Bool
}

extension Ledger {
    /// What was used when, at most `usageRowsMax` rows.
    ///
    /// Periods that are over by the store's clock are not given, whether they have been removed or
    /// not. May be called from any thread.
    package func usage(_ selection: UsageSelection) throws(LedgerError) -> UsagePage {
        try self.read { database in
            var rows: [UsageRow] = []
            let periods = try selection.starts(in: database)
            let isCut = try selection.visit(periods, in: database, self.limits.usageRowsMax) {
                rows.append($0)
            }
            return UsagePage(
                revision: try Self.applied(database),
                rows: rows,
                isCut: isCut,
                hasExpired: try selection.hasExpired(in: database)
            )
        }
    }

    /// Passes at most `rowsMax` rows to `take`, newest period first; returns whether there are more,
    /// or some were pruned or have expired before their totals.
    package func visitUsage(
        _ selection: UsageSelection,
        rowsMax: Int,
        _ take: (UsageRow) -> Void
    ) throws(LedgerError) -> Bool {
        try self.read { database in
            let periods = try selection.starts(in: database)
            if try selection.visit(periods.reversed(), in: database, rowsMax, take) { return true }
            if try selection.hasExpired(in: database) { return true }
            let end = try OldUsage.prunedUntil(of: selection.environment.organization, database)
            return end.map { selection.from < $0 } ?? false
        }
    }

    /// The day before which an organization's usage was pruned; `nil` if it never was.
    package func usagePrunedUntil(of organization: String) throws(LedgerError) -> Timestamp? {
        try self.read { try OldUsage.prunedUntil(of: organization, $0) }
    }

    /// The evaluations of some flags in each period, by the period's beginning.
    ///
    /// Takes one index search for each flag and period, however many other flags there are.
    package func evaluations(
        of flags: [FlagKey],
        _ selection: UsageSelection
    ) throws(LedgerError) -> [FlagKey: [Timestamp: UInt64]] {
        try self.read { database in
            let periods = try selection.starts(in: database)
            let rows = try database.cursor(
                sql: """
                    SELECT flag, start_ms, evaluations FROM feature_usage
                    WHERE resolution = ? AND start_ms IN (SELECT value FROM json_each(?))
                        AND organization = ? AND environment = ? AND dimension = 'total'
                        AND flag IN (SELECT value FROM json_each(?))
                    """,
                arguments: [
                    selection.resolution.rawValue, periods.description,
                    selection.environment.organization, selection.environment.environment,
                    Value.array(flags.map { .string($0.rawValue) }).json,
                ]
            )
            var found: [FlagKey: [Timestamp: UsageCounts]] = [:]
            while try rows.step() {
                var counts = UsageCounts()
                counts.evaluations = UInt64(clamping: rows.statement.integer(2))
                let start = Timestamp(milliseconds: rows.statement.integer(1))
                found[FlagKey(rows.statement.text(0)), default: [:]][start, default: .init()].add(
                    counts
                )
            }
            return found.mapValues { $0.mapValues(\.evaluations) }
        }
    }
}

extension UsageSelection {
    /// Far enough from what a number holds that periods can be counted without overflow.
    private static let timeMax: Int64 = 1 << 60

    /// The beginnings of the periods that are asked for and kept; reports may be a little ahead of
    /// the clock.
    fileprivate func starts(in database: Database) throws -> [Int64] {
        func bounded(_ time: Timestamp) -> Int64 {
            min(max(time.milliseconds, -Self.timeMax), Self.timeMax)
        }
        let length = self.resolution.milliseconds
        let now = Timestamp(milliseconds: bounded(try Ledger.time(database)))
        let last = self.resolution.start(of: now).milliseconds + UsageResolution.day.milliseconds
        let end = min(bounded(self.to), last)
        let oldest = try database.retention().oldestKept(
            self.resolution,
            by: self.dimension,
            at: now
        )
        let from = max(bounded(self.from), oldest.milliseconds)
        var first = self.resolution.start(of: Timestamp(milliseconds: from)).milliseconds
        if first < from { first += length }
        return Array(stride(from: first, to: end, by: Int(length)))
    }

    /// Whether a selected period has totals, but no longer rows of the dimension.
    fileprivate func hasExpired(in database: Database) throws -> Bool {
        guard self.dimension != .total else { return false }
        let oldest = try database.retention()
            .oldestKept(self.resolution, by: self.dimension, at: try Ledger.time(database))
        var totals = self
        (totals.dimension, totals.value, totals.to) = (.total, "", min(self.to, oldest))
        let periods = try totals.starts(in: database)
        return try totals.visit(periods.reversed(), in: database, 0) { _ in }
    }

    /// Searches each period; retention leaves some thousand.
    ///
    /// Returns whether rows were left out.
    fileprivate func visit(
        _ periods: [Int64],
        in database: Database,
        _ rowsMax: Int,
        _ take: (UsageRow) -> Void
    ) throws -> Bool {
        let sql = self.query
        var room = rowsMax
        for start in periods {
            let rows = try database.cachedStatement(sql: sql).cursor(
                arguments: self.arguments(start, limit: room + 1)
            )
            while try rows.step() {
                guard room > 0 else { return true }
                room -= 1
                take(self.row(rows.statement))
            }
        }
        return false
    }

    private var query: String {
        """
        SELECT flag, variation, value, start_ms, evaluations, views, clicks, errors, conversions,
            latencies, latency_us, feedbacks, feedback_thousandths
        FROM feature_usage
        WHERE resolution = ? AND start_ms = ? AND organization = ? AND environment = ?
            AND dimension = ?\(self.flag.isEmpty ? "" : " AND flag BETWEEN ? AND ?")\
        \(self.value.isEmpty ? "" : " AND value = ?")
        ORDER BY flag, variation, value LIMIT ?
        """
    }

    private func arguments(_ start: Int64, limit: Int) -> StatementArguments {
        var arguments: StatementArguments = [
            self.resolution.rawValue, start, self.environment.organization,
            self.environment.environment, self.dimension.rawValue,
        ]
        if !self.flag.isEmpty { arguments += [self.flag, max(self.flag, self.lastFlag)] }
        if !self.value.isEmpty { arguments += [self.value] }
        return arguments + [limit]
    }

    private func row(_ row: Statement) -> UsageRow {
        var counts = UsageCounts()
        counts.evaluations = UInt64(clamping: row.integer(4))
        counts.views = UInt64(clamping: row.integer(5))
        counts.clicks = UInt64(clamping: row.integer(6))
        counts.errors = UInt64(clamping: row.integer(7))
        counts.conversions = UInt64(clamping: row.integer(8))
        counts.latencies = UInt64(clamping: row.integer(9))
        counts.latencyMicroseconds = UInt64(clamping: row.integer(10))
        counts.feedbacks = UInt64(clamping: row.integer(11))
        counts.feedbackThousandths = UInt64(clamping: row.integer(12))
        return UsageRow(
            environment: self.environment,
            flag: FlagKey(row.text(0)),
            variation: row.text(1),
            dimension: self.dimension,
            value: row.text(2),
            start: Timestamp(milliseconds: row.integer(3)),
            counts: counts
        )
    }
}
