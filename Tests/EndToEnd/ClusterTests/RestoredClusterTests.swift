import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import FoundationEssentials
import LocalCluster
import Testing

extension ClusterTests {
    /// A cluster that was restored from a backup counts on from an earlier revision.
    @Suite
    struct RestoredClusterTests {
        @Test func anSDKOfItsFormerLifeSeesAnEmergencyRollback() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let place = ClusterTests.environment
                let key = FlagKey("restored")
                _ = try await client.write(.createFlag(place, ClusterTests.definition("restored")))
                let backup = try await Self.copies(of: cluster)

                // Its clients see more than the backup has.
                var last = Revision.zero
                for number in 1...20 {
                    var patch = FlagPatch()
                    patch.description = "change \(number)"
                    last = try await client.write(.updateFlag(place, key, patch))
                }
                let sdk = try BanderaClient(ClusterTests.sdk(cluster, region: "MX"))
                try await sdk.waitForRevision(last)
                #expect(Self.isOn(sdk, key))

                try await Self.restore(cluster, from: backup)
                let rollback = try await client.write(.emergencyRollback(place, key))
                #expect(rollback < last, "the restored cluster gives revisions again")
                try await Patience.wait(.seconds(10), for: "the rollback at the SDK") {
                    Self.isOn(sdk, key) ? nil : ()
                }
                await sdk.shutdown()
            }
        }

        @Test func aRevisionThatTheClusterHasNotReachedIsRefused() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let program = try Program(cluster)
                _ = try await client.write(
                    .createFlag(ClusterTests.environment, ClusterTests.definition("typed"))
                )
                for arguments in [
                    ["evaluate", "typed", "--at-least", "999999"],
                    ["flag", "watch", "--from", "999999", "--timeout", "5s"],
                    ["flag", "disable", "typed", "--if-revision", "999999"],
                ] {
                    let outcome = try await program.outcome(arguments)
                    #expect(outcome.code != 0, "\(arguments)")
                    #expect(
                        outcome.error.contains("there is no revision 999999"),
                        "\(arguments): \(outcome.error)"
                    )
                }
            }
        }

        private static func isOn(_ sdk: BanderaClient, _ key: FlagKey) -> Bool {
            let context = EvaluationContext(targetingKey: "user-1")
            return sdk.stringDetails(key, default: "", context: context).variant == "on"
        }

        /// Stops all nodes, copies their data folders, and starts them again.
        private static func copies(of cluster: LocalCluster) async throws -> [UInt64: String] {
            for node in cluster.nodes { _ = try await cluster.terminate(node.id) }
            var copies: [UInt64: String] = [:]
            for node in cluster.nodes {
                let copy = node.dataFolder + "-backup"
                try FileManager.default.copyItem(atPath: node.dataFolder, toPath: copy)
                copies[node.id] = copy
            }
            try await Self.start(cluster)
            return copies
        }

        private static func restore(
            _ cluster: LocalCluster,
            from copies: [UInt64: String]
        ) async throws {
            for node in cluster.nodes { _ = try await cluster.terminate(node.id) }
            for node in cluster.nodes {
                let copy = try #require(copies[node.id])
                try FileManager.default.removeItem(atPath: node.dataFolder)
                try FileManager.default.moveItem(atPath: copy, toPath: node.dataFolder)
            }
            try await Self.start(cluster)
        }

        private static func start(_ cluster: LocalCluster) async throws {
            for node in cluster.nodes { try cluster.start(node.id) }
            _ = try await cluster.leader(within: .seconds(30))
        }
    }
}
