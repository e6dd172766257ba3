import BanderaClientProtocol
import FlagStore
import Flags
import PeerProtocol
import Raft
import Replica
import Testing

/// What nodes tell of themselves when something is wrong with them.
struct ConditionTests {
    private static let request = WriteRequest(
        command: .putOrganization(Organization(id: "acme", name: "Acme"))
    )

    /// What `observer` shows of `node`.
    private static func condition(
        of node: UInt64,
        by observer: UInt64,
        in cluster: TestCluster
    ) -> Vitals.Condition? {
        cluster.replica(observer).nodes(cluster.now)
            .first { $0.member.id == NodeID(node) }?.vitals?.condition
    }

    @Test func aNodeThatIsCutOffSaysSoAndIsWellAgainWhenItHasCaughtUp() {
        let cluster = TestCluster(voters: 3)
        let leader = cluster.elect()
        let lost = leader % 3 + 1
        cluster.run(2_000)
        #expect(cluster.replica(lost).vitals.condition == .well)
        cluster.gate = { from, to, _ in from != NodeID(lost) && to != NodeID(lost) }
        cluster.write(leader, Self.request)
        cluster.run(1_500)
        #expect(!cluster.replica(lost).isBehind, "it may be an election")
        #expect(cluster.run(2_000) { cluster.replica(lost).isBehind })
        #expect(cluster.replica(lost).vitals.condition == .noLeader)
        #expect(!cluster.replica(leader).isBehind)

        cluster.gate = { _, _, _ in true }
        #expect(cluster.run(5_000) { !cluster.replica(lost).isBehind })
        #expect(cluster.replica(lost).raft.applied == cluster.replica(leader).raft.applied)
    }

    @Test func aNodeThatHasLongHadNoLeaderRefusesWritesAndReadsAtOnce() {
        let cluster = TestCluster(voters: 3)
        let lost = cluster.elect() % 3 + 1
        cluster.gate = { from, to, _ in from != NodeID(lost) && to != NodeID(lost) }
        cluster.run(1_000)
        let early = cluster.write(lost, Self.request)
        cluster.run(500)
        #expect(cluster.result(early) == nil, "it may be an election")
        cluster.run(3_000)
        let calls = [early, cluster.write(lost, Self.request), cluster.read(lost)]
        cluster.run(10)
        for call in calls { #expect(cluster.result(call)?.reason == "NO_LEADER") }
    }

    @Test func aLeaderWhoseDiskIsFullHandsOver() {
        let cluster = TestCluster(voters: 3)
        let leader = cluster.elect()
        cluster.run(2_000)
        cluster.input(leader) { $0.isDiskFull = true }
        #expect(cluster.run(1_500) { cluster.replica(leader).raft.role == .follower })
        cluster.run(1_000)
        let next = cluster.elect()
        #expect(next != leader)
        let back = cluster.change(next, .transfer(to: NodeID(leader)))
        #expect(back?.reason == "DISK_FULL")
    }

    @Test func anElectionMovesNoClient() {
        let cluster = TestCluster(voters: 3)
        let leader = cluster.elect()
        cluster.kill(NodeID(leader))
        let others = cluster.ids.map(\.rawValue).filter { $0 != leader }
        cluster.run(10_000) { others.contains { cluster.replica($0).isBehind } }
        for id in others { #expect(!cluster.replica(id).isBehind) }
    }

    @Test func aNodeThatReceivesNoEntriesIsBehindAlthoughItHasALeader() {
        let cluster = TestCluster(voters: 3)
        let leader = cluster.elect()
        let lost = leader % 3 + 1
        cluster.gate = { _, to, batch in
            to != NodeID(lost)
                || !batch.raft.contains { message in
                    if case .appendRequest(let append) = message.body {
                        !append.entries.isEmpty
                    } else {
                        false
                    }
                }
        }
        cluster.write(leader, Self.request)
        #expect(cluster.run(5_000) { cluster.replica(lost).isBehind })
        cluster.run(500)
        #expect(Self.condition(of: lost, by: leader, in: cluster) == .behind)
    }

    @Test func aFullDiskIsToldToTheOthers() {
        let cluster = TestCluster(voters: 3)
        let leader = cluster.elect()
        let full = leader % 3 + 1
        cluster.input(full) { $0.isDiskFull = true }
        cluster.run(500)
        #expect(Self.condition(of: full, by: leader, in: cluster) == .diskFull)
        cluster.input(full) { $0.isDiskFull = false }
        cluster.run(500)
        #expect(Self.condition(of: full, by: leader, in: cluster) == .well)
    }
}
