import BanderaClientProtocol
import BanderaReleases
import BanderaWire
import FlagStore
import Flags
import PeerProtocol
import Raft
import Replica
import Testing

/// One wrong clock moves nothing: not the time of commands, and so neither dates, releases, tokens
/// nor sessions.
struct ClusterClockTests {
    private static let day: Int64 = 86_400_000
    private static let key = FlagKey("checkout")

    @Test(
        "a leader whose clock is ahead finishes no release and ends no token",
        arguments: [Int64(300_000), 17_280_000_000]
    )
    func aLeaderWithAWrongClock(error: Int64) {
        let cluster = TestCluster(voters: 3)
        cluster.clockErrors[NodeID(1)] = error
        cluster.lead(1)
        Self.prepare(cluster, through: 1)
        let plan = ReleasePlan(
            steps: [10_000, 100_000].map {
                ReleaseStep(
                    rollout: RolloutPercentage(thousandths: $0),
                    holdMilliseconds: 10_000
                )
            }
        )
        Self.write(cluster, through: 1, .startRelease(Tenant.environment, Self.key, plan))
        cluster.run(5_000)
        Self.expectRightTime(cluster)
        #expect(Self.release(cluster)?.step == 0)
        // The step lasts as long as planned, not until the right clocks have caught up.
        #expect(cluster.run(7_000) { Self.release(cluster)?.step == 1 })
        let token = AccessToken(
            id: "ci",
            organization: "acme",
            role: .developer,
            sha256: String(repeating: "a", count: 64),
            expiresAt: Timestamp(milliseconds: cluster.wallTime.milliseconds + 90 * Self.day)
        )
        Self.write(cluster, through: 1, .createToken(token))
        let store = cluster.replica(2).store
        let stored = store.token(sha256: token.sha256)
        #expect(stored.flatMap { store.authority(of: $0, now: store.time) } != nil)
    }

    @Test("a clock that is set while its node leads moves nothing either")
    func aClockThatJumps() {
        let cluster = TestCluster(voters: 3)
        cluster.lead(1)
        Self.prepare(cluster, through: 1)
        cluster.clockErrors[NodeID(1)] = 200 * Self.day
        for _ in 0..<50 {
            Self.write(cluster, through: 1, .openSession)
            cluster.run(10)
        }
        Self.expectRightTime(cluster)
        #expect(cluster.replica(1).clock.isOwnWrong)
        #expect(cluster.replica(1).clock.aheadMilliseconds >= 200 * Self.day - 200)
        cluster.clockErrors[NodeID(1)] = 0
        cluster.run(1_000)
        #expect(!cluster.replica(1).clock.isOwnWrong)
    }

    @Test("writes that were stamped before other clocks were heard of get the cluster's time")
    func writesBeforeTheFirstElection() {
        let cluster = TestCluster(voters: 3)
        for id in cluster.ids { cluster.clockErrors[id] = 0 }
        cluster.clockErrors[NodeID(1)] = 200 * Self.day
        // Stamped by the wrong clock alone, and waiting for a leader.
        let calls = (0..<3).map { _ in cluster.write(1, WriteRequest(command: .openSession)) }
        cluster.lead(1)
        for call in calls {
            guard case .judged(.done)? = cluster.result(call) else {
                Issue.record("\(String(describing: cluster.result(call)))")
                continue
            }
        }
        Self.expectRightTime(cluster)
    }

    @Test("a node of an earlier version stamps by its own clock, and the leader corrects it")
    func writesOfAnEarlierVersion() {
        let cluster = TestCluster(voters: 3)
        let leader = cluster.elect()
        let request = WriteRequest(command: .openSession)
        for ahead in [30_000, 200 * Self.day, Int64.max / 2] {
            let call = cluster.write(leader % 3 + 1, request, ahead: ahead)
            cluster.run(2_000) { cluster.result(call) != nil }
            guard case .judged(.done)? = cluster.result(call) else {
                Issue.record("\(String(describing: cluster.result(call)))")
                continue
            }
        }
        Self.expectRightTime(cluster)
    }

    @Test("among nodes that do not tell their time a node goes by its own clock")
    func besideAnEarlierVersion() {
        let cluster = TestCluster(voters: 3)
        cluster.clockErrors[NodeID(1)] = -5_000
        cluster.mutesClocks = true
        cluster.elect()
        let own = cluster.wallTime(of: NodeID(1))
        #expect(cluster.replica(1).clock.time(at: cluster.now) == own)
        #expect(!cluster.replica(1).clock.isOwnWrong)
    }

    @Test("of two clocks the earlier one counts, whichever node has it", arguments: [UInt64(1), 2])
    func twoNodes(wrong: UInt64) {
        let cluster = TestCluster(voters: 2)
        cluster.clockErrors[NodeID(wrong)] = 200 * Self.day
        cluster.elect()
        for id in UInt64(1)...2 {
            let time = cluster.replica(id).clock.time(at: cluster.now)?.milliseconds ?? 0
            #expect(abs(time - cluster.wallTime.milliseconds) < 100)
        }
    }

    @Test("a node that is cut off still knows that its clock is wrong")
    func aNodeAlone() {
        let cluster = TestCluster(voters: 3)
        cluster.clockErrors[NodeID(3)] = 200 * Self.day
        cluster.elect()
        cluster.gate = { from, to, _ in from != NodeID(3) && to != NodeID(3) }
        cluster.run(60_000)
        let time = cluster.replica(3).clock.time(at: cluster.now)?.milliseconds ?? 0
        #expect(abs(time - cluster.wallTime.milliseconds) < 100)
    }

    @Test("the status says by how much each clock is ahead")
    func status() {
        let cluster = TestCluster(voters: 3)
        cluster.clockErrors[NodeID(2)] = 300_000
        cluster.elect()
        for id in UInt64(1)...3 {
            let ahead = cluster.replica(id).nodes(cluster.now).map { $0.clockAheadMilliseconds }
            #expect(ahead.map { ($0 ?? .max) / 1_000 } == [0, 300, 0])
        }
    }

    // MARK: Helpers

    private static func prepare(_ cluster: TestCluster, through id: UInt64) {
        let definition = FlagDefinition(key: Self.key, enabled: true, status: .active)
        for command: Command in [
            .putOrganization(Organization(id: "acme", name: "Acme")),
            .putEnvironment(Environment(id: Tenant.environment, name: "Production")),
            .createFlag(Tenant.environment, definition),
        ] { Self.write(cluster, through: id, command) }
    }

    private static func write(_ cluster: TestCluster, through id: UInt64, _ command: Command) {
        let call = cluster.write(id, WriteRequest(command: command))
        cluster.run(5_000) { cluster.result(call) != nil }
        guard case .judged(.done)? = cluster.result(call) else {
            Issue.record("\(command): \(String(describing: cluster.result(call)))")
            return
        }
    }

    private static func release(_ cluster: TestCluster) -> Release? {
        cluster.replica(2).store.releases(in: Tenant.environment)?.first
    }

    /// The replicated time is not ahead of the right clocks.
    private static func expectRightTime(_ cluster: TestCluster) {
        let ahead = cluster.replica(2).store.time.milliseconds - cluster.wallTime.milliseconds
        #expect(ahead < 1_000)
    }
}
