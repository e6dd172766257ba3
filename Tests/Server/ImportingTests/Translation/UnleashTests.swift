import ClusterTestKit
import Flags
import Importing
import Testing

struct UnleashTests {
    private static let operators: [OperatorCase] = [
        OperatorCase("IN", ["a", "b"], on: ["b"], off: ["B", .null]),
        OperatorCase("NOT_IN", ["a"], on: ["b", .null], off: ["a"]),
        OperatorCase("STR_STARTS_WITH", ["ab"], on: ["abc"], off: ["cab", "ABC"]),
        OperatorCase("STR_ENDS_WITH", ["ab"], on: ["cab"], off: ["abc"]),
        OperatorCase("STR_CONTAINS", ["ab"], on: ["cabc"], off: ["acb"]),
        OperatorCase("REGEX", "^a+$", on: ["aa"], off: ["ab"]),
        OperatorCase("IN_CIDR", ["192.0.2.0/25", "no"], on: ["192.0.2.9"], off: ["192.0.2.200"]),
        OperatorCase("NUM_EQ", "5", on: ["5", "5.0"], off: ["6", "five"]),
        OperatorCase("NUM_LT", "5", on: ["4"], off: ["5", "10"]),
        OperatorCase("NUM_LTE", "5", on: ["4", "5"], off: ["6"]),
        OperatorCase("NUM_GT", "5", on: ["10"], off: ["5"]),
        OperatorCase("NUM_GTE", "5", on: ["5", "6"], off: ["4"]),
        OperatorCase("SEMVER_EQ", "1.2.0", on: ["1.2.0"], off: ["1.2.1"]),
        OperatorCase("SEMVER_LT", "1.10.0", on: ["1.9.0"], off: ["1.10.0"]),
        OperatorCase("SEMVER_GT", "1.9.0", on: ["1.10.0"], off: ["1.9.0"]),
    ]

    private let listed: JSON = ["name": "userWithId", "parameters": ["userIds": "ana, eva"]]

    private func flag(
        _ strategies: JSON...,
        fields: JSON = [:],
        others: [JSON] = [],
        segments: JSON = []
    ) throws -> Imported {
        let feature: JSON = ["name": "f", "enabled": true, "strategies": JSON(strategies)]
        let features = JSON([feature.merging(fields)] + others)
        return try Imported(.unleash, ["features": features, "segments": segments])
    }

    private func flag(if constraint: JSON) throws -> Imported {
        try self.flag(["name": "default", "constraints": [constraint]])
    }

    @Test(arguments: Self.operators)
    func aConstraintAndItsInverseKeepTheirMeaning(test: OperatorCase) throws {
        let member = test.operand.array.isEmpty ? "value" : "values"
        let constraint: JSON = [
            "contextName": "x", "operator": "\(test.name)", member: test.operand,
        ]
        try self.flag(if: constraint).expect(on: test.on, off: test.off)
        try self.flag(if: constraint.merging(["inverted": true])).expect(on: test.off, off: test.on)
    }

    @Test func anyEnabledStrategyEnablesTheFlag() throws {
        let constraint: JSON = [
            "contextName": "x", "operator": "STR_CONTAINS", "values": ["pro"],
            "caseInsensitive": true,
        ]
        let flag = try self.flag(
            self.listed,
            ["name": "default", "segments": [4]],
            ["name": "default", "disabled": true],
            segments: [["id": 4, "constraints": [constraint]]]
        )
        #expect(flag.report == "f is exact")
        try flag.expect(
            on: [["userId": "eva"], ["properties": ["x": "PRO"]]],
            off: [["userId": "leo"], ["sessionId": "eva"]]
        )
    }

    @Test func aFeatureWithoutStrategiesFollowsItsSwitch() throws {
        try self.flag().expect(on: [[:]])
        try self.flag(fields: ["enabled": false]).expect(off: [[:]])
    }

