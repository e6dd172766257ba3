import ClusterTestKit
import Testing
import VirtualCluster

struct ChangeSetTests {
    @Test func partsAreParsedLikeSingleWrites() throws {
        let admin = try Acme.startWithTwoFlags()
        // `JSON` would write 2.0 as 2.
        let variations =
            #""variations": [{"name": "on", "value": 2.0}, {"name": "off", "value": 1.0}]"#
        let override: JSON = ["flag": "a", "level": "user", "subject": "ana"]
        let set = """
            {"changes": [
             {"operation": "createFlag", "environment": "acme/production", "key": "part", \(variations)},
             \(JSON.part("putSegment", ["key": "testers", "included": ["ana"]])),
             \(JSON.part("setOverride", override.merging(["variation": "on"]))),
             \(JSON.part("archiveFlag", ["key": "b"]))]}
            """
        for (path, body) in [
            (Acme.flags, #"{"key": "single", \#(variations)}"#), (Acme.changeSets, set),
        ] {
            try admin.begin("POST", path, text: body).response().success()
        }
        let part = try admin.get("\(Acme.flags)/part")
        let individual = ["key", "name", "salt", "created", "updated", "revision"]
        for (name, value) in try admin.get("\(Acme.flags)/single").members
        where !individual.contains(where: name.hasPrefix) {
            #expect(part.members[name] == value, "\(name)")
        }
        let removals: [JSON] = [
            .part("removeOverride", override), .part("removeSegment", ["key": "testers"]),
        ]
        try admin.submit(removals).success()
    }

    @Test func anErrorNamesThePartAndChangesNothing() throws {
        let admin = try Acme.startWithTwoFlags()
        try admin.createOrganization("other")
        let first = JSON.enabling("a")
        let cases: [(JSON, Int, String)] = [
            (["key": "missing"], 404, "change 2 of 2 (flag missing"),
            (["enabled": false], 400, "changes 1 and 2 set enabled"),
            (["environment": "other/production"], 400, "another organization"),
            (["key": "b", "based_on": 1], 412, "change 2 of 2 (flag b"),
            (["colour": "red"], 400, "change 2 of 2"),
            (["operation": "emergencyRollback"], 400, "change 2 of 2: operation must be one of"),
        ]
        for (second, status, words) in cases {
            let message = try admin.submit([first, first.merging(second)]).problem(status)
            #expect(message.contains(words))
            #expect(try admin.enabledFlags().isEmpty, "\(second)")
        }
    }

    @Test func aQuotaCountsAllParts() throws {
        let admin = try Acme.startWithTwoFlags()
        try admin.send("PUT", Acme.path, ["quotas": ["flags": 3]])
        let parts = ["c", "d"].map { JSON.part("createFlag", ["key": $0, "enabled": true]) }
        #expect(try admin.submit(parts).problem(409).contains("change 2 of 2 (flag d"))
        #expect(try admin.enabledFlags().isEmpty)
    }

    @Test func eachPartNeedsItsPermission() throws {
        let admin = try Acme.startWithTwoFlags()
        let developer = try admin.addMember("dev", role: "developer")
        #expect(try developer.submit([.enabling("a")]).problem(403).contains("release_manager"))
        let other = "/api/v1/organizations/other"
        try admin.createOrganization("other")
        let token: JSON = ["id": "ci", "role": "release_manager", "environment": "production"]
        var outsider = admin
        outsider.token = try admin.send("POST", "\(other)/tokens", token)["secret"].string
        try outsider.submit([.enabling("a")]).problem(403)
        #expect(try admin.enabledFlags().isEmpty)
    }

    @Test func manyOverridesOfAFlagAreOneRevision() throws {
        let admin = try Acme.startWithTwoFlags()
        let override = JSON.part("setOverride", ["flag": "a", "level": "user", "variation": "on"])
        let parts = (0..<1_000).map { override.merging(["subject": "u\($0)"]) }
        let rejected = try admin.submit(parts + [.enabling("missing")])
        #expect(rejected.text.contains("change 1001 of 1001"))
        let applied = try admin.submit(parts).success()
        let revision = try #require(applied["revision"].int)
        #expect(try admin.changeSet(applied["id"])["change_set"]["first_revision"].int == revision)
        #expect(try admin.get("\(Acme.flags)/a")["overrides"].array.count == 1_000)
    }

    @Test func aTokenOfOneEnvironmentSeesNoOther() throws {
        let admin = try Acme.startWithTwoFlags()
        let hidden = try admin.schedule([.part("createFlag", ["key": "secret"], in: "staging")])
        let mixed = try admin.schedule([
            .part("createFlag", ["key": "secret2"], in: "staging"), .enabling("a"),
        ])
        let viewer = try admin.createToken("viewer", role: "viewer", ["environment": "production"])
        let listed = try viewer.get(Acme.changeSets)
        #expect(listed["change_sets"].each("id") == [mixed])
        let shown = try viewer.changeSet(mixed)
        #expect(shown.members["plan"] == nil)
        for word in ["secret", "staging"] { #expect(!"\(listed) \(shown)".contains(word)) }
        try viewer.request("GET", "\(Acme.changeSets)/\(hidden)").problem(404)
    }
}
