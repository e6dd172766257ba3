import BanderaChecksum
import FlagStore
import Flags
import FoundationEssentials
import Ledger
import Testing

@Suite struct PinTests {
    /// Every batch is followed by a checkpoint, if nothing prevents it.
    private static let eager: LedgerLimits = {
        var limits = LedgerLimits()
        limits.pageBytes = 4_096
        limits.copySliceBytes = 4_096
        limits.checkpointPages = 1
        return limits
    }()

    private static func change(_ log: inout RecordedLog, in ledger: Ledger, _ number: Int) throws {
        log.update("plain") { $0.name = "change \(number)" }
        log.update("gone") { $0.description = String(repeating: "x", count: 3_000 + number) }
        try log.record(in: ledger)
    }

    @Test(
        "A pinned file stays at one revision, and another node installs it",
        arguments: [19, 4_096, 100_000]
    )
    func aPinnedFileStaysAtOneRevision(pieceBytes: Int) throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open(limits: Self.eager)
        var log = RecordedLog.furnished()
        try log.record(in: ledger)
        let (before, digest) = (log.store.contents(), try ledger.digest())
        let pin = try #require(try ledger.pin())
        let summary = try pin.summary()
        #expect(summary.revision == before.applied)

        var bytes: [UInt8] = []
        for number in 0..<20 {
            try Self.change(&log, in: ledger, number)
            bytes += try pin.read(pieceBytes, at: bytes.count)
        }
        bytes += try pin.read(.max, at: bytes.count)
        #expect(UInt64(bytes.count) == summary.bytes && XXH64.hash(bytes.span) == summary.checksum)
        #expect(try ledger.load() == log.store.contents())

        let other = try TemporaryFolder()
        let files = LedgerFolder(other.path, identity: LedgerIdentity(cluster: "test", node: 2))
        let label = SnapshotLabel(
            index: summary.revision,
            term: 1,
            checksum: summary.checksum,
            bytes: summary.bytes
        )
        let incoming = try files.begin(label, context: [])
        try incoming.append(bytes.span, at: 0)
        try files.finish(incoming)
        try files.swapIn(index: label.index, term: 1)
        let installed = try files.open()
        #expect(try installed.load() == before)
        #expect(try installed.digest() == digest)
    }

    @Test func afterAReleaseCheckpointsChangeTheFileAgain() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open(limits: Self.eager)
        var log = RecordedLog.furnished()
        try log.record(in: ledger)
        let first = try #require(try ledger.pin())
        try Self.change(&log, in: ledger, 0)
        first.release()
        #expect(throws: LedgerError.self) { try first.read(1, at: 0) }
        #expect(try ledger.pin()?.summary().revision == log.store.applied)
    }

    @Test func aReaderOfAnOlderRevisionPreventsAPin() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open(limits: Self.eager)
        var log = RecordedLog.furnished()
        try log.record(in: ledger)
        var pins: [Bool] = []
        _ = try ledger.copy(to: folder.path + "/copy") { _ in
            guard pins.isEmpty, (try? Self.change(&log, in: ledger, 0)) != nil else { return true }
            pins.append((try? ledger.pin()) != nil)
            return true
        }
        #expect(pins == [false])
        #expect(try ledger.pin() != nil)
    }

    @Test func aPinEndsWhenTheWriteAheadLogOutgrowsTheFile() throws {
        var limits = Self.eager
        limits.copyLogBytesMax = 0
        let folder = try TemporaryFolder()
        let ledger = try folder.open(limits: limits)
        var log = RecordedLog.furnished()
        try log.record(in: ledger)
        let pin = try #require(try ledger.pin())
        let bytes = try pin.summary().bytes
        for number in 0..<200 { try Self.change(&log, in: ledger, number) }
        let error = #expect(throws: LedgerError.self) { try pin.read(1, at: 0) }
        #expect(error?.code == .logTooLong)
        #expect(try Data(contentsOf: URL(filePath: ledger.path + "-wal")).count < 2 * bytes)
    }

    @Test func closingTheLedgerEndsThePin() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open(limits: Self.eager)
        var log = RecordedLog.furnished()
        try log.record(in: ledger)
        let pin = try #require(try ledger.pin())
        try Self.change(&log, in: ledger, 0)
        try ledger.close()
        #expect(throws: LedgerError.self) { try pin.summary() }
        // The file is complete by itself.
        try? FileManager.default.removeItem(atPath: ledger.path + "-wal")
        #expect(try folder.open().load() == log.store.contents())
    }
}
