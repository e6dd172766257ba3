import BanderaChecksum
import FlagStore
import Flags
import FoundationEssentials
import Glibc
import Ledger
import SizeTestKit
import Synchronization
import Testing

/// The schema of a ledger follows the format level of the cluster.
@Suite struct FormatLevelTests {
    @Test("A ledger has schema 2 until an entry raises the format level")
    func theEntryMigratesTheFile() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = RecordedLog.complete()
        try log.record(in: ledger)
        #expect(try Self.schema(of: folder) == 2)
        #expect(try ledger.load().cluster == ClusterState())

        log.update("plain") { $0.name = "before" }
        log.raiseFormat()
        log.update("plain") { $0.name = "after" }
        try log.record(in: ledger)
        #expect(try Self.schema(of: folder) == 3)
        #expect(try ledger.load() == log.store.contents())
        #expect(log.store.cluster.epochs.count == 1)
        try ledger.close()

        let again = try folder.open()
        log.update("plain") { $0.name = "later" }
        try log.record(in: again)
        #expect(try again.load() == log.store.contents())
        #expect(try again.verifyHistory("acme").firstBad == nil)
    }

    @Test func revokedCertificatesOutliveARestart() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = RecordedLog.complete()
        log.raiseFormat()
        let end = Timestamp(milliseconds: 4_000_000_000_000)
        let terms = CertificateRevocationTerms(expiresAt: end)
        for certificates in [CertificateSelection.serial("0a"), .holder("operator/ana")] {
            log.apply(.cluster(.revoke(certificates, terms)))
        }
        try log.record(in: ledger)
        try ledger.close()
        let again = try folder.open()
        #expect(try again.load() == log.store.contents())
        #expect(log.store.cluster.revocations.count == 2)
        let rows = try again.audit(AuditSelection(organization: "", kind: "certificate")).rows
        #expect(rows.map(\.link.subject) == ["0a", "operator/ana"])
    }

    /// Release 591e845 takes `é` and `e` with an accent after it for equal; both nodes' rows have one hash.
    @Test func rowsBeforeTheLevelAreThoseOfTheFirstRelease() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = RecordedLog.complete()
        for (name, rollout) in [("\u{E9}", RolloutPercentage.none), ("e\u{301}", .all)] {
            log.update("plain") { ($0.name, $0.rollout) = (name, rollout) }
        }
        // One batch has rows of both levels.
        log.raiseFormat()
        for (name, rollout) in [("\u{E9}", RolloutPercentage.none), ("e\u{301}", .all)] {
            log.update("plain") { ($0.name, $0.rollout) = (name, rollout) }
        }
        try log.record(in: ledger)
        let rows = try ledger.audit(AuditSelection(organization: "acme", kind: "flag")).rows
        let changed = rows.suffix(4).map { $0.link.after.contains("name") }
        #expect(changed == [true, false, true, true])
    }

    @Test("A crash during the migration leaves schema 2, and the entry can be applied again")
    func aCrashLeavesTheOldSchemaOrTheNewOne() throws {
        ShimmedDisk.install()
        var failures = 0
        var isMigrated = false
        while !isMigrated {
            let folder = try TemporaryFolder()
            let ledger = try folder.open()
            var log = RecordedLog.complete()
            try log.record(in: ledger)
            let before = log.store.contents()
            log.raiseFormat()
            let writesLeft = Mutex(failures)
            let outcome = ShimmedDisk.before(.write, of: folder.file + "-wal") {
                writesLeft.withLock { left in
                    left -= 1
                    return left < 0 ? EIO : 0
                }
            } _: {
                Result { try log.record(in: ledger) }
            }
            // What a process that died here leaves.
            let after = try TemporaryFolder()
            for suffix in ["", "-wal"] {
                try FileManager.default.copyItem(
                    atPath: folder.file + suffix,
                    toPath: after.file + suffix
                )
            }
            let survivor = try after.open()
            if case .success = outcome {
                isMigrated = true
            } else {
                failures += TestSize.count(1, small: 3)
                #expect(try survivor.load() == before, "after \(failures) writes")
                #expect(try Self.schema(of: after) == 2)
                try log.record(in: survivor)
            }
            #expect(try survivor.load() == log.store.contents())
            #expect(try Self.schema(of: after) == 3)
        }
        #expect(failures > 2)
    }

    @Test(
        "A ledger of either schema takes a snapshot of either schema",
        arguments: [1, 2],
        [1, 2] as [UInt32]
    )
    func snapshotsOfBothSchemasAreReceived(own: UInt32, sent: UInt32) throws {
        let stations = try Stations(format: sent)
        let folder = try TemporaryFolder()
        var log = RecordedLog.furnished()
        if own > FormatLevel.first { log.raiseFormat() }
        let old = try folder.open(node: 2)
        try log.record(in: old)
        try old.close()
        #expect(try Self.schema(of: folder) == Int(own) + 1)

        let files = stations.files(folder)
        let incoming = try files.begin(stations.label, context: [])
        try stations.send(to: incoming)
        try files.finish(incoming)
        #expect(try files.recover(markerIndex: stations.label.index, markerTerm: Stations.term))
        let ledger = try files.open()
        #expect(try ledger.load() == stations.contents)
        #expect(try ledger.digest() == stations.digest)
        #expect(try ledger.load().cluster.format == sent)
        #expect(try Self.schema(of: folder) == Int(sent) + 1)
    }

    @Test("At level 1 the digests never change: nodes of other releases have the same")
    func digestsStayTheSameAtLevel1() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = RecordedLog.complete()
        try log.record(in: ledger)
        let digest = try ledger.digest()
        #expect(digest.state == 10_852_554_391_564_037_656)
        #expect(digest.history == 13_863_818_001_086_730_501)
    }

    private static func schema(of folder: TemporaryFolder) throws -> Int {
        try folder.count("SELECT schema_version FROM ledger_state")
    }
}
