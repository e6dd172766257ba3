import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import LocalCluster
import Testing

extension ClusterTests {
    @Suite
    struct GuardrailTests {
        @Test func errorsThatAnSDKTracksTurnItsFlagOff() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let (place, key) = (ClusterTests.environment, FlagKey("guarded"))
                var plan = Tenants.plan
                plan.steps[0].rollout = RolloutPercentage(thousandths: 50_000)
                plan.guardrails = [Guardrail(metric: .errorRate)]
                _ = try await client.write(
                    .createFlag(place, FlagDefinition(key: key, enabled: true, status: .active))
                )
                // A new cluster raises its format level after its first writes.
                let release = try await Patience.wait(.seconds(30), for: "the release") { [plan] in
                    try? await client.write(.startRelease(place, key, plan))
                }
                let sdk = try BanderaClient(try ClusterTests.sdk(cluster, region: "MX"))
                try await sdk.waitForRevision(release)
                let users = (0..<400).map { EvaluationContext(targetingKey: "user-\($0)") }
                    .filter { sdk.isEnabled(key, context: $0) }
                for user in users { sdk.track(.error, key, context: user) }

                let alert = try await Patience.wait(.seconds(60), for: "the rollback") {
                    try? await client.alerts(AlertsRequest()).alerts.first { !$0.isWarning }
                }
                #expect(alert.kind == .emergencyRollback && alert.raisedBy == "system")
                try await sdk.waitForRevision(alert.id)
                #expect(!users.contains { sdk.isEnabled(key, context: $0) })
                await sdk.shutdown()
            }
        }
    }
}
