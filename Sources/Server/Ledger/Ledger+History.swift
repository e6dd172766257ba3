package import Flags
internal import SQLite

/// Changes of a flag, newest first.
package struct HistoryPage: Hashable, Sendable {
    package let rows: [HistoryRow]
    /// Whether there are older ones before the last.
    package let hasMore: Bool
    /// Whether the ones before the last were pruned.
    package var isPruned = false
}

extension Ledger {
    /// The last changes of a flag, newest first; empty when there is no such flag.
    ///
    /// Rows hold only the fields that changed, so the states are found by going back from the flag
    /// as it is now. May be called from any thread.
    ///
    /// - Parameter revision: only changes before it; zero means from the newest on.
    package func history(
        _ environment: EnvironmentID,
        _ key: FlagKey,
        before revision: Revision = .zero,
        limit: Int
    ) throws(LedgerError) -> HistoryPage {
        let count = min(max(limit, 0), self.limits.historyRowsMax)
        return try self.read { database in
            guard let flag = try Self.flag(database, environment, key) else {
                return HistoryPage(rows: [], hasMore: false)
            }
            var history: [HistoryRow] = []
            var after = flag
            var past = PastFlag(flag)
            var row = try Self.historyRow(database, environment, key, flag.revision)
            let cut = try HistoryCut(of: environment.organization, database)
            while let current = row, history.count < count {
                var before: Flag?
                row = nil
                if try past.undo(current) {
                    // The row before says when and by whom this state was made.
                    row = try Self.historyRow(database, environment, key, past.revision)
                    before = try past.flag(
                        row ?? Self.prunedRow(database, environment, key, past.revision)
                    )
                }
                if revision == .zero || after.revision < revision {
                    history.append(
                        try Self.row(current, in: environment, before: before, after: after)
                    )
                }
                if let before { after = before }
            }
            let isPruned = past.revision <= cut?.revision ?? .zero
            return HistoryPage(rows: history, hasMore: row != nil, isPruned: isPruned)
        }
    }

    /// The row with which the flag came to `revision`.
    static func historyRow(
        _ database: Database,
        _ environment: EnvironmentID,
        _ key: FlagKey,
        _ revision: Revision
    ) throws -> Row? {
        let statement = try database.cachedStatement(
            sql: """
                SELECT * FROM release_history
                WHERE id >= ? AND id < ? AND organization = ? AND environment = ?
                    AND kind = 'flag' AND subject = ?
                """
        )
        let first = HistoryHeads.id(revision, 0)
        return try statement.row(
            arguments: [
                Int64(bitPattern: first), Ledger.historyEnd(revision), environment.organization,
                environment.environment, key.rawValue,
            ]
        )
    }

    /// The time and actor of the flag's last pruned row, which must be that of `revision`.
    static func prunedRow(
        _ database: Database,
        _ environment: EnvironmentID,
        _ key: FlagKey,
        _ revision: Revision
    ) throws -> Row {
        guard try HistoryCut(of: environment.organization, database) != nil,
            let row = try database.row(
                sql: """
                    SELECT * FROM pruned_flags
                    WHERE organization = ? AND environment = ? AND subject = ?
                    """,
                arguments: [environment.organization, environment.environment, key.rawValue]
            ), try row.revision("revision") == revision
        else { throw Self.gap(revision) }
        return row
    }

    private static func row(
        _ row: Row,
        in environment: EnvironmentID,
        before: Flag?,
        after: Flag
    ) throws -> HistoryRow {
        let name = try row.text("action")
        guard let action = HistoryAction(rawValue: name) else {
            throw DatabaseError.corrupt("history action \(name)")
        }
        let actor = Principal(try row.text("actor"))
        return HistoryRow(
            environment: environment,
            revision: try row.revision("revision"),
            time: try row.timestamp("time_ms"),
            actor: actor.actor,
            action: action,
            reason: try row.text("reason"),
            before: before,
            after: after,
            token: actor.token
        )
    }
}
