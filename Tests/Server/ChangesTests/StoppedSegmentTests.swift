import ClusterTestKit
import Testing
import VirtualCluster

/// Somebody keeps a flag from the members of a segment that files maintain.
struct StoppedSegmentTests {
    private static let lists = "rules: ['p: segment a -> on', 'q: segment b -> on']"
    private static let before = "{key: a, included: [u1, u2]}, {key: b, included: [u3]}"
    private static let moved = "{key: a, included: [u1]}, {key: b, included: [u2, u3]}"

    private let admin: User
    private let bob: User

    init() throws {
        self.admin = try Acme.start()
        self.bob = try self.admin.addMember("bob")
    }

    private func file(_ segments: String, _ fields: String) -> String {
        "segments: [\(segments)]\nflags: [{key: pay, status: active, \(fields)\(fields.contains("enabled") ? "" : ", enabled: true")}]"
    }

    @discardableResult
    private func commit(_ segments: String, _ fields: String, _ options: String = "") throws -> JSON
    {
        let file = self.file(segments, fields)
        return try JSON(
            parsing: self.admin.command("apply -f - --source git \(options)", input: file).output
        )
    }

    private func refusal(_ segments: String, _ fields: String) throws -> String {
        let outcome = try self.admin.outcome(
            "apply -f - --source git",
            input: self.file(segments, fields)
        )
        #expect(outcome.status != 0)
        return outcome.error
    }

    private func gets(_ id: String, after hours: Int = 0) throws -> Bool {
        if hours > 0 { self.admin.cluster.skip(.seconds(hours * 3_600 + 1)) }
        return try self.admin.run("evaluate pay --user \(id) --company \(id) --plan PRO")["value"]
            == true
    }

    @Test(
        arguments: ["rollout_percentage: 100", "rules: ['p: plan in PRO -> on']"],
        ["", "--at 1h"]
    )
    func filesTakeNoMemberOutOfIt(fields: String, time: String) throws {
        try self.commit(Self.before, fields)
        try self.bob.run("flag off pay --segment a \(time)")
        #expect(try self.refusal(Self.moved, fields).contains(#"could be on for "u2""#))
        #expect(try !self.gets("u2", after: 1))
    }

    @Test func filesSplitNoRuleOfIt() throws {
        try self.commit("{key: a, rules: ['company in u1, u2']}", "rollout_percentage: 100")
        try self.bob.run("flag off pay --segment a")
        let refusal = try self.refusal(
            "{key: a, rules: ['company in u1']}",
            "rollout_percentage: 100"
        )
        #expect(refusal.contains("the users of a rule"))
        try self.commit("{key: a, rules: ['company in u1, u2, u3']}", "rollout_percentage: 100")
    }

    @Test func filesThatHaveTheExceptionDecideItsMembers() throws {
        try self.commit(Self.before, "rollout_percentage: 100")
        try self.bob.run("flag off pay --segment a")
        try self.commit(Self.moved, "rollout_percentage: 100, rules: ['segment a -> off']")
        #expect(try self.gets("u2") && !self.gets("u1"))
    }

    @Test func filesWithoutTheFlagNameTheMember() throws {
        try self.commit(Self.before, "rollout_percentage: 100")
        try self.bob.run("flag off pay --segment a")
        let warnings = try self.admin.command(
            "apply -f - --source git",
            input: "segments: [\(Self.moved)]"
        ).error
        #expect(warnings.contains(#"can now be on for "u2""#))
    }

