import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import FoundationEssentials
import LocalCluster
import Testing

extension ClusterTests {
    /// Files that people apply to a cluster, and objects that they put there.
    @Suite
    struct ApplyTests {
        @Test("A change concerns what it names, and nothing else")
        func changes() async throws {
            try await ClusterTests.withCluster { cluster, client in
                let program = try Program(cluster)
                let folder = try ScratchFolder(under: "/tmp")
                defer { folder.remove() }
                let file = "\(folder.path)/flags.yaml"
                try await Self.refuseAnotherEnvironment(program, client, file)
                try await Self.keepWhatIsNotGiven(program, client)
                try await Self.askBeforePruning(program, client, file)
                try await Self.keepLaterChanges(program, client, file)
                try await Self.importCompanies(program, client, "\(folder.path)/companies.csv")
            }
        }

        /// --environment does not change another environment; a variable is only a default.
        private static func refuseAnotherEnvironment(
            _ program: Program,
            _ client: AdministrationClient,
            _ file: String
        ) async throws {
            try await program.succeed("environment", "put", "acme/staging")
            try TextFile.write("environment: acme/production\nflags: [{key: new}]\n", to: file)
            for command in ["diff", "apply"] {
                let refused = try await program.outcome([command, "-e", "acme/staging", "-f", file])
                #expect(refused.code == 2)
                #expect(refused.error.contains("is about acme/production"), "\(refused.error)")
            }
            #expect(try await client.listFlags(in: ClusterTests.environment).flags.isEmpty)
            var another = program
            another.variables["BANDERA_ENVIRONMENT"] = "acme/staging"
            let done = try await another.succeed("apply", "-f", file, "-o", "table")
            #expect(done.contains("1 change was made in acme/production"), "\(done)")
            let flags = try await client.listFlags(in: ClusterTests.environment).flags
            #expect(flags.map(\.key.rawValue) == ["new"])
        }

        private static func keepWhatIsNotGiven(
            _ program: Program,
            _ client: AdministrationClient
        ) async throws {
            try await program.succeed("plan", "put", "PRO")
            let attributes = ["--attribute", "seats=40", "--attribute", "tier=1"]
            try await program.succeed(
                ["company", "put", "globex", "--name", "Globex", "--plan", "PRO"] + attributes
            )
            try await program.succeed(
                "company",
                "put",
                "globex",
                "--company-region",
                "MX",
                "--attribute",
                "tier=2"
            )
            let company = try await client.tenancy(organization: "acme", wantsCompanies: true)
                .companies.first
            #expect(company?.name == "Globex" && company?.plan == "PRO")
            #expect(company?.region == "MX")
            #expect(
                company?.attributes == [
                    Value.Field(name: "seats", value: .number(40)),
                    Value.Field(name: "tier", value: .number(2)),
                ]
            )
            try await program.succeed("segment", "put", "beta", "--include", "ana", "--name", "B")
            try await program.succeed("segment", "put", "beta", "--exclude", "luis")
            let segment = try await client.segments(in: ClusterTests.environment).segments.first
            #expect(segment?.definition.name == "B")
            #expect(segment?.definition.included == ["ana"])
            #expect(segment?.definition.excluded == ["luis"])
        }

        /// On a terminal, --prune asks first; without one it warns.
        private static func askBeforePruning(
            _ program: Program,
            _ client: AdministrationClient,
            _ file: String
        ) async throws {
            try await program.succeed("flag", "create", "old")
            try TextFile.write(
                "environment: acme/production\nflags: [{key: new}]\nsegments: []\n",
                to: file
            )
            func isOldArchived() async throws -> Bool {
                try await client.getFlag(FlagKey("old"), in: ClusterTests.environment).flag
                    .isArchived
            }
            var terminal = program
            for (answer, code) in [("", Int32(2)), ("n", 2), ("y", 0)] {
                #expect(try await !isOldArchived())
                let answering = "printf '\(answer)\\n' | script -qec \"$*\" /dev/null"
                terminal.wrapper = ["/bin/sh", "-c", answering, "sh"]
                let asked = try await terminal.outcome(["apply", "--prune", "-f", file])
                #expect(asked.code == code, "\(answer): \(asked.output)")
                #expect(asked.output.contains("  flag acme/production/old"), "\(asked.output)")
                #expect(asked.output.contains("archive 1 flag, remove 1 segment? [y/N]"))
            }
            #expect(try await isOldArchived())
            try await program.succeed("flag", "unarchive", "old")
            let yes = try await program.outcome(["apply", "--prune", "--yes", "-f", file])
            #expect(yes.code == 0 && yes.error.isEmpty)
            try await program.succeed("flag", "unarchive", "old")
            let warned = try await program.outcome(["apply", "--prune", "-f", file])
            #expect(warned.code == 0 && warned.error.contains("acme/production: archive 1 flag\n"))
            #expect(try await isOldArchived())
        }

