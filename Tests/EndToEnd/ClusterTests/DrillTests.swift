import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import FoundationEssentials
import LocalCluster
import SizeTestKit
import Testing

extension ClusterTests {
    /// Rehearsed failures by the program, on processes that allow them.
    @Suite
    struct DrillTests {
        private struct Report: Decodable {
            struct Event: Decodable {
                var kind: String
                var node: UInt64?
            }

            struct Writes: Decodable {
                var acknowledged: Int
                var found: Int
            }

            struct Interval: Decodable {
                var maxLatency: Double?
            }

            struct RollbackWait: Decodable {
                var load: String
                var idleMedian: Double
                var max: Double
            }

            var rollbacks: [RollbackWait]?
            var series: [Interval]
            var verdict: String
            var reason: String
            var timeline: [Event]
            var writes: Writes
        }

        /// A cluster whose nodes can be asked to fail.
        private static var configuration: LocalClusterConfiguration {
            var configuration = LocalClusterConfiguration(cluster: "tests")
            configuration.allowsDrills = true
            return configuration
        }

        /// Writes a description of a drill; gives its path.
        private static func file(
            _ faults: String,
            load: String = "{clients: 0}",
            quiet: String = "200ms",
            in cluster: LocalCluster
        ) throws -> String {
            let folder = try #require(cluster.certificates?.folder)
            let path = "\(folder)/drill.yaml"
            let text = """
                drill: short
                quiet: \(quiet)
                settle: 100ms
                faults:
                  - \(faults)
                load: \(load)
                """
            try Data(text.utf8).write(to: URL(filePath: path))
            return path
        }

        private static func report(_ outcome: CommandOutcome) throws -> Report {
            let decoder = JSONDecoder()
            decoder.keyDecodingStrategy = .convertFromSnakeCase
            return try decoder.decode(Report.self, from: Data(outcome.output.utf8))
        }

        @Test func aKilledLeaderIsReplacedAndReturnsAsTheSameProcess() async throws {
            try await ClusterTests.withCluster(Self.configuration) { cluster, client in
                let program = try Program(cluster)
                let leader = try await cluster.leader(within: .seconds(10))
                let file = try Self.file("{kill: leader, for: 1s}", in: cluster)
                let outcome = try await program.outcome(["drill", "run", file])
                #expect(outcome.code == 0, "\(outcome.error)")
                let report = try Self.report(outcome)
                #expect(report.verdict == "passed")
                #expect(report.writes.acknowledged > 50)
                #expect(report.writes.found == report.writes.acknowledged)
                let kinds = report.timeline.map(\.kind)
                for kind in ["injected", "elected", "first_write", "healed", "converged"] {
                    #expect(kinds.contains(kind), "\(kinds)")
                }
                #expect(report.timeline.first { $0.kind == "injected" }?.node == leader)
                // Nobody who supervises the process has noticed.
                #expect(try cluster.process(leader).exit == nil)
                #expect(cluster.log(of: leader).contains("start=2"))
                // Nothing of the drill stays.
                let organizations = try await client.tenancy().organizations
                #expect(organizations.map(\.id) == ["acme"])
            }
        }

        @Test func aKilledNodeIsHeldUntilItIsReleased() async throws {
            try await ClusterTests.withCluster(Self.configuration) { cluster, _ in
                _ = try await cluster.client(of: 1)
                    .call(InjectRequest(milliseconds: 120_000, fault: .kill))
                try await Patience.wait(.seconds(60), for: "the node to be held") {
                    cluster.log(of: 1).contains("a drill holds this node") ? () : nil
                }
                #expect(!cluster.log(of: 1).contains("start=2"))
                try await Patience.wait(.seconds(60), for: "the node to start") {
                    () throws(LocalClusterError) -> Void? in
                    try cluster.resume(1)
                    return cluster.log(of: 1).contains("start=2") ? () : nil
                }
                try await cluster.waitUntilAllAreHealthy()
            }
        }

