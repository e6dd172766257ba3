import BanderaChecksum
import Flags
import FoundationEssentials
import Ledger
import LocalCluster
import Raft
import SQLite
import Synchronization
import Testing

@testable import Node

struct LedgerRecorderTests {
    private static let identity = LedgerIdentity(cluster: "test", node: 1)

    /// The default function gives the same hashes, several times more slowly.
    @Test func aSnapshotKeepsTheHashFunction() throws {
        let folder = try ScratchFolder(under: "/tmp")
        defer { folder.remove() }
        let files = LedgerFolder(folder.path, identity: Self.identity)
        let ledger = try files.open { _ in .zero }
        let copy = try ledger.copy(to: files.outgoingPath(1))
        let label = SnapshotLabel(
            index: copy.revision,
            term: 1,
            checksum: copy.checksum,
            bytes: copy.bytes
        )
        let incoming = try files.begin(label, context: [])
        let bytes = Array(try Data(contentsOf: URL(filePath: files.outgoingPath(1))))
        try incoming.append(bytes.span, at: 0)
        try files.finish(incoming)

        let recorder = LedgerRecorder(
            ledger: ledger,
            folder: files,
            recorded: .zero,
            runtime: SystemRuntime()
        ) { _ in }
        defer { recorder.close() }
        let snapshot = SnapshotPosition(
            position: LogPosition(term: Term(1), index: .zero),
            membership: Membership(index: .zero, configuration: .none)
        )
        recorder.perform([.install(snapshot)])
        #expect(recorder.ledger !== ledger)
        let hash = recorder.ledger.hash(bytes.span)
        #expect(hash == .zero)
    }

    /// Such as a checkpoint from SQLite's shell, which waits for a snapshot that is being sent.
    @Test func anotherProgramsLockOnlyDelaysRecording() throws {
        let folder = try ScratchFolder(under: "/tmp")
        defer { folder.remove() }
        var limits = LedgerLimits()
        limits.busyTimeoutSeconds = 0.01
        let files = LedgerFolder(folder.path, identity: Self.identity, limits: limits)
        let ledger = try files.open()
        let locks = Mutex(0)
        let recorder = LedgerRecorder(
            ledger: ledger,
            folder: files,
            recorded: .zero,
            runtime: SystemRuntime()
        ) { event in
            if case .locked = event { locks.withLock { $0 += 1 } }
        }
        defer { recorder.close() }
        try Database(path: files.ledgerPath).write { _ in
            recorder.perform([.record([], through: Revision(7))])
        }
        #expect(locks.withLock { $0 } == 1)
        recorder.perform([.retry])
        #expect(try ledger.applied() == Revision(7))
    }

    @Test func smallLotsWaitUntilAnyReadOrTheTimer() throws {
        let folder = try ScratchFolder(under: "/tmp")
        defer { folder.remove() }
        let files = LedgerFolder(folder.path, identity: Self.identity)
        let recorder = LedgerRecorder(
            ledger: try files.open(),
            folder: files,
            recorded: .zero,
            runtime: SystemRuntime()
        ) { _ in }
        defer { recorder.close() }
        func recorded(after job: LedgerThread.Job) throws -> UInt64 {
            recorder.perform([job])
            return try recorder.ledger.applied().rawValue
        }
        func read(_ revision: UInt64) -> LedgerThread.Job {
            .read(LedgerThread.Read(atLeast: Revision(revision), perform: { _ in }))
        }
        #expect(try recorded(after: .gather([], through: Revision(1))) == 0)
        #expect(try recorded(after: .gather([], through: Revision(2))) == 0)
        #expect(try recorded(after: .retry) == 2)
        #expect(try recorded(after: .gather([], through: Revision(3))) == 2)
        // The panel names no revision.
        #expect(try recorded(after: read(0)) == 3)
        #expect(try recorded(after: read(4)) == 3)
        #expect(try recorded(after: .gather([], through: Revision(4))) == 4)
    }

    /// The records come in lots, and the next one may be a quarter of a second away.
    @Test func whoeverWaitsForARecordHasItFetched() throws {
        let folder = try ScratchFolder(under: "/tmp")
        defer { folder.remove() }
        let files = LedgerFolder(folder.path, identity: Self.identity)
        let wanted = Mutex<[Revision]>([])
        let recorder = LedgerRecorder(
            ledger: try files.open(),
            folder: files,
            recorded: .zero,
            runtime: SystemRuntime(),
            report: { event in
                if case .wanted(let revision) = event { wanted.withLock { $0.append(revision) } }
            }
        )
        defer { recorder.close() }
        func read(_ revision: UInt64) -> LedgerThread.Job {
            .read(LedgerThread.Read(atLeast: Revision(revision), perform: { _ in }))
        }
        recorder.perform([read(0)])
        #expect(wanted.withLock { $0 } == [])
        recorder.perform([read(7), read(5)])
        #expect(wanted.withLock { $0 } == [Revision(7)])
        recorder.perform([.record([], through: Revision(7))])
        #expect(wanted.withLock { $0 } == [Revision(7)])
    }
}
