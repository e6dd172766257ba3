import FlagStore
import Flags
import Ledger
import LocalCluster
import Node
import PeerProtocol
import Raft
import RaftStorage
import Testing

/// Data folders that continue with the data of another cluster.
struct ClusterSeedTests {
    private func seed(in data: String) -> ClusterSeed {
        let members = (1...3 as ClosedRange<UInt64>).map {
            Member(
                id: NodeID($0),
                name: "",
                region: "MX",
                zone: "",
                peerAddress: "127.0.0.1:1\($0)",
                clientAddress: "127.0.0.1:2\($0)"
            )
        }
        let configuration = NodeConfiguration(
            cluster: "test",
            node: NodeID(1),
            data: data,
            members: members,
            credentials: .init(authority: "", certificate: "", key: "")
        )
        return ClusterSeed(configuration: configuration, actor: "node/1", reason: "")
    }

    @Test func uncommittedEntriesOfTheFirstFormatLevelAreKept() throws {
        let folder = try ScratchFolder(under: "/tmp")
        defer { folder.remove() }
        let seed = self.seed(in: folder.path)
        #expect(throws: NodeError(.storage, "no log")) { try seed.recover { _ in true } }
        let log = try LogStorage.open(
            directory: folder.path + "/log",
            identity: LogIdentity(cluster: "test", node: NodeID(1)),
            files: PosixFileSystem()
        )
        try log.append(
            hardState: HardState(term: Term(3), commit: LogIndex(1)),
            entries: (1...5 as ClosedRange<UInt64>).map {
                Entry(term: Term(2), index: LogIndex($0), kind: .noOp, payload: [])
            }
        )
        log.close()

        let report = try seed.recover { _ in true }
        #expect([report.lastTerm, report.lastIndex, report.commitIndex] == [2, 5, 1])
        #expect(report.removedNodes == [2, 3])
        #expect(report.recovery?.kept == Revision(5))
        #expect(try seed.recover { _ in true }.recovery == nil)
    }

    @Test func aRestoreCanBeRepeatedUntilItIsComplete() throws {
        let folder = try ScratchFolder(under: "/tmp")
        defer { folder.remove() }
        let source = try Ledger.open(
            path: folder.path + "/source",
            identity: LedgerIdentity(cluster: "test", node: 9)
        )
        defer { try? source.close() }
        try source.record([], applied: Revision(7))
        func restore() throws -> ClusterState.Recovery {
            let path = folder.path + "/copy"
            let copy = try source.copy(to: path)
            return try self.seed(in: folder.path).restore(
                recordStore: path,
                revision: copy.revision
            )
        }
        #expect(try restore().kept == Revision(7))
        // The folder as a crash before the last step leaves it.
        try PosixFileSystem().rename(folder.path + "/log", to: folder.path + "/log.draft")
        #expect(try restore().kept == Revision(7))
        #expect(throws: NodeError(.storage, "in use")) { try restore() }
    }

    /// The backup is from a cluster that was recovered `age` milliseconds ago, by this clock.
    @Test(arguments: [1_000, 86_400_000, -86_400_000] as [Int64])
    func twoRestoresOfARecoveredClusterShareNoRevisions(age: Int64) throws {
        func resume(after last: UInt64, _ offset: Int64) throws -> UInt64 {
            let time = Timestamp(milliseconds: 1_800_000_000_000 + offset)
            return try #require(FlagStore.revision(resumingAfter: Revision(last), at: time))
                .rawValue
        }
        let backup = try resume(after: 7, 0) + 100
        let (first, second) = try (resume(after: backup, age), resume(after: backup, age + 1_000))
        #expect(first > backup + 200_000 && second > first + 200_000)
    }

    @Test(arguments: [Int64.min, 0, 1_800_000_000_000, .max])
    func revisionsMoveAheadWithAnyClock(milliseconds: Int64) throws {
        let time = Timestamp(milliseconds: milliseconds)
        let next = try #require(FlagStore.revision(resumingAfter: Revision(7), at: time))
        #expect(next.rawValue >= 1_000_000_007 && next.rawValue << 3 < 1 << 53)
        #expect(FlagStore.revision(resumingAfter: Revision(.max), at: time) == nil)
    }
}
