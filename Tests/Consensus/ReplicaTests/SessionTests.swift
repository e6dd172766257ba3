import BanderaClientProtocol
import BanderaWire
import FlagStore
import Flags
import PeerProtocol
import Raft
import Replica
import SizeTestKit
import Testing

/// Writes across changes of the leader: applied once, and never called failed when nobody can tell.
struct SessionTests {
    private func outcome(_ result: Reply.Result?) -> Outcome? {
        if case .judged(let outcome)? = result { outcome } else { nil }
    }

    @Test("A write in a session that the next leader gets again is applied once")
    func aRepeatedWriteIsAppliedOnceAcrossLeaders() {
        let cluster = TestCluster(voters: 3)
        let leader = cluster.elect()
        let origin = leader % 3 + 1
        let session = cluster.session(origin)
        let request = WriteRequest(
            session: session,
            sequence: 1,
            command: .putOrganization(Organization(id: "once", name: "Once"))
        )
        // The leader commits it, and the origin does not hear so before the leader dies.
        cluster.gate = { from, to, _ in !(from == NodeID(leader) && to == NodeID(origin)) }
        let call = cluster.write(origin, request)
        cluster.run(100)
        #expect(cluster.result(call) == nil)
        cluster.kill(NodeID(leader))
        cluster.gate = { _, _, _ in true }
        cluster.run(8_000) { cluster.result(call) != nil }
        guard case .done(let first)? = self.outcome(cluster.result(call)) else {
            Issue.record("\(String(describing: cluster.result(call)))")
            return
        }
        // A third copy, at another node, is told the same.
        let other = cluster.leader ?? 1
        let again = cluster.write(other, request)
        cluster.run(2_000) { cluster.result(again) != nil }
        #expect(self.outcome(cluster.result(again)) == .done(first))
    }

    /// The nodes that learn of a write before its leader dies.
    enum Reach: CaseIterable {
        case nobody, leader, majority
    }

    @Test("A write without a session is made once across leaders", arguments: Reach.allCases)
    func theLogDecidesAWriteWithoutASession(reach: Reach) {
        let cluster = TestCluster(voters: 3)
        let leader = cluster.elect()
        let origin = leader % 3 + 1
        cluster.gate = { from, to, _ in
            switch reach {
            case .nobody: from != NodeID(leader) && to != NodeID(leader)
            case .leader: from != NodeID(leader)
            case .majority: from != NodeID(leader) || to != NodeID(origin)
            }
        }
        let call = cluster.write(origin, WriteRequest(command: .openSession))
        cluster.run(50)
        cluster.kill(NodeID(leader))
        cluster.gate = { _, _, _ in true }
        cluster.run(3_000)
        guard case .done? = self.outcome(cluster.result(call)) else {
            Issue.record("\(String(describing: cluster.result(call)))")
            return
        }
        #expect(cluster.replica(origin).store.sessionCount == 1)
    }

    @Test("A leader appends no write that was sent for another term")
    func aLateForwardIsRefused() {
        let cluster = TestCluster(voters: 3)
        cluster.lead(1)
        var late: PeerBatch?
        cluster.gate = { _, _, batch in
            if !batch.forwards.isEmpty { late = batch }
            return batch.forwards.isEmpty
        }
        let call = cluster.write(2, WriteRequest(command: .openSession))
        cluster.run(50)
        cluster.gate = { _, _, _ in true }
        cluster.lead(3)
        cluster.lead(1)
        var batch = PeerBatch()
        batch.forwards = late?.forwards ?? []
        cluster.input(1) {
            $0.receive(
                batch,
                from: NodeID(2),
                now: cluster.now,
                wallTime: cluster.wallTime(of: NodeID(1))
            )
        }
        cluster.run(500)
        #expect(batch.forwards.count == 1 && self.outcome(cluster.result(call)) != nil)
        #expect(cluster.replica(2).store.sessionCount == 1)
    }

