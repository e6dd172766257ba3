import Flags
import Testing

/// An explanation says why a clause is not met.
struct ClauseCauseTests {
    private static let segment = Segment(
        definition: SegmentDefinition(
            key: "beta",
            included: ["ana"],
            excluded: ["eve"],
            rules: [[Clause(attribute: "plan", .isIn, [.string("PREMIUM")])]]
        ),
        createdAt: Fixture.now,
        createdBy: "ana",
        updatedAt: Fixture.now,
        updatedBy: "ana",
        revision: Revision(1)
    )

    private static let cases: [(Clause, EvaluationContext, String)] = [
        (
            Clause(attribute: "shop", .isIn, [.string("682")]),
            EvaluationContext(
                targetingKey: "ben",
                attributes: [Value.Field(name: "shop", value: .number(682))]
            ),
            "the value is a number, not a string"
        ),
        (
            Clause(attribute: "shop", .isIn, [.string("682")]),
            EvaluationContext(targetingKey: "ben"),
            "the context has no shop"
        ),
        (
            Clause(attribute: "app", .versionLess, [.string("2.0.0")]),
            EvaluationContext(
                targetingKey: "ben",
                attributes: [Value.Field(name: "app", value: .string("beta"))]
            ),
            "the value is a string, not a version such as 1.2.3"
        ),
        (
            Clause(attribute: "born", .before, [.string("2026-01-01T00:00:00Z")]),
            EvaluationContext(
                targetingKey: "ben",
                attributes: [Value.Field(name: "born", value: .string("yesterday"))]
            ),
            "the value is a string, not a date with time and zone"
        ),
        (
            Clause(attribute: "plan", .isIn, [.string("PREMIUM")]),
            EvaluationContext(targetingKey: "ben", plan: "BASIC"),
            "the value does not match"
        ),
        (
            Clause(attribute: "plan", .isIn, [.string("Caf\u{E9}")]),
            EvaluationContext(targetingKey: "ben", plan: "Cafe\u{301}"),
            "the value looks like one in the list, but its accents are encoded differently"
        ),
        (
            Clause(attribute: "", .segment, [.string("beta")]),
            EvaluationContext(targetingKey: "eve"),
            "segment beta excludes this targetingKey"
        ),
        (
            Clause(attribute: "", .segment, [.string("beta")]),
            EvaluationContext(targetingKey: "ben", plan: "BASIC"),
            "segment beta does not list this targetingKey, its rule 1 fails at clause 1: "
                + "the value does not match"
        ),
        (
            Clause(attribute: "", .segment, [.string("beta")]),
            EvaluationContext(targetingKey: "ANA"),
            "segment beta does not list this targetingKey, but one whose letter case differs, "
                + "its rule 1 fails at clause 1: the context has no plan"
        ),
        (
            Clause(attribute: "plan", .isIn, [.string("Élite")]),
            EvaluationContext(targetingKey: "ben", plan: "élite"),
            "the value looks like one in the list, but its letter case differs"
        ),
        (
            Clause(attribute: "", .segment, [.string("gone")]),
            EvaluationContext(targetingKey: "ben"),
            "there is no segment gone"
        ),
    ]

    @Test(arguments: Self.cases.indices)
    func theCauseIsNamed(_ index: Int) throws {
        let (clause, context, cause) = Self.cases[index]
        let flag = Fixture.flag("new") { flag in
            flag.targeting.rules = [Rule(id: "r", clauses: [clause], serve: .variation("on"))]
        }
        let rules = Ruleset(
            environment: EnvironmentID(organization: "acme", environment: "production"),
            revision: Revision(1),
            flags: [flag],
            segments: [Self.segment]
        )
        let explanation = rules.explain(
            FlagKey("new"),
            context,
            now: Fixture.now
        )
        let rule = try #require(explanation.steps.first { $0.name == "rule" })
        let described = try #require(rule.inputs.first { $0.name == "clause 1" }?.value)
        guard case .object(let fields) = described else {
            Issue.record("the clause is not described")
            return
        }
        #expect(fields.first { $0.name == "cause" }?.value == .string(cause))
    }
}
