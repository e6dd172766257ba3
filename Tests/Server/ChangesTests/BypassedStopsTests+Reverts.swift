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
            "rules: []", "rules: ['p: segment pilots -> on']",
            "enabled: false, rollout_percentage: 100",
        ],
        [false, true]
    )
    func aLaunchIsRevertedWithItsBlocklist(before: String, byUndo: Bool) throws {
        try self.launch(before, pilots: "eva")
        let rules = "rules: ['stop: segment blocked -> off', 'paid: plan in PRO -> on']"
        let id = try JSON(parsing: self.launch(rules, pilots: "eva").output)["change_set"]
        try self.admin.run("segment add blocked ana")
        let outcome =
            try byUndo ? self.admin.outcome("undo \(id) --yes") : self.launch(before, pilots: "eva")
        #expect(outcome.status == 0, "\(outcome.error)")
        #expect(try self.served("ana --plan PRO", "zoe --plan PRO") == [false, false])
    }

    @Test func aRevertGivesNoBlockedPilotTheFlag() throws {
        let pilots = "'p: segment pilots -> on'"
        let rules = "rules: ['stop: segment blocked -> off', \(pilots), 'paid: plan in PRO -> on']"
        try self.launch(rules, pilots: "ana")
        try self.admin.run("segment add blocked ana")
        #expect(try self.launch("rules: [\(pilots)]", pilots: "ana").status != 0)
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
}
