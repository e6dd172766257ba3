import BanderaClientProtocol
import FlagStore
import Flags
import PeerProtocol
import Raft
import Replica
import SizeTestKit
import Testing

/// Timing that follows the network, and links that break.
struct NetworkTests {
    private static let request = WriteRequest(
        command: .putOrganization(Organization(id: "acme", name: "Acme"))
    )

    @Test func timingGrowsWithDistanceAndReturns() {
        let cluster = TestCluster(voters: 3, adaptive: [1, 2, 3])
        cluster.elect()
        cluster.measure(milliseconds: 200)
        for id: UInt64 in 1...3 {
            let timing = cluster.replica(id).raft.timing
            #expect((timing.heartbeatInterval, timing.electionTimeoutMin) == (100, 1_150))
        }
        #expect(cluster.replica(1).connectivity.hastyVoters.isEmpty)
        cluster.measure(milliseconds: 0)
        #expect(cluster.replica(1).raft.timing.electionTimeoutMin == 150)
    }

    @Test func aLostNodeDoesNotSlowTheOthers() {
        let cluster = TestCluster(voters: 3, adaptive: [1, 2, 3])
        cluster.lead(1)
        cluster.measure(milliseconds: 500)
        cluster.kill(NodeID(3))
        cluster.measure(milliseconds: 0)
        #expect(cluster.replica(2).raft.timing.electionTimeoutMin == 150)
    }

    @Test func oneStallChangesNoTiming() {
        let cluster = TestCluster(voters: 3, adaptive: [1, 2, 3])
        cluster.measure(milliseconds: 0)
        let start = cluster.now.rawValue
        cluster.run(2_000)
        // After a stall, TCP delivers the backlog in several round trips.
        for probe: UInt64 in 1...8 {
            let late = cluster.now.rawValue - (start + probe * 250)
            cluster.input(1) {
                $0.measured(NodeID(2), roundTripMicroseconds: late * 1_000, now: cluster.now)
            }
            cluster.run(70)
        }
        cluster.run(1_000)
        #expect(cluster.replica(1).raft.timing.electionTimeoutMin == 150)
    }

    @Test func aConfiguredTimingStaysAndIsNamed() {
        let cluster = TestCluster(voters: 3, adaptive: [1, 2])
        cluster.lead(1)
        cluster.measure(milliseconds: 200)
        #expect(cluster.replica(3).raft.timing.electionTimeoutMin == 150)
        #expect(cluster.replica(1).raft.timing.heartbeatInterval == 30)
        #expect(cluster.replica(1).connectivity.hastyVoters == [NodeID(3)])
    }

    @Test func aLeaderThatWasSilentStillAnswersWrites() {
        let cluster = TestCluster(voters: 3)
        cluster.lead(1)
        cluster.gate = { _, to, _ in to != NodeID(3) }
        let call = cluster.write(3, Self.request)
        #expect(cluster.run(1_000) { cluster.replica(3).raft.leader == nil })
        cluster.gate = { _, _, _ in true }
        cluster.run(1_000)
        guard case .judged(.done)? = cluster.result(call) else {
            Issue.record("\(String(describing: cluster.result(call)))")
            return
        }
    }

    @Test(.fullSize) func leadershipLeavesABrokenLinkWhateverThePriority() {
        let cluster = TestCluster(voters: 3, priorities: [9, 0, 5])
        cluster.lead(1)
        let term = cluster.replica(1).raft.term
        for _ in 1...3 {
            cluster.cut([[1, 3]])
            cluster.run(7_000)
            #expect(cluster.replica(3).raft.leader == NodeID(2))
            #expect(cluster.change(2, .transfer(to: NodeID(1)))?.reason == "LINK_BROKEN")
            cluster.cut([])
            cluster.run(20_000)
        }
        #expect(cluster.replica(2).raft.term == term.next)
        #expect(cluster.run(ReplicaLimits.priorityRetryMilliseconds) { cluster.leader == 1 })
    }

    @Test func leadershipStaysWhereNobodyReachesEverybody() {
        let cluster = TestCluster(voters: 4)
        cluster.lead(1)
        cluster.cut([[1, 3], [2, 4]])
        cluster.run(20_000)
        #expect(cluster.leader == 1)
        let links = cluster.replica(1).connectivity.brokenLinks
        #expect(links.map { [$0.first.rawValue, $0.second.rawValue] } == [[1, 3], [2, 4]])
    }

    @Test func aLostNodeHasNoBrokenLink() {
        let cluster = TestCluster(voters: 3)
        cluster.lead(1)
        cluster.cut([[1, 3], [2, 3]])
        cluster.run(10_000)
        #expect(cluster.leader == 1 && cluster.replica(1).connectivity.brokenLinks.isEmpty)
    }
}

extension TestCluster {
    fileprivate func cut(_ links: Set<Set<UInt64>>) {
        self.gate = { from, to, _ in !links.contains([from.rawValue, to.rawValue]) }
    }

    /// Lets every node measure one round trip to all others, for ten seconds.
    fileprivate func measure(milliseconds: UInt64) {
        for _ in 1...40 {
            for id in self.ids {
                for peer in self.ids where peer != id && self.nodes[peer]?.replica != nil {
                    self.input(id) {
                        $0.measured(
                            peer,
                            roundTripMicroseconds: milliseconds * 1_000 + 100,
                            now: self.now
                        )
                    }
                }
            }
            self.run(ReplicaLimits.probeIntervalMilliseconds)
        }
    }
}
