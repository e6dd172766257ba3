import Flags
import Testing

/// An explanation says how to write an attribute that cannot match because of its form.
struct ContextHintTests {
    private func hints(_ json: String, _ change: (inout Flag) -> Void) throws -> [String] {
        let segment = Segment(
            definition: SegmentDefinition(
                key: "gold",
                rules: [[Clause(attribute: "org.tier", .isIn, ["gold"])]]
            ),
            createdAt: Fixture.now,
            createdBy: "ana",
            updatedAt: Fixture.now,
            updatedBy: "ana",
            revision: Revision(1)
        )
        let flag = Fixture.flag("new") { change(&$0) }
        let rules = Ruleset(
            environment: "acme/production",
            revision: Revision(1),
            flags: [flag],
            segments: [segment]
        )
        let explanation = rules.explain(
            flag.key,
            try EvaluationContext(json: json),
            now: Fixture.now
        )
        return explanation.hints.map { "\($0.code.rawValue) \($0.suggestion)" }
    }

    private static let list = #"{"orgs": [{"tier": "gold"}, {"tier": "free"}]}"#
    private static let flatList = #"path_through_list {"orgs_tier":["gold","free"]}"#
    private static let cases: [(String, ClauseOperator, Value, String, String?)] = [
        ("org.tier", .isIn, "gold", #"{"org": {"tier": "gold"}}"#, "nested_attribute /org/tier"),
        ("org", .isIn, "gold", #"{"org": {"tier": "gold"}}"#, "nested_attribute /org/tier"),
        ("", .segment, "gold", #"{"org": {"tier": "gold"}}"#, "nested_attribute /org/tier"),
        ("/org/tier", .isIn, "gold", #"{"org.tier": "gold"}"#, "other_name /org/tier"),
        ("orgs.tier", .isIn, "gold", Self.list, Self.flatList),
        ("/orgs/0/tier", .isIn, "gold", Self.list, Self.flatList),
        ("orgs", .isIn, "gold", Self.list, Self.flatList),
        ("mail", .matches, "^(?!test)", #"{"mail": "ana"}"#, "unportable_pattern "),
        ("mail", .matches, "^test", #"{"mail": "ana"}"#, nil),
        ("app_version", .isIn, "1", #"{"appVersion": "1"}"#, "other_name app_version"),
        ("/company/id", .isIn, "7", #"{"company": {"id": 7}}"#, #"object_as_field "7""#),
        ("company", .isIn, 7, #"{"company": 7}"#, #"field_is_string "7""#),
        ("x", .isIn, "682", #"{"x": 682}"#, #"other_type "682""#),
        ("x", .isIn, true, #"{"x": "True"}"#, "other_type true"),
        ("x", .numberLess, 50, #"{"x": "42"}"#, "other_type 42"),
        ("x", .versionGreater, "2.0.0", #"{"x": "v2.1"}"#, #"version "2.1.0""#),
        ("x", .versionGreater, "2.0.0", #"{"x": 3}"#, #"version "3.0.0""#),
        (
            "x", .after, "2024-01-01", #"{"x": "2026-01-31T09:30:00.5"}"#,
            #"time "2026-01-31T09:30:00.5Z""#
        ),
        ("x", .after, "2024-01-01", #"{"x": 1769851800000000000}"#, "time 1769851800000"),
        ("x", .before, "2024-01-01", #"{"x": 1769851800.5}"#, "time_in_seconds 1769851800500"),
        ("x", .after, "2024-01-01", #"{"x": 1769851800000}"#, nil),
        ("x", .isIn, "a", #"{"x": ["b"]}"#, nil), ("x", .isIn, "a", #"{"y": "a"}"#, nil),
    ]

    @Test(arguments: Self.cases.indices)
    func clauses(_ index: Int) throws {
        let (attribute, comparison, value, json, hint) = Self.cases[index]
        let rule = Rule(
            id: "r",
            clauses: [Clause(attribute: attribute, comparison, [value])],
            serve: .variation("on")
        )
        #expect(
            try self.hints(json) { $0.targeting.rules = [rule, rule] } == [hint].compactMap { $0 }
        )
    }

    @Test func audiencesOverridesTargetsAndRollouts() throws {
        #expect(
            try self.hints(#"{"role": ["ADMIN"]}"#) { $0.audience.roles = ["ADMIN"] } == [
                #"list_as_field "ADMIN""#
            ]
        )
        let override = Override(level: .company, subject: "a", variation: "off")
        #expect(
            try self.hints(#"{"companyId": "a"}"#) { $0.targeting.overrides = [override] } == [
                "other_name company"
            ]
        )
        let target = Target(variation: "off", values: ["ana"])
        #expect(
            try self.hints(#"{"user_id": "ana"}"#) { $0.targeting.targets = [target] } == [
                "other_name targetingKey"
            ]
        )
        let unit = try self.hints(#"{"shop": 1.5}"#) {
            $0.bucketBy = "shop"
            $0.rollout = RolloutPercentage(thousandths: 50_000) ?? .none
        }
        #expect(unit == [#"unit "user-42""#])
    }
}
