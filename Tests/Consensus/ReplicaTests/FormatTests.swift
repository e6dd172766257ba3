import BanderaClientProtocol
import BanderaWire
import FlagStore
import Flags
import PeerProtocol
import Raft
import Replica
import Testing

/// A rolling upgrade: nodes write what is new only when all can read it.
struct FormatTests {
    /// Three nodes of release 591e845.
    static let released: [NodeID: UInt32] = [
        NodeID(1): FormatLevel.first, NodeID(2): FormatLevel.first, NodeID(3): FormatLevel.first,
    ]

    @Test func theFirstLevelsAreRaisedWhenTheLastMemberIsUpgraded() {
        let cluster = TestCluster(voters: 3, formats: Self.released)
        cluster.elect()
        for id in UInt64(1)...3 {
            cluster.run(3_000)
            #expect(Self.formats(of: cluster) == [1, 1, 1], "before node \(id) is upgraded")
            cluster.kill(NodeID(id))
            cluster.formats[NodeID(id)] = FormatLevel.newest
            cluster.start(NodeID(id))
            cluster.elect()
        }
        cluster.run(3_000)
        #expect(Self.formats(of: cluster) == [3, 3, 3])
        Self.expectSameState(cluster)
    }

    @Test(arguments: [1, 3] as [UInt64])
    func aNewClusterHasTheNewestLevelAsSoonAsItHasALeader(voters: UInt64) {
        let cluster = TestCluster(voters: voters)
        #expect(cluster.run(20_000) { cluster.leader != nil })
        // The first tick reads the clock; a single voter leads before it.
        cluster.run(10)
        #expect(Self.formats(of: cluster).allSatisfy { $0 == FormatLevel.newest })
    }

    @Test func theLevelStopsAtThatOfTheOldestBuild() {
        let cluster = TestCluster(voters: 3, formats: [NodeID(3): FormatLevel.epochs])
        cluster.lead(1)
        cluster.run(3_000)
        #expect(Self.formats(of: cluster) == [2, 2, 2])
    }

    @Test func aMemberThatIsDownIsWaitedFor() {
        let cluster = TestCluster(voters: 3, formats: [NodeID(3): FormatLevel.first])
        cluster.lead(1)
        cluster.kill(NodeID(3))
        cluster.run(5_000)
        #expect(cluster.replica(1).store.cluster.format == FormatLevel.first)
    }

    @Test func untilThenACommandOfTheNextLevelDoesNothingAtAll() {
        let cluster = TestCluster(voters: 3, formats: [NodeID(3): FormatLevel.first])
        cluster.lead(1)
        let before = cluster.replica(1).store
        cluster.write(1, WriteRequest(command: .cluster(.correctTime)))
        cluster.run(1_000)
        let after = cluster.replica(1).store
        #expect(after.applied > before.applied)
        #expect(after.time == before.time, "nodes of an earlier release pass over it")
    }

    @Test func aNodeOfAnEarlierReleaseThatIsAddedGetsNothingAndNoVote() {
        let cluster = TestCluster(voters: 3)
        cluster.lead(1)
        #expect(cluster.run(3_000) { Self.formats(of: cluster) == Self.newest(3) })
        cluster.formats[NodeID(4)] = FormatLevel.first
        cluster.join(4)
        guard case .administered? = cluster.change(1, .add(TestCluster.member(4))) else {
            Issue.record("node 4 was not added")
            return
        }
        cluster.run(3_000)
        #expect(cluster.replica(4).raft.last.index == .zero)
        guard case .failed(let status)? = cluster.change(1, .promote(NodeID(4))) else {
            Issue.record("node 4 was promoted")
            return
        }
        #expect(status.detail?.reason == .olderBuild)

        cluster.kill(NodeID(4))
        cluster.formats[NodeID(4)] = nil
        cluster.start(NodeID(4))
        #expect(cluster.run(5_000) { Self.formats(of: cluster) == Self.newest(4) })
    }

    @Test func aBuildThatDoesNotKnowTheLevelStopsBeforeIt() {
        let cluster = TestCluster(voters: 1)
        cluster.elect()
        cluster.run(1_000)
        #expect(cluster.replica(1).store.cluster.format == FormatLevel.newest)
        // Its records are older than the entry that raised the level.
        cluster.kill(NodeID(1))
        cluster.nodes[NodeID(1)]?.disk.ledger = FlagStore()
        cluster.formats[NodeID(1)] = FormatLevel.first
        cluster.start(NodeID(1))
        cluster.run(5_000)
        #expect(cluster[1].halt == .olderBuild(FormatLevel.epochs))
    }

    // MARK: Epochs

    @Test func everyLeadersProcessBeginsAnEpoch() {
        let cluster = TestCluster(voters: 3)
        cluster.lead(1)
        #expect(cluster.run(3_000) { Self.formats(of: cluster) == Self.newest(3) })
        let first = cluster.replica(2).store
        #expect(first.cluster.epoch(at: first.applied) != 0)
        cluster.kill(NodeID(1))
        cluster.elect()
        let second = cluster.replica(2).store
        let epoch = second.cluster.epoch(at: second.applied)
        #expect(epoch != first.cluster.epoch(at: first.applied) && epoch != 0)
        #expect(second.cluster.epoch(at: first.applied) == first.cluster.epoch(at: first.applied))
        cluster.start(NodeID(1))
        cluster.run(2_000)
        Self.expectSameState(cluster)
    }

    /// Two lives of a cluster that go on from the same backup give one revision to two changes.
    @Test func theSameRevisionOfARestoredClusterIsInAnotherEpoch() {
        let cluster = TestCluster(voters: 1)
        cluster.elect()
        cluster.run(1_000)
        cluster.kill(NodeID(1))
        let backup = cluster[1].disk
        func live() -> (Revision, UInt64) {
            cluster.start(NodeID(1))
            cluster.elect()
            let store = cluster.replica(1).store
            return (store.applied, store.cluster.epoch(at: store.applied))
        }
        let former = live()
        cluster.kill(NodeID(1))
        cluster.nodes[NodeID(1)]?.disk = backup
        let restored = live()
        #expect(former.0 == restored.0)
        #expect(former.1 != restored.1)
    }

    // MARK: Helpers

    private static func newest(_ nodes: Int) -> [UInt32] {
        Array(repeating: FormatLevel.newest, count: nodes)
    }

    private static func formats(of cluster: TestCluster) -> [UInt32] {
        cluster.ids.compactMap { cluster.nodes[$0]?.replica?.store.cluster.format }
    }

    private static func expectSameState(_ cluster: TestCluster) {
        cluster.run(1_000)
        let hashes = cluster.ids.compactMap { cluster.nodes[$0]?.replica?.store.stateHash() }
        #expect(Set(hashes).count == 1)
    }
}
