import BanderaClientProtocol
import FlagStore
import Flags
import PeerProtocol
import Raft
import Replica
import Testing

struct ApplyBacklogTests {
    @Test func aReturningNodeAppliesWhatItMissedInShortTurns() {
        let cluster = TestCluster(voters: 3)
        cluster.lead(1)
        let place = EnvironmentID(organization: "acme", environment: "production")
        let setup: [Command] = [
            .putOrganization(Organization(id: "acme", name: "Acme")),
            .putEnvironment(Environment(id: place, name: "P")),
        ]
        for command in setup { cluster.write(1, WriteRequest(command: command)) }
        cluster.run(1_000)
        cluster.kill(NodeID(3))

        // Two segments fill a turn.
        let count = cluster.replica(1).configuration.turnBytesMax / 200
        let users = (0..<count).map { String(repeating: "u", count: 100) + "\($0)" }
        for number in 0..<12 {
            let segment = SegmentDefinition(key: "s\(number)", included: users)
            cluster.write(1, WriteRequest(command: .putSegment(place, segment)))
        }
        cluster.run(100)
        cluster.start(NodeID(3))
        cluster.run(1_000)

        let changes = cluster[3].publications.map(\.changes.count)
        #expect(changes.max() == 2 && changes.reduce(0, +) == 12)
        #expect(cluster.replica(3).store.applied == cluster.replica(1).store.applied)
    }

    @Test(arguments: [(nil, 2), (Term(2), 5)] as [(Term?, Int)])
    func aLeaderAlsoAppliesAsMuchAsItCommits(ledTerm: Term?, expected: Int) {
        let entries = (1...10 as ClosedRange<UInt64>).map {
            Entry(term: Term($0 > 7 ? 2 : 1), index: LogIndex($0), kind: .command, payload: [0])
        }
        var backlog = ApplyBacklog()
        backlog.beginTurn(Tick(100), allowance: 2)
        backlog.append(entries, ledTerm: ledTerm)
        while backlog.next() != nil {}
        #expect(backlog.bytes == 10 - expected && backlog.nextDeadline == Tick(101))
    }

    @Test func aNodeWithABacklogIsNoSuccessor() {
        let cluster = TestCluster(voters: 3)
        cluster.lead(1)
        cluster.run(1_000)
        #expect(cluster.replica(1).successors(now: cluster.now) == [NodeID(2), NodeID(3)])
        var batch = PeerBatch()
        batch.vitals = cluster.replica(2).vitals
        batch.vitals?.condition = .behind
        batch.vitals?.applied = .zero
        cluster.input(1) {
            $0.receive(batch, from: NodeID(2), now: cluster.now, wallTime: cluster.wallTime)
        }
        #expect(cluster.replica(1).successors(now: cluster.now) == [NodeID(3)])
    }
}
