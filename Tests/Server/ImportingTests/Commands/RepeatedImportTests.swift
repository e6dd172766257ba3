import ClusterTestKit
import Testing

struct RepeatedImportTests {
    @Test func localEditsAreKept() throws {
        let admin = try Acme.start()
        try admin.createFlag("own", ["rollout_percentage": 1])
        let first = Sample.unleash([
            "there": 10, "here": 10, "both": 10, "gone": 10, "archived": 10,
        ])
        try admin.importFile("unleash", first)
        try admin.updateFlag("there", ["tags": ["critical"]])
        for key in ["here", "both"] {
            try admin.send("PATCH", "\(Acme.flags)/\(key)", ["rollout_percentage": 50])
        }
        try admin.run("flag archive archived --yes")

        let later = Sample.unleash(["there": 20, "here": 10, "both": 20, "own": 20, "archived": 20])
        let refusal = try admin.importFile("unleash", later, status: 1).error
        #expect(refusal.contains("both has changed both here and"))
        #expect(refusal.contains("own differs"))
        #expect(refusal.contains("archived is archived here"))

        let partial = try admin.importFile("unleash", later, "--partial")
        #expect(try partial.changed == ["there"])
        #expect(try admin.flag("there")["tags"] == ["critical"])
        #expect(partial.error.contains("source: flag acme/production/here"))
        #expect(partial.error.contains("archive them: gone"))

        let overwritten = try admin.importFile("unleash", later, "--partial --overwrite").changed
        #expect(overwritten == ["here", "both", "own"])
        #expect(try admin.importFile("unleash", later, "--partial --overwrite").changed.isEmpty)
    }

    @Test func aSwitchArrivesDespiteEditedRulesAndARollbackStays() throws {
        let admin = try Acme.start()
        try admin.importFile("launchdarkly", Sample.launchDarkly(["a": [:], "b": [:]]))
        try admin.updateFlag("a", ["rollout_percentage": 50])
        try admin.run("flag emergency-rollback b --reason errors")
        let later = Sample.launchDarkly(["a": ["on": false], "b": [:]])
        try admin.importFile("launchdarkly", later)
        #expect(try admin.flag("a")["enabled"] == false)
        #expect(try admin.flag("a")["rollout_percentage"] == 50)
        try admin.importFile("launchdarkly", later, "--overwrite")
        #expect(try admin.flag("b")["status"] == "rolled_back")
    }

    @Test func aChangeDuringAnExperimentArrivesAfterIt() throws {
        func split(_ first: JSON, _ second: JSON) -> JSON {
            let shares: JSON = [
                ["variation": 0, "weight": first], ["variation": 1, "weight": second],
            ]
            return Sample.launchDarkly([
                "a": ["offVariation": 0, "fallthrough": ["rollout": ["variations": shares]]]
            ])
        }
        let admin = try Acme.start()
        try admin.importFile("launchdarkly", split(80_000, 20_000))
        try admin.run("experiment start a --goal conversion")
        let later = split(10_000, 90_000)
        let refusal = try admin.importFile("launchdarkly", later, "--overwrite", status: 1).error
        #expect(refusal.contains("running release or experiment"))
        let partial = try admin.importFile("launchdarkly", later, "--overwrite --partial")
        #expect(try partial.changed.isEmpty)
        try admin.run("experiment stop a --yes")
        try admin.importFile("launchdarkly", later)
        #expect(try admin.flag("a")["weights"][0]["weight"] == 10)
    }

    @Test func aRequiredVariationCanChangeItsName() throws {
        let admin = try Acme.start()
        for value: JSON in ["green", "emerald"] {
            let flags: JSON = [
                "theme": ["variations": [value, "red"]],
                "banner": ["prerequisites": [["key": "theme", "variation": 0]]],
            ]
            try admin.importFile("launchdarkly", Sample.launchDarkly(flags))
            let expected: JSON = [["flag": "theme", "variations": [value]]]
            #expect(try admin.flag("banner")["prerequisites"] == expected)
        }
    }

    @Test func aProposalThatTheSourceHasRevertedIsNamed() throws {
        let admin = try Acme.start()
        try admin.importFile("unleash", Sample.unleash(["a": 10]))
        let proposal = try admin.importFile("unleash", Sample.unleash(["a": 20]), "--propose").json
        let warning = try admin.importFile("unleash", Sample.unleash(["a": 10]), "--propose").error
        #expect(warning.contains("proposal reject \(proposal["change_set"])"))
    }

    @Test func aFlagThatTheSourceSwitchesOffIsDisabledWithItsDependants() throws {
        let admin = try Acme.start()
        let gate: JSON = ["id": "a", "condition": ["value": true], "gate": true]
        let gated: JSON = ["defaultValue": true, "rules": [["parentConditions": [gate]]]]
        let child = Sample.growthBook(gated).merging(["id": "b", "description": "Ours."])
        for enabled: JSON in [true, false, true] {
            let parent = Sample.growthBook(enabled: enabled)
            try admin.importFile("growthbook", ["features": [parent, child]])
            #expect(try admin.flag("a")["enabled"] == enabled)
            #expect(try admin.flag("b")["enabled"] == enabled)
        }
        // A payload has no descriptions to replace.
        let payload: JSON = ["features": ["a": Sample.forced(), "b": gated]]
        #expect(try admin.importFile("growthbook", payload).changed.isEmpty)
    }
}
