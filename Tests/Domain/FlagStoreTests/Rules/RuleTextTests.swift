import Advice
import Flags
import PropertyTestKit
import Testing

struct RuleTextTests {
    @Test(arguments: [
        #"email ends_with "@acme.com" and plan in PREMIUM, ENTERPRISE"#: nil,
        "email ends with @acme.com": #"email ends_with "@acme.com""#,
        "email ENDSWITH “@acme.com”": #"email ends_with "@acme.com""#,
        "plan=PREMIUM && role != GUEST": "plan in PREMIUM and role not in GUEST",
        "plan is not FREE": "plan not in FREE", "not plan in (A, 'b c')": #"plan not in A, "b c""#,
        "country in [MX,CO]": "country in MX, CO", "user = 42": "user in 42",
        "orders number_greater_or_equal 10": "orders >= 10", "v semver_less 2.1.0": "v < 2.1.0",
        "version number_less 2.5": "version number_less 2.5",
        "seen > 2027-01-01T00:00:00Z": #"seen > "2027-01-01T00:00:00Z""#,
        "in segment beta": "segment beta", "user not in segment beta": "not segment beta",
        "segment in beta": "segment beta", #""segment" in beta"#: nil, "/device/os not exists": nil,
        "city contains lima (ignore_case, lenient)": nil,
        #"id matches '^\d+$'"#: #"id matches "^\\d+$""#,
        "name = o'hara": #"name in "o'hara""#, "everybody": nil,
        "conversion number_greater 0.5": "conversion > 0.5", "email is set": "email exists",
        "email is not set": "email not exists",
        "os_version < 17": nil,
        "app_version = 2.10": "app_version in 2.10", "tier in 2 (strict)": nil,
        #"a in "True", "null""#: nil,
        "status in 200,404": "status in 200, 404", "os_version number_less 17": nil,
    ])
    func aConditionIsReadAsPeopleTypeIt(typed: String, printed: String?) throws {
        #expect(try [Clause](text: typed).text == printed ?? typed)
    }

    @Test func aWordHasTheTypeThatItsClauseCompares() throws {
        #expect(
            try [Clause](text: "a in 42, true, 007, 1.10, \"42\"")[0].values == [
                42, "42", true, "007", 1.1, "1.10", "42",
            ]
        )
        #expect(try [Clause](text: "company in 42")[0].values == ["42"])
        #expect(try [Clause](text: "a starts_with 42")[0].values == ["42"])
    }

    @Test(arguments: [
        "email end_with x":
            "at 'end_with' (character 7): expected an operator; did you mean ends_with?",
        "plan in A or plan in B": "at 'or' (character 11): a rule has no 'or'",
        "city = New York": "at 'York' (character 12): expected 'and' or a comma",
        "plan in": "at the end: expected a value", "plan in and a = 1": "at 'and' (character 9)",
        "": "at the end: expected an attribute", "a = \"b": "(character 5): this quote",
        #"a matches "\d""#: "single quotes take a text as it is",
        "spend > 1.500": "at '1.500' (character 9): expected a number",
        "spend > 1.000.000": "at '1.000.000' (character 9): expected a number",
        "spend > $1500": "at '$1500' (character 9): expected a number",
        "since > 01/02/2027": "at '01/02/2027' (character 9): expected a number",
        "spend > 1,500": "at '500' (character 11): expected one value",
        "spend < 1,5": "expected one value",
        "spend = 1,000": "expected one value", "spend number_less 12,500.50": "expected one value",
        "email = *@acme.com": "* is no wildcard", "staff = True": "write true for the Boolean",
        "email = null": "use 'exists' or 'not exists'",
        "email is not empty": "use 'exists' or 'not exists'",
        "a = 1 -> on 20 %, off": "at the end: expected a percentage",
        String(repeating: "a", count: 300_000): "at most 256 KiB",
    ])
    func anErrorPointsAtItsWord(typed: String, message: String) {
        let error = #expect(throws: FlagsError.self) { try Rule(text: typed) }
        #expect(error?.message.contains(message) == true, "\(error?.message ?? "")")
    }

    @Test func aRuleWithoutAnIDGetsThatOfItsCondition() throws {
        let rule = try Rule(text: "plan = A")
        #expect(rule.serve == .variation("on") && rule.id.hasPrefix("plan-"))
        #expect(try Rule(text: "plan in A -> off").id == rule.id)
        #expect(try Rule(text: "plan in B").id != rule.id)
    }

    @Test func everyRuleIsReadAsItIsPrinted() throws {
        var random = SeededGenerator(seed: PropertyCases.seed("rule texts"))
        let words = [
            "and", "NOT", "user", "segment", "in", "with", "a b", "a:", "a-", "12", "true", "", "é",
            "→", "1.5", "1.50", "True", "null", "v2", "2.1.0", "app_version",
        ]
        func text() -> String {
            random.isOne(in: 2) ? random.pick(words) : RandomValues.text(&random)
        }
        func clause() -> Clause {
            let comparison = random.pick(ClauseOperator.known + [ClauseOperator("later")])
            let attribute = random.pick(["plan", "targetingKey", "/a/b", text()])
            let values = (0..<(comparison == .exists ? 0 : 1 + random.below(3))).map { _ in
                random.pick(
                    [.string(text()), .string(text()), 1.5, -3, true, ["from": 1], [1]] as [Value]
                )
            }
            return Clause(
                attribute: comparison == .segment ? "" : attribute,
                comparison,
                values,
                isNegated: random.isOne(in: 3),
                ignoresCase: random.isOne(in: 4),
                isLenient: random.isOne(in: 4)
            )
        }
        for _ in 0..<PropertyCases.count(5_000) {
            let split = Split(
                weights: [
                    .init(variation: text(), weight: 12_345),
                    .init(variation: text(), weight: 87_655),
                ],
                bucketBy: text(),
                hashing: random.pick([Hashing(), Hashing(algorithm: "sha1", prefix: "}\"")])
            )
            let rule = Rule(
                id: "r.1",
                clauses: (0..<random.below(4)).map { _ in clause() },
                serve: random.pick([.variation(text()), .split(split)])
            )
            try #require((try? Rule(text: rule.text)) == rule, "\(rule.text)")
        }
    }
}
