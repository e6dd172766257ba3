import ClusterTestKit
import Testing
import VirtualCluster

/// The same when lists are split, merged, renamed, and brought back by a revert.
extension BypassedStopsTests {
    /// Sends lists that each have a rule with the same result.
    private func commit(
        lists: [String: [String]],
        _ serve: String,
        _ options: String = ""
    ) throws
        -> User.Outcome
    {
        let rules = lists.keys.sorted().map { "'\($0): segment \($0) -> \(serve)'" }
        let share = "rollout_percentage: \(serve == "off" ? 100 : 0)"
        let fields = "\(share), rules: [\(rules.joined(separator: ", "))]"
        return try self.send("apply --source git \(options)", lists, fields)
    }

    /// A split, a merge and a rename.
    private static let restructurings = [
        ["eu": ["bob"], "es": ["ana"], "us": ["eva"]], ["us": ["ana", "bob", "eva"]],
        ["europe": ["ana", "bob"], "us": ["eva"]],
    ]

    @Test(arguments: Self.restructurings, ["on", "off"])
    func anEditFollowsItsIDToAnotherList(lists: [String: [String]], serve: String) throws {
        _ = try self.commit(lists: ["eu": ["ana", "bob"], "us": ["eva"]], serve)
        let commit = { try self.commit(lists: lists, serve, $0) }
        let id = try self.admin.run("segment remove eu ana --at 1h")["id"]
        #expect(try commit("").error.contains("would not follow change set \(id)"))
        try self.admin.run("schedule cancel \(id)")
        #expect(try commit("--at 1h").status == 0)
        #expect(try self.admin.command("segment remove eu ana").error.contains("this stops"))
        #expect(try commit("--at 2h").error.contains(#""ana", which somebody has taken out"#))
        try self.admin.run("segment add eu ana tom")
        let outcome = try commit("--at 2h")
        #expect(
            outcome.error.contains(#""tom", which somebody has put in"#) == (lists["eu"] == nil)
        )
    }

    @Test func aTrialThatWillEndCanJoinAnotherList() throws {
        _ = try self.commit(lists: ["trial": [], "paying": ["eva"]], "on")
        try self.admin.run("segment add trial ana")
        try self.admin.run("segment remove trial ana --at 1h")
        #expect(try self.commit(lists: ["trial": [], "paying": ["ana"]], "on").status == 0)
        #expect(try self.admin.command("segment remove trial ana").error.contains("stays on for"))
    }

    @Test(arguments: ["on", "off"], [("add", "eva"), ("remove", "ana")])
    func aRevertEndsNoEditThatARenameHasCopied(serve: String, edit: (String, String)) throws {
        let commit = { try self.commit(lists: $0, serve, "--prune") }
        _ = try commit(["old": ["ana", "bob"]])
        try self.admin.run("segment \(edit.0) old \(edit.1)")
        let ids = Set(["ana", "bob"]).symmetricDifference([edit.1]).sorted()
        for _ in 1...2 { #expect(try commit(["new": ids]).status == 0) }
        // A removed pilot stays out as drift.
        let isDrift = serve == "on" && edit.0 == "remove"
        let answer = try commit(["old": ["ana", "bob"]]).error
        #expect(answer.contains(isDrift ? "stays off" : "\"\(edit.1)\", which somebody"))
        #expect(try self.served(edit.1) == [(serve == "on") == (edit.0 == "add")])
        #expect(try commit(["old": ids]).status == 0)
    }

    @Test func aCopyByHandOrphansNoSchedule() throws {
        _ = try self.commit(lists: ["w1": ["bob"], "w2": []], "on")
        for list in ["w1", "w2"] { try self.admin.run("segment add \(list) ana") }
        let id = try self.admin.run("segment remove w2 ana --at 1h")["id"]
        #expect(
            try self.commit(lists: ["w1": ["bob"]], "on").error.contains("follow change set \(id)")
        )
    }

