import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import FoundationEssentials
import LocalCluster
import Testing

extension ClusterTests {
    /// Dates mean what they mean where the organization is.
    @Suite struct DateTests {
        private struct FlagAnswer: Decodable {
            var start: String?
            var end: String?

            enum CodingKeys: String, CodingKey {
                case start = "start_date"
                case end = "end_date"
            }
        }

        @Test func aDateIsMidnightInTheTimeZoneOfTheOrganization() async throws {
            try await ClusterTests.withCluster { cluster, client in
                _ = try await client.write(
                    .createFlag(ClusterTests.environment, ClusterTests.definition("new"))
                )
                let program = try Program(cluster)
                let owner = ClusterTests.environment.organization
                // The nodes must first have told each other that they all know time zones.
                try await Patience.wait(.seconds(10), for: "the organization's time zone") {
                    let put = try? await program.outcome(
                        ["organization", "put", owner, "--time-zone", "america/mexico_city"]
                    )
                    return put?.code == 0 ? () : nil
                }
                let update = try await program.outcome(
                    ["flag", "update", "new", "--start", "2030-12-24", "--end", "2030-12-24 18:00"]
                )
                #expect(update.code == 0)
                #expect(update.error.contains("2030-12-24 means 2030-12-24T00:00:00-06:00"))
                let flag = try await program.answer(FlagAnswer.self, "flag", "get", "new")
                #expect(flag.start == "2030-12-24T06:00:00Z")
                #expect(flag.end == "2030-12-25T00:00:00Z")
                let table = try await program.succeed("flag", "get", "new", "-o", "table")
                #expect(table.contains("2030-12-24T00:00:00-06:00"))
                let folder = try ScratchFolder(under: "/tmp")
                defer { folder.remove() }
                let file = "\(folder.path)/dates.yaml"
                try Data(
                    "flags:\n- key: new\n  status: active\n  start_date: 2030-12-24 09:30\n".utf8
                )
                .write(to: URL(filePath: file))
                try await program.succeed("apply", "-f", file)
                let applied = try await program.answer(FlagAnswer.self, "flag", "get", "new")
                #expect(applied.start == "2030-12-24T15:30:00Z")
            }
        }
    }
}
