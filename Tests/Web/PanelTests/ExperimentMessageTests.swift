import Foundation
import Testing

@testable import Panel

struct ExperimentMessageTests {
    /// Reads the sentences from the source, so that a new refusal without a translation fails.
    @Test(arguments: [
        "Flags/Validation/ExperimentPlan+Validation", "FlagStore/Experiments/Flag+Phase",
        "FlagStore/Experiments/FlagStore+Experiments", "FlagStore/Experiments/FlagStore+Steering",
        "Experiments/Text/ExperimentSizing",
    ])
    func everyRefusalIsTranslated(_ file: String) throws {
        let path = URL(filePath: #filePath).appending(path: "../../../Sources/\(file).swift")
        let code = try String(contentsOf: path.standardized, encoding: .utf8).replacing(
            /\/\/.*/,
            with: ""
        )
        let sentences = code.matches(of: /"([^"\n]*)"/)
            .map { String($0.1.replacing(/\\\([^)]*\)/, with: "7")) }
            .filter { $0.split(separator: " ").count > 1 }
        #expect(!sentences.isEmpty)
        #expect(sentences.filter { MessageCatalogue.spanish($0) == nil } == [])
    }
}