        /// The program with a new token of a role.
        private static func program(_ program: Program, as role: String) async throws -> Program {
            struct Created: Decodable { var secret: String }
            var other = program
            other.variables["BANDERA_TOKEN"] = try await program.answer(
                Created.self,
                "token",
                "create",
                role,
                "--role",
                role
            ).secret
            other.variables["BANDERA_CERTIFICATE"] = nil
            other.variables["BANDERA_KEY"] = nil
            return other
        }

        /// An old export does not change back what others changed since.
        private static func keepLaterChanges(
            _ program: Program,
            _ client: AdministrationClient,
            _ file: String
        ) async throws {
            let luis = try await Self.program(program, as: "release_manager")
            func owner() async throws -> String {
                try await client.getFlag(FlagKey("new"), in: ClusterTests.environment).flag.labels
                    .owner
            }
            let sdk = try await Self.program(program, as: "server_sdk")
            #expect(try await sdk.succeed("export").hasPrefix("organization: acme\n"))
            let viewer = try await Self.program(program, as: "viewer")
            let history = try await viewer.succeed("history", "export")
            #expect(history.contains(#""kind":"flag""#) && !history.contains(#""kind":"token""#))
            try TextFile.write(try await program.succeed("export"), to: file)
            // The program's own changes are applied again and again.
            try await program.succeed("flag", "update", "new", "--owner", "ana")
            try await program.succeed("apply", "-f", file)
            #expect(try await owner() == "")

            try await luis.succeed("flag", "update", "new", "--owner", "luis")
            for options in [["--dry-run"], []] {
                let refused = try await program.outcome(["apply", "-f", file] + options)
                #expect(refused.code == 1)
                for words in ["flag acme/production/new", "token/", "set 'revision'"] {
                    #expect(refused.error.contains(words), "\(words) is not in \(refused.error)")
                }
            }
            #expect(try await owner() == "luis")
            // With many objects, the whole history is read instead of that of each object.
            let many = (0...32).map { "- {key: s\($0)}\n" }.joined()
            let text = try String(contentsOfFile: file, encoding: .utf8)
            try TextFile.write("\(text)segments:\n\(many)", to: "\(file).yaml")
            let refused = try await program.outcome(["apply", "-f", "\(file).yaml"])
            #expect(refused.code == 1 && refused.error.contains("others changed 1 object that"))
            let revision = try await client.listFlags(in: ClusterTests.environment).revision
            let exported = try String(contentsOfFile: file, encoding: .utf8)
            let seen = exported.replacing(/revision: [0-9]+/, with: "revision: \(revision)")
            try TextFile.write(seen, to: file)
            try await program.succeed("apply", "-f", file)
            #expect(try await owner() == "")
        }

        /// A spreadsheet changes the companies and the fields that it has.
        private static func importCompanies(
            _ program: Program,
            _ client: AdministrationClient,
            _ file: String
        ) async throws {
            func companies() async throws -> [Company] {
                try await client.tenancy(organization: "acme", wantsCompanies: true).companies
            }
            let before = try await companies()
            #expect(before.map(\.id) == ["globex"])
            try TextFile.write("ID;Nombre;Plan\nglobex;G;pro\nnew;;Gold\n1E+05;;\n", to: file)
            let refused = try await program.outcome(["company", "import", file])
            #expect(refused.code == 2 && refused.error.contains("row 4: column 'ID'"))
            try TextFile.write("ID;Nombre;Plan\nglobex;G;pro\nnew;;Gold\n", to: file)
            let unknown = try await program.outcome(["company", "import", file])
            #expect(
                unknown.code == 2 && unknown.error.contains("row 3: plan 'Gold' does not exist")
            )
            try TextFile.write("ID;Nombre;Plan\nglobex;G;pro\nnew;;\n", to: file)
            let trial = try await program.succeed("company", "import", file, "--dry-run")
            #expect(trial.contains("\"subject\": \"new\""), "\(trial)")
            #expect(try await companies() == before)
            let done = try await program.succeed("company", "import", file, "-o", "table")
            #expect(done.contains("2 changes were made in acme"), "\(done)")
            let after = try await companies()
            #expect(after.map(\.id) == ["globex", "new"] && after.map(\.name) == ["G", "new"])
            #expect(after.first?.plan == "PRO" && after.first?.region == before.first?.region)
            #expect(after.first?.attributes == before.first?.attributes)
        }
    }
}
