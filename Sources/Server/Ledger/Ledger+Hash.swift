internal import BanderaChecksum
internal import BanderaUsage
internal import FlagStore
package import Flags
internal import SQLite

/// Digests of everything in a ledger at one revision: equal for equal rows, whatever the file's
/// bytes are.
package struct LedgerDigest: Hashable, Sendable {
    /// The revision that the ledger is at.
    package let revision: Revision
    /// Of every table but the history, and of the store's clock.
    package let state: UInt64
    /// Of every history row.
    package let history: UInt64
}

extension Ledger {
    /// Digests of what is recorded, all of it at one moment.
    ///
    /// Nodes record in batches of their own, so that two of them that are asked at the same time
    /// are rarely at the same revision: `state` and `history` compare only if `revision` is equal.
    /// `historyDigest` compares always. The node's id is not in it. May be called from any thread;
    /// reads every row, a million history rows in about a second.
    package func digest() throws(LedgerError) -> LedgerDigest {
        try self.read { database in
            var state = RowDigest(database)
            for query in Self.stateQueries { try state.feed(query) }
            try Self.feedUsage(database, to: &state)
            // Last and only if it is there: release 591e845 has the same digest at level 1.
            if try LedgerSchema.has(FormatLevel.epochs, database) {
                try state.feed("SELECT * FROM cluster_state ORDER BY id")
                try state.feed("SELECT * FROM proposals ORDER BY id")
                try state.feed("SELECT * FROM erased_rows ORDER BY id")
                try state.feed("SELECT * FROM history_cuts ORDER BY organization")
                try state.feed("SELECT * FROM pruned_flags ORDER BY 1, 2, 3")
                try state.feed("SELECT * FROM experiments ORDER BY id")
                try state.feed("SELECT * FROM experiment_losses ORDER BY experiment")
                try state.feed("SELECT * FROM experiment_units ORDER BY experiment, unit")
                try state.feed("SELECT * FROM sign_ins ORDER BY sha256")
                try state.feed("SELECT * FROM code_scans ORDER BY \(CodeScan.order)")
                try Self.feed(.reads, at: try Self.time(database), to: &state)
            }
            if try LedgerSchema.has(FormatLevel.events, database) {
                try state.feed("SELECT * FROM event_batches ORDER BY 1, 2, 3")
                try state.feed("SELECT * FROM uncounted_events ORDER BY 1, 2")
                try state.feed("SELECT * FROM change_sets ORDER BY id")
                try state.feed("SELECT * FROM change_set_portions ORDER BY 1, 2")
                try state.feed("SELECT * FROM resources ORDER BY 1, 2, 3")
                try state.feed("SELECT * FROM last_removals ORDER BY 1, 2")
            }
            let revision = try Self.applied(database)
            var history = RowDigest(database)
            try history.feed(Self.historyQuery, [Self.historyEnd(revision)])
            return LedgerDigest(revision: revision, state: state.value, history: history.value)
        }
    }

    /// A digest of the history rows through `revision`, equal on all nodes that have recorded them.
    ///
    /// It stays the same until rows are pruned or erased: agree on the lowest
    /// revision that all nodes have applied, and compare this. Throws `outOfOrder` if the ledger is
    /// not there yet.
    package func historyDigest(through revision: Revision) throws(LedgerError) -> UInt64 {
        let path = self.path
        return try self.read { database in
            let applied = try Self.applied(database)
            guard revision <= applied else { throw Self.notThereYet(revision, applied, path: path) }
            var history = RowDigest(database)
            try history.feed(Self.historyQuery, [Self.historyEnd(revision)])
            return history.value
        }
    }

    static func notThereYet(
        _ revision: Revision,
        _ applied: Revision,
        path: String
    ) -> LedgerError {
        LedgerError(
            .outOfOrder,
            "\(path) is at revision \(applied) and has not reached revision \(revision)"
        )
    }

