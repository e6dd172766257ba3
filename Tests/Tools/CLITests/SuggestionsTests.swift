import Flags
import RepositoryTestKit
import Testing

@testable import CLI

@Suite struct SuggestionsTests {
    private func suggestions(after typed: String) -> Suggestions {
        Suggestions(arguments: typed.split(separator: " ").map(String.init))
    }

    @Test(arguments: [
        ("flag off k", "flag on k", ""),
        ("flag off k -e a --environment=b --profile p", "flag on k", " -e b --profile p"),
        ("flag off k -e a --profile p", "flag on k -e acme/b", " --profile p"),
        ("undo --endpoint a:1 --endpoints b:1 --ca c", "undo 7", " --endpoints a:1,b:1 --ca c"),
        ("undo --organization globex", "undo 7", " --organization globex"),
        ("undo -e a --profile p --ca c", "login", " --profile p"),
        ("undo -e a", "help flag on", ""), ("undo --cluster c", "certificates init", ""),
        ("certificates init --cluster c", "cluster status", ""),
        ("flag promote k --from a --to b", "flag on k", " -e b"),
        ("flag promote k --from globex/a --to b", "flag on k", " -e globex/b"),
        ("flag promote k --from a --to b -e globex/a", "flag on k", " -e globex/b"),
        ("undo --profile /a;$b.json", "undo 7", #" --profile /a\;\$b.json"#),
    ])
    func aCommandKeepsThePlace(typed: String, words: String, added: String) {
        #expect(self.suggestions(after: typed).command(words) == "bandera \(words)\(added)")
    }

    /// The variable may have been set for one command, in a shell that selects another environment.
    @Test(arguments: [
        ("acme/production", "flag on k", true), ("acme/production", "flag rollout k 5", true),
        ("acme/production", "undo 7", false), ("acme/production", "proposal approve 7", false),
        ("acme/staging", "undo 7", true),
    ])
    func aCommandKeepsTheEnvironmentOfAVariable(place: String, words: String, isNamed: Bool) throws
    {
        var suggestions = self.suggestions(after: "flag off k")
        suggestions.selected = try EnvironmentID(parsing: place)
        suggestions.variables = ["BANDERA_ENVIRONMENT": place]
        #expect(suggestions.command(words) == "bandera \(words)" + (isNamed ? " -e \(place)" : ""))
    }

    @Test func aCommandKeepsTheKeyAndAProfileThatOnlyAVariableNames() {
        var suggestions = self.suggestions(after: "release start pay")
        suggestions.variables = ["BANDERA_PROFILE": "p"]
        #expect(
            suggestions.completing("use 'bandera flag on KEY'")
                == "use 'bandera flag on pay --profile p'"
        )
        suggestions.variables["BANDERA_ENDPOINTS"] = "a:1"
        #expect(suggestions.command("undo 7") == "bandera undo 7")
    }

    @Test(arguments: [
        "run 'bandera flag on k…' or 'bandera undo…' first",
        "to stop it: bandera schedule cancel 7…",
        "run:\n  bandera flag reopen a…\n  bandera flag reopen b…", "not a bandera flag list", "",
    ])
    func completesTheCommandsOfAMessage(message: String) {
        let completed = self.suggestions(after: "undo -e a").completing(
            message.replacing("…", with: "")
        )
        #expect(completed == message.replacing("…", with: " -e a"))
    }

    /// Answers contain users' texts, so they are not searched for commands as errors and warnings are.
    @Test func noAnswerSpellsACommandItself() throws {
        for path in try Repository.files(in: "Sources/Tools/CLI/Rendering", suffix: ".swift") {
            let source = try Repository.text(path)
            guard source.mentions("'bandera ") else { continue }
            for line in source.split(separator: "\n") where line.mentions("'bandera ") {
                #expect(line.mentions("///") || line.mentions("bandera help"), "\(path)")
            }
        }
    }
}
