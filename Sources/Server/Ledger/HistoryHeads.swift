internal import BanderaChecksum
internal import FlagStore
internal import Flags
internal import SQLite

/// Where each organization's chain of history ends: read when a batch first needs it, and written
/// when the batch is.
struct HistoryHeads {
    /// The kind of rows that are about flags; all others are `change_set` or an `ObjectHistoryRow.Kind`.
    static let flagKind = "flag"
    /// Rows that one revision may have: as many as the lowest three bits of an id tell apart.
    static let rowsPerRevisionMax: UInt64 = 8

    /// The end of one organization's chain.
    struct Head {
        var rows: Int64
        var lastID: UInt64
        var hash: PortableSHA256.Digest
        /// `hash` as it is written, made once for the row that ends here and the one that follows.
        var hex: String

        fileprivate static let none = Head(
            rows: 0,
            lastID: 0,
            hash: .zero,
            hex: PortableSHA256.Digest.zero.hex
        )
    }

    private let database: Database
    private var heads: [String: Head] = [:]

    init(_ database: Database) { self.database = database }

    /// The id of the `n`-th row of a revision.
    static func id(_ revision: Revision, _ n: UInt64) -> UInt64 {
        HistoryRowID(firstOf: revision).rawValue | n
    }

    /// The end of the chain of `organization`, as it is with the rows of this batch.
    mutating func head(of organization: String) throws -> Head {
        if let head = self.heads[organization] { return head }
        let head = try Self.head(of: organization, in: self.database) ?? .none
        self.heads[organization] = head
        return head
    }

    /// Moves the end of the chain of `organization` to a new row.
    mutating func advance(_ organization: String, to head: Head) { self.heads[organization] = head }

    /// Writes the ends of all chains that have grown.
    func save() throws {
        guard !self.heads.isEmpty else { return }
        let statement = try self.database.cachedStatement(
            sql: "INSERT OR REPLACE INTO history_heads VALUES (?, ?, ?, ?)"
        )
        for (organization, head) in self.heads.sorted(by: { $0.key < $1.key }) {
            try statement.execute(
                arguments: [organization, head.rows, Int64(bitPattern: head.lastID), head.hex]
            )
        }
    }

    /// The recorded end of the chain of `organization`; `nil` when it has no rows.
    static func head(of organization: String, in database: Database) throws -> Head? {
        let statement = try database.cachedStatement(
            sql: "SELECT * FROM history_heads WHERE organization = ?"
        )
        return try statement.row(arguments: [organization]).map { try Head($0) }
    }
}

extension HistoryHeads {
    /// Why these cannot be the ends of the chains that are there; `nil` when they can.
    ///
    /// The chains themselves take as long as reading them does: `verifyHistory` checks them.
    static func fault(in database: Database, applied: Revision) throws -> String? {
        var rows: Int64 = 0
        for row in try database.rows(sql: "SELECT * FROM history_heads") {
            let head = try Head(row)
            let last = try database.row(
                sql: """
                    SELECT id, hash, (SELECT count(*) FROM release_history WHERE organization = ?1)
                        AS rows
                    FROM release_history WHERE organization = ?1 ORDER BY id DESC LIMIT 1
                    """,
                arguments: [try row.text("organization")]
            )
            let cut = try HistoryCut(of: try row.text("organization"), database)
            let kept = head.rows &- (cut?.head.rows ?? 0)
            guard let last, head.lastID == UInt64(bitPattern: try last.integer("id")),
                head.hex == (try last.text("hash")), kept == (try last.integer("rows"))
            else { return "the last row of an organization's history does not match history_heads" }
            rows = rows &+ kept
        }
        let all = try database.row(
            sql: "SELECT count(*) AS rows, min(id) AS first, max(id) AS last FROM release_history"
        )
        guard let all, rows == (try all.integer("rows")) else {
            return "history_heads lacks an organization that has history"
        }
        guard try all.integerIfAny("first") ?? 8 >= 8,
            try all.integerIfAny("last") ?? 0 < Ledger.historyEnd(applied)
        else { return "the history has rows outside the ledger's revisions" }
        return nil
    }
}

extension HistoryHeads.Head {
    /// Reads a row of `history_heads` or `history_cuts`.
    init(_ row: Row) throws {
        let hex = try row.text("hash")
        guard let hash = PortableSHA256.Digest(hex: hex) else {
            throw DatabaseError.corrupt("no hash: \(hex.prefix(80))")
        }
        self.init(
            rows: try row.integer("rows"),
            lastID: UInt64(bitPattern: try row.integer("last_id")),
            hash: hash,
            hex: hex
        )
    }
}