    @Test(arguments: ["userId", "sessionId"])
    func aRolloutKeepsItsUsers(attribute: String) throws {
        let flag = try self.flag([
            "name": "flexibleRollout", "parameters": ["rollout": "30", "groupId": "shop"],
        ])
        // Murmur3("shop:USER") % 100 < 30
        #expect(try flag.users(by: attribute) == [0, 2, 6, 13, 17, 19, 22, 23])
        #expect(flag.report.contains("except for contexts with neither userId nor sessionId"))
    }

    @Test func variantsKeepTheirUsersPayloadsAndOverrides() throws {
        let payload: JSON = ["type": "string", "value": "#f00"]
        let overrides: JSON = [["contextName": "userId", "values": ["u0"]]]
        let variants: JSON = [
            ["name": "red", "weight": 300, "payload": payload, "overrides": overrides],
            ["name": "blue", "weight": 700],
        ]
        let flag = try self.flag(fields: ["variants": variants])
        let red: JSON = ["enabled": true, "name": "red", "payload": payload]
        // The override, and Murmur3("f:USER", seed 86028157) % 1000 < 300.
        #expect(try flag.users(by: "userId", with: red) == [0, 5, 12, 16])
        #expect(try flag.value(["userId": "u1"])["name"] == "blue")
    }

    @Test func aDependencyRequiresItsParentToBeOnOrOff() throws {
        let base: JSON = ["name": "base", "enabled": true, "strategies": [self.listed]]
        let child = try self.flag(fields: ["dependencies": [["feature": "base"]]], others: [base])
        try child.expect(on: [["userId": "ana"]], off: [["userId": "leo"]])
        let inverse = try self.flag(
            fields: ["dependencies": [["feature": "base", "enabled": false]]],
            others: [base]
        )
        try inverse.expect(on: [["userId": "leo"]], off: [["userId": "ana"]])
        #expect(inverse.report.contains("except for all contexts once base is disabled"))
    }

    @Test func theApplicationMustSupplyTheCurrentTime() throws {
        let flag = try self.flag(if: [
            "contextName": "currentTime", "operator": "DATE_AFTER", "value": "2030-01-01T00:00:00Z",
        ])
        try flag.expect(
            on: [["currentTime": "2029-12-31T23:00:00-05:00"]],
            off: [["currentTime": "2029-12-31T23:00:00Z"]]
        )
        #expect(flag.report.contains("except for contexts without currentTime"))
    }

    @Test func anExportUsesOnlyTheStrategiesOfTheEnvironment() throws {
        let production: JSON = ["featureName": "f", "environment": "production", "enabled": true]
        let test = production.merging(["environment": "test"])
        let export: JSON = [
            "features": [["name": "f"]], "featureEnvironments": [production, test],
            "featureStrategies": [
                production.merging(self.listed), test.merging(["name": "default"]),
            ],
        ]
        let flag = try Imported(.unleash, export)
        try flag.expect(on: [["userId": "ana"]], off: [["userId": "leo"]])
        #expect(flag.result.warnings.map(\.english).joined().contains("omit release plans"))
        try Imported(.unleash, export) { $0.source = "test" }.expect(on: [["userId": "leo"]])
    }

    @Test func untranslatableFeaturesAreReported() throws {
        try self.flag(["name": "byMoon"]).expectOmission(#""byMoon" is code in your application"#)
        try self.flag(["name": "default", "segments": [4]]).expectOmission(#"the segment "4""#)
        try self.flag(if: ["contextName": "x", "operator": "NEAR"]).expectOmission(
            #"operator "NEAR""#
        )
        try self.flag(["name": "flexibleRollout", "parameters": ["rollout": "101"]]).expectOmission(
            #""rollout" does not have the expected form"#
        )
        try self.flag(fields: ["variants": [["name": "a", "weight": 0]]]).expectOmission(
            "the sum of the weights"
        )
        try self.flag(fields: ["archived": true]).expectOmission("it is archived", isLoss: false)
    }
}
