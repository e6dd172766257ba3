import RepositoryTestKit
import Testing

/// Reads the entries of `Phrase` from the folders `Wording`.
struct WordingTests {
    private static func files() throws -> [String] {
        try Repository.files(in: "Sources", suffix: ".swift").filter { $0.contains("/Wording/") }
    }

    private static func placeholders(_ text: Substring) -> [Int] {
        text.matches(of: /\{(\d)\}/).compactMap { Int($0.1) }.sorted()
    }

    @Test("Every message has both languages, with the same arguments", arguments: try files())
    func languagesAgree(_ file: String) throws {
        let code = try Repository.text(file).replacing(/\/\/\/.*/, with: "")
        let entries = code.matches(
            of:
                /let (\w+) = Phrase\(\s*en:\s*"((?:[^"\\]|\\["\\])+)",\s*es:\s*"((?:[^"\\]|\\["\\])+)"\s*\)/
        )
        #expect(entries.count == code.ranges(of: /let \w+ = Phrase\(/).count)
        for entry in entries {
            let english = Self.placeholders(entry.2)
            #expect(english == Array(english.indices), "\(entry.1)")
            #expect(Self.placeholders(entry.3) == english, "\(entry.1)")
        }
    }

    @Test(
        "The refusals of experiments are all entries",
        arguments: [
            "Flags/Validation/ExperimentPlan+Validation", "FlagStore/Experiments/Flag+Phase",
            "FlagStore/Experiments/FlagStore+Experiments",
            "FlagStore/Experiments/FlagStore+Steering",
            "Experiments/Text/ExperimentSizing",
        ]
    )
    func noSentenceIsInline(_ file: String) throws {
        let code = try Repository.text("Sources/Domain/\(file).swift").replacing(/\/\/.*/, with: "")
        #expect(
            code.matches(of: /"([^"\n]*)"/).map(\.1).filter { $0.split(separator: " ").count > 1 }
                == []
        )
    }
}
