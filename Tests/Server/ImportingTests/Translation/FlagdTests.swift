import ClusterTestKit
import Importing
import Testing

struct FlagdTests {
    private static let x: JSON = ["var": "x"]
    private static let operators: [OperatorCase] = [
        OperatorCase("==", [x, "a"], on: ["a"], off: ["b", .null]),
        OperatorCase("==", [["var": ["x", "a"]], "a"], on: ["a", .null], off: ["b"]),
        OperatorCase("!==", [1, x], on: [2, .null], off: [1]),
        OperatorCase("in", [x, ["a", "b"]], on: ["b"], off: ["ab", .null]),
        OperatorCase("in", ["ab", x], on: ["cabc", ["ab"]], off: ["a"]),
        OperatorCase("starts_with", [x, "ab"], on: ["abc"], off: ["cab"]),
        OperatorCase("ends_with", [x, "ab"], on: ["cab"], off: ["abc"]),
        // JsonLogic compares a missing number as 0.
        OperatorCase("<", [x, 5], on: [4, .null], off: [5]),
        OperatorCase("<", [5, x], on: [6], off: [5, .null]),
        OperatorCase("<=", [1, x, 3], on: [1, 3], off: [0, 4]),
        OperatorCase(">", [x, 5], on: [6], off: [5]),
        OperatorCase(">=", [x, 5], on: [5, 6], off: [4]),
        OperatorCase("!!", [x], on: [true, 1, "a"], off: [false, 0, "", .null]),
        OperatorCase("missing", ["x"], on: ["", .null], off: ["a"]),
        OperatorCase(
            "sem_ver",
            [x, "!=", "1.2.0"],
            on: ["1.1.0", "1.3.0"],
            off: ["1.2.0", "no"]
        ),
        OperatorCase("sem_ver", [x, "^", "1.2.3"], on: ["1.0.0", "1.9.0"], off: ["2.0.0-rc"]),
        OperatorCase("sem_ver", [x, "~", "1.2.3"], on: ["1.2.0"], off: ["1.1.9", "1.3.0"]),
    ]

    private func flag(
        _ targeting: JSON,
        fields: JSON = [:],
        evaluators: JSON = [:],
        hash: Int = 2
    ) throws -> Imported {
        let flag = Sample.flagd(targeting).merging(fields)
        return try Imported(.flagd, ["flags": ["f": flag], "$evaluators": evaluators]) {
            $0.flagdHash = hash
        }
    }

    @Test(arguments: Self.operators)
    func anOperatorAndItsNegationKeepTheirMeaning(test: OperatorCase) throws {
        let condition: JSON = [test.name: test.operand]
        try self.flag(["if": [condition, "on"]]).expect(on: test.on, off: test.off)
        try self.flag(["if": [["!": [condition]], "on"]]).expect(on: test.off, off: test.on)
    }

    @Test func aNestedChoiceWithoutAResultServesTheDefaultVariant() throws {
        let inner: JSON = ["if": [["var": "y"], "on"]]
        let flag = try self.flag(
            ["if": [["$ref": "shared"], inner, "on"]],
            evaluators: ["shared": Self.x]
        )
        #expect(flag.report == "f is exact")
        try flag.expect(on: [["x": true, "y": true], ["x": false]], off: [["x": true]])
    }

    @Test func aBooleanResultNamesAVariant() throws {
        let fields: JSON = ["variants": ["true": 10, "false": 20], "defaultVariant": "true"]
        let flag = try self.flag(["==": [Self.x, "a"]], fields: fields)
        #expect(try flag.value(["x": "a"]) == 10)
        #expect(try flag.value(["x": "b"]) == 20)
    }

    // The hash is Murmur3("f" + USER). Generation 1: |signed hash| / 2^31 < 0.3. Generation 2: hash / 2^32 < 0.3.
    @Test(arguments: [1: [0, 2, 9, 10, 19, 20, 22, 23], 2: [0, 16, 19, 20, 21, 23]])
    func aFractionKeepsItsUsers(hash: Int, users: [Int]) throws {
        let plain = try self.flag(["fractional": [["on", 30], ["off", 70]]], hash: hash)
        #expect(try plain.users(by: "targetingKey") == users)
        try plain.expect(off: [[:]])
        let subject: JSON = ["cat": [["var": "$flagd.flagKey"], Self.x]]
        let explicit = try self.flag(
            ["fractional": [subject, ["on", 3], ["off", 7]]],
            hash: hash
        )
        #expect(try explicit.users(by: "x") == users)
        #expect(explicit.report.contains("except for contexts without x"))
    }

    @Test func untranslatableTargetingIsReported() throws {
        let y: JSON = ["var": "y"]
        try self.flag(Self.x).expectOmission("computed from the context")
        try self.flag(["if": [["%": [Self.x, 2]], "on"]]).expectOmission(#"operator "%""#)
        try self.flag(["if": [["==": [Self.x, y]], "on"]]).expectOmission("with these arguments")
        try self.flag(["if": [y, "blue"]]).expectOmission(#""blue" names no variation"#)
        try self.flag(["if": [y, "on"]], fields: ["defaultVariant": .null]).expectOmission(
            "some contexts get the default"
        )
        try self.flag(["fractional": [["cat": [Self.x, y]], ["on", 1]]]).expectOmission(
            "exactly one attribute"
        )
        try self.flag(["fractional": [["on", y]]]).expectOmission("computed from the context")
        try self.flag(["$ref": "a"]).expectOmission(#"do not define the segment "a""#)
        try self.flag(["$ref": "a"], evaluators: ["a": ["$ref": "a"]]).expectOmission(
            "nested too deeply"
        )
    }

    @Test func aDisabledFlagIsSkipped() throws {
        try self.flag([:], fields: ["state": "DISABLED"]).expectOmission(
            "every context gets the default",
            isLoss: false
        )
    }
}