    /// Each in the order of its key; the first leaves out whose ledger it is.
    private static let stateQueries = [
        "SELECT cluster, applied_index, time_ms, dropped_usage FROM ledger_state",
        "SELECT * FROM organizations ORDER BY id",
        "SELECT * FROM environments ORDER BY organization, id",
        "SELECT * FROM plans ORDER BY organization, id",
        "SELECT * FROM companies ORDER BY organization, id",
        "SELECT * FROM members ORDER BY organization, name",
        "SELECT * FROM tokens ORDER BY organization, id",
        "SELECT * FROM feature_flags ORDER BY organization, environment, key",
        "SELECT * FROM segments ORDER BY organization, environment, key",
        "SELECT * FROM releases ORDER BY id",
        "SELECT * FROM alerts ORDER BY id",
        "SELECT * FROM usage_totals ORDER BY organization, environment, flag",
        "SELECT * FROM write_windows ORDER BY organization",
        "SELECT * FROM client_sessions ORDER BY id",
        "SELECT * FROM history_heads ORDER BY organization",
    ]
    private static let usageQuery = """
        SELECT * FROM feature_usage WHERE resolution = ? AND start_ms >= ?
            AND (dimension = 'total' OR start_ms >= ?)
        ORDER BY start_ms, organization, environment, dimension, flag, variation, value
        """
    private static let historyQuery = "SELECT * FROM release_history WHERE id < ? ORDER BY id"

    /// Feeds what is counted, but for what is over and only waits to be removed: nodes remove it
    /// when they come to it.
    private static func feedUsage(_ database: Database, to digest: inout RowDigest) throws {
        let clock = try Self.time(database)
        let retention = try database.retention()
        for resolution in UsageResolution.allCases {
            let ofTotals = retention.oldestKept(resolution, by: .total, at: clock).milliseconds
            let ofOthers = retention.oldestKept(resolution, by: .company, at: clock).milliseconds
            try digest.feed(Self.usageQuery, [resolution.rawValue, ofTotals, ofOthers])
        }
        try Self.feed(.denied, at: clock, to: &digest)
    }

    private static func feed(
        _ table: CallTable,
        at clock: Timestamp,
        to digest: inout RowDigest
    ) throws {
        let query = """
            SELECT * FROM \(table.rawValue) WHERE start_ms >= ?
            ORDER BY start_ms, organization, actor, method
            """
        try digest.feed(query, [CallPeriods.oldestKept(at: clock).milliseconds])
    }
}

/// Feeds rows to XXH64: every value with its type and length, every row with a mark.
private struct RowDigest {
    private let database: Database
    private var hash = XXH64()

    init(_ database: Database) { self.database = database }

    var value: UInt64 { self.hash.digest }

    mutating func feed(_ query: String, _ arguments: StatementArguments = []) throws {
        var count: UInt64 = 0
        let rows = try self.database.cachedStatement(sql: query).cursor(arguments: arguments)
        while try rows.step() {
            count += 1
            for column in rows.statement.columns { self.feed(rows.statement, column) }
        }
        self.feed(count)
    }

    private mutating func feed(_ row: Statement, _ column: Int32) {
        let type = row.type(column)
        let mark = UInt64(type.rawValue)
        switch type {
        case .integer:
            self.feed(mark)
            self.feed(UInt64(bitPattern: row.integer(column)))
        case .real:
            self.feed(mark)
            self.feed(row.real(column).bitPattern)
        case .null:
            self.feed(mark)
        case .text, .blob:
            // Unsafe: SQLite's own copy of the value, which stays until the next step.
            let bytes = unsafe row.bytes(column)
            self.feed(mark | UInt64(bytes.count) << 8)
            self.hash.update(unsafe Span(_unsafeElements: bytes))
        }
    }

    private mutating func feed(_ number: UInt64) {
        var word = number.littleEndian
        unsafe withUnsafeBytes(of: &word) { bytes in
            if let start = bytes.baseAddress { unsafe self.hash.update(start, count: 8) }
        }
    }
}
