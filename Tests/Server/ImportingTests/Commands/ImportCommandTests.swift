import ClusterTestKit
import Testing

struct ImportCommandTests {
    @Test(arguments: ["launchdarkly", "unleash", "growthbook", "flagd"])
    func aReleaseContinuesFromTheImportedUsers(system: String) throws {
        let admin = try Acme.start()
        func included() throws -> Set<Int> {
            try Set(0..<60).filter { number in
                let flag = try admin.evaluate(["targetingKey": "u\(number)"]).array.last ?? .null
                return flag["key"] == "new-search" && flag["value"] == true
            }
        }
        let words = system == "flagd" ? "import flagd --flagd-hash 2" : "import \(system)"
        let paths = try Sample.paths(system)
        #expect(try admin.command("\(words) --dry-run", paths).json["state"] == "planned")
        #expect(try admin.lacksFlag("new-search"))
        try admin.command(words, paths)
        let flag = try admin.flag("new-search")
        #expect(flag["rollout_percentage"] == 30)
        #expect(flag["description"].string.hasPrefix("Search by words."))
        #expect(flag["tags"].array.map(\.string).contains(system))

        // The printed file has the same flags.
        let printed = try admin.output("\(words) --print -o table", paths)
        #expect(try admin.command("apply -f -", input: printed).json["state"] == "unchanged")

        let before = try included()
        try admin.run("release start new-search --steps", "60%:1h, 100%")
        #expect(!before.isEmpty)
        #expect(try included().isStrictSuperset(of: before))
        try admin.run("experiment start layout --goal conversion")
        #expect(try admin.command(words, paths).json["state"] == "unchanged")
    }

    @Test func allEnvironmentsKeepTheirSettings() throws {
        var admin = try Acme.start()
        try admin.send("PUT", Acme.production, ["name": "Live"])
        let paths = try Sample.paths("launchdarkly")
        let answer = try admin.command("import launchdarkly --all-environments --overwrite", paths)
        let steps = try answer.json["applied"].array.filter { $0["kind"] == "environment" }
        #expect(JSON(steps).each("subject") == ["acme/test"])
        admin.variables["BANDERA_ENVIRONMENT"] = "acme/test"
        #expect(try admin.run("flag get new-search")["rollout_percentage"] == 100)
        admin.variables["BANDERA_ENVIRONMENT"] = "acme/qa"
        let refusal = try admin.command("import launchdarkly", paths, status: 2).error
        #expect(refusal.contains("name one of production, test"))
    }

    @Test func aListedGroupOfGrowthBookHasNumbersAsStrings() throws {
        let admin = try Acme.start()
        let group: JSON = [
            "id": "g", "type": "list", "condition": "", "attributeKey": "id", "values": ["7"],
        ]
        let feature = Sample.growthBook(Sample.forced(if: ["id": ["$inGroup": "g"]]))
        let outcome = try admin.importFile(
            "growthbook",
            [["feature": feature], ["savedGroups": [group]]]
        )
        #expect(!outcome.error.contains("does not equal"))
        #expect(try admin.evaluate(["id": 7])[0]["value"] == true)
        #expect(try admin.evaluate(["id": 8])[0]["value"] == false)
    }

    @Test func growthBookCanIncludeTheBoundary() throws {
        let admin = try Acme.start()
        let feature: JSON = ["defaultValue": false, "rules": [["force": true, "coverage": 0.3]]]
        try admin.importFile("growthbook", ["features": ["a": feature]])
        #expect(try admin.flag("a")["rollout_percentage"] == 30)
        try admin.importFile("growthbook", ["features": ["a": feature]], "--inclusive-coverage")
        #expect(try admin.flag("a")["rollout_percentage"] == 30.1)
    }
}
