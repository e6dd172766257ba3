import Flags
import LocalCluster
import Testing

extension ClusterTests {
    /// What the program answers to people whose role is not enough, or who mistype a name.
    @Suite
    struct MissingRoleTests {
        @Test func aRoleThatIsNotEnoughIsNamed() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let ana = try await AuditTests.program(cluster, client, "ana", .organizationAdmin)
                let eve = try await AuditTests.program(cluster, client, "eve", .viewer)
                for words in [
                    ["cluster", "verify"], ["cluster", "remove", "3", "--dry-run"],
                    ["cluster", "transfer", "--to", "2", "--dry-run"],
                    ["token", "list", "--platform"],
                ] {
                    let outcome = try await ana.outcome(words)
                    #expect(outcome.code == 4, "\(words): \(outcome.error)")
                    #expect(outcome.error.contains("super_admin"), "\(words): \(outcome.error)")
                }
                let refused = try await eve.outcome(["member", "remove", "ana"])
                #expect(refused.code == 4 && refused.error.contains("organization_admin"))
                let export = try await eve.outcome(["history", "export"])
                #expect(export.code == 0 && export.error.contains("history verify"))
                #expect(try await ana.outcome(["history", "export"]).error.isEmpty)
            }
        }

        @Test func nobodyIsErasedByATypingError() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let ana = try await AuditTests.program(cluster, client, "ana", .organizationAdmin)
                _ = try await AuditTests.program(cluster, client, "eve", .viewer)
                try await ana.succeed("member", "remove", "eve")
                let wrong = try await ana.outcome(["member", "erase", "evee", "--confirm", "evee"])
                #expect(wrong.code == 1 && wrong.error.contains("evee"), "\(wrong.error)")
                try await Patience.wait(.seconds(60), for: "the second format level") {
                    let words = [
                        "member", "erase", "eve", "--confirm", "eve", "--reason", "eve asked",
                    ]
                    return (try? await ana.outcome(words))?.code == 0 ? () : nil
                }
                let history = try await ana.succeed("history", "export")
                // The token that is named after her keeps its name.
                for text in ["/eve\"", "\"eve\"", "eve asked"] { #expect(!history.contains(text)) }
            }
        }
    }
}
