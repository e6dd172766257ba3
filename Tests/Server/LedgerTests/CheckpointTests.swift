import Dispatch
import FlagStore
import Flags
import FoundationEssentials
import Glibc
import Ledger
import SQLite
import SizeTestKit
import Synchronization
import Testing

/// Disk errors while the write-ahead log is written or moved into the file.
@Suite struct CheckpointTests {
    private static let eager: LedgerLimits = {
        var limits = LedgerLimits()
        limits.checkpointPages = 2
        limits.pageBytes = 4_096
        return limits
    }()

    @Test("A sync that fails in a checkpoint ends the recording", arguments: ["", "-wal"])
    func aFailedSyncIsReported(file: String) throws {
        ShimmedDisk.install()
        let folder = try TemporaryFolder()
        let ledger = try folder.open(limits: Self.eager)
        var log = RecordedLog.furnished()
        try log.record(in: ledger)
        _ = try ledger.makeDurable()
        let before = try ledger.load()
        log.update("plain") { $0.name = "renamed" }
        let error = #expect(throws: LedgerError.self) {
            try ShimmedDisk.failing(.sync, of: folder.file + file, with: EIO) {
                try log.record(in: ledger)
            }
        }
        #expect(error?.code == .diskFailed)
        #expect(try ledger.load() == before)

