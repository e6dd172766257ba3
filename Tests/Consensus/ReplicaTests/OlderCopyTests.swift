import BanderaClientProtocol
import BanderaWire
import FlagStore
import Flags
import PeerProtocol
import Raft
import Replica
import Testing

/// A node that was restored from an older copy of its disk is refused.
struct OlderCopyTests {
    /// A leader and one follower write on while the third node is down.
    private struct Scenario {
        let cluster: TestCluster
        let leader: UInt64
        let victim: UInt64
        let absent: UInt64
        /// The victim's disk before the last writes.
        let copy: TestDisk

        init() {
            self.cluster = TestCluster(voters: 3)
            self.leader = self.cluster.elect()
            self.victim = self.leader % 3 + 1
            self.absent = self.victim % 3 + 1
            self.cluster.fill(self.leader, 20)
            self.copy = self.cluster[self.victim].disk
            self.cluster.kill(NodeID(self.absent))
            self.cluster.fill(self.leader, 20)
        }

        func expectRefusal() {
            self.cluster.run(3_000) { self.cluster[self.victim].halt != nil }
            guard case .olderCopy? = self.cluster[self.victim].halt else {
                Issue.record("node \(self.victim) is believed")
                return
            }
        }
    }

    @Test func acknowledgedWritesSurviveAnOlderCopy() {
        let scenario = Scenario()
        let cluster = scenario.cluster
        let written = cluster.replica(scenario.leader).store
        // The two that lack the last writes are a majority.
        cluster.restore(scenario.victim, scenario.copy)
        cluster.start(NodeID(scenario.absent))
        scenario.expectRefusal()
        cluster.elect()
        let call = cluster.write(scenario.absent, WriteRequest(command: .openSession))
        cluster.run(5_000) { cluster.result(call) != nil }
        guard case .judged(.done(let revision))? = cluster.result(call) else {
            Issue.record("the two others cannot write")
            return
        }
        #expect(revision > written.applied)
        cluster.run(500)
        let stores = [scenario.leader, scenario.absent].map { cluster.replica($0).store }
        #expect(stores[0].stateHash() == stores[1].stateHash())
    }

    @Test func aCopyThatCountsOnIsRefusedAlthoughItLacksNothing() {
        let cluster = TestCluster(voters: 3)
        let leader = cluster.elect()
        let victim = leader % 3 + 1
        cluster.kill(NodeID(victim))
        let copy = cluster[victim].disk
        cluster.start(NodeID(victim))
        // It may have voted since.
        cluster.run(1_000)
        cluster.restore(victim, copy)
        cluster.run(3_000) { cluster[victim].halt != nil }
        guard case .olderCopy? = cluster[victim].halt else {
            Issue.record("node \(victim) is believed")
            return
        }
    }

    @Test func restartsAreNoOlderCopies() {
        let cluster = TestCluster(voters: 3)
        let leader = cluster.elect()
        for round in 0..<6 {
            let node = UInt64(round % 3 + 1)
            cluster.keepsSent = true
            cluster.fill(cluster.leader ?? leader, 10)
            cluster.keepsSent = false
            cluster.kill(NodeID(node))
            cluster.start(NodeID(node))
            cluster.run(500)
            // What the last process sent arrives after the next one was heard.
            for late in cluster.sent where late.from == NodeID(node) {
                cluster.wire.append((late.from, late.to, late.batch.encode()))
            }
            cluster.sent = []
            cluster.run(5_000) { cluster.leader != nil }
            cluster.run(1_000)
        }
        for id in cluster.ids { #expect(cluster[id.rawValue].halt == nil) }
    }

    @Test func whoRestartedKnowsItFromTheLog() {
        let scenario = Scenario()
        let cluster = scenario.cluster
        // The starts of the others are written down, and with them how far the victim is.
        cluster.start(NodeID(scenario.absent))
        cluster.run(1_000)
        cluster.kill(NodeID(scenario.victim))
        for other in [scenario.leader, scenario.absent] {
            cluster.kill(NodeID(other))
            cluster.start(NodeID(other))
        }
        cluster.restore(scenario.victim, scenario.copy)
        scenario.expectRefusal()
    }

    @Test func aStartIsWrittenDownOnceAndNothingElse() throws {
        let cluster = TestCluster(voters: 3)
        let leader = cluster.elect()
        cluster.run(2_000)
        let before = cluster.replica(leader).raft.committedMembership.index
        cluster.fill(leader, 50)
        cluster.run(2_000)
        #expect(cluster.replica(leader).raft.committedMembership.index == before)
        let other = leader % 3 + 1
        cluster.kill(NodeID(other))
        cluster.start(NodeID(other))
        cluster.run(2_000)
        let membership = cluster.replica(leader).raft.committedMembership
        let directory = try Directory.decode(membership.context)
        #expect(directory.members.map(\.starts) == [1, 2, 3].map { $0 == other ? 2 : 1 })
        #expect(directory[NodeID(other)]?.position ?? .zero > before)
        cluster.run(5_000)
        #expect(cluster.replica(leader).raft.committedMembership == membership)
        #expect(cluster[leader].topology?.members.map(\.starts) == [0, 0, 0])
    }

    @Test func aLowerFormatLevelWritesNothingDown() throws {
        let cluster = TestCluster(voters: 3, formats: FormatTests.released)
        let leader = cluster.elect()
        cluster.run(2_000)
        let context = cluster.replica(leader).raft.committedMembership.context
        #expect(try Directory.decode(context).members.map(\.starts) == [0, 0, 0])
    }

    @Test func aReleasedNodeIsNeverRefused() {
        let cluster = TestCluster(voters: 3)
        let leader = cluster.elect()
        let other = leader % 3 + 1
        cluster.fill(leader, 10)
        cluster.countsStarts = false
        cluster.kill(NodeID(other))
        cluster.start(NodeID(other))
        cluster.run(2_000)
        cluster.countsStarts = true
        cluster.kill(NodeID(other))
        cluster.start(NodeID(other))
        cluster.run(2_000)
        #expect(cluster[other].halt == nil)
        #expect(cluster.replica(other).store.applied == cluster.replica(leader).store.applied)
    }
}
