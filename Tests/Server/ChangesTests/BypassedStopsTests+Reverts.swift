import ClusterTestKit
import Testing
import VirtualCluster

/// Reverts and undos keep the blocks of people, and no block keeps a launch.
extension BypassedStopsTests {
    @discardableResult
    private func launch(
        _ fields: String,
        blocked: String = "",
        pilots: String = ""
    ) throws -> User.Outcome {
        let state = fields.contains("enabled") ? "" : "enabled: true, "
        return try self.admin.outcome(
            "apply -f - --source git",
            input: """
                segments: [{key: blocked, included: [\(blocked)]}, {key: pilots, included: [\(pilots)]}]
                flags: [{key: pay, status: active, \(state)\(fields)}]
                """
        )
    }

    @Test(
        arguments: [
            "rules: []", "rules: ['p: segment pilots -> on']", "rules: ['q: role in STAFF -> on']",
            "enabled: false, rollout_percentage: 100",
        ],
        [false, true]
    )
    func aLaunchIsRevertedWithoutItsBlocks(before: String, byUndo: Bool) throws {
        try self.launch(before, pilots: "eva")
        let rules = "rules: ['stop: segment blocked -> off', 'paid: plan in PRO -> on']"
        let id = try JSON(parsing: self.launch(rules, pilots: "eva").output)["change_set"]
        try self.admin.run("segment add blocked ana")
        let outcome =
            try byUndo ? self.admin.outcome("undo \(id) --yes") : self.launch(before, pilots: "eva")
        #expect(outcome.status == 0, "\(outcome.error)")
        #expect(try self.served("ana --plan PRO --role STAFF", "zoe --plan PRO") == [false, false])
        try self.launch("rollout_percentage: 100", pilots: "eva")
        let isOn = !before.contains("enabled") || !byUndo
        #expect(try self.served("ana", "zoe") == [false, isOn])
    }

    @Test func aRevertGivesNoBlockedPilotTheFlag() throws {
        let pilots = "'p: segment pilots -> on'"
        let rules = "rules: ['stop: segment blocked -> off', \(pilots), 'paid: plan in PRO -> on']"
        try self.launch(rules, pilots: "ana")
        try self.admin.run("segment add blocked ana")
        #expect(try self.launch("rules: [\(pilots)]", pilots: "ana").status == 0)
        #expect(try self.served("ana", "zoe --plan PRO") == [false, false])
    }

    @Test func anUndoRestoresNoRuleThatPassesALaterBlock() throws {
        let guarded = "'p: plan in PRO and not segment blocked -> on'"
        try self.launch("rules: [\(guarded), 'q: plan in FREE -> on']")
        let id = try JSON(parsing: self.launch("rules: [\(guarded)]").output)["change_set"]
        try self.admin.run("segment add blocked ana")
        #expect(try self.admin.refusal("undo \(id) --yes").contains("off for it by name"))
        try self.admin.run("flag off pay --user ana")
        try self.admin.run("undo \(id) --yes")
        #expect(try self.served("ana --plan FREE", "eva --plan FREE") == [false, true])
    }

    @Test func aSecondBlockOutlastsTheFilesThatEndTheFirst() throws {
        let fields = "rollout_percentage: 100, rules: ['segment blocked -> off']"
        try self.launch(fields, blocked: "ana")
        for verb in ["remove", "add"] { try self.admin.run("segment \(verb) blocked ana") }
        try self.launch(fields)
        #expect(try self.served("ana") == [false])
    }

    @Test func aRemovedPilotReturnsAsNoTester() throws {
        let rules = "rules: ['p: segment pilots -> on']"
        try self.launch(rules, pilots: "ana, eva")
        try self.admin.run("segment remove pilots ana")
        let targets = ", targets: [{variation: 'on', values: [ana, eva]}]"
        #expect(try self.launch(rules + targets, pilots: "ana, eva").status != 0)
        #expect(try self.served("ana") == [false])
    }

    @Test(arguments: ["blocked", "pilots"])
    func anUndoLeavesTheNewListThatSomebodyHasEdited(key: String) throws {
        try self.send("apply", [:], "rules: []")
        let rules = "rules: ['stop: segment blocked -> off', 'p: segment pilots -> on']"
        let launch = try self.send("apply", ["blocked": [], "pilots": ["eva"]], rules)
        try self.admin.run("segment add \(key) ana")
        try self.admin.run("undo \(JSON(parsing: launch.output)["change_set"]) --yes")
        #expect(try self.admin.run("segment list")["segments"].array.map(\.["key"].string) == [key])
        #expect(try self.served("ana", "eva") == [false, false])
    }

    @Test func theEndOfACohortKnowsTheIDsOfFiles() throws {
        let rules = "rules: ['p: segment pilots -> on']"
        try self.launch(rules)
        let id = try self.admin.command("segment add pilots -f - -o json", input: "ana\neva").json[
            "id"
        ]
        try self.launch(rules, pilots: "ana")
        let removal = try self.admin.command(
            "segment remove pilots -f - --dry-run",
            input: "ana\neva"
        )
        #expect(removal.error.contains(#"also loses "ana""#), "\(removal.error)")
        try self.admin.run("undo \(id) --yes")
        #expect(try self.served("ana", "eva") == [true, false])
    }

    @Test func theEndOfOneNewBlockNamesTheOlderOnes() throws {
        try self.launch("rollout_percentage: 100, rules: ['segment blocked -> off']")
        try self.admin.run("segment add blocked a b c")
        try self.admin.command("segment add blocked -f -", input: "a\nb\nc\nd")
        let removal = try self.admin.command("segment remove blocked -f -", input: "a\nb\nc\nd")
        #expect(removal.error.contains(#"also loses "a", "b", "c""#), "\(removal.error)")
    }

