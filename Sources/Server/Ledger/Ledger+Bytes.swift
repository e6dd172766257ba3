internal import BanderaUsage
internal import FlagStore
package import Flags
internal import SQLite

/// The bytes of each organization's history and usage, as far as the rows were read.
///
/// A tally continues where it ended, so it follows new rows at little cost. After a step of pruning, it counts
/// that organization's history or usage again. Only a new tally sees other deletions, and reports that came after their
/// period had ended.
package struct DiskTally: Sendable {
    /// The history or the usage of one organization.
    fileprivate struct Part: Hashable {
        let organization: String
        let isUsage: Bool
    }

    /// The progress of counting a part again.
    fileprivate struct Recount {
        var bytes = 0
        var lastHistoryID: Int64 = -1
        var lastStart: [UsageResolution: Int64] = [:]
    }

    /// By organization.
    package fileprivate(set) var bytes: [String: Int] = [:]
    /// The revision up to which it has read everything; `nil` while rows remain.
    package fileprivate(set) var completeAt: Revision?
    fileprivate var lastHistoryID: Int64 = -1
    fileprivate var lastUsage: [UsageResolution: (start: Int64, organization: String)] = [:]
    /// The newest history row when it began; earlier pruning needs no recount.
    fileprivate var newestAtStart: Int64?
    fileprivate var recounts: [Part: Recount] = [:]
    private var parts: [Part: Int] = [:]

    package init() {}

    fileprivate mutating func add(_ bytes: Int, to part: Part) {
        self.parts[part, default: 0] += bytes
        self.bytes[part.organization, default: 0] += bytes
    }

    /// Replaces the bytes of a part with those of its finished recount.
    fileprivate mutating func finish(_ recount: Recount, of part: Part) {
        self.add(recount.bytes - self.parts[part, default: 0], to: part)
        self.recounts[part] = nil
    }
}

/// The sizes that budgets and snapshots limit.
extension Ledger {
    /// The bytes of a row that are not in its texts: numbers, headers, indexes and unused space.
    private static let historyRowBytes = 100
    private static let usageRowBytes = 50

    /// The bytes whose counting takes about as long as the search for one period of usage.
    private static let searchBytes = 1_000

    private static let historySize = """
        \(Ledger.historyRowBytes) + length(organization) + length(environment)
            + length(kind) + length(subject) + length(actor) + length(action)
            + length(previous_hash) + length(hash) + length(CAST(reason AS BLOB))
            + length(CAST(old_value AS BLOB)) + length(CAST(new_value AS BLOB))
        """

    private static let usageSize = """
        \(Ledger.usageRowBytes) + length(resolution)
            + length(organization) + length(environment) + length(dimension) + length(flag)
            + length(variation) + length(CAST(value AS BLOB))
        """

    private static let historySizes = """
        SELECT id, organization, kind, \(Ledger.historySize) AS bytes
        FROM release_history WHERE id > ? ORDER BY id
        """

    private static let historySizesOfOne = """
        SELECT id, \(Ledger.historySize) AS bytes
        FROM release_history WHERE organization = ? AND id > ? ORDER BY id
        """

    /// The groups follow the primary key, so SQLite returns each without reading the later ones.
    private static let usageSizes = """
        SELECT start_ms, organization, sum(\(Ledger.usageSize)) AS bytes
        FROM feature_usage
        WHERE resolution = ? AND (start_ms, organization) >= (?, ?) AND start_ms < ?
        GROUP BY start_ms, organization ORDER BY start_ms, organization
        """

    /// The next period between two times, and an organization's bytes in it; this reads no rows of others.
    private static let nextUsageSizeOfOne = """
        SELECT start, (
            SELECT coalesce(sum(\(Ledger.usageSize)), 0) FROM feature_usage
            WHERE resolution = ?1 AND start_ms = start AND organization = ?2
        ) AS bytes
        FROM (SELECT min(start_ms) AS start FROM feature_usage WHERE resolution = ?1 AND start_ms > ?3)
        WHERE start < ?4
        """

