import Administration
import BanderaClient
import BanderaClientProtocol
import BanderaCrypto
import Flags
import LocalCluster
import Testing

extension ClusterTests {
    /// What people do, try and read, and who is told of it.
    @Suite
    struct AuditTests {
        @Test func anAdministratorSeesWhoReadAndTriedWhat() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let ana = try await Self.program(cluster, client, "ana", .organizationAdmin)
                let eve = try await Self.program(cluster, client, "eve", .viewer)
                // Reads are counted when the cluster has the second format level.
                try await Patience.wait(.seconds(60), for: "events of every type") {
                    _ = try? await eve.outcome(["flag", "list"])
                    _ = try? await eve.outcome(["flag", "create", "mine"])
                    let events = try? await ana.outcome(["audit", "--actor", "eve", "-o", "json"])
                    let lines = (events?.output ?? "").split(separator: "\n")
                        .filter { $0.contains(#""token":"eve-laptop""#) }
                    let isComplete = ["read", "denied"].allSatisfy { type in
                        lines.contains { $0.contains("\"type\":\"\(type)\"") }
                    }
                    return isComplete ? () : nil
                }
                let changes = try await ana.succeed("audit", "--kind", "member", "-o", "json")
                #expect(changes.contains(#""subject":"eve""#))
                #expect(!changes.contains(#""type":"read""#))
            }
        }

        @Test func othersSeeChangesAndAreToldWhichRoleSeesTheRest() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let eve = try await Self.program(cluster, client, "eve", .viewer)
                _ = try await client.write(
                    .createFlag(ClusterTests.environment, ClusterTests.definition("greeting"))
                )
                let outcome = try await eve.outcome(["audit", "-o", "table"])
                #expect(outcome.code == 0 && outcome.output.contains("flag production/greeting"))
                #expect(outcome.error.contains("organization_admin"))
                #expect(try await eve.outcome(["audit", "--type", "read"]).code == 4)
                let platform = try await eve.outcome(["audit", "--platform"])
                #expect(platform.code == 4 && platform.error.contains("may not read the history"))
            }
        }

        /// The program as a new member uses it, with a token of their own.
        static func program(
            _ cluster: LocalCluster,
            _ client: AdministrationClient,
            _ name: String,
            _ role: Role
        ) async throws -> Program {
            let organization = ClusterTests.environment.organization
            let secret = "secret-of-\(name)"
            _ = try await client.write(
                .putMember(TeamMember(organization: organization, name: name, role: role))
            )
            _ = try await client.write(
                .createToken(
                    AccessToken(
                        id: "\(name)-laptop",
                        organization: organization,
                        role: role,
                        member: name,
                        sha256: SHA256.hex(Array(secret.utf8))
                    )
                )
            )
            var program = try Program(cluster)
            program.variables["BANDERA_CERTIFICATE"] = nil
            program.variables["BANDERA_KEY"] = nil
            program.variables["BANDERA_TOKEN"] = secret
            return program
        }
    }
}
