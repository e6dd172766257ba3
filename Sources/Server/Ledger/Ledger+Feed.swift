package import BanderaChecksum
internal import FlagStore
package import Flags
internal import SQLite

/// Consecutive history rows of all organizations.
package struct FeedPage<Item: Sendable>: Sendable {
    /// Oldest first.
    package var items: [Item] = []
    /// The id after which the next page starts.
    package var end: UInt64
    /// Whether the page ends before the requested revision.
    package var hasMore: Bool
}

extension Ledger {
    /// Revisions that one page covers, so that a read stays short if few rows match.
    private static let feedRevisionsMax: Int64 = 100_000
    private static let feedColumns =
        "id, organization, environment, kind, subject, time_ms, actor, action, reason, hash, '' AS old_value"
    private static let partKinds = [HistoryHeads.flagKind, ObjectHistoryRow.Kind.segment.rawValue]

    /// Reads the rows of some kinds after the id `cursor`, and keeps at most `limit` results of `select`.
    ///
    /// Rows have no old values, and rows of flags no values at all. Flags and segments that a change set changed
    /// come only as the `parts` of its row, wherever a page ends. May be called from any thread.
    package func feed<Item>(
        kinds: [String],
        after cursor: UInt64,
        through revision: Revision,
        limit: Int,
        select: @escaping @Sendable (ChainedRow, _ parts: [ChainedRow]) -> Item?
    ) throws(LedgerError) -> FeedPage<Item> {
        let (start, last) = (
            Int64(clamping: cursor), Int64(clamping: HistoryRowID(lastOf: revision).rawValue)
        )
        return try self.read { database in
            // Counts from the next row, so that a long gap in the revisions takes only one page.
            let next = "SELECT min(id) FROM release_history WHERE id > ?"
            let first = try database.value(Int64.self, sql: next, arguments: [start]) ?? last
            let end =
                first + min(last - first, Self.feedRevisionsMax * Int64(HistoryRowID.perRevision))
            let statement = try database.cachedStatement(
                sql: """
                    SELECT \(Self.feedColumns), CASE kind WHEN 'flag' THEN '' ELSE new_value END AS new_value
                    FROM release_history NOT INDEXED
                    WHERE id > ? AND id <= ? AND kind IN (\(Statement.placeholders(kinds.count)))
                    ORDER BY id
                    """
            )
            var page = FeedPage<Item>(end: UInt64(end), hasMore: end < last)
            let rows = statement.cursor(
                arguments: [start, end] + kinds
            )
            var sets = try AppliedSets(database)
            while let row = try rows.next() {
                let kind = try row.text("kind")
                let set = try sets.set(of: UInt64(bitPattern: try row.integer("id")))
                if set != nil, Self.partKinds.contains(kind) { continue }
                let chained = try ChainedRow(row, previousHash: "")
                var parts: [ChainedRow] = []
                if let set, kind == ChangeSet.kind { parts = try Self.parts(of: set, database) }
                if let item = select(chained, parts) { page.items.append(item) }
                if page.items.count >= limit {
                    return FeedPage(items: page.items, end: chained.link.id, hasMore: true)
                }
            }
            guard !page.hasMore else { return page }
            // Ends at a row, not at the revision: storing a cursor must not move it again.
            let sql = "SELECT max(id) FROM release_history WHERE id <= ?"
            let newest = try database.value(Int64.self, sql: sql, arguments: [end])
            page.end = max(cursor, UInt64(clamping: newest ?? 0))
            return page
        }
    }

    /// The rows of the flags and segments that a set changed, without values.
    private static func parts(of set: ChangeSet, _ database: Database) throws -> [ChainedRow] {
        let rows = try database.rows(
            sql: """
                SELECT \(Self.feedColumns), '' AS new_value FROM release_history NOT INDEXED
                WHERE id >= ? AND id < ? AND kind IN (?, ?) ORDER BY id
                """,
            arguments: [Int64(clamping: set.firstRowID), Self.historyEnd(set.revision)]
                + Self.partKinds
        )
        return try rows.map { try ChainedRow($0, previousHash: "") }
    }

    /// The segment as its first change after `revision` found it; `nil` if that change created it.
    ///
    /// May be called from any thread.
    package func segment(
        _ environment: EnvironmentID,
        _ key: String,
        replacedAfter revision: Revision
    ) throws(LedgerError) -> Segment? {
        try self.read { database in
            // The second condition on the kind selects the partial index.
            let old = try database.row(
                sql: """
                    SELECT * FROM release_history
                    WHERE organization = ? AND environment = ? AND kind = 'segment' AND kind <> 'flag'
                        AND subject = ? AND id >= ?
                    ORDER BY id LIMIT 1
                    """,
                arguments: [
                    environment.organization, environment.environment, key,
                    Self.historyEnd(revision),
                ]
            )?.oldValue
            guard let old, !old.isEmpty else { return nil }
            return try Segment(document: try JSONReader.value(old))
        }
    }
}
