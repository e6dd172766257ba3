import BanderaClientProtocol
import FlagStore
import Flags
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
}
