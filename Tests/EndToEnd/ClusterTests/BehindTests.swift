import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import FoundationEssentials
import LocalCluster
import Testing

extension ClusterTests {
    /// A node that is behind does not keep its clients on old flags.
    @Suite
    struct BehindTests {
        private static let key = FlagKey("burning")
        private static let somebody = EvaluationContext(targetingKey: "user-1")

        private struct Rollback: Decodable {
            struct Node: Decodable {
                var node: UInt64
            }

            var revision: UInt64
            var missing: [Node]
            var complete: Bool
        }

        @Test func clientsOfANodeThatIsCutOffGoToAnotherAndSeeTheRollback() async throws {
            var configuration = LocalClusterConfiguration(cluster: "tests")
            configuration.relaysPeers = true
            try await ClusterTests.withCluster(configuration) { cluster, client in
                let created = try await client.write(
                    .createFlag(ClusterTests.environment, ClusterTests.definition("burning"))
                )
                let leader = try await cluster.leader(within: .seconds(10))
                let lost = leader % 3 + 1
                // Its region is home to the clients: they would rather stay, and come back.
                let sdk = try Self.sdk(cluster, at: lost)
                let app = try Self.sdk(cluster, at: lost, context: Self.somebody)
                for watcher in [sdk, app] { try await watcher.waitForRevision(created) }

                try cluster.isolate(lost)
                let rollback = try await cluster.client(of: leader).write(
                    .emergencyRollback(ClusterTests.environment, Self.key)
                )
                for watcher in [sdk, app] {
                    try await watcher.waitForRevision(rollback, timeout: .seconds(20))
                    #expect(watcher.variant == "off")
                }
                try await Self.expectStale(lost, of: cluster, created)

                try cluster.rejoin(lost)
                try await cluster.caughtUp(lost, to: rollback)
                // A client of this node alone is served again.
                let last = try Self.sdk(cluster, at: lost, only: true)
                try await last.waitForRevision(rollback, timeout: .seconds(20))
                #expect(last.variant == "off")
                for watcher in [sdk, app, last] { await watcher.shutdown() }
            }
        }

        /// The node answers, says what is wrong with it, and gives old flags to those who have none.
        private static func expectStale(
            _ id: UInt64,
            of cluster: LocalCluster,
            _ created: Revision
        ) async throws {
            let nodes = try #require(await cluster.status(from: id)).nodes
            let own = try #require(nodes.first { $0.id == id })
            #expect(own.health == .lagging && own.condition == .noLeader)
            let client = try cluster.access(to: id).client(timeout: .seconds(5))
            defer { client.shutdown() }
            let request = EvaluateRequest(
                environment: ClusterTests.environment,
                key: Self.key,
                context: Self.somebody
            )
            let answer = try await client.evaluate(request)
            #expect(answer.isStale && answer.evaluation.variation == "on")
            var events = try await client.watch(
                WatchRequest(environment: ClusterTests.environment)
            ).makeAsyncIterator()
            guard case .snapshot(let flags)? = try await events.next()?.event else {
                Issue.record("a client without flags got none")
                return
            }
            #expect(flags.flags.map(\.key) == [Self.key])
            await #expect(throws: BanderaError(.unavailable, "")) {
                while try await events.next() != nil {}
            }
            await #expect(throws: BanderaError(.unavailable, "")) {
                let watch = WatchRequest(
                    environment: ClusterTests.environment,
                    from: created,
                    hasBasis: true
                )
                for try await _ in try await client.watch(watch) {}
            }
        }

        @Test func aRollbackThatANodeDoesNotConfirmSaysSo() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let created = try await client.write(
                    .createFlag(ClusterTests.environment, ClusterTests.definition("burning"))
                )
                let program = try Program(cluster)
                let frozen = try await cluster.leader(within: .seconds(10)) % 3 + 1
                try cluster.pause(frozen)
                for command in [
                    ["emergency-rollback", "burning"],
                    ["rollback", "burning", "--to", "\(created)"],
                ] {
                    let outcome = try await program.outcome(["flag"] + command + ["--wait", "3s"])
                    #expect(outcome.code == 5, "\(command): \(outcome.exit), \(outcome.output)")
                    let words = "rolled back, but node \(frozen) did not confirm"
                    #expect(outcome.error.contains(words), "\(outcome.error)")
                    let answer = try JSONDecoder().decode(
                        Rollback.self,
                        from: Data(outcome.output.utf8)
                    )
                    #expect(answer.missing.map(\.node) == [frozen] && !answer.complete)
                }
                try cluster.resume(frozen)
                try await program.succeed(
                    ["flag", "emergency-rollback", "burning", "--wait", "20s"]
                )
            }
        }

        /// An SDK whose home is the region of a node.
        static func sdk(
            _ cluster: LocalCluster,
            at id: UInt64,
            only: Bool = false,
            context: EvaluationContext? = nil
        ) throws -> BanderaClient {
            let certificates = try #require(cluster.certificates)
            let home = try cluster.node(id)
            var configuration = ClientConfiguration(
                endpoints: only ? [home.client] : cluster.nodes.map(\.client),
                region: home.region,
                environment: ClusterTests.environment,
                credentials: certificates.credentials("sdk"),
                cluster: cluster.access.cluster,
                context: context
            )
            configuration.timing.homeProbeInterval = .milliseconds(100)
            configuration.timing.homeStableFor = .milliseconds(300)
            return try BanderaClient(configuration)
        }
    }
}

extension BanderaClient {
    /// What the flag of these tests is for somebody.
    fileprivate var variant: String? {
        let context = EvaluationContext(targetingKey: "user-1")
        return self.stringDetails(FlagKey("burning"), default: "", context: context).variant
    }
}