    @Test func aStaleCopyBringsNoRemovedIDBack() throws {
        _ = try self.commit(lists: ["old": ["bob"]], "on")
        for list in ["old", "new"] { try self.admin.run("segment add \(list) ana") }
        try self.admin.run("segment remove old ana")
        #expect(try self.commit(lists: ["new": ["bob"]], "on").error.contains("has taken out"))
    }

    @Test func aRevertNamesTheIDsThatItsListLacks() throws {
        _ = try self.commit(lists: ["blocked": ["bob"]], "off")
        _ = try self.commit(lists: ["fraud": ["ana", "bob"]], "off", "--prune")
        #expect(try self.admin.output("segment add blocked eva -o table").contains("no flag uses"))
        let warnings = try self.commit(lists: ["blocked": ["bob"]], "off", "--prune").error
        #expect(warnings.contains(#"no longer keeps out "ana", from segment fraud"#), "\(warnings)")
        #expect(try self.served("bob", "eva") == [false, false])
    }

    @Test(arguments: ["on", "off"]) func twoRenamesNameNoID(serve: String) throws {
        _ = try self.commit(lists: ["eu": ["ana"], "us": ["eva"]], serve)
        let outcome = try self.commit(lists: ["europe": ["ana"], "states": ["eva"]], serve)
        #expect(outcome.status == 0 && !outcome.error.contains("\""), "\(outcome.error)")
    }

    @Test(
        arguments: [
            ", 'q: plan in FREE -> on']", "], rollout_percentage: 100",
        ],
        [false, true]
    )
    func aNegatedBlocklistHolds(gain: String, waits: Bool) throws {
        let commit = { (rules: String, options: String) in
            try self.send("apply --source git \(options)", ["blocked": ["bob"]], "rules: [\(rules)")
        }
        let rule = "'p: plan in PRO and not segment blocked -> on'"
        _ = try commit(rule + "]", "")
        if waits { #expect(try commit(rule + gain, "--at 1h").status == 0) }
        let warnings = try self.admin.command("segment add blocked ana").error
        #expect(warnings.contains("this stops") == waits, "\(warnings)")
        if !waits {
            let refusal = try commit(rule + gain, "").error
            #expect(refusal.contains("begin its rules with 'segment blocked -> off'"), "\(refusal)")
            #expect(try commit("'segment blocked -> off', " + rule + gain, "").status == 0)
        }
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("ana --plan FREE", "eva --plan FREE") == [false, !waits])
    }

    @Test(arguments: [
        ("{key: blocked, excluded: [ana]}, {key: pilots, attribute: company}", "nor exclude it"),
        ("{key: blocked}, {key: pilots, attribute: company, included: [c]}", "more users ahead"),
        ("{key: blocked}, {key: pilots, attribute: company, rules: ['plan in A']}", "more users"),
        ("{key: blocked, attribute: company}", "another attribute"),
    ])
    func noEditOfSegmentsEndsABlock(segments: String, cause: String) throws {
        let commit = { (segments: String) in
            let rules = "rules: ['p: segment pilots -> on', 'segment blocked -> off']"
            return try self.admin.outcome(
                "apply -f - --source git",
                input: "segments: [\(segments)]\nflags: [{key: pay, enabled: true, "
                    + "status: active, rollout_percentage: 100, \(rules)}]"
            )
        }
        _ = try commit("{key: blocked}, {key: pilots, attribute: company}")
        try self.admin.run("segment add blocked ana")
        let refusal = try commit(segments).error
        #expect(refusal.contains(cause), "\(refusal)")
        #expect(try self.served("ana --company c --plan A") == [false])
    }