    @Test(arguments: [("--propose", ""), ("--at 2h", ""), ("--at 2h", "--at 1h")])
    func itStopsTheFilesThatWouldMoveAMember(option: String, time: String) throws {
        try self.commit(Self.before, Self.lists)
        let id = try self.commit(Self.moved, Self.lists, option)["change_set"]
        let warnings = try self.bob.command("flag off pay --segment a \(time)").error
        #expect(
            warnings.contains("stops change set \(id)")
                || warnings.contains("outdates proposal \(id)")
        )
        _ = try self.bob.outcome("proposal approve \(id) --yes")
        #expect(try !self.gets("u2", after: 2))
    }

    @Test(arguments: ["segment remove b u2", "segment exclude b u2", "flag off pay --segment b"])
    func theUndoOfAMoveBringsNobodyBack(command: String) throws {
        try self.commit(Self.before, Self.lists)
        let id = try self.commit(Self.moved, Self.lists)["change_set"]
        try self.bob.run(command)
        #expect(try self.admin.refusal("undo \(id) --yes").contains(#"has kept "u2""#))
        try self.bob.run("undo --yes")
        try self.admin.run("undo \(id) --yes")
        #expect(try self.gets("u2"))
    }

    @Test func theUndoOfAMoveFromTargetsBringsNobodyBack() throws {
        try self.commit(
            "{key: a, included: [u1]}",
            "rules: ['p: segment a -> on'], targets: [{variation: 'on', values: [u2]}]"
        )
        let id = try self.commit("{key: a, included: [u1, u2]}", "rules: ['p: segment a -> on']")[
            "change_set"
        ]
        try self.bob.run("segment remove a u2")
        #expect(try self.admin.refusal("undo \(id) --yes").contains(#"has kept "u2""#))
    }

    @Test(
        arguments: [("plan in PRO", "--plan PRO"), ("segment a", "--segment a")],
        ["on", "remove-exception"]
    )
    func anIncidentLeavesARuleToItsFiles(group: (String, String), end: String) throws {
        try self.commit(Self.before, "rules: ['p: \(group.0) -> on']")
        try self.bob.run("flag off pay \(group.1)")
        try self.commit(Self.before, "rules: ['p: \(group.0) -> on'], description: Payments")
        #expect(try !self.gets("u1"))
        try self.bob.run("flag \(end) pay \(group.1)")
        #expect(try self.gets("u1"))
        try self.commit(Self.before, "rules: []")
        #expect(try !self.gets("u1"))
    }

    @Test func aCompanyThatLeavesARuleIsNamedIfItStays() throws {
        try self.commit("", "rules: ['p: company in u1, u2 -> on']")
        for verb in ["off", "on"] { try self.bob.run("flag \(verb) pay --company u2") }
        let file = self.file("", "rules: ['p: company in u1 -> on']")
        #expect(
            try self.admin.command("apply -f - --source git", input: file).error.contains(
                #"stays on for "u2""#
            )
        )
    }

    @Test func aNarrowerRuleEndsNoBlock() throws {
        try self.commit(Self.before, "rollout_percentage: 100, rules: ['p: segment b -> off']")
        try self.bob.run("segment add b u2")
        let fields = "rollout_percentage: 100, rules: ['p: segment b and plan in FREE -> off']"
        #expect(
            try self.refusal(Self.before, fields).contains(
                #"narrower rule for its segment, and might no longer be off for "u2""#
            )
        )
    }

    @Test(arguments: [
        ["flag off pay", "", "enabled: false, rollout_percentage: 100"],
        ["segment add b u2", ", u2", "rollout_percentage: 100"],
    ])
    func aSecondOffOutlastsTheRevertOfAnAdoptedOne(steps: [String]) throws {
        let rule = "rules: ['p: segment b -> off']"
        let original = {
            try self.commit("{key: b, included: [u3]}", "rollout_percentage: 100, \(rule)")
        }
        _ = try original()
        try self.admin.run(steps[0])
        try self.commit("{key: b, included: [u3\(steps[1])]}", "\(steps[2]), \(rule)")
        try self.bob.run(steps[0])
        _ = try original()
        #expect(try !self.gets("u2"))
    }

    @Test func aRenameEndsNoAccessEarly() throws {
        try self.commit("{key: a, included: [u1, u2]}", "rules: ['p: segment a -> on']")
        try self.commit("{key: a, included: [u1]}", "rules: ['p: segment a -> on']", "--at 1h")
        #expect(
            try self.refusal("{key: b, included: [u1]}", "rules: ['p: segment b -> on']").contains(
                #"off for "u2" now"#
            )
        )
    }

    @Test func filesTakeNoMemberOutOfANestedSegment() throws {
        let parent = ", {key: all, rules: ['segment a']}"
        try self.commit(Self.before + parent, "rollout_percentage: 100")
        try self.bob.run("flag off pay --segment all")
        #expect(
            try self.refusal(Self.moved + parent, "rollout_percentage: 100").contains(
                #""u2", because they leave segment all"#
            )
        )
    }

    @Test func aCompanyThatIsOffByNameCanLeaveARuleOfIt() throws {
        try self.commit("{key: a, rules: ['company in u1, u2']}", "rollout_percentage: 100")
        try self.bob.run("flag off pay --segment a")
        try self.bob.run("flag off pay --company u2")
        try self.commit("{key: a, rules: ['company in u1']}", "rollout_percentage: 100")
        #expect(try !self.gets("u1") && !self.gets("u2") && self.gets("u3"))
    }

    @Test(arguments: [
        ["plan in FREE", "'p: plan in FREE, PRO -> on'", "would be on for users"],
        [
            "company in u1", "'p: company in u1, u2 -> on', 'q: plan in PRO -> on'",
            "off for some users of rule p",
        ],
    ])
    func aWiderRuleMovesNobodyAcrossARuleThatIsOff(texts: [String]) throws {
        let rules = "'p: \(texts[0]) -> on', 'q: plan in PRO -> on'"
        try self.commit("", "rules: [\(rules)]")
        try self.bob.run("flag update pay --add-rule", "q: plan in PRO -> off")
        #expect(try self.refusal("", "rules: [\(texts[1])]").contains(texts[2]))
        try self.commit("", "rules: [\(rules), 'r: company in u2 -> on']")
        #expect(try !self.gets("u2") && self.gets("u1") == texts[0].contains("u1"))
    }

    @Test(
        arguments: [
            "'p: plan in PRO, FREE -> on'", "'p: plan in PRO -> on', 'q: plan in FREE -> on'",
        ],
        ["on", "remove-exception"]
    )
    func aCommitLeavesTheEndOfAWindow(rules: String, end: String) throws {
        try self.commit("", "rules: ['p: plan in PRO -> on']")
        try self.bob.run("flag off pay --plan PRO")
        try self.bob.run("flag \(end) pay --plan PRO --at 1h")
        try self.commit("", "rules: [\(rules)]")
        #expect(try !self.gets("u1") && self.gets("u1", after: 1))
        #expect(try self.admin.run("evaluate pay --user u --plan FREE")["value"] == true)
    }

    @Test(arguments: [false, true]) func anIncidentLeavesTheCommitThatWaits(ends: Bool) throws {
        try self.commit("", "rules: ['p: plan in PRO -> on']")
        try self.commit("", "rules: ['p: plan in PRO, FREE -> on']", "--at 1h")
        try self.bob.run("flag off pay --plan PRO")
        if ends { try self.bob.run("flag remove-exception pay --plan PRO") }
        #expect(try self.gets("u1", after: 1) == ends)
        #expect(try self.admin.run("evaluate pay --user u --plan FREE")["value"] == true)
    }

    @Test func itStopsTheFilesThatWouldMoveAMemberOfANestedSegment() throws {
        let parent = ", {key: all, rules: ['segment a']}"
        try self.commit(Self.before + parent, "rollout_percentage: 100")
        try self.commit(Self.moved + parent, "rollout_percentage: 100", "--at 1h")
        #expect(try self.bob.command("flag off pay --segment all").error.contains("this stops"))
        #expect(try !self.gets("u2", after: 1))
    }

    @Test func anUndoTakesNoMemberOutOfANestedSegment() throws {
        let parent = ", {key: all, rules: ['segment b']}"
        try self.commit(Self.before + parent, "rollout_percentage: 100")
        let id = try self.commit(Self.moved + parent, "rollout_percentage: 100")["change_set"]
        try self.bob.run("flag off pay --segment all")
        #expect(try self.admin.refusal("undo \(id) --yes").contains(#"has kept "u2""#))
    }

    @Test func aWiderAudienceLeavesTheEndOfAWindow() throws {
        try self.commit("", "rollout_percentage: 100, target_plans: [PRO]")
        try self.bob.run("flag off pay --plan PRO")
        try self.bob.run("flag remove-exception pay --plan PRO --at 1h")
        try self.commit("", "rollout_percentage: 100, target_plans: [PRO, FREE]")
        #expect(try !self.gets("u1") && self.gets("u1", after: 1))
        #expect(try self.admin.run("evaluate pay --user u --plan FREE")["value"] == true)
    }

    @Test func theEndOfAMaintenanceNamesTheIncidentThatItEnds() throws {
        try self.commit("", "rollout_percentage: 100")
        try self.bob.run("flag off pay --company u1 --reason incident")
        try self.admin.run("flag off pay --company u1,u2 --reason maintenance")
        let warnings = try self.admin.command("flag remove-exception pay --company u1,u2").error
        #expect(warnings.contains("incident"), "\(warnings)")
    }
}
