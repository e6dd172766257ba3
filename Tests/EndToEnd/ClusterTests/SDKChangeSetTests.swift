import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import LocalCluster
import Testing

extension ClusterTests {
    /// No evaluation sees a part of a change set, whichever node dies.
    ///
    /// `BANDERA_SETS` is the number of sets. The suite `SDKs` has the same test for the other languages.
    @Suite
    struct SDKChangeSetTests {
        private static let sets = CrashPlan.changeSets
        /// More changes than one frame of a watch holds.
        private static let fillers = (0..<250).map { "filler-\($0)" }
        private static let ana = EvaluationContext(targetingKey: "ana")

        @Test func noEvaluationSeesAPartOfASet() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let creations = (Self.fillers + ["base", "dependent"]).map {
                    Command.createFlag(ClusterTests.environment, ClusterTests.definition($0))
                }
                // A new cluster raises its format level after its first writes.
                _ = try await Patience.wait(.seconds(60), for: "the first change set") {
                    try? await Self.submit(creations, to: client)
                }
                let sdk = try BanderaClient(try ClusterTests.sdk(cluster, region: "AR"))
                let first = try await Self.submit(Self.flip(0), to: client)
                try await sdk.waitForRevision(first, timeout: .seconds(60))

                let evaluations = Task { await Self.evaluateUntilCancelled(sdk) }
                defer { evaluations.cancel() }
                let last = try await Self.submitUnderKills(to: cluster, client)
                try await sdk.waitForRevision(last, timeout: .seconds(60))
                evaluations.cancel()
                let results = await evaluations.value
                let total = results.values.reduce(0, +)
                print("swift: \(Self.sets) sets, \(total) evaluations, \(results)")
                #expect(Set(results.keys) == ["on", "off"])
                #expect(Self.evaluate(sdk) == Self.variation(Self.sets))
                await sdk.shutdown()
            }
        }

        private static func variation(_ number: Int) -> String { number % 2 == 0 ? "on" : "off" }

        /// The parts of a set: an evaluation of `dependent` fails if only one flag has changed.
        private static func flip(_ number: Int) -> [Command] {
            var (base, filler) = (FlagPatch(), FlagPatch())
            base.onVariation = Self.variation(number)
            filler.description = "set \(number)"
            var dependent = base
            dependent.prerequisites = [
                Prerequisite(flag: "base", variations: [Self.variation(number)])
            ]
            let between = number % 20 == 0 ? Self.fillers.map { ($0, filler) } : []
            return ([("base", base)] + between + [("dependent", dependent)]).map { key, patch in
                .updateFlag(ClusterTests.environment, FlagKey(key), patch)
            }
        }

        private static func submit(
            _ commands: [Command],
            to client: AdministrationClient
        ) async throws -> Revision {
            let request = ChangeRequest(
                organization: "acme",
                changes: commands.map { WriteRequest(command: $0) },
                terms: ChangeTerms()
            )
            let answer = try await client.call(request)
            #expect(answer.state == "applied")
            return answer.revision
        }

        /// Kills each node in turn while a set is under way, and returns the last revision.
        private static func submitUnderKills(
            to cluster: LocalCluster,
            _ client: AdministrationClient
        ) async throws -> Revision {
            let rounds = max(3, Self.sets / 250)
            var revision = Revision.zero
            for round in 0..<rounds {
                let victim = UInt64(round % 3 + 1)
                let numbers = (Self.sets * round / rounds)..<(Self.sets * (round + 1) / rounds)
                for (step, number) in numbers.enumerated() {
                    async let submitted = Self.submit(Self.flip(number + 1), to: client)
                    if step == numbers.count / 3 { try await cluster.kill(victim) }
                    if step == numbers.count * 2 / 3 { try cluster.start(victim) }
                    revision = try await submitted
                }
                try await cluster.caughtUp(victim, to: revision, within: .seconds(60))
            }
            return revision
        }

        /// The variant of `dependent`, or the reason if its evaluation failed.
        private static func evaluate(_ sdk: BanderaClient) -> String {
            let details = sdk.stringDetails("dependent", default: "", context: Self.ana)
            guard details.reason != .prerequisiteFailed, let variant = details.variant else {
                return details.reason.rawValue
            }
            return variant
        }

        private static func evaluateUntilCancelled(_ sdk: BanderaClient) async -> [String: Int] {
            var results: [String: Int] = [:]
            while !Task.isCancelled {
                for _ in 0..<200 { results[Self.evaluate(sdk), default: 0] += 1 }
                await Task.yield()
            }
            return results
        }
    }
}
