import Flags
import Testing

/// Whole numbers that a `Double` cannot hold keep their digits in a context.
struct LongNumberTests {
    private static let id = "1234567890123456789"

    private func variation(_ json: String, _ change: (inout Flag) -> Void) throws -> String? {
        let flag = Fixture.flag("new") {
            $0.rollout = .none
            change(&$0)
        }
        let rules = Ruleset(
            environment: "acme/production",
            revision: Revision(1),
            flags: [flag],
            segments: []
        )
        return rules.evaluate(flag.key, try EvaluationContext(json: json), now: Fixture.now)
            .variation
    }

    @Test(arguments: [
        Self.id, "9007199254740992", "-9007199254740993", "340282366920938463463374607431768211455",
    ])
    func aNumberEqualsItsText(digits: String) throws {
        let json = #"{"targetingKey": N, "company": N, "shops": [N], "org": {"id": N}}"#
        #expect(
            try EvaluationContext(json: json.replacing("N", with: digits))
                == EvaluationContext(json: json.replacing("N", with: "\"\(digits)\""))
        )
    }

    @Test func swiftIntegersKeepTheirDigits() {
        var context = EvaluationContext(
            "",
            ["company": Int64.max, "a": UInt64.max, "b": Int.min, "c": UInt(7)]
        )
        context["targetingKey"] = 1_234_567_890_123_456_789
        #expect(context.company == "9223372036854775807" && context.targetingKey == Self.id)
        #expect(
            context.attributes.map(\.value) == ["18446744073709551615", "-9223372036854775808", 7]
        )
    }

    @Test func neighboursFallIntoTheirOwnBuckets() throws {
        let variations = try (0..<100).map { offset in
            try self.variation(#"{"shop": \#(1_234_567_890_123_456_789 + offset)}"#) {
                $0.bucketBy = "shop"
                $0.rollout = RolloutPercentage(thousandths: 50_000) ?? .none
            }
        }
        #expect((30...70).contains(variations.count { $0 == "on" }) && !variations.contains(nil))
    }

    @Test(arguments: [
        (Clause(attribute: "n", .isIn, [.string(Self.id)]), "on"),
        (Clause(attribute: "n", .isIn, ["1234567890123456788"]), "off"),
        (Clause(attribute: "n", .isIn, [1.234567890123456789e18]), "on"),
        (Clause(attribute: "n", .numberGreater, [1.2e18]), "on"),
        (Clause(attribute: "n", .numberGreater, [1.3e18]), "off"),
    ])
    func clausesCompareDigitsAndMagnitudes(clause: Clause, expected: String) throws {
        let variation = try self.variation(#"{"n": \#(Self.id)}"#) {
            $0.targeting.rules = [Rule(id: "r", clauses: [clause], serve: .variation("on"))]
        }
        #expect(variation == expected)
    }
}
