import Flags
import Testing

/// Lenient clauses convert before they compare.
struct LeniencyTests {
    /// `nil` if neither the clause nor its negation is met.
    private static func verdict(
        _ value: Value,
        _ comparison: ClauseOperator,
        _ operand: Value
    ) -> Bool? {
        let context = EvaluationContext(
            targetingKey: "ana",
            attributes: [.init(name: "a", value: value)]
        )
        let met = [false, true].map {
            let clause = Clause(
                attribute: "a",
                comparison,
                [operand],
                isNegated: $0,
                isLenient: true
            )
            return ClauseProbe.holds(clause, context)
        }
        return met.contains(true) ? met[0] : nil
    }

    @Test func numbersAndBooleansBecomeText() {
        #expect(Self.verdict(42, .isIn, "42") == true)
        #expect(Self.verdict("true", .isIn, true) == true)
        #expect(Self.verdict("42.0", .isIn, 42) == false)
        #expect(Self.verdict([1, 2.5], .endsWith, 5) == true)
        #expect(Self.verdict(42, .matches, "^4") == true)
        #expect(Self.verdict("42", .matches, 42) == nil)
        #expect(Self.verdict(.number(.infinity), .contains, "n") == nil)
    }

    @Test func decimalTextsBecomeNumbers() {
        for text: Value in ["12", "+12.", "012", ".12e2", "1200E-2"] {
            #expect(Self.verdict(text, .numberEqual, 12) == true, "\(text)")
        }
        let long = Value.string(String(repeating: "0", count: 257))
        for text: Value in ["", " 12", "0xC", "inf", "nan", "1e999", "1e", ".", "1-2", long, true] {
            #expect(Self.verdict(text, .numberEqual, 12) == nil, "\(text)")
        }
        #expect(Self.verdict(12, .numberEqual, "12") == nil)
    }

    @Test func shortVersionsAreCompleted() {
        #expect(Self.verdict("v2-rc.1", .versionEqual, "2.0.0-rc.1") == true)
        #expect(Self.verdict(2.1, .versionEqual, "V2.1+build.5") == true)
        #expect(Self.verdict("1.10", .versionLess, 1.9) == false)
        for text: Value in ["vv1", "1.", "1.x", "01", "1.2.3.4", "", -1, true] {
            #expect(Self.verdict(text, .versionEqual, "1") == nil, "\(text)")
        }
        let longest = "1-" + String(repeating: "a", count: 254)
        #expect(Self.verdict(.string(longest), .versionEqual, .string(longest)) == true)
        #expect(Self.verdict(.string(longest + "a"), .versionLess, "2") == nil)
    }
}
