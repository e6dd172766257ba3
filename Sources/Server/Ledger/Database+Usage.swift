internal import BanderaUsage
internal import FlagStore
internal import Flags
internal import SQLite

/// What is counted, by period: minutes as they are reported, and the hours and days that they are in.
///
/// Nodes record in batches of their own, and must hold the same in the end. So each row is added to
/// all three resolutions when it comes, and nothing is added up later; and what is over is forgotten
/// by the store's clock for whoever reads, at once, while its rows are removed a few at a time.
extension Database {
    /// Adds what records counted, in order, each judged by the clock of its own command.
    func write(counted: [(effect: Effect, clock: Timestamp)]) throws {
        guard !counted.isEmpty else { return }
        let retention = try self.retention()
        var denied = CallPeriods(.denied, self)
        var reads = CallPeriods(.reads, self)
        for (effect, clock) in counted {
            switch effect {
            case .usage(let rows): try self.add(rows, at: clock, retention)
            case .denied(let calls, let time): try denied.add(calls, at: time)
            case .reads(let calls, let time): try reads.add(calls, at: time)
            case .personErased(let person, _):
                for table in CallTable.allCases { try self.erase(person, from: table) }
            default: preconditionFailure("nothing is counted by it")
            }
        }
    }

    /// The retention in force at the recorded revision.
    func retention() throws -> RetentionState {
        var cluster = ClusterState()
        guard try LedgerSchema.has(FormatLevel.epochs, self),
            let row = try self.cachedStatement(sql: Self.retentionQuery).row()
        else { return cluster.retention }
        cluster.format = UInt32(clamping: try row.integer("format"))
        cluster.ownRetention = try row.textIfAny("retention").map {
            try RetentionState(document: JSONReader.value($0))
        }
        return cluster.retention
    }

    private static let retentionQuery =
        "SELECT format, json_extract(document, '$.retention') AS retention FROM cluster_state"

    private func add(_ rows: [UsageRow], at clock: Timestamp, _ retention: RetentionState) throws {
        guard !rows.isEmpty else { return }
        var statement = try RowStatement(self, sql: Self.usageAddition)
        for resolution in UsageResolution.allCases {
            let ofTotals = retention.oldestKept(resolution, by: .total, at: clock)
            let ofOthers = retention.oldestKept(resolution, by: .company, at: clock)
            for row in rows {
                let start = resolution.start(of: row.start)
                // What would be forgotten at once is not written: a batch may end here or later.
                guard start >= (row.dimension == .total ? ofTotals : ofOthers) else { continue }
                statement.fill(row, in: resolution, from: start)
                try statement.run()
            }
        }
    }

    /// Removes rows of periods that are over at `clock`, at most `countMax` of each resolution.
    func forgetUsage(at clock: Timestamp, countMax: Int) throws {
        for resolution in UsageResolution.allCases {
            let statement = try self.cachedStatement(sql: Self.usageRemoval)
            let oldest = resolution.oldestKept(at: clock).milliseconds
            try statement.execute(arguments: [resolution.rawValue, oldest, countMax])
        }
        let oldest = CallPeriods.oldestKept(at: clock).milliseconds
        for table in try CallTable.all(in: self) {
            let statement = try self.cachedStatement(sql: Self.removal(from: table))
            try statement.execute(arguments: [oldest, countMax])
        }
    }

    /// Removes the usage of an organization, or of one of its environments.
    ///
    /// Searches each period that has rows, and so reads no rows of others.
    func removeUsage(where owner: String, _ names: StatementArguments) throws {
        let statement = try self.cachedStatement(
            sql: """
                WITH RECURSIVE periods(ms) AS (
                    SELECT min(start_ms) FROM feature_usage WHERE resolution = ?1
                    UNION ALL
                    SELECT (SELECT min(start_ms) FROM feature_usage WHERE resolution = ?1 AND start_ms > ms)
                    FROM periods WHERE ms IS NOT NULL
                )
                DELETE FROM feature_usage WHERE resolution = ?1 AND start_ms IN periods AND \(owner)
                """
        )
        for resolution in UsageResolution.allCases {
            try statement.execute(arguments: [resolution.rawValue] + names)
        }
    }

    private static let counters = [
        "evaluations", "views", "clicks", "errors", "conversions", "latencies", "latency_us",
        "feedbacks", "feedback_thousandths",
    ]

    /// A sum that does not fit stays at the greatest number, whatever was added in which order.
    private static let usageAddition: String = {
        let sums = Database.counters.map { counter in
            "\(counter) = min(\(counter), \(Int64.max) - excluded.\(counter)) + excluded.\(counter)"
        }
        return """
            INSERT INTO feature_usage VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT DO UPDATE SET \(sums.joined(separator: ", "))
            """
    }()

    static let usageKey =
        "resolution, start_ms, organization, environment, dimension, flag, variation, value"

    private static let usageRemoval = """
        DELETE FROM feature_usage WHERE (\(Database.usageKey)) IN
            (SELECT \(Database.usageKey) FROM feature_usage
            WHERE resolution = ? AND start_ms < ? LIMIT ?)
        """

    private static func removal(from table: CallTable) -> String {
        """
        DELETE FROM \(table.rawValue) WHERE (start_ms, organization, actor, method) IN
            (SELECT start_ms, organization, actor, method FROM \(table.rawValue)
            WHERE start_ms < ? LIMIT ?)
        """
    }
}

extension RowStatement {
    fileprivate mutating func fill(
        _ row: UsageRow,
        in resolution: UsageResolution,
        from start: Timestamp
    ) {
        self.text(resolution.rawValue)
        self.integer(start)
        self.text(row.environment.organization)
        self.text(row.environment.environment)
        self.text(row.dimension.rawValue)
        self.text(row.flag.rawValue)
        self.text(row.variation)
        self.text(row.value)
        for count in [
            row.counts.evaluations, row.counts.views, row.counts.clicks, row.counts.errors,
            row.counts.conversions, row.counts.latencies, row.counts.latencyMicroseconds,
            row.counts.feedbacks, row.counts.feedbackThousandths,
        ] {
            self.integer(Int64(clamping: count))
        }
    }
}