        // The next sync would succeed, and the log be compacted over what is lost.
        Self.expect(.diskFailed) { _ = try ledger.makeDurable() }
        Self.expect(.diskFailed) { try log.record(in: ledger) }
        Self.expect(.diskFailed) { try ledger.close() }
        let again = try folder.open()
        try log.record(in: again)
        #expect(try again.load() == log.store.contents())
    }

    @Test("A quota that is used up is a full disk", arguments: ["", "-wal"])
    func aQuotaIsAFullDisk(file: String) throws {
        ShimmedDisk.install()
        for systemError in [EDQUOT, ENOSPC] {
            let folder = try TemporaryFolder()
            let ledger = try folder.open(limits: Self.eager)
            var log = RecordedLog.furnished()
            try log.record(in: ledger)
            log.update("plain") { $0.name = "renamed" }
            Self.expect(.diskFull) {
                try ShimmedDisk.failing(.write, of: folder.file + file, with: systemError) {
                    try log.record(in: ledger)
                }
            }
            try log.record(in: ledger)
            #expect(try ledger.load() == log.store.contents())
            try ledger.close()
            // Only a new ledger needs room to open.
            try ShimmedDisk.failing(.write, of: folder.file + "-wal", with: systemError) {
                try folder.open().close()
            }
            let empty = try TemporaryFolder()
            Self.expect(.diskFull) {
                try ShimmedDisk.failing(.write, of: empty.file + "-wal", with: systemError) {
                    _ = try empty.open()
                }
            }
        }
    }

    @Test("A quota that ends a copy is named as the reason")
    func aQuotaEndsACopy() throws {
        ShimmedDisk.install()
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        let copy = folder.path + "/copy"
        Self.expect(.diskFull) {
            try ShimmedDisk.failing(.write, of: copy + ".partial", with: EDQUOT) {
                _ = try ledger.copy(to: copy)
            }
        }
        _ = try ledger.copy(to: copy)
    }

    @Test("After a clean stop the file alone holds everything")
    func theFileIsCompleteAfterAClose() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = RecordedLog.furnished()
        try log.record(in: ledger)
        // Connections that read are open, too.
        #expect(try ledger.load() == log.store.contents())
        try ledger.close()
        let other = try TemporaryFolder()
        try FileManager.default.copyItem(atPath: folder.file, toPath: other.file)
        #expect(try other.open().load() == log.store.contents())
    }

    @Test("A disk error at the end of a clean stop is reported")
    func aFailedSyncIsReportedByClose() throws {
        ShimmedDisk.install()
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = RecordedLog.furnished()
        try log.record(in: ledger)
        Self.expect(.diskFailed) {
            try ShimmedDisk.failing(.sync, of: folder.file, with: EIO) { try ledger.close() }
        }
        #expect(try folder.open().load() == log.store.contents())
    }

    @Test("A copy is kept although another connection runs a checkpoint as it ends")
    func aBusyCheckpointDoesNotSpoilACopy() throws {
        ShimmedDisk.install()
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = RecordedLog.furnished()
        try log.record(in: ledger)
        let path = folder.path + "/copy"
        let copied = Mutex<Result<LedgerCopy, LedgerError>?>(nil)
        let other = try Database(path: folder.file)
        try ShimmedDisk.before(.sync, of: folder.file + "-wal") {
            let copy = Result { () throws(LedgerError) in try ledger.copy(to: path) }
            copied.withLock { $0 = copy }
            return 0
        } _: {
            _ = try other.row(sql: "PRAGMA wal_checkpoint(PASSIVE)")
        }
        let copy = try #require(copied.withLock { $0 })
        #expect(try copy.get().revision == log.store.applied)
    }

    @Test("A disk error in the checkpoint after a copy ends the recording")
    func aFailedSyncAfterACopyIsReported() throws {
        ShimmedDisk.install()
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = RecordedLog.furnished()
        try log.record(in: ledger)
        Self.expect(.diskFailed) {
            try ShimmedDisk.failing(.sync, of: folder.file + "-wal", with: EIO) {
                _ = try ledger.copy(to: folder.path + "/copy")
            }
        }
        Self.expect(.diskFailed) { _ = try ledger.makeDurable() }
    }

    @Test("A start writes the log again: what can be read may never have reached the disk")
    func theLogIsWrittenAgainAtAStart() throws {
        let folder = try TemporaryFolder()
        let dead = try folder.open()
        var log = RecordedLog.furnished()
        try log.record(in: dead)
        let journal = folder.file + "-wal"
        let past = Date(timeIntervalSince1970: 1_000_000)
        try FileManager.default.setAttributes([.modificationDate: past], ofItemAtPath: journal)
        let ledger = try folder.open()
        let attributes = try FileManager.default.attributesOfItem(atPath: journal)
        #expect(attributes[.modificationDate] as? Date != past)
        #expect(try ledger.load() == log.store.contents())
    }

    @Test("Reads that overlap do not let the log grow without bound", .fullSize)
    func theLogStartsOverAlthoughReadsOverlap() throws {
        let folder = try TemporaryFolder()
        var limits = Self.eager
        limits.logPagesMax = 100
        let ledger = try folder.open(limits: limits)
        var log = RecordedLog.furnished()
        try log.record(in: ledger)
        let isOver = Mutex(false)
        let readers = DispatchGroup()
        for _ in 0..<2 {
            let reader = ConnectionPool(capacity: 1) { [path = folder.file] in
                try Database(path: path)
            }
            DispatchQueue.global().async(group: readers) {
                while !isOver.withLock({ $0 }) {
                    _ = try? reader.use { try $0.value(Int.self, sql: Self.longQuery) }
                }
            }
        }
        for step in 0..<600 {
            log.update("plain") { $0.name = "name \(step)" }
            try log.record(in: ledger)
        }
        isOver.withLock { $0 = true }
        readers.wait()
        let journal = try FileManager.default.attributesOfItem(atPath: folder.file + "-wal")
        let bytes = try #require(journal[.size] as? Int)
        #expect(bytes < 1_500 * 4_096, "\(bytes / 4_096) pages")
        #expect(try ledger.load() == log.store.contents())
    }

    /// Lasts for many batches, within one transaction.
    private static let longQuery = """
        WITH RECURSIVE number(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM number WHERE n < 100000)
        SELECT count(*) + (SELECT applied_index FROM ledger_state) FROM number
        """

    private static func expect(_ code: LedgerError.Code, _ body: () throws -> Void) {
        let error = #expect(throws: LedgerError.self) { try body() }
        #expect(error?.code == code, "\(error?.message ?? "")")
    }
}
