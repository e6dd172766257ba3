import ClusterTestKit
import Testing
import VirtualCluster

/// Blocklists within other segments.
extension BypassedStopsTests {
    private func commit(_ segment: String, _ fields: String) throws -> User.Outcome {
        try self.admin.outcome(
            "apply -f - --source git",
            input: """
                segments: [{key: blocked}, {key: outer, \(segment)}]
                flags: [{key: pay, enabled: true, status: active, \(fields)}]
                """
        )
    }

    @Test(arguments: ["eva", "ana"]) func aSegmentThatNegatesABlocklistGetsItsFirstID(
        id: String
    ) throws {
        let send = { (ids: String) in
            try self.commit(
                "included: [\(ids)], rules: ['plan in PRO and not segment blocked']",
                "rules: ['p: segment outer -> on']"
            )
        }
        _ = try send("")
        try self.admin.run("segment add blocked ana")
        #expect(try (send(id).status == 0) == (id == "eva"))
        #expect(try self.served("ana", "eva") == [false, id == "eva"])
    }

    @Test(arguments: [3, 20]) func noNestedRuleIsTooManyToKeepItsBlock(count: Int) throws {
        let commit = { (count: Int, name: String) in
            let rules = (1...count).map { "'segment blocked and plan in P\($0)'" }
            return try self.commit(
                "rules: [\(rules.joined(separator: ", "))]",
                "name: \(name), rollout_percentage: 100, rules: ['s: segment outer -> off']"
            )
        }
        _ = try commit(count, "A")
        try self.admin.run("segment add blocked ana")
        #expect(try commit(count, "B").status == 0)
        #expect(try commit(count - 1, "B").status != 0)
        #expect(try self.served("ana --plan P\(count)") == [false])
    }

    @Test func aRefusalWritesARuleAsPeopleDo() throws {
        let fields = { (key: String) in
            "rollout_percentage: 100, rules: ['s: segment \(key) -> off']"
        }
        _ = try self.commit("rules: []", fields("blocked"))
        try self.admin.run("segment put blocked --rule", "plan in FREE")
        let refusal = try self.commit("rules: []", fields("outer")).error
        #expect(refusal.contains("no longer be off for 'plan in FREE'"), "\(refusal)")
    }

    @Test(arguments: ["--everybody", "--plan FREE"])
    func aBlockStopsTheScheduledLaunchThatNoRuleKeepsFromIt(users: String) throws {
        try self.send(
            "apply",
            ["blocked": []],
            "rules: ['p: plan in PRO and not segment blocked -> on']"
        )
        let id = try self.admin.run("flag on pay \(users) --at 1h")["id"]
        #expect(
            try self.admin.command("segment add blocked ana").error.contains(
                "stops change set \(id)"
            )
        )
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("ana --plan FREE") == [false])
    }

    @Test func theOtherSideOfPilotsIsNoBlocklist() throws {
        let rules =
            "rules: ['p: segment pilots -> on', 'r: plan in PRO and not segment pilots -> on']"
        try self.send("apply --source git", ["pilots": []], rules)
        try self.admin.run("segment add pilots ana")
        let launch = try self.send("apply --source git", ["pilots": []], "rollout_percentage: 100")
        #expect(
            try launch.status == 0 && self.served("ana", "eva") == [true, true],
            "\(launch.error)"
        )
    }

    @Test func noExceptionTakesAFlagThatFilesWiden() throws {
        try self.send(
            "apply --source git",
            ["pilots": ["eva"]],
            "rules: ['r: not segment pilots -> on']"
        )
        try self.admin.run("segment add pilots ana")
        let revert = try self.send(
            "apply --source git",
            ["pilots": ["eva"]],
            "rollout_percentage: 100"
        )
        #expect(revert.error.contains(#"no longer be off for "ana""#))
    }

    @Test func theUndoOfASwitchKeepsTheListThatItHasNegated() throws {
        try self.send("apply", ["blocked": []], "rules: []")
        let id = try self.admin.run("flag on pay --if", "not segment blocked")["id"]
        try self.admin.run("segment add blocked ana")
        try self.admin.run("undo \(id) --yes")
        try self.admin.run("flag on pay --everybody")
        #expect(try self.served("ana", "eva") == [false, true])
    }

    @Test func aSegmentStaysWhileDriftNamesIt() throws {
        let commit = { try self.send("apply --source git --prune", $0, $1) }
        _ = try commit(["blocked": []], "rules: ['s: segment blocked -> off']")
        try self.admin.run("segment add blocked ana")
        _ = try commit([:], "rules: []")
        try self.admin.run("segment remove blocked ana")
        let launch = try commit([:], "rollout_percentage: 100")
        #expect(try launch.status == 0 && self.served("ana") == [true], "\(launch.error)")
    }

    @Test func filesNameTheBlocksThatTheyEnd() throws {
        let fields = "rollout_percentage: 100, rules: ['s: segment blocked -> off']"
        try self.send("apply", ["blocked": ["ana"]], fields)
        #expect(try self.send("apply", ["blocked": []], fields).error.contains(#"be on for "ana""#))
    }

    @Test func aBlockStopsNoScheduledEndOfTheRuleThatNegatesIt() throws {
        try self.send("apply", ["blocked": []], "rules: ['p: not segment blocked -> on']")
        try self.admin.run("flag update pay --remove-rule p --at 1h")
        try self.admin.run("segment add blocked ana")
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("ana", "eva") == [false, false])
    }

    @Test func anExperimentLetsNoScheduledTesterComeEarly() throws {
        let rules = "rollout_percentage: 100, rules: ['s: segment blocked -> off']"
        let tester = "targets: [{variation: 'on', values: [eva]}]"
        try self.send("apply", ["blocked": []], rules)
        try self.admin.run("segment add blocked ana")
        try self.admin.run("experiment start pay --goal conversion")
        try self.send("apply --at 1h", ["blocked": []], "rollout_percentage: 100, \(tester)")
        let early = try self.send("apply", ["blocked": []], "\(rules), \(tester)")
        #expect(early.error.contains(#"would be on for "eva" now"#), "\(early.error)")
    }
}
