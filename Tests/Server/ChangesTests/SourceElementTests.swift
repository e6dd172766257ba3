import ClusterTestKit
import PropertyTestKit
import Testing
import VirtualCluster

/// A commit writes only the elements of a list that it has changed.
struct SourceElementTests {
    private let admin: User
    private let git: User

    init() throws {
        self.admin = try Acme.start()
        self.git = try self.admin.addMember("luis")
    }

    @discardableResult
    private func commit(
        testers: String = "qa1",
        rules: String = "'plan in A'",
        members: String = "u1, u2",
        more: String = "",
        field: String = "",
        _ options: String = ""
    ) throws -> JSON {
        let file = """
            segments: [{key: beta, included: [\(members)]}]
            flags:
              - key: pay
                enabled: true
                status: active
                rollout_percentage: 0
                targets: [{variation: 'on', values: [\(testers)]}\(more)]
                rules: ['segment beta', \(rules)]
                \(field)
            """
        return try self.git.command("apply -f - --source git \(options) -o json", input: file)
            .json
    }

    private func served(_ users: String...) throws -> [Bool] {
        try users.map { try self.admin.run("evaluate pay --user \($0)")["value"] == true }
    }

    @Test func theIDsAndRulesOfOthersStay() throws {
        try self.commit(testers: "qa1, qa2")
        try self.admin.run("flag update pay --add-target on=ana --add-rule os=ios")
        try self.admin.run("flag update pay --remove-target on=qa2")
        try self.admin.run("segment add beta u7")
        try self.admin.run("segment remove beta u1")
        let edit = {
            try self.commit(testers: "qa2, qa3", rules: "'plan in B'", members: "u1, u3")
        }
        let answer = try edit()
        #expect(answer["drift"].each("cause") == ["merged", "merged"])
        #expect(!answer["warnings"].description.contains("both the files"))
        #expect(try self.served("qa3", "ana", "u3", "u7").allSatisfy(\.self))
        #expect(try self.served("u --plan B", "u --attribute os=ios").allSatisfy(\.self))
        #expect(try !self.served("qa1", "qa2", "u1", "u2", "u --plan A").contains(true))
        #expect(try edit()["state"] == "unchanged")
    }

    @Test(arguments: ["", "attribute: targetingKey, "])
    func anUndoRestoresATesterThatTheFilesHave(attribute: String) throws {
        let flag = "key: pay, enabled: true, status: active, rollout_percentage: 0"
        let file =
            "flags: [{\(flag), targets: [{\(attribute)variation: 'on', values: [qa1, qa2]}]}]"
        try self.git.command("apply -f - --source git", input: file)
        try self.admin.run("flag update pay --target on=qa1")
        try self.admin.run("undo pay --yes")
        #expect(try self.served("qa2") == [true])
    }

    @Test func aGroupKeepsItsPlaceWhileTheFlagIsRolledBack() throws {
        func commit(_ plans: String) throws {
            let flag = "key: pay, enabled: true, status: active, rollout_percentage: 50"
            let file = "flags: [{\(flag), target_plans: [\(plans)]}]\nignore: [state]"
            try self.git.command("apply -f - --source git --yes", input: file)
        }
        try commit("A, B")
        try self.admin.run("flag on pay 50% --company bank --only")
        try self.admin.run("flag on pay 50% --plan A,B")
        try self.admin.run("flag emergency-rollback pay")
        try commit("A, C")
        try self.admin.run("flag on pay 100% --after-rollback --yes")
        #expect(try self.served("u --plan A", "u --plan B", "u --plan C") == [true, false, true])
    }

