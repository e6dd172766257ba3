import Administration
import BanderaClient
import BanderaClientProtocol
import BanderaReleases
import Flags
import Logging
import Node
import Synchronization
import Testing
import VirtualCluster

/// Nodes in this process, of which one has a clock that is wrong.
struct ClockTests {
    private static let day: Int64 = 86_400_000
    private static let place = EnvironmentID(organization: "acme", environment: "production")
    private static let key = FlagKey("checkout")

    @Test(
        "a leader whose clock is 200 days ahead neither releases nor evaluates ahead of time",
        .timeLimit(.minutes(2))
    )
    func aLeaderWithAWrongClock() async throws {
        let log = LogBook()
        try await ProcessCluster.run(clocksAhead: [200 * Self.day, 0, 0], log: log) { client in
            try await Self.prepare(client)
            _ = try await client.administer(.transfer(to: 1))
            let step = ReleaseStep(
                rollout: RolloutPercentage(thousandths: 10_000),
                holdMilliseconds: 60 * Self.day
            )
            _ = try await client.write(
                .startRelease(Self.place, Self.key, ReleasePlan(steps: [step]))
            )
            // Leaders look four times a second what is due.
            let start = try await client.status().time
            var status = try await client.status()
            while status.time < start + 1_000 {
                _ = try await client.write(.openSession)
                status = try await client.status()
            }
            let releases = try await client.releases(ReleasesRequest(environment: Self.place))
            let release = releases.releases.first
            #expect(release?.state == .running)
            let right = NodeClock.system.wallMilliseconds()
            #expect(abs(status.time - right) < 2_000)
            #expect(abs(status.replicatedTime - right) < 2_000)
            let days = status.nodes.map { Double($0.clockAheadMilliseconds) / Double(Self.day) }
            #expect(days.map { $0.rounded() } == [200, 0, 0])
            #expect(try await abs(client.topology().time - right) < 5_000)
            let evaluation = try await client.evaluate(
                EvaluateRequest(
                    environment: Self.place,
                    key: FlagKey("tomorrow"),
                    context: EvaluationContext(targetingKey: "ana")
                )
            ).evaluation
            #expect(evaluation.value != .bool(true))
        }
        let reports = log.entries.filter { $0.contains("the clock of this node is wrong") }
        #expect(reports.count == 1)
        #expect(reports.first?.contains("172") == true)
    }

    private static func prepare(_ client: AdministrationClient) async throws {
        let right = Timestamp(milliseconds: NodeClock.system.wallMilliseconds())
        var tomorrow = FlagDefinition(key: FlagKey("tomorrow"), enabled: true, status: .active)
        tomorrow.rollout = .all
        tomorrow.start = right.advanced(by: Self.day)
        for command: Command in [
            .putOrganization(Organization(id: "acme", name: "Acme")),
            .putEnvironment(Environment(id: Self.place, name: "Production")),
            .createFlag(
                Self.place,
                FlagDefinition(key: Self.key, enabled: true, status: .active)
            ),
            .createFlag(Self.place, tomorrow),
        ] { _ = try await client.write(command) }
    }
}
