import ClusterTestKit
import Importing
import Testing

struct LaunchDarklyTests {
    private static let operators: [OperatorCase] = [
        OperatorCase("in", ["a", 1], on: ["a", 1, ["b", "a"]], off: ["A", "1"]),
        OperatorCase("startsWith", ["ab"], on: ["abc"], off: ["cab", 1]),
        OperatorCase("endsWith", ["ab"], on: ["cab"], off: ["abc"]),
        OperatorCase("contains", ["ab"], on: ["cabc"], off: ["acb"]),
        OperatorCase("matches", ["a+b$"], on: ["caab"], off: ["abc"]),
        OperatorCase("lessThan", [5], on: [4], off: [5, "4"]),
        OperatorCase("lessThanOrEqual", [5], on: [4, 5], off: [6]),
        OperatorCase("greaterThan", [5], on: [6], off: [5]),
        OperatorCase("greaterThanOrEqual", [5], on: [5, 6], off: [4]),
        OperatorCase(
            "before",
            ["2030-01-01T00:00:00Z"],
            on: ["2029-01-01T00:00:00Z", 1_000],
            off: ["2030-01-01T00:00:00Z", "2029-01-01"]
        ),
        OperatorCase("after", [1_000], on: [1_001], off: [1_000]),
        OperatorCase("semVerEqual", ["1.2"], on: ["1.2.0"], off: ["1.2.1", "v1.2.0", 1.2]),
        OperatorCase("semVerLessThan", ["1.10.0"], on: ["1.9.0", "1.10.0-rc"], off: ["1.10.0"]),
        OperatorCase("semVerGreaterThan", ["1.9.0"], on: ["1.10.0"], off: ["1.9.0"]),
    ]

    private let inSegment: JSON = ["op": "segmentMatch", "values": ["s"]]
    private let dependent: JSON = ["prerequisites": [["key": "base", "variation": 0]]]

    private func flag(_ fields: JSON, others: JSON = [:]) throws -> Imported {
        try Imported(.launchdarkly, Sample.launchDarkly(others.merging(["f": fields])))
    }

    private func flag(if clause: JSON, segments: JSON = [:]) throws -> Imported {
        let fields: JSON = [
            "rules": [["variation": 0, "clauses": [clause]]], "fallthrough": ["variation": 1],
        ]
        return try Imported(.launchdarkly, Sample.launchDarkly(["f": fields], segments: segments))
    }

    @Test(arguments: Self.operators)
    func anOperatorAndItsNegationMatchOnlyPresentAttributes(test: OperatorCase) throws {
        let clause: JSON = ["attribute": "x", "op": "\(test.name)", "values": test.operand]
        let missing: JSON = ["key": "u"]
        try self.flag(if: clause).expect(on: test.on, off: test.off + [missing])
        let negated = try self.flag(if: clause.merging(["negate": true]))
        try negated.expect(on: test.off, off: test.on + [missing])
    }

    @Test func targetsPrecedeRulesAndTheFirstEnabledRuleWins() throws {
        let clauses: JSON = [["attribute": "x", "op": "in", "values": [1]]]
        let fields: JSON = [
            "variations": ["default", "off", "target", "first", "other"],
            "targets": [["variation": 2, "values": ["ana"]]],
            "rules": [
                ["variation": 4, "clauses": clauses, "disabled": true],
                ["variation": 3, "clauses": clauses], ["variation": 4, "clauses": clauses],
            ],
        ]
        let flag = try self.flag(fields)
        #expect(flag.report == "f is exact")
        #expect(try flag.value(["key": "ana", "x": 1]) == "target")
        #expect(try flag.value(["key": "eva", "x": 1]) == "first")
        #expect(try flag.value(["key": "eva"]) == "default")
        let disabled = try self.flag(fields.merging(["on": false]))
        #expect(try disabled.value(["key": "ana"]) == "off")
    }

    @Test func aClauseReadsOnlyItsKindOfContext() throws {
        let clause: JSON = [
            "contextKind": "shop", "attribute": "/address/city", "op": "in", "values": ["Lima"],
        ]
        let lima: JSON = ["key": "k", "address": ["city": "Lima"]]
        try self.flag(if: clause).expect(
            on: [lima.merging(["kind": "shop"]), ["kind": "multi", "shop": lima]],
            off: [lima, ["kind": "multi", "user": lima, "shop": ["key": "k"]]]
        )
    }

    @Test func inclusionInASegmentPrecedesExclusionAndRules() throws {
        let segment: JSON = [
            "included": ["ana"], "excluded": ["ana", "eva"],
            "rules": [["clauses": [["attribute": "x", "op": "in", "values": [1]]]]],
        ]
        try self.flag(if: self.inSegment, segments: ["s": segment]).expect(
            on: [["key": "ana"], ["key": "leo", "x": 1]],
            off: [["key": "eva", "x": 1], ["key": "leo"]]
        )
    }

    @Test func aRolloutKeepsItsUsers() throws {
        let rollout: JSON = [
            "variations": [
                ["variation": 0, "weight": 30_000], ["variation": 1, "weight": 70_000],
            ]
        ]
        // The first 60 bits of SHA-1("f.pepper.USER"), as a fraction, are below 0.3.
        let salted = try self.flag(["salt": "pepper", "fallthrough": ["rollout": rollout]])
        #expect(try salted.users(by: "key") == [1, 5, 12])
        // A seed replaces the key and the salt: SHA-1("7.USER").
        let seeded = try self.flag(["fallthrough": ["rollout": rollout.merging(["seed": 7])]])
        #expect(try seeded.users(by: "key") == [5, 6, 12, 18, 20, 21])
    }

    @Test func aFailedPrerequisiteServesTheOffVariation() throws {
        let base: JSON = ["targets": [["variation": 1, "values": ["eva"]]]]
        let flag = try self.flag(self.dependent, others: ["base": base])
        try flag.expect(on: [["key": "ana"]], off: [["key": "eva"]])
    }

    @Test func unusablePrerequisitesAreReported() throws {
        try self.flag(self.dependent).expectOmission("base is not in the files")
        try self.flag(self.dependent, others: ["base": ["rules": 3]]).expectOmission(
            "base is not imported"
        )
        try self.flag(self.dependent.merging(["offVariation": .null]), others: ["base": [:]])
            .expectOmission("some contexts get the default in the code")
    }

    @Test func unusableClausesAreReported() throws {
        try self.flag(if: self.inSegment).expectOmission("lack the members of the segment")
        try self.flag(if: self.inSegment, segments: ["s": ["unbounded": true]]).expectOmission(
            "kept in another store"
        )
        try self.flag(
            if: self.inSegment,
            segments: ["s": ["rules": [["clauses": [self.inSegment]]]]]
        ).expectOmission("segments form a cycle")
        try self.flag(if: ["attribute": "contexts", "op": "in", "values": [1]]).expectOmission(
            #"cannot read the attribute "contexts""#
        )
        try self.flag(if: ["attribute": "x", "op": "matches", "values": [#"(a)\1"#]])
            .expectOmission("can match the pattern")
    }

    @Test func aFlagThatServesNoValueIsSkipped() throws {
        try self.flag(["archived": true]).expectOmission("it is archived", isLoss: false)
        try self.flag(["on": false, "offVariation": .null]).expectOmission(
            "every context gets the default",
            isLoss: false
        )
    }
}