        @Test func applicationsLoseTheirRelayAndMissNothing() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let load = "{clients: 1, relays: 1, writes_per_second: 10}"
                let file = try Self.file("{kill_relay: all, for: 1s}", load: load, in: cluster)
                let outcome = try await Program(cluster).outcome(["drill", "run", file])
                #expect(outcome.code == 0, "\(outcome.error)")
                let report = try Self.report(outcome)
                #expect(report.verdict == "passed")
                #expect(report.timeline.contains { $0.kind == "clients_back" })
                #expect(
                    try await client.call(RelaysRequest(organization: "", environment: "")).relays
                        .isEmpty
                )
            }
        }

        @Test(.fullSize) func rollbacksAreMeasuredBesideEachGreedyLoad() async throws {
            try await ClusterTests.withCluster(Self.configuration) { cluster, client in
                let loads = ["evaluations", "patterns", "change_sets"]
                let faults = loads.map { "{greedy: leader, with: \($0), for: 500ms}" }
                let file = try Self.file(
                    faults.joined(separator: "\n  - "),
                    load: "{clients: 0, writes_per_second: 10, changes: 600}",
                    quiet: "2s",
                    in: cluster
                )
                let outcome = try await Program(cluster).outcome(["drill", "run", file])
                let report = try Self.report(outcome)
                #expect(
                    report.rollbacks?.map(\.load).sorted() == loads.sorted(),
                    "\(report.reason)"
                )
                #expect(report.rollbacks?.allSatisfy { $0.idleMedian > 0 && $0.max > 0 } == true)
                #expect(try await client.tenancy().organizations.map(\.id) == ["acme"])
            }
        }

        @Test func aDrillThatIsKilledLeavesAClusterThatGetsWell() async throws {
            try await ClusterTests.withCluster(Self.configuration) { cluster, client in
                let program = try Program(cluster)
                let file = try Self.file("{isolate: leader, for: 3s}", in: cluster)
                let leader = try await cluster.leader(within: .seconds(10))
                let folder = try #require(cluster.certificates?.folder)
                let drill = try ChildProcess.spawn(
                    BanderaExecutable.locate(),
                    arguments: ["drill", "run", file],
                    environment: program.variables.map { "\($0.key)=\($0.value)" },
                    name: "the drill",
                    output: "\(folder)/output",
                    error: "\(folder)/error"
                )
                // The others have replaced it, so the fault has begun.
                try await Patience.wait(.seconds(20), for: "another leader") {
                    let other = await cluster.status(from: leader % 3 + 1)?.leader
                    return other != nil && other != leader ? () : nil
                }
                drill.signal(9)
                _ = try await drill.exit(within: .seconds(5))
                try await cluster.waitUntilAllAreHealthy()
                try await Patience.wait(.seconds(20), for: "the status of three nodes") {
                    await cluster.status(from: leader)?.nodes.count == 3 ? () : nil
                }
                // The next drill removes what is left of this one.
                #expect(try await client.tenancy().organizations.count == 2)
                let next = try Self.file("{transfer: leader}", in: cluster)
                let outcome = try await program.outcome(["drill", "run", next])
                #expect(outcome.code == 0, "\(outcome.error)")
                #expect(try await client.tenancy().organizations.map(\.id) == ["acme"])
            }
        }

        @Test func aDelayBetweenNodesSlowsWritesDown() async throws {
            try await ClusterTests.withCluster(Self.configuration) { cluster, _ in
                let file = try Self.file("{delay: all, by: 80ms, for: 1s}", in: cluster)
                let report = try Self.report(
                    try await Program(cluster).outcome(["drill", "run", file])
                )
                #expect(report.series.contains { $0.maxLatency ?? 0 >= 80 }, "\(report.reason)")
                #expect(report.writes.found == report.writes.acknowledged)
            }
        }

        @Test func aClientIsAsFarFromANodeAsItsRegion() async throws {
            var configuration = Self.configuration
            configuration.roundTrips = ["MX": ["CL": 80]]
            try await ClusterTests.withCluster(configuration) { cluster, _ in
                let access = try cluster.access(to: 1)
                var settings = AdministrationConfiguration(
                    endpoints: access.endpoints,
                    credentials: access.credentials
                )
                settings.region = "cl"
                let client = try AdministrationClient(settings)
                defer { client.shutdown() }
                _ = try await client.whoAmI()
                let start = ContinuousClock.now
                _ = try await client.whoAmI()
                #expect(ContinuousClock.now - start >= .milliseconds(80))
            }
        }

        @Test func aNodeThatDoesNotAllowDrillsCannotBeAsked() async throws {
            try await ClusterTests.withCluster { cluster, _ in
                let program = try Program(cluster)
                let file = try Self.file("{kill: leader, for: 1s}", in: cluster)
                let outcome = try await program.outcome(["drill", "run", file])
                #expect(outcome.code == 2)
                #expect(outcome.error.contains("set \"drills\": true"), "\(outcome.error)")
                let client = try cluster.client(of: 1)
                let error = await #expect(throws: BanderaError.self) {
                    try await client.call(InjectRequest(milliseconds: 1_000, fault: .fullDisk))
                }
                #expect(error?.code == .refused)
                // A handover needs no permission.
                let harmless = try Self.file("{transfer: leader}", in: cluster)
                #expect(try await program.outcome(["drill", "run", harmless]).code == 0)
            }
        }
    }
}
