internal import BanderaChecksum
internal import FlagStore
internal import Flags
internal import SQLite

/// The size of one step of pruning.
///
/// All nodes must delete the same rows, so other numbers need a new format level.
enum PruningStep {
    static let historyRows = 5_000
    static let historyBytes: Int64 = 16 << 20
    static let usageBytes = 512 << 10
}

extension Database {
    /// Runs one step, and adds a history row if it deleted anything.
    func prune(_ pruning: Pruning, hash: @escaping HashFunction) throws {
        let row: ObjectHistoryRow?
        switch pruning.rows {
        case .history(let revision):
            row = try self.pruneHistory(of: pruning.organization, through: revision)
                .map { pruning.historyRow(.history, result: $0.document) }
        case .usage(let before, let sha256):
            row = try OldUsage(of: pruning.organization, before: before, clock: pruning.time)
                .prune(expecting: sha256, self, hash: hash)
                .map { pruning.historyRow(.usage, result: $0) }
        }
        guard let row else { return }
        try self.write(history: [.object(row, id: HistoryHeads.id(row.revision, 0))], hash: hash)
    }

    private func pruneHistory(of organization: String, through end: Revision) throws -> HistoryCut?
    {
        let rows = try self.oldestRows(of: organization, through: end)
        guard let first = rows.first, let last = rows.last else { return nil }
        for row in rows { try self.noteFlag(of: row, in: organization) }
        let lastID = try last.integer("id")
        for table in ["release_history", "erased_rows"] {
            try self.execute(
                sql: "DELETE FROM \(table) WHERE organization = ? AND id <= ?",
                arguments: [organization, lastID]
            )
        }
        // Rows that were removed by hand are not counted, so verification still finds them missing.
        try self.execute(
            sql: """
                INSERT INTO history_cuts VALUES (?1, ?2, ?3, ?4, ?5, ?6)
                ON CONFLICT DO UPDATE SET rows = rows + ?2, last_id = ?3, hash = ?4, time_ms = ?6
                """,
            arguments: [
                organization, rows.count, lastID,
                // A damaged hash fails verification; it must not stop the node.
                (PortableSHA256.Digest(hex: try last.text("hash")) ?? .zero).hex,
                try first.integer("time_ms"), try last.integer("time_ms"),
            ]
        )
        return try HistoryCut(of: organization, self)
    }

    /// The rows of one step, which ends with the last row of a revision.
    private func oldestRows(of organization: String, through end: Revision) throws -> [Row] {
        let cursor = try self.cursor(
            sql: """
                SELECT id, revision, environment, kind, subject, time_ms, actor, action, hash,
                    length(CAST(old_value AS BLOB)) + length(CAST(new_value AS BLOB)) AS bytes
                FROM release_history WHERE organization = ? AND id < ? ORDER BY id
                """,
            arguments: [organization, Ledger.historyEnd(end)]
        )
        var rows: [Row] = []
        var bytes: Int64 = 0
        while let row = try cursor.next() {
            let isFull = rows.count >= PruningStep.historyRows || bytes >= PruningStep.historyBytes
            if isFull, try row.integer("revision") != rows.last?.integer("revision") { break }
            bytes += try row.integer("bytes")
            rows.append(row)
        }
        return rows
    }

    /// Keeps the time and actor of each flag's last pruned change, which later rows do not contain.
    private func noteFlag(of row: Row, in organization: String) throws {
        let removal = "DELETE FROM pruned_flags WHERE organization = ? AND environment = ?"
        let isRemoval = try row.text("action") == HistoryAction.remove.rawValue
        var arguments: StatementArguments = [organization, try row.text("environment")]
        let sql: String
        switch try row.text("kind") {
        case ObjectHistoryRow.Kind.environment.rawValue where isRemoval:
            sql = removal
        case HistoryHeads.flagKind where isRemoval:
            sql = removal + " AND subject = ?"
            arguments += [try row.text("subject")]
        case HistoryHeads.flagKind:
            sql = "INSERT OR REPLACE INTO pruned_flags VALUES (?, ?, ?, ?, ?, ?)"
            arguments += [
                try row.text("subject"), try row.integer("revision"), try row.integer("time_ms"),
                Principal(try row.text("actor")).actor,
            ]
        default:
            return
        }
        try self.cachedStatement(sql: sql).execute(arguments: arguments)
    }
}
