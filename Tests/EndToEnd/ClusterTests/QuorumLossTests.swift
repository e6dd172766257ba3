import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import LocalCluster
import Testing

extension ClusterTests {
    /// Clients that outlive a recovery from quorum loss.
    @Suite
    struct QuorumLossTests {
        @Test func anSDKAndAWriteSessionThatSawLostRevisionsContinue() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let place = ClusterTests.environment
                func create(_ key: String) -> Command {
                    .createFlag(place, ClusterTests.definition(key))
                }
                try await cluster.caughtUp(3, to: try await client.write(create("kept")))
                _ = try await cluster.terminate(3)

                // The survivor has an older state of the first client's session, and none of this one.
                let other = try cluster.access.client(timeout: .seconds(60))
                defer { other.shutdown() }
                _ = try await other.write(create("lost"))
                let lost = try await client.write(.emergencyRollback(place, FlagKey("kept")))
                let sdk = try BanderaClient(ClusterTests.sdk(cluster, region: "MX"))
                try await sdk.waitForRevision(lost)
                func enabled() -> [String] {
                    let context = EvaluationContext(targetingKey: "user-1")
                    return ["kept", "lost", "first", "second"].filter {
                        sdk.stringDetails(FlagKey($0), default: "", context: context).variant
                            == "on"
                    }
                }
                #expect(enabled() == ["lost"])

                try await cluster.kill(1)
                try await cluster.kill(2)
                let outcome = try await CommandOutcome.run(
                    try BanderaExecutable.locate(),
                    arguments: [
                        "cluster", "recover", "--config", try cluster.node(3).configurationPath,
                        "--confirm", cluster.access.cluster,
                    ]
                )
                try #require(outcome.code == 0, "\(outcome.error)")
                try cluster.start(3)

                #expect(try await other.write(create("first")) > lost)
                #expect(try await client.write(create("second")) > lost)
                try await Patience.wait(.seconds(60), for: "the recovered flags at the SDK") {
                    enabled() == ["kept", "first", "second"] ? () : nil
                }
                await sdk.shutdown()
            }
        }
    }
}