    @Test(arguments: ["", "--source git"])
    func theFirstIDOfABlocklistHoldsToo(options: String) throws {
        try self.admin.run("segment add blocked ana")
        let commit = { (key: String, segments: [String: [String]]) in
            let fields = "rollout_percentage: 100, rules: ['stop: segment \(key) -> off']"
            return try self.send("apply \(options)", segments, fields)
        }
        _ = try commit("blocked", [:])
        #expect(try commit("fraud", ["fraud": []]).error.contains(#"be off for "ana""#))
        #expect(try self.served("ana", "eva") == [false, true])
    }

    @Test(arguments: ["--user ana", "--segment blocked"])
    func anExceptionLetsFilesNarrowTheRuleOfABlocklist(group: String) throws {
        let rule = "'stop: segment blocked and plan in FREE -> off'"
        let commit = { (rules: String) in
            let fields = "rollout_percentage: 100, rules: [\(rules)]"
            return try self.send("apply --source git", ["blocked": ["bob"]], fields)
        }
        _ = try commit("'stop: segment blocked -> off'")
        try self.admin.run("segment add blocked ana")
        let refusal = try commit(rule).error
        #expect(refusal.contains("for it by name, or for the segment"), "\(refusal)")
        try self.admin.run("flag off pay \(group)")
        let outcome = try commit(rule)
        #expect(outcome.status == 0, "\(outcome.error)")
        #expect(try self.served("ana --plan PRO", "eva") == [false, true])
    }

    @Test func anUndoOfFilesEndsNoLaterBlock() throws {
        try self.send("apply", ["blocked": ["bob"]], "rollout_percentage: 100")
        let fields = "rollout_percentage: 100, rules: ['segment blocked -> off']"
        let id = try JSON(parsing: self.send("apply", ["blocked": ["bob"]], fields).output)[
            "change_set"
        ]
        try self.admin.run("segment add blocked ana")
        #expect(try self.admin.command("undo \(id) --yes").error.contains("stays off for segment"))
        #expect(try self.served("ana") == [false])
    }

    @Test(arguments: ["100%", "--plan FREE"])
    func aNegatedBlocklistNamesTheWaysAroundIt(group: String) throws {
        let rule = "rules: ['p: plan in PRO and not segment blocked -> on']"
        try self.send("apply", ["blocked": ["bob"]], rule)
        let advice = "bandera flag off pay --segment blocked"
        #expect(try !self.admin.command("segment add blocked ana").error.contains(advice))
        #expect(try self.admin.command("flag on pay \(group)").error.contains(advice))
        #expect(try self.admin.command("segment add blocked eva").error.contains(advice))
        try self.admin.run("flag off pay --segment blocked")
        #expect(try self.served("ana --plan FREE", "zoe --plan FREE") == [false, true])
    }

    @Test func aWiderAudiencePassesNoNegatedBlocklist() throws {
        let commit = { (plans: String) in
            let rule = "rules: ['p: role in A and not segment blocked -> on']"
            let fields = "target_plans: [\(plans)], rollout_percentage: 100, \(rule)"
            return try self.send("apply --source git", ["blocked": ["bob"]], fields)
        }
        _ = try commit("PRO")
        try self.admin.run("segment add blocked ana")
        #expect(try commit("PRO, FREE").status != 0 && self.served("ana --plan FREE") == [false])
    }

    @Test(arguments: [("ana", ""), ("", "'qa: user in ana -> on', ")])
    func testersAheadOfBlockedCompaniesGetAWarning(pilot: String, rule: String) throws {
        let commit = { (pilot: String, rule: String) in
            try self.admin.command(
                "apply -f - --source git",
                input: """
                    segments: [{key: blocked, attribute: company}, {key: pilots, included: [\(pilot)]}]
                    flags: [{key: pay, enabled: true, status: active,
                             rules: [\(rule)'segment pilots -> on', 'segment blocked -> off']}]
                    """
            ).error
        }
        _ = try commit("", "")
        try self.admin.run("segment add blocked globex")
        #expect(try commit(pilot, rule).contains("more users ahead of segment blocked"))
    }
}
