import FlagStore
import Flags
import Raft
import Replica
import Testing

/// The day between the upgrade of the last member and the rise of the format level.
struct UpgradeCountdownTests {
    private let cluster: TestCluster

    /// Three nodes that were just upgraded from release aa2d5af.
    init() {
        let formats = (UInt64(1)...3).map { (NodeID($0), FormatLevel.events) }
        self.cluster = TestCluster(voters: 3, formats: Dictionary(uniqueKeysWithValues: formats))
        self.cluster.elect()
        self.cluster.run(1_000)
        self.restart([1, 2, 3])
    }

    @Test func theDayOutlastsRestartsAndLeaders() {
        self.pass(hours: 23)
        self.cluster.lead(self.follower)
        self.restart([1, 2, 3])
        self.restart([1, 2, 3])
        #expect(self.format == FormatLevel.events)
        self.pass(hours: 1)
        #expect(self.format == FormatLevel.newest)
    }

    @Test func aMemberThatIsDownDelaysTheEndOnly() {
        let member = NodeID(self.follower)
        self.cluster.kill(member)
        self.pass(hours: 25)
        #expect(self.format == FormatLevel.events)
        self.cluster.start(member)
        #expect(self.cluster.run(3_000) { self.format == FormatLevel.newest })
    }

    @Test(arguments: [false, true])
    func theDayBeginsAgainAfterAReturnToTheEarlierRelease(ofAllAtOnce: Bool) {
        let members = ofAllAtOnce ? [1, 2, 3] : [self.follower]
        self.restart(members, format: FormatLevel.events)
        self.pass(hours: 48)
        self.restart(members)
        self.pass(hours: 23)
        #expect(self.format == FormatLevel.events)
        self.pass(hours: 1)
        #expect(self.format == FormatLevel.newest)
    }

    private var leader: UInt64 { self.cluster.leader ?? 1 }
    private var follower: UInt64 { self.leader % 3 + 1 }
    private var format: UInt32 { self.cluster.replica(self.leader).store.cluster.format }

    private func restart(_ members: [UInt64], format: UInt32 = FormatLevel.newest) {
        for id in members { self.cluster.kill(NodeID(id)) }
        for id in members { self.cluster.formats[NodeID(id)] = format }
        for id in members { self.cluster.start(NodeID(id)) }
        self.cluster.elect()
        self.cluster.run(1_000)
    }

    private func pass(hours: Int64) {
        for id in self.cluster.ids { self.cluster.clockErrors[id, default: 0] += hours * 3_600_000 }
        self.cluster.run(3_000)
    }
}
