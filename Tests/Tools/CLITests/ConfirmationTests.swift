import Testing

@testable import CLI
@testable import Declarative

@Suite struct ConfirmationTests {
    @Test(arguments: ["y", "Y", "yes", " yes ", "s", "sí", "Si", "SÍ", "si\u{301}", "y\r"])
    func yes(answer: String) { #expect(Confirmation.isYes(answer)) }

    @Test(arguments: ["", " ", "n", "no", "yy", "1", "true"])
    func everythingElseIsNo(answer: String) { #expect(!Confirmation.isYes(answer)) }

    @Test("Removals are counted by kind, and listed up to a limit")
    func removals() throws {
        let text = "flags: [{key: a}, {key: b}]\nplans: [{id: P}]\ncompanies: [{id: c}, {id: d}]"
        let desired = try DeclarativeFileTests.desired("environment: acme/production\n" + text)
        let steps = try ApplyPlan.steps(from: CurrentState(), to: desired, isPruning: false)
        let summary = ApplySummary(steps: steps)
        #expect(summary.text == "create 1 plan, create 2 companies, create 2 flags")
        #expect(summary.names(countMax: 1) == "  plan acme/P\n  and 4 more")
        #expect(summary.names(countMax: 5).hasSuffix("  flag acme/production/b"))
    }
}
