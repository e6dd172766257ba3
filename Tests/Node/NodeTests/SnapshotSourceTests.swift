import Flags
import FoundationEssentials
import Ledger
import LocalCluster
import Logging
import PeerProtocol
import Raft
import Replica
import Testing

@testable import Node

struct SnapshotSourceTests {
    @Test func aTransferThatOutlastsThePinIsRepeatedFromACopy() async throws {
        let folder = try ScratchFolder(under: "/tmp")
        defer { folder.remove() }
        var limits = LedgerLimits()
        (limits.checkpointPages, limits.copyLogBytesMax) = (1, 0)
        let identity = LedgerIdentity(cluster: "test", node: 1)
        let files = LedgerFolder(folder.path, identity: identity, limits: limits)
        let ledger = try files.open()
        let (stream, sink) = AsyncStream.makeStream(of: SnapshotSource.Event.self)
        var events = stream.makeAsyncIterator()
        let source = SnapshotSource(
            folder: files,
            ledger: { ledger },
            bytesPerSecond: 1 << 30,
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() },
            runtime: SystemRuntime(),
            report: { sink.yield($0) }
        )
        let name = SnapshotName(position: LogPosition(term: Term(1), index: .zero), checksum: 0)
        var revision: UInt64 = 0

        for isCopy in [false, true, false] {
            source.submit(.copy)
            guard case .copied(_?)? = await events.next() else { throw CancellationError() }
            #expect(FileManager.default.fileExists(atPath: files.outgoingPath(1)) == isCopy)
            // Each batch adds a page to the write-ahead log.
            for _ in 0..<500 {
                revision += 1
                try ledger.record([], applied: Revision(revision))
            }
            source.submit(.read(SnapshotRead(name: name, peer: NodeID(2), offset: 0, count: 15)))
            guard case .read(_, let bytes)? = await events.next() else { throw CancellationError() }
            #expect(bytes == (isCopy ? Array("SQLite format 3".utf8) : nil))
        }
        await source.stop()
        try ledger.close()
    }
}