    @Test(arguments: ["", "--source git", "--source git --prune", "--prune"])
    func theRuleOfABlocklistStaysAsDrift(options: String) throws {
        let commit = { (segments: [String: [String]], rule: String) in
            try self.send("apply \(options)", segments, "rules: [\(rule)'p: plan in PRO -> on']")
        }
        _ = try commit(["blocked": ["bob"]], "'stop: segment blocked -> off', ")
        try self.admin.run("segment add blocked ana")
        for _ in 1...2 {
            let outcome = try commit([:], "")
            #expect(
                outcome.status == 0 && outcome.error.contains("drift in rules"),
                "\(outcome.error)"
            )
            #expect(try self.served("ana --plan PRO", "eva --plan PRO") == [false, true])
        }
        try self.admin.run("flag update pay --remove-rule stop")
        #expect(try commit([:], "").status == 0 && self.served("ana --plan PRO") == [true])
    }

    @Test(
        arguments: [
            "rules: []", "rules: ['q: segment pilots -> on']",
            "enabled: false, rollout_percentage: 100",
        ],
        [false, true]
    )
    func aLaunchThatNegatesABlocklistIsReverted(before: String, byUndo: Bool) throws {
        try self.launch(before)
        let launch = try self.launch("rules: ['p: plan in PRO and not segment blocked -> on']")
        try self.admin.run("segment add blocked ana")
        let id = try JSON(parsing: launch.output)["change_set"]
        let outcome = try byUndo ? self.admin.outcome("undo \(id) --yes") : self.launch(before)
        #expect(try outcome.status == 0 && self.served("eva --plan PRO") == [false])
        try self.admin.run("flag enable pay")
        #expect(try self.launch("rollout_percentage: 100, description: again").status == 0)
        #expect(try self.served("ana", "eva") == [false, true])
    }

    @Test func aRevertLeavesTheBlockedUsersOfAnEarlierRule() throws {
        let staff = "'q: role in STAFF -> on'"
        try self.launch("rules: [\(staff), 'p: plan in PRO and not segment blocked -> on']")
        try self.admin.run("segment add blocked ana")
        try self.admin.run("flag off pay --user bob")
        #expect(try self.launch("rules: [\(staff)]").status == 0)
        #expect(try self.launch("rules: [\(staff), 'p: plan in PRO -> on']").status == 0)
        #expect(try self.served("ana --plan PRO", "eva --plan PRO") == [false, true])
        #expect(try self.launch("rules: [\(staff)], rollout_percentage: 100").status == 0)
        #expect(try self.served("ana --role STAFF", "ana", "eva") == [true, false, true])
    }

    @Test(
        arguments: [[:], ["pilots": []], ["pilots": ["bob"]]] as [[String: [String]]],
        [0, 17_000]
    )
    func aRelaunchBringsNoRemovedPilotBack(reverted: [String: [String]], more: Int) throws {
        let pilots = ["pilots": ["ana", "bob", "eva"] + (0..<more).map { "u\($0)" }]
        let commit = { (segments: [String: [String]]) in
            let rules = segments.isEmpty ? "" : "'p: segment pilots -> on'"
            let outcome = try self.send("apply --source git --prune", segments, "rules: [\(rules)]")
            #expect(outcome.status == 0, "\(outcome.error)")
        }
        try commit(pilots)
        try self.admin.run("segment remove pilots ana")
        try commit(reverted)
        for _ in 1...2 {
            try commit(pilots)
            #expect(try self.served("ana", "eva") == [false, true])
        }
    }

    @Test func filesCanAddAnIDThatOnlyPeopleHaveHad() throws {
        let rules = "rules: ['p: segment pilots -> on']"
        try self.launch(rules, pilots: "eva")
        for verb in ["add", "remove"] { try self.admin.run("segment \(verb) pilots ana") }
        try self.launch(rules, pilots: "ana, eva")
        #expect(try self.served("ana") == [true])
    }

    @Test func filesCanBlockAnIDAgain() throws {
        let fields = "rollout_percentage: 100, rules: ['segment blocked -> off']"
        try self.launch(fields, blocked: "ana")
        try self.admin.run("segment remove blocked ana")
        for ids in ["", "ana"] { try self.launch(fields, blocked: ids) }
        #expect(try self.served("ana") == [false])
    }

    @Test func theUndoOfACommitNamesAListThatNoFlagUses() throws {
        let commit = { (key: String, ids: [String]) in
            try self.send("apply --source git", [key: ids], "rules: ['p: segment \(key) -> on']")
        }
        _ = try commit("pilots", ["eva"])
        let id = try JSON(parsing: commit("pilots", ["ana", "eva"]).output)["change_set"]
        _ = try commit("beta", ["ana", "eva"])
        #expect(try self.admin.command("undo \(id) --yes").error.contains("no flag uses"))
    }

    @Test(arguments: ["", "--at 1h"]) func aRemovalDuringARevertOutlastsTheRelaunch(
        option: String
    ) throws {
        let rules = "rules: ['p: segment pilots -> on']"
        try self.launch(rules, pilots: "ana, eva")
        try self.launch("rules: []")
        try self.admin.run("segment remove pilots ana \(option)")
        self.admin.cluster.skip(.seconds(3_601))
        try self.launch(rules, pilots: "ana, eva")
        #expect(try self.served("ana", "eva") == [false, true])
    }
}
