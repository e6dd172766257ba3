import Flags
import Testing

@testable import CLI
@testable import Declarative

@Suite struct ApplyWarningsTests {
    private static func warnings(
        _ text: String,
        over present: String = "flags: []"
    ) throws -> [String] {
        func desired(_ text: String) throws -> DesiredState {
            try DeclarativeFileTests.desired("environment: acme/production\n" + text)
        }
        let current = CurrentState(holding: try desired(present))
        let steps = try ApplyPlan.steps(from: current, to: try desired(text), isPruning: false)
        return ApplyWarnings.foreseen(about: steps, from: current)
            + steps.flatMap(\.commands).compactMap {
                ApplyWarnings.missingLogo(in: $0, from: current)
            }
    }

    @Test func aLogoThatTheClusterLacksIsReported() throws {
        let text =
            "organizations: [{id: acme, name: A, branding: {logo: 'https://uploaded-logo.invalid/1'}}]"
        #expect(try Self.warnings(text).first?.contains("uploaded logo of acme") == true)
        #expect(try Self.warnings(text, over: text).isEmpty)
    }

    @Test("A file that changes the type of a flag says so before it does")
    func typeChanges() throws {
        let present = "flags: [{key: a}]"
        let text = "flags: [{key: a, variations: [{name: on, value: yes}, {name: off, value: no}]}]"
        let warnings = try Self.warnings(text, over: present)
        #expect(warnings.count == 1)
        #expect(warnings.first?.contains("change from Booleans to strings") == true)
        #expect(warnings.first?.hasSuffix("yes and no are strings: write true and false") == true)
        let one = try Self.warnings(
            text.replacing("value: no", with: "value: never"),
            over: present
        )
        #expect(one.first?.hasSuffix("yes is a string: write true or false") == true)
        #expect(try Self.warnings(text).isEmpty)
        #expect(try Self.warnings("flags: [{key: a, name: b}]", over: present).isEmpty)
    }

    @Test("Lists that mix types, or have strings that look like numbers, are warned about")
    func lists() throws {
        func count(_ attribute: String, _ values: String) throws -> Int {
            let clauses = "[{attribute: \(attribute), operator: in, values: \(values)}]"
            let rule = "{id: r, clauses: \(clauses), serve: {variation: on}}"
            let flag = try Self.warnings("flags: [{key: a, rules: [\(rule)]}]").count
            let segment = try Self.warnings("segments: [{key: a, rules: [{clauses: \(clauses)}]}]")
            #expect(segment.count == flag)
            return flag
        }
        #expect(try count("tenant", #"["21", "682"]"#) == 1)
        #expect(try count("tenant", #"[21, "a"]"#) == 1)
        #expect(try count("tenant", "[21, 682]") == 0)
        #expect(try count("tenant", #"[a, "1.10", "0123"]"#) == 0)
        // No number can hold it.
        #expect(try count("tenant", #"["1342647857257299305"]"#) == 0)
        // Always strings.
        #expect(try count("company", #"["21"]"#) == 0)
    }
}
