internal import FlagStore
internal import Flags
internal import SQLite

/// The end of the pruned part of an organization's history: a row of `history_cuts`.
struct HistoryCut {
    /// The number of all pruned rows, and the id and hash of the last one.
    let head: HistoryHeads.Head
    /// The time of the first pruned row.
    let firstTime: Timestamp
    /// The time of the last pruned row.
    let time: Timestamp

    /// Reads the cut; `nil` if nothing was pruned.
    init?(of organization: String, _ database: Database) throws {
        guard try LedgerSchema.has(FormatLevel.epochs, database) else { return nil }
        let statement = try database.cachedStatement(
            sql: "SELECT * FROM history_cuts WHERE organization = ?"
        )
        guard let row = try statement.row(arguments: [organization]) else { return nil }
        self.head = try HistoryHeads.Head(row)
        self.firstTime = try row.timestamp("first_ms")
        self.time = try row.timestamp("time_ms")
    }

    /// All rows up to this revision were pruned, and no later ones.
    var revision: Revision { HistoryRowID(self.head.lastID).revision }

    /// The `new_value` of the history row that records the cut.
    var document: Value {
        [
            "rows": .whole(UInt64(clamping: self.head.rows)), "last_id": .whole(self.head.lastID),
            "hash": .string(self.head.hex),
        ]
    }

    /// The error for a read that needs pruned rows.
    var refusal: LedgerError {
        LedgerError(.pruned, .historyPruned(self.revision))
    }

    /// Throws `pruned` unless all rows after `revision` still exist.
    static func check(_ revision: Revision, of organization: String, _ database: Database) throws {
        if let cut = try HistoryCut(of: organization, database), revision < cut.revision {
            throw cut.refusal
        }
    }

    /// Whether the organization's last history row about pruning names this cut.
    func isRecorded(for organization: String, _ database: Database) throws -> Bool {
        let recorded = try database.value(
            String.self,
            sql: """
                SELECT new_value FROM release_history WHERE organization = ? AND kind = 'history'
                ORDER BY id DESC LIMIT 1
                """,
            arguments: [organization]
        )
        return recorded == self.document.json
    }

    /// The id and time of the last row of any organization that meets an SQL condition on these two.
    ///
    /// The last pruned row of each organization counts too.
    static func lastRow(
        where condition: String,
        _ value: Int64,
        _ database: Database
    ) throws -> (revision: Revision, time: Timestamp)? {
        var tables = ["release_history"]
        if try LedgerSchema.has(FormatLevel.epochs, database) {
            tables.append("(SELECT last_id AS id, time_ms FROM history_cuts)")
        }
        let rows = try tables.compactMap { table in
            let sql = """
                SELECT id >> 3 AS revision, time_ms FROM \(table) WHERE \(condition)
                ORDER BY id DESC LIMIT 1
                """
            return try database.row(sql: sql, arguments: [value])
        }
        return try rows.map { (try $0.revision("revision"), try $0.timestamp("time_ms")) }
            .max { $0.0 < $1.0 }
    }

    /// The last revision that was pruned in any organization.
    static func latest(_ database: Database) throws -> Revision {
        guard try LedgerSchema.has(FormatLevel.epochs, database) else { return .zero }
        let id = try database.value(Int64.self, sql: "SELECT max(last_id) FROM history_cuts")
        return HistoryRowID(UInt64(clamping: id ?? 0)).revision
    }
}