    /// Adds about `bytesMax` of further rows to a tally: history, and the usage of periods that have ended.
    package func continuing(_ tally: DiskTally, bytesMax: Int) throws(LedgerError) -> DiskTally {
        try self.read { database in
            var (tally, room) = (tally, bytesMax)
            let time = try Self.time(database)
            try Self.followHistory(&tally, room: &room, database)
            try Self.followUsage(&tally, until: time, room: &room, database)
            // With room left, the tally has read all rows, so a finished recount has the same end.
            while room > 0, case (let part, var recount)? = tally.recounts.first {
                if part.isUsage {
                    try Self.countUsage(of: part, &recount, until: time, room: &room, database)
                } else {
                    try Self.countHistory(of: part, &recount, room: &room, database)
                }
                tally.recounts[part] = recount
                if room > 0 { tally.finish(recount, of: part) }
            }
            tally.completeAt = room > 0 ? try Self.applied(database) : nil
            return tally
        }
    }

    private static func followHistory(
        _ tally: inout DiskTally,
        room: inout Int,
        _ database: Database
    ) throws {
        let newestAtStart =
            try tally.newestAtStart
            ?? database.value(Int64.self, sql: "SELECT max(id) FROM release_history") ?? -1
        tally.newestAtStart = newestAtStart
        let rows = try database.cachedStatement(sql: Self.historySizes)
            .cursor(arguments: [tally.lastHistoryID])
        // Every write comes by here, so its row is read in place.
        let row = rows.statement
        while room > 0, try rows.step() {
            let (organization, bytes) = (row.text(1), Int(row.integer(3)))
            tally.add(bytes, to: DiskTally.Part(organization: organization, isUsage: false))
            room -= bytes
            tally.lastHistoryID = row.integer(0)
            // Each step of pruning adds a row of one of these kinds.
            guard tally.lastHistoryID > newestAtStart,
                let kind = ObjectHistoryRow.Kind(rawValue: row.text(2)),
                kind == .history || kind == .usage
            else { continue }
            let pruned = DiskTally.Part(organization: organization, isUsage: kind == .usage)
            tally.recounts[pruned] = DiskTally.Recount()
        }
    }

    private static func followUsage(
        _ tally: inout DiskTally,
        until time: Timestamp,
        room: inout Int,
        _ database: Database
    ) throws {
        for resolution in UsageResolution.allCases {
            let last = tally.lastUsage[resolution] ?? (.min, "")
            // An ID has no space, so this is the first text after it.
            let rows = try database.cachedStatement(sql: Self.usageSizes).cursor(arguments: [
                resolution.rawValue, last.start, last.organization + " ",
                resolution.start(of: time).milliseconds,
            ])
            while room > 0, let row = try rows.next() {
                let (organization, bytes) = (
                    try row.text("organization"), Int(try row.integer("bytes"))
                )
                tally.add(bytes, to: DiskTally.Part(organization: organization, isUsage: true))
                room -= bytes
                tally.lastUsage[resolution] = (try row.integer("start_ms"), organization)
            }
        }
    }

    private static func countHistory(
        of part: DiskTally.Part,
        _ recount: inout DiskTally.Recount,
        room: inout Int,
        _ database: Database
    ) throws {
        let rows = try database.cachedStatement(sql: Self.historySizesOfOne)
            .cursor(arguments: [part.organization, recount.lastHistoryID])
        while room > 0, let row = try rows.next() {
            let bytes = Int(try row.integer("bytes"))
            recount.bytes += bytes
            room -= bytes
            recount.lastHistoryID = try row.integer("id")
        }
    }

    private static func countUsage(
        of part: DiskTally.Part,
        _ recount: inout DiskTally.Recount,
        until time: Timestamp,
        room: inout Int,
        _ database: Database
    ) throws {
        let statement = try database.cachedStatement(sql: Self.nextUsageSizeOfOne)
        for resolution in UsageResolution.allCases {
            while room > 0,
                let row = try statement.row(arguments: [
                    resolution.rawValue, part.organization,
                    recount.lastStart[resolution] ?? Int64.min,
                    resolution.start(of: time).milliseconds,
                ])
            {
                let bytes = Int(try row.integer("bytes"))
                recount.bytes += bytes
                room -= bytes + Self.searchBytes
                recount.lastStart[resolution] = try row.integer("start")
            }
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
