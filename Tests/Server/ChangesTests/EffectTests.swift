import ClusterTestKit
import Testing
import VirtualCluster

/// Writes report which users lose or gain a flag, and warn of likely mistakes.
struct EffectTests {
    private let pay = "\(Acme.flags)/pay"

    @Test func writesAndDryRunsNameDependentFlags() throws {
        let admin = try Acme.startWithPay()
        try admin.createFlag("wallet", ["prerequisites": [["flag": "pay", "variations": ["on"]]]])
        let loss: JSON = [
            "kind": "loss", "flag": "pay", "message": "25 % of users lose flag pay (75 % keep it)",
        ]
        let dependent: JSON =
            "25 % of users lose flag wallet (75 % keep it), because it depends on flag pay"
        for query in ["?dry_run=true", ""] {
            let response = try admin.request("PATCH", self.pay + query, ["rollout_percentage": 75])
            let effects = try response.success()["effects"]
            #expect(effects[0] == loss)
            #expect(effects.each("message") == [loss["message"], dependent])
        }
        let proposal = try admin.request("PATCH", "\(self.pay)?proposal=true", ["enabled": false])
        let message = try proposal.success()["effects"][0]["message"]
        #expect(message == "once approved, 75 % of users lose flag pay; then nobody has it")
    }

    @Test func aProposalShowsItsEffectsWhileItCanBeApproved() throws {
        let admin = try Acme.startWithPay()
        let id = try admin.run("flag rollout pay 75 --propose")["proposal"]
        let loss: JSON = "once approved, 25 % of users lose flag pay (75 % keep it)"
        #expect(try admin.run("proposal show \(id)")["effects"].each("message") == [loss])
        #expect(try admin.output("proposal show \(id) -o table").contains("effect: \(loss.string)"))
        let path = "\(Acme.production)/proposals?effects_of=\(id)"
        #expect(try admin.get(path)["effects"].each("message") == [loss])
        let revision = try admin.updateFlag("pay", ["rollout_percentage": 90])["revision"]
        #expect(try admin.get("\(path)&at_least=\(revision)").members["effects"] == nil)
    }

    @Test func aScriptIsWarnedAndCanUndoACompletion() throws {
        let admin = try Acme.start()
        let revision = try admin.createFlag("pay")["revision"]
        let evaluate = "evaluate pay --user ana --linearizable"
        #expect(try admin.run(evaluate)["value"] == true)
        let completion = try admin.outcome("flag complete pay")
        #expect(completion.status == 0)
        #expect(completion.error == "warning: all users lose flag pay\n")
        #expect(try admin.run(evaluate)["value"] == false)
        let rollback = try admin.run("flag rollback pay --to \(revision)")
        #expect(rollback["effects"].each("message") == ["all users get flag pay"])
        #expect(try admin.run(evaluate)["value"] == true)
    }

    @Test func nobodyLosesAFlagBetweenTheChangesOfAFile() throws {
        let admin = try Acme.startWithPay()
        func losses(a: JSON, b: JSON, _ fields: JSON) throws -> [JSON] {
            let file: JSON = [
                "segments": [["key": "a", "included": [a]], ["key": "b", "included": [b]]],
                "flags": [fields.merging(["key": "beta", "status": "active", "enabled": true])],
            ]
            let path = try admin.cluster.write(file.description, to: "flags.json")
            let effects = try admin.run("apply -f", path)["effects"]
            try admin.run("flag get beta")
            return effects.array.filter { $0["kind"] == "loss" }
        }
        _ = try losses(a: "ana", b: "luis", ["rules": .rules(forSegment: "a")])
        let rules: JSON = ["rules": .rules(forSegment: "b")]
        let overrides: JSON = [
            "overrides": [["level": "user", "subject": "ana", "variation": "on"]]
        ]
        for fields in [rules, overrides, rules] {
            #expect(try losses(a: "luis", b: "ana", fields) == [])
        }
    }

    @Test func archivingADraftLeavesCallersToTheirDefault() throws {
        let admin = try Acme.start()
        try admin.run("flag create pay")
        let effect = try admin.run("flag archive pay")["effects"].single()
        #expect(effect["kind"] == "change" && effect["message"].string.contains("default"))
    }

    @Test func aViewersDiffHasTheWarningsOfApply() throws {
        let admin = try Acme.start()
        try admin.run("flag create pay --on")
        try admin.run("flag rollout pay 20 --at 1h")
        let file: JSON = [
            "flags": [
                ["key": "pay", "enabled": true, "status": "active", "rollout_percentage": 50]
            ]
        ]
        let compared = try admin.addMember("vic", role: "viewer")
            .send("POST", "\(Acme.production)/apply?compare", file)["warnings"]
        let planned = try admin.send("POST", "\(Acme.production)/apply?dry_run", file)["warnings"]
        #expect(compared == planned && compared.description.contains("this stops"))
    }

    @Test func aWarningNamesARepeatedOption() throws {
        let admin = try Acme.startWithPay()
        let outcome = try admin.outcome(
            "experiment start pay --goal latency --goal conversion --dry-run"
        )
        #expect(outcome.status == 0)
        #expect(outcome.error.contains("--goal is given more than once"))
    }

    @Test func everyDoorWarnsOfAnInvertedFlag() throws {
        let admin = try Acme.startWithPay()
        let variations: JSON = [["name": "no", "value": false], ["name": "yes", "value": true]]
        let response = try admin.send("POST", Acme.flags, ["key": "web", "variations": variations])
        #expect(response["warnings"][0].string.contains("--on-variation yes --off-variation no"))
        let created = try admin.outcome(
            "flag create cli --variation false=false --variation true=true"
        )
        #expect(created.status == 0)
        #expect(created.error.contains("flag cli is inverted"))
        let file: JSON = ["flags": [["key": "file", "variations": variations]]]
        let path = try admin.cluster.write(file.description, to: "flags.json")
        for command in ["apply --dry-run -f", "apply -f"] {
            let warnings = try admin.outcome(command, [path]).error
            #expect(warnings.ranges(of: "flag file is inverted").count == 1)
        }
    }
}
