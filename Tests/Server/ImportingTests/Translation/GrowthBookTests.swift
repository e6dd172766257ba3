import ClusterTestKit
import Importing
import Testing

struct GrowthBookTests {
    private static let operators: [OperatorCase] = [
        OperatorCase("$eq", "a", on: ["a"], off: ["A", .null]),
        OperatorCase("$ne", "a", on: ["b", .null], off: ["a"]),
        OperatorCase("$in", ["a", 1], on: ["a", 1, ["b", "a"]], off: ["1", .null]),
        OperatorCase("$ini", ["a"], on: ["A"], off: ["b"]),
        OperatorCase("$nin", ["a"], on: ["b", .null], off: ["a"]),
        OperatorCase("$all", ["a", "b"], on: [["b", "c", "a"]], off: [["a"], .null]),
        OperatorCase("$elemMatch", ["$gt": 5], on: [[1, 6]], off: [[1, 5]]),
        OperatorCase("$exists", true, on: [false, 0], off: [.null]),
        OperatorCase("$exists", false, on: [.null], off: ["a"]),
        OperatorCase("$regex", "^a+$", on: ["aa"], off: ["AA"]),
        OperatorCase("$regexi", "^a+$", on: ["AA"], off: ["ab"]),
        OperatorCase("$lt", 5, on: [4], off: [5]),
        OperatorCase("$lte", 5, on: [4, 5], off: [6]),
        OperatorCase("$gt", 5, on: [6], off: [5]),
        OperatorCase("$gte", 5, on: [5, 6], off: [4]),
        OperatorCase("$gte", "2030-01-02", on: ["2030-01-02", "2030-01-03"], off: ["2030-01-01"]),
        OperatorCase("$veq", "1.2.0", on: ["1.2.0"], off: ["1.2.1"]),
        OperatorCase("$vlt", "1.10.0", on: ["1.9.0"], off: ["1.10.0"]),
        OperatorCase("$vgt", "1.2", on: ["1.2.0"], off: ["1.1.9"]),
        OperatorCase("$inGroup", "staff", on: ["ana"], off: ["leo", .null]),
        OperatorCase("$notInGroup", "staff", on: ["leo", .null], off: ["ana"]),
    ]

    private let gate: JSON = ["id": "base", "condition": ["value": true], "gate": true]

    private func flag(_ rules: JSON..., default value: JSON = false) throws -> Imported {
        let features: JSON = [
            "f": ["defaultValue": value, "rules": JSON(rules)], "base": Sample.forced(if: ["x": 1]),
        ]
        return try Imported(.growthbook, ["features": features, "savedGroups": ["staff": ["ana"]]])
    }

    private func flag(if condition: JSON) throws -> Imported {
        try self.flag(["condition": condition, "force": true])
    }

    @Test(arguments: Self.operators)
    func anOperatorAndItsNegationKeepTheirMeaning(test: OperatorCase) throws {
        let comparison: JSON = [test.name: test.operand]
        try self.flag(if: ["x": comparison]).expect(on: test.on, off: test.off)
        try self.flag(if: ["x": ["$not": comparison]]).expect(on: test.off, off: test.on)
    }

    @Test func aDottedNameReadsANestedAttribute() throws {
        try self.flag(if: ["shop.city": "Lima"]).expect(
            on: [["shop": ["city": "Lima"]]],
            off: [["shop.city": "Lima"]]
        )
    }

    @Test func aRolloutKeepsItsUsers() throws {
        let flag = try self.flag(["force": true, "coverage": 0.3])
        // FNV-1a(USER + "f") % 1000 < 300
        #expect(try flag.users(by: "id") == [2, 3, 4, 9, 15, 17, 18, 22])
        try flag.expect(off: [[:]])
        #expect(flag.report.contains("except for the users exactly at its percentage"))
    }

    @Test func anExperimentKeepsItsUsersAndPassesOthersToTheNextRule() throws {
        let experiment: JSON = [
            "variations": ["a", "b"], "coverage": 0.6, "seed": "shop", "hashVersion": 2,
            "hashAttribute": "device",
        ]
        let flag = try self.flag(experiment, ["force": "next"], default: "default")
        #expect(flag.report == "f is exact")
        // FNV-1a(decimal(FNV-1a("shop" + USER))) % 10000 is in 0..<3000, or in 5000..<8000.
        #expect(try flag.users(by: "device", with: "a") == [4, 8, 17, 18, 21, 23])
        #expect(try flag.users(by: "device", with: "b") == [0, 5, 7, 9, 12, 14, 15])
        #expect(try flag.value(["device": "u1"]) == "next")
        #expect(try flag.value(["id": "u4"]) == "next")
    }

    @Test func aGateBecomesAPrerequisite() throws {
        let flag = try self.flag(["parentConditions": [self.gate]], default: true)
        try flag.expect(on: [["x": 1]], off: [["x": 2]])
    }

    @Test func untranslatableConditionsAreReported() throws {
        try self.flag(if: ["x": ["$size": 2]]).expectOmission(#"operator "$size""#)
        try self.flag(if: ["x": ["$lt": "m"]]).expectOmission(#""$lt" with these arguments"#)
        try self.flag(if: ["x": ["a", "b"]]).expectOmission(#""$eq" with these arguments"#)
        try self.flag(if: ["x.length": 2]).expectOmission(#"the attribute "x.length""#)
        try self.flag(if: ["x": ["$inGroup": "ghost"]]).expectOmission(#"the segment "ghost""#)
    }

    @Test func untranslatableRulesAreReported() throws {
        try self.flag(["parentConditions": [self.gate.merging(["gate": false])], "force": true])
            .expectOmission("a single rule depends on another flag")
        try self.flag(["parentConditions": [self.gate]], default: "text").expectOmission(
            "some contexts get the default"
        )
        try self.flag(["force": .null]).expectOmission("some contexts get the default")
        try self.flag(["force": true, "coverage": 0.5, "hashVersion": 3]).expectOmission(
            "hashVersion"
        )
        try self.flag(default: .null).expectOmission(
            "every context gets the default",
            isLoss: false
        )
    }
}
