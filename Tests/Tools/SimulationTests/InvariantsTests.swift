import PeerProtocol
import Raft
import Simulation
import Testing

/// What the checks call a violation, and what Raft allows.
struct InvariantsTests {
    private let nodes = (1...3).map { SimulatedNode(Self.member($0), joins: nil, seed: $0) }
    private let configuration = Configuration(voters: [NodeID(1), NodeID(2), NodeID(3)])

    private static func member(_ id: UInt64) -> Member {
        Member(
            id: NodeID(id),
            name: "n\(id)",
            region: "",
            zone: "",
            peerAddress: "",
            clientAddress: ""
        )
    }

    private static func entry(_ term: UInt64, _ index: UInt64) -> Fingerprint {
        Fingerprint(Entry(term: Term(term), index: LogIndex(index), kind: .command, payload: []))
    }

    /// Gives nodes 2 and 3 durable logs of these terms, and all three the first two entries of them.
    private func replicate(_ terms: [UInt64]) {
        for (offset, term) in terms.enumerated() {
            let entry = Self.entry(term, UInt64(offset + 1))
            for node in self.nodes where node.id != NodeID(1) || offset < 2 {
                node.log.append(entry)
                node.durable.append(entry)
            }
        }
    }

    private func commit(_ index: UInt64, by leader: SimulatedNode, in term: UInt64) {
        leader.seenBefore = leader.seen
        leader.seen.role = .leader
        leader.seen.term = Term(term)
        leader.seen.commit = LogIndex(index)
    }

    @Test("figure 8: a node that trails may obey an earlier leader after the commitment")
    func anEntryMayGoWhereItWasNotCounted() {
        var invariants = Invariants()
        self.replicate([1, 2, 5])
        self.commit(3, by: self.nodes[1], in: 5)
        invariants.commits(self.nodes[1], under: [self.configuration], nodes: self.nodes)
        #expect(invariants.committed.count == 3)
        // The leader of term 4 never heard of the entry of term 2.
        invariants.truncates(self.nodes[0], after: 1, writingAgain: [Self.entry(4, 2)])
        #expect(invariants.violations == [])
    }

    @Test("An acknowledged entry stays once it is committed", arguments: [UInt64(5), 6])
    func anAcknowledgedEntryStays(term: UInt64) {
        var invariants = Invariants()
        self.replicate([1, 2, 5])
        self.nodes[0].promise(through: LogIndex(2), in: Term(term))
        self.commit(3, by: self.nodes[1], in: 5)
        invariants.commits(self.nodes[1], under: [self.configuration], nodes: self.nodes)
        // The same entry, written a second time.
        invariants.truncates(self.nodes[0], after: 1, writingAgain: [Self.entry(2, 2)])
        #expect(invariants.violations == [])
        invariants.truncates(self.nodes[0], after: 1, writingAgain: [Self.entry(4, 2)])
        #expect(invariants.violations.count == 1)
    }

    @Test("After a crash the configurations are those of the log that is left")
    func aCrashBringsEarlierConfigurationsBack() {
        func entry(_ term: UInt64, _ index: UInt64, _ kind: Entry.Kind) -> Fingerprint {
            Fingerprint(Entry(term: Term(term), index: LogIndex(index), kind: kind, payload: []))
        }
        var log = ShadowLog()
        log.append(entry(1, 1, .configuration))
        log.append(entry(1, 2, .command))
        log.append(entry(1, 3, .configuration))
        let durable = log
        log.adopt([entry(2, 2, .configuration), entry(2, 3, .configuration)], first: 2)
        #expect(log.configurationCount(after: 1) == 2)
        #expect(durable.configurationCount(after: 1) == 1)
        #expect(durable.configurationCount(after: 0) == 2)
    }

    @Test func aLeaderWithASlowDiskShowsLateWhatIsCommitted() {
        var invariants = Invariants()
        let leader = self.nodes[0]
        self.replicate([1, 1, 1])
        self.commit(3, by: leader, in: 1)
        invariants.commits(leader, under: [self.configuration], nodes: self.nodes)
        #expect(invariants.committed.count == 2)
        leader.log.append(Self.entry(1, 3))
        self.commit(3, by: leader, in: 1)
        invariants.commits(leader, under: [self.configuration], nodes: self.nodes)
        // From now on clients may read it there.
        #expect(invariants.committed.count == 3)
        #expect(invariants.violations == [])
    }
}
