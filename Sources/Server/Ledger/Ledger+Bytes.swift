internal import BanderaUsage
package import Flags
internal import SQLite

/// The bytes of each organization's history and usage, as far as the rows were read.
///
/// A tally continues where it ended, so it follows new rows at little cost. Only a new tally sees deletions, and
/// reports that came after their period had ended.
package struct DiskTally: Sendable {
    /// By organization.
    package fileprivate(set) var bytes: [String: Int] = [:]
    /// The revision up to which it has read everything; `nil` while rows remain.
    package fileprivate(set) var completeAt: Revision?
    fileprivate var lastHistoryID: Int64 = -1
    fileprivate var lastUsage: [UsageResolution: (start: Int64, organization: String)] = [:]

    package init() {}
}

/// The sizes that budgets and snapshots limit.
extension Ledger {
    /// The bytes of a row that are not in its texts: numbers, headers, indexes and unused space.
    private static let historyRowBytes = 100
    private static let usageRowBytes = 50

    private static let historySizes = """
        SELECT id, organization, \(Ledger.historyRowBytes) + length(organization) + length(environment)
            + length(kind) + length(subject) + length(actor) + length(action)
            + length(previous_hash) + length(hash) + length(CAST(reason AS BLOB))
            + length(CAST(old_value AS BLOB)) + length(CAST(new_value AS BLOB)) AS bytes
        FROM release_history WHERE id > ? ORDER BY id
        """

    /// The groups follow the primary key, so SQLite returns each without reading the later ones.
    private static let usageSizes = """
        SELECT start_ms, organization, sum(\(Ledger.usageRowBytes) + length(resolution)
            + length(organization) + length(environment) + length(dimension) + length(flag)
            + length(variation) + length(CAST(value AS BLOB))) AS bytes
        FROM feature_usage
        WHERE resolution = ? AND (start_ms, organization) >= (?, ?) AND start_ms < ?
        GROUP BY start_ms, organization ORDER BY start_ms, organization
        """

    /// Adds about `bytesMax` of further rows to a tally: history, and the usage of periods that have ended.
    package func continuing(_ tally: DiskTally, bytesMax: Int) throws(LedgerError) -> DiskTally {
        try self.read { database in
            var (tally, room) = (tally, bytesMax)
            func count(_ row: Row) throws {
                let bytes = Int(try row.integer("bytes"))
                tally.bytes[try row.text("organization"), default: 0] += bytes
                room -= bytes
            }
            let history = try database.cachedStatement(sql: Self.historySizes)
                .cursor(arguments: [tally.lastHistoryID])
            while room > 0, let row = try history.next() {
                try count(row)
                tally.lastHistoryID = try row.integer("id")
            }
            let time = try Self.time(database)
            for resolution in UsageResolution.allCases {
                let last = tally.lastUsage[resolution] ?? (.min, "")
                // An ID has no space, so this is the first text after it.
                let usage = try database.cachedStatement(sql: Self.usageSizes).cursor(arguments: [
                    resolution.rawValue, last.start, last.organization + " ",
                    resolution.start(of: time).milliseconds,
                ])
                while room > 0, let row = try usage.next() {
                    try count(row)
                    tally.lastUsage[resolution] = (
                        try row.integer("start_ms"), try row.text("organization")
                    )
                }
            }
            tally.completeAt = room > 0 ? try Self.applied(database) : nil
            return tally
        }
    }

    /// The percentage of the rows or of the bytes that a snapshot or a backup may have, whichever is higher.
    package func percentOfSnapshotLimits() throws(LedgerError) -> Int {
        try self.read { database in
            func number(_ sql: String) throws -> Int { try database.value(Int.self, sql: sql) ?? 0 }
            let pages = try number("PRAGMA page_count") - number("PRAGMA freelist_count")
            let bytes = try pages * number("PRAGMA page_size")
            let rows = try number(ReceivedLedger.stateRows)
            return max(
                100 * rows / max(1, self.limits.stateRowsMax),
                100 * bytes / max(1, Int(clamping: self.limits.snapshotBytesMax))
            )
        }
    }
}
