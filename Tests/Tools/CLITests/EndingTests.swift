import ArgumentParser
import BanderaClient
import SizeTestKit
import Testing

@testable import CLI

@Suite struct EndingTests {
    private func ending(_ arguments: String...) -> Ending? {
        do {
            var command = try Bandera.parseAsRoot(arguments)
            // Help for a subcommand is a command of the parser, which ends by throwing.
            if !(command is any AsyncParsableCommand) { try command.run() }
            return nil
        } catch {
            return Ending(error, arguments: arguments)
        }
    }

    @Test func usageErrorsEndWithTwo() throws {
        let unknown = try #require(self.ending("flag", "list", "--bogus"))
        #expect(unknown.status == .usage)
        #expect(unknown.complaint.contains("--bogus"))
        #expect(unknown.output.isEmpty)
        #expect(self.ending("flag", "explode")?.status == .usage)
        #expect(self.ending("flag", "rollout", "x")?.status == .usage)
    }

    @Test func helpIsNoError() throws {
        let help = try #require(self.ending("flag", "create", "--help"))
        #expect(help.status == .success)
        #expect(help.output.contains("--target-plans"))
        #expect(help.complaint.isEmpty)
        let root = try #require(self.ending("--help"))
        #expect(root.output.contains("--generate-completion-script"))
    }

    @Test func completionsAreOutput() throws {
        let script = try #require(self.ending("--generate-completion-script", "zsh"))
        #expect(script.status == .success)
        #expect(script.output.contains("#compdef bandera"))
    }

    @Test(arguments: [
        (BanderaError.Code.unauthorized, CLI.ExitStatus.unauthorized),
        (.unavailable, .unavailable), (.timedOut, .unavailable),
        (.outcomeUnknown, .unavailable), (.refused, .failed), (.notFound, .failed),
        (.alreadyExists, .failed), (.invalidConfiguration, .usage),
        (.protocolViolation, .failed),
    ])
    func failuresOfTheClusterHaveTheirStatus(
        _ code: BanderaError.Code,
        _ status: CLI.ExitStatus
    ) {
        let failure = CommandFailure(BanderaError(code, "because"), doing: "cannot list flags")
        let ending = Ending(failure, arguments: [])
        #expect(ending.status == status)
        #expect(ending.complaint.hasPrefix("error: cannot list flags: because\n"))
        #expect(ending.output.isEmpty)
    }

    @Test func everyCommandHasAProblemForAnUnknownOption() throws {
        for command in TestSize.sample(Bandera.leaves("")) {
            let arguments = command.split(separator: " ").map(String.init) + ["--bogus"]
            let error = try #require(throws: (any Error).self) {
                try Bandera.parseAsRoot(arguments)
            }
            #expect(Ending(error, arguments: arguments).failure?.code == .usage, "\(command)")
        }
    }

    @Test func aMistypedCommandGetsASuggestion() throws {
        let ending = try #require(self.ending("flags", "list"))
        #expect(ending.complaint.hasSuffix("\nnext: did you mean 'bandera flag list'?\n"))
        #expect(
            ending.failure?.problemLine == """
                {"type":"about:blank","title":"Bad Request","status":400,\
                "detail":"'bandera flags' is not a command","code":"unknown_command","exit_status":2,\
                "next":"did you mean 'bandera flag list'?"}

                """
        )
        let help = try #require(self.ending("help", "flags"))
        #expect(help.status == .success && help.failure == nil)
        #expect(help.complaint.contains("did you mean 'bandera flag'?"))
    }

    @Test(arguments: [
        ("flag list -o json", "", true), ("flags --output=json", "", true),
        ("flag list --output json", "table", true), ("alert list -wo json", "", true),
        ("flag list -o=json", "", true), ("flag list", "json", true),
        ("flag list --profile robot", "", true), ("flag list --profile=robot", "table", false),
        ("flag list --profile missing", "json", true), ("flag list --timeout x", "json", true),
        ("flag list", "", false), ("flag list -o json -o table", "json", false),
        ("flag get -- -o json", "", false), ("flag list -o", "", false), ("mcp", "json", false),
    ])
    func onlyARequestForJSONGetsAProblem(line: String, variable: String, isJSON: Bool) {
        let options = UnparsedOptions(line.split(separator: " ").map(String.init))
        let found = options.asksForJSON(["BANDERA_OUTPUT": variable, "HOME": "/home/ana"]) {
            $0.hasSuffix("/robot.json") ? Array(#"{"output": "json"}"#.utf8) : nil
        }
        #expect(found == isJSON)
    }

    @Test func theNumbersAreThoseThatScriptsKnow() {
        let statuses: [CLI.ExitStatus] = [
            .success, .failed, .usage, .unauthorized, .unavailable,
        ]
        #expect(statuses.map(\.rawValue) == [0, 1, 2, 4, 5])
    }
}
