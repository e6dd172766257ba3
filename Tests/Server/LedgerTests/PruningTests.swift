import BanderaChecksum
import FlagStore
import Flags
import FoundationEssentials
import Ledger
import SizeTestKit
import Testing

@Suite struct PruningTests {
    private let folder: TemporaryFolder

    init() throws { self.folder = try TemporaryFolder() }

    private func filled(_ changes: Int) throws -> (Ledger, RecordedLog) {
        let ledger = try self.folder.open()
        var log = RecordedLog.furnished()
        log.raiseFormat()
        try log.record(in: ledger)
        for step in 0..<changes { log.update("plain") { $0.name = "name \(step)" } }
        try log.record(in: ledger)
        return (ledger, log)
    }

    @Test(.fullSize) func stepsAreBoundedAndShrinkTheFile() throws {
        var (ledger, log) = try self.filled(5_100)
        let (end, rows) = (log.store.applied, try ledger.verifyHistory("acme").rows)
        let pages = try self.folder.count("PRAGMA page_count")
        for expected in [5_000, rows, rows] {
            log.prune(.pruneHistory("acme", end))
            try log.record(in: ledger)
            #expect(try ledger.verifyHistory("acme").pruned == expected)
        }
        // The last step deleted nothing, so it has no row.
        #expect(try ledger.audit(AuditSelection(organization: "acme")).rows.count == 2)
        let bytes = try ["", "-wal"].map {
            try Data(contentsOf: URL(filePath: self.folder.file + $0)).count
        }
        #expect(bytes[0] + bytes[1] < pages * LedgerLimits().pageBytes * 2 / 3)
    }

    @Test func theFirstFormatLevelKeepsTheFileHeaderOfEarlierReleases() throws {
        var log = RecordedLog.furnished()
        let ledger = try self.folder.open()
        try log.record(in: ledger)
        #expect(try self.folder.count("PRAGMA auto_vacuum") == 0)
        log.raiseFormat()
        try log.record(in: ledger)
        #expect(try self.folder.count("PRAGMA auto_vacuum") == 2)
    }

    @Test(arguments: [
        "DELETE FROM release_history WHERE revision = 31",
        "DELETE FROM history_cuts",
        """
        UPDATE history_cuts SET rows = rows + 1,
            (last_id, hash) = (SELECT id, hash FROM release_history WHERE revision = 31);
        UPDATE pruned_flags SET revision = 31 WHERE subject = 'plain';
        DELETE FROM release_history WHERE revision = 31
        """,
    ])
    func rowsRemovedByHandAreDetected(_ sql: String) throws {
        var (ledger, log) = try self.filled(40)
        log.prune(.pruneHistory("acme", Revision(30)))
        try log.record(in: ledger)
        #expect(try ledger.verifyHistory("acme").firstBad == nil)
        try self.folder.edit(sql)
        #expect(try ledger.verifyHistory("acme").firstBad != nil)
    }

    @Test func pruningDoesNotHideAnEarlierRemoval() throws {
        var (ledger, log) = try self.filled(40)
        try self.folder.edit("DELETE FROM release_history WHERE revision = 25")
        log.prune(.pruneHistory("acme", Revision(30)))
        try log.record(in: ledger)
        #expect(try ledger.verifyHistory("acme").firstBad != nil)
    }

    @Test func usageIsDeletedOnlyAsItWasRead() throws {
        let ledger = try self.folder.open()
        var wanderer = Wanderer(seed: 7)
        wanderer.log.raiseFormat()
        for _ in 0..<20 { wanderer.log.apply(.recordUsage(wanderer.usage())) }
        wanderer.log.apply(.openSession, after: 5 * 86_400_000)
        try wanderer.log.record(in: ledger)
        let now = wanderer.log.store.time
        let (own, other) = try (
            ledger.oldUsage(of: "acme", before: now), ledger.oldUsage(of: "other", before: now)
        )
        let rows = try own.split(separator: "\n").map { try JSONReader.value(String($0)) }
        #expect(try ledger.oldRows(of: "acme", before: now).usage == rows.count)
        #expect(!rows.isEmpty && !other.isEmpty)
        let all = UsageSelection(
            environment: RecordedLog.production,
            from: now.advanced(by: -9 * 86_400_000),
            to: now,
            resolution: .day
        )
        for (read, left) in [(other, own), (own, "")] {
            wanderer.log.prune(.pruneUsage("acme", now, PortableSHA256.hash(read.utf8.span).hex))
            try wanderer.log.record(in: ledger)
            #expect(try ledger.oldUsage(of: "acme", before: now) == left)
            #expect(try ledger.visitUsage(all, rowsMax: 10_000) { _ in } == left.isEmpty)
        }
        #expect(try ledger.oldUsage(of: "other", before: now) == other)
    }
}