    @Test(arguments: ["--plan A", "--if os=ios", "20% --region MX"], ["", "--source git"])
    func aPlanOfTheFilesArrivesBesideASecondGroup(group: String, source: String) throws {
        func commit(_ plans: String, _ options: String = "") throws {
            let flag = "key: pay, enabled: true, status: active, rollout_percentage: 100"
            let file = "flags: [{\(flag), target_plans: [\(plans)]}]\nignore: [state]"
            try self.git.command("apply -f - \(source) \(options) --yes", input: file)
        }
        try commit("A, B")
        try self.admin.run("flag on pay \(group)")
        try commit("A, C")
        #expect(try self.served("u --plan A", "u --plan B", "u --plan C") == [true, false, true])
        guard !source.isEmpty else { return }
        try commit("A, D", "--at 1h")
        try commit("A, C")
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("u --plan C", "u --plan D") == [true, false])
        try commit("")
        #expect(try self.served("u --plan E") == [true])
    }

    @Test func aRemovedPlanLeavesAScheduleThatFollowsAnother() throws {
        func commit(_ plans: String, _ options: String = "") throws {
            let flag = "key: pay, enabled: true, status: active, rollout_percentage: 100"
            let file = "flags: [{\(flag), target_plans: [\(plans)]}]\nignore: [state]"
            try self.git.command("apply -f - --source git \(options) --yes", input: file)
        }
        try commit("A, B")
        try commit("A, C", "--at 48h")
        try commit("A", "--at 3h")
        try commit("A, C")
        try self.admin.run("flag on pay --plan C --only --at 3h")
        try commit("A, B", "--at 4h")
        try commit("A")
        self.admin.cluster.skip(.seconds(49 * 3_600))
        #expect(try self.served("u --plan A", "u --plan B") == [true, false])
    }

    @Test(arguments: [("qa1", "'plan in A'"), ("qa1, qa2", "'plan in A'"), ("qa1", "'plan in B'")])
    func aCompanyBehindAnExceptionOutlastsACommit(testers: String, rules: String) throws {
        try self.commit()
        try self.admin.run("flag off pay --role GUEST")
        try self.admin.run("flag on pay --company bank")
        try self.commit(testers: testers, rules: rules, field: "description: Pay")
        #expect(
            try self.served("u --company bank", "u --company bank --role GUEST") == [true, false]
        )
    }

    @Test func aNewStopBehindTheOverrideOfAColleagueIsNamed() throws {
        try self.commit()
        try self.admin.run("flag override set pay on --for company=bank")
        let answer = try self.commit(more: ", {variation: 'off', values: [ana]}")
        #expect(
            answer["warnings"].description.contains("for user ana, but company bank comes first")
        )
    }

    @Test func overwriteLeavesOnlyTheFile() throws {
        try self.commit()
        try self.admin.run("segment add beta u7")
        try self.commit(members: "u3", "--overwrite")
        #expect(try self.served("u3", "u7") == [true, false])
    }

    @Test(arguments: ["--company bank", "--role GUEST", "--user qa2"])
    func aNewTesterGoesBehindAnException(users: String) throws {
        try self.commit()
        try self.admin.run("flag on pay --user ana")
        try self.admin.run("flag off pay \(users)")
        try self.commit(testers: "qa1, qa2, qa3")
        #expect(
            try self.served("qa2 --company bank --role GUEST", "qa3", "ana") == [false, true, true]
        )
    }

    @Test func theFilesDecideAnElementThatBothChanged() throws {
        try self.commit(rules: "'pro: plan in A'")
        try self.admin.run("flag update pay --add-rule os=ios --add-rule", "pro: plan in B")
        let answer = try self.commit(rules: "'pro: plan in C'")
        #expect(answer["warnings"].description.contains("changed one element in rules"))
        #expect(
            try self.served("u --plan B", "u --plan C", "u --attribute os=ios") == [
                false, true, true,
            ]
        )
    }

    @Test func aProposalThatReplacesAnotherHasBothCommits() throws {
        try self.commit()
        try self.admin.run("segment add beta u7")
        try self.commit(members: "u1, u2, u3", "--propose")
        try self.admin.run("segment remove beta u2")
        let id = try self.commit(members: "u1, u2, u3, u4", "--propose")["change_set"]
        try self.admin.addMember("ana").run("proposal approve \(id) --yes")
        #expect(try self.served("u2", "u3", "u4", "u7") == [false, true, true, true])
    }

    @Test(arguments: ["u1, u2", "u1, u2, u4"])
    func aRevertedScheduleRemovesNoIDOfOthers(members: String) throws {
        try self.commit()
        try self.commit(members: "u1, u2, u3", "--at 1h")
        try self.admin.run("segment add beta u7")
        try self.commit(members: members)
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("u3", "u4", "u7") == [false, members.hasSuffix("u4"), true])
    }

    @Test(arguments: [false, true]) func theNextCommitLeavesScheduledElements(
        isCancelled: Bool
    ) throws {
        try self.commit()
        let id = try self.commit(testers: "qa1, qa2", members: "u1, u3", "--at 1h")["change_set"]
        if isCancelled { try self.admin.run("schedule cancel \(id)") }
        let answer = try self.commit(testers: "qa1, qa2, qa3", members: "u1, u3, u4")
        #expect(!answer["warnings"].description.contains("overrule"))
        #expect(
            try self.served("qa2", "u2", "u3", "qa3", "u4") == [false, true, false, true, true]
        )
        self.admin.cluster.skip(.seconds(3_601))
        let expected = [!isCancelled, isCancelled, !isCancelled, true, true]
        #expect(try self.served("qa2", "u2", "u3", "qa3", "u4") == expected)
    }

    @Test func aRevertTakesOnlyItsElementsFromASchedule() throws {
        try self.commit()
        try self.commit(testers: "qa1, qa2, qa3", members: "u3, u4", "--at 1h")
        try self.commit(testers: "qa1, qa3", members: "u4")
        #expect(try self.served("qa3", "u4", "u1") == [false, false, true])
        self.admin.cluster.skip(.seconds(3_601))
        #expect(
            try self.served("qa2", "u3", "qa3", "u4", "u1") == [false, false, true, true, false]
        )
    }

    @Test(arguments: ["", ", {variation: 'on', attribute: company, values: [shop]}"])
    func aCommitEndsATargetThatAnExceptionHasMoved(rest: String) throws {
        try self.commit(more: ", {variation: 'on', attribute: company, values: [bank, shop]}")
        try self.admin.run("flag off pay --role GUEST")
        try self.commit(more: rest)
        let served = try self.served(
            "u --company bank",
            "u --company shop",
            "u --company shop --role GUEST"
        )
        #expect(served == [false, !rest.isEmpty, false])
    }

    @Test func theRevertOfARejectedCommitLeavesTheSameEditOfAPerson() throws {
        try self.commit()
        let id = try self.commit(members: "u2", "--propose")["change_set"]
        try self.admin.run("segment remove beta u1")
        try self.admin.run("proposal reject \(id) --reason late")
        try self.commit()
        #expect(try self.served("u1") == [false])
    }

    @Test func anOutdatedProposalOfAListIsSentAgain() throws {
        try self.commit(rules: "'a: plan in A', 'b: plan in B'")
        try self.commit(rules: "'a: plan in A'", "--propose")
        try self.admin.run("flag update pay --add-rule", "b: plan in B, C")
        #expect(try self.commit(rules: "'a: plan in A'", "--propose")["state"] == "proposed")
    }

    @Test func aRuleForTheUsersOfAnExceptionEndsNoOtherRule() throws {
        try self.commit()
        try self.admin.run("flag update pay --add-rule os=ios")
        try self.admin.run("flag off pay --role GUEST")
        try self.commit(rules: "'guests: role in GUEST', 'plan in A'")
        #expect(try self.served("u --attribute os=ios", "u --role GUEST") == [true, false])
    }

    @Test(arguments: [25, 100]) func aRolloutIsForEverybodyBesideAPilot(share: Int) throws {
        let commit = { (share: Int) in
            let file =
                "flags: [{key: pay, enabled: true, status: active, rollout_percentage: \(share)}]"
            return try self.git.command("apply -f - --source git", input: file).error
        }
        _ = try commit(0)
        try self.admin.run("flag on pay --plan A")
        _ = try commit(share)
        let users = (0..<20).map { "u\($0)" }
        #expect(try users.allSatisfy { try self.served("\($0) --plan A") == [true] })
        #expect(
            try Set(users.flatMap { try self.served($0) })
                == (share == 100 ? [true] : [true, false])
        )
    }

    @Test func aPlanThatTheFilesRemoveEndsAlsoIfOthersChoseAllPlans() throws {
        let commit = { (plans: String) in
            let file = "flags: [{key: pay, target_plans: [\(plans)]}]"
            try self.git.command("apply -f - --source git", input: file)
        }
        _ = try commit("A, B")
        try self.admin.updateFlag("pay", ["target_plans": []])
        _ = try commit("B")
        #expect(try self.admin.flag("pay")["target_plans"] == ["B"])
    }

    @discardableResult
    private func commit(plans: String, _ options: String = "--source git") throws -> JSON {
        let file = """
            ignore: [state]
            flags: [{key: pay, enabled: true, status: active, rollout_percentage: 50, target_plans: [\(plans)]}]
            """
        return try self.git.command("apply -f - \(options) -o json", input: file).json
    }

    @Test func theFilesEndAnAudienceThatIsAlsoAPilot() throws {
        try self.commit(plans: "A, B")
        try self.admin.run("flag on pay --plan B")
        try self.admin.run("undo --at 1h --yes")
        try self.commit(plans: "B")
        try self.commit(plans: "")
        let users = (0..<20).map { "u\($0)" }
        #expect(try users.allSatisfy { try self.served("\($0) --plan B") == [true] })
        #expect(try Set(users.flatMap { try self.served("\($0) --plan C") }) == [false, true])
    }

    @Test(arguments: ["A, B", ""]) func theFilesEditTheAudienceOfAnExperimentWithAPilot(
        plans: String
    ) throws {
        try self.commit(plans: "A")
        try self.admin.run("experiment start pay --goal conversion")
        try self.admin.run("flag on pay --role QA")
        try self.commit(plans: plans)
        let users = (0..<20).map { "u\($0)" }
        #expect(try users.contains { try self.served("\($0) --plan B") == [true] })
        #expect(try users.contains { try self.served("\($0) --plan C") == [true] } == plans.isEmpty)
        #expect(try users.allSatisfy { try self.served("\($0) --plan C --role QA") == [true] })
    }

    @Test func aScheduledEndOfAnAudienceBeforeGroupsDoesNotComeEarly() throws {
        try self.commit(plans: "")
        try self.admin.run("flag on pay 70% --plan A")
        try self.commit(plans: "A, B", "")
        try self.commit(plans: "", "--at 2d")
        #expect(try self.commit(plans: "", "")["state"] == "unchanged")
    }

    @Test(arguments: 1...3) func eachIDIsAsItsLastEditLeftIt(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let ids = (0..<8).map { "u\($0)" }
        var (file, expected): (Set<String>, Set<String>) = ([], [])
        try self.commit(members: "")
        for _ in 0..<25 {
            let id = try #require(ids.randomElement(using: &random))
            if Bool.random(using: &random) {
                file.formSymmetricDifference([id])
                expected = file.contains(id) ? expected.union([id]) : expected.subtracting([id])
                try self.commit(members: file.sorted().joined(separator: ", "))
            } else {
                try self.admin.run("segment \(expected.contains(id) ? "remove" : "add") beta \(id)")
                expected.formSymmetricDifference([id])
            }
            let included = try self.admin.run("segment get beta")["included"].array
            #expect(Set(included.map(\.string)) == expected)
        }
    }
}