    @Test("Before level 5, a write sent to a lost leader is unknown, and an unsent write fails")
    func onlyWhatALeaderWasGivenIsUnknown() {
        let cluster = TestCluster(voters: 3, formats: [NodeID(1): FormatLevel.fourth])
        let leader = cluster.elect()
        let origin = leader % 3 + 1
        let command = Command.putOrganization(Organization(id: "acme", name: "Acme"))
        cluster.gate = { from, _, _ in from != NodeID(leader) }
        let given = cluster.write(origin, WriteRequest(command: command))
        cluster.run(50)
        cluster.gate = { _, _, _ in false }
        cluster.kill(NodeID(leader))
        let kept = cluster.write(origin, WriteRequest(command: command))
        cluster.run(ReplicaLimits.leaderWaitMillisecondsMax + 2_000)
        cluster.gate = { _, _, _ in true }
        cluster.run(5_000)
        #expect(cluster.result(given)?.status?.code == .unknown)
        #expect(cluster.result(given)?.reason == "OUTCOME_UNKNOWN")
        #expect(cluster.result(kept)?.status?.code == .unavailable)
        #expect(cluster.result(kept)?.status?.message.contains("nothing was written") == true)
    }

    @Test("Without a leader writes wait and do not travel in circles")
    func writesDoNotTravelInCircles() {
        let cluster = TestCluster(voters: 3)
        let leader = cluster.elect()
        let origin = leader % 3 + 1
        cluster.kill(NodeID(leader))
        // Nobody is elected: votes do not get through.
        cluster.gate = { _, _, batch in batch.raft.isEmpty }
        cluster.keepsSent = true
        cluster.write(origin, WriteRequest(command: .openSession))
        cluster.run(2_000)
        #expect(cluster.sent.allSatisfy { $0.batch.forwards.isEmpty })
    }

    @Test("The same log gives the same state on every node, whatever its clock says")
    func everyNodeComesToTheSameState() {
        let cluster = TestCluster(voters: 3)
        let leader = cluster.elect()
        for id in 1...3 { _ = cluster.session(UInt64(id)) }
        cluster.fill(leader, 40)
        let hashes = (1...3).map { cluster.replica(UInt64($0)).store.stateHash() }
        #expect(Set(hashes).count == 1)
        let restarted = leader % 3 + 1
        cluster.kill(NodeID(restarted))
        cluster.start(NodeID(restarted))
        cluster.run(1_000)
        let others = (1...3).map { cluster.replica(UInt64($0)).store.stateHash() }
        #expect(Set(others).count == 1)
    }

    @Test("A node whose record store takes nothing applies only so much, and follows on", .fullSize)
    func aFullRecordStoreStopsEntriesButNotHeartbeats() {
        let cluster = TestCluster(voters: 3)
        let leader = cluster.elect()
        let full = leader % 3 + 1
        cluster.nodes[NodeID(full)]?.isLedgerFull = true
        let applied = cluster.replica(full).store.applied.rawValue
        let count = Int(ReplicaLimits.unrecordedEntriesMax) + 5_000
        self.append(count, to: cluster, at: full)
        let term = cluster.replica(leader).raft.term
        let reached = cluster.replica(full).store.applied.rawValue
        #expect(reached - applied > ReplicaLimits.unrecordedEntriesMax)
        #expect(reached - applied <= ReplicaLimits.unrecordedEntriesMax + 4_096)
        cluster.run(3_000)
        #expect(cluster.replica(full).store.applied.rawValue == reached)
        #expect(cluster.replica(full).raft.term == term)
        #expect(cluster.replica(full).raft.leader == NodeID(leader))
    }

    /// Appends many empty entries at one node as its leader would.
    private func append(_ count: Int, to cluster: TestCluster, at id: UInt64) {
        let raft = cluster.replica(id).raft
        guard let leader = raft.leader else {
            Issue.record("node \(id) follows nobody")
            return
        }
        var last = raft.last
        var sent = 0
        while sent < count {
            var entries: [Entry] = []
            for offset in 1...4_096 {
                entries.append(
                    Entry(
                        term: raft.term,
                        index: last.index.advanced(by: offset),
                        kind: .command,
                        payload: []
                    )
                )
            }
            sent += entries.count
            let end = last.index.advanced(by: entries.count)
            var batch = PeerBatch()
            batch.raft = [
                Message(
                    from: leader,
                    to: NodeID(id),
                    term: raft.term,
                    body: .appendRequest(
                        Message.AppendRequest(previous: last, commit: end, entries: entries)
                    )
                )
            ]
            cluster.input(id) {
                $0.receive(
                    batch,
                    from: leader,
                    now: cluster.now,
                    wallTime: Timestamp(milliseconds: 0)
                )
            }
            last = LogPosition(term: raft.term, index: end)
        }
    }
}
