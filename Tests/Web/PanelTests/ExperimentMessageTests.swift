import Foundation
import RepositoryTestKit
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
        let code = try Repository.text("Sources/Domain/\(file).swift").replacing(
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
