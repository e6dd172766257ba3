import ClusterTestKit
import SizeTestKit
import Testing
import VirtualCluster

/// The last files of a named source win over its schedules.
struct SourceScheduleTests {
    private let admin: User
    private let first: Repository

    init() throws {
        self.admin = try Acme.start()
        self.first = Repository(user: try self.admin.addMember("luis"), options: "--source git")
        try self.first.run()
    }

    private func wait(days: Int = 2) {
        self.admin.cluster.skip(.seconds(days * 86_400))
        self.admin.cluster.advance(by: .seconds(10))
    }

    private func state(_ id: JSON) throws -> JSON {
        try self.admin.changeSet(id)["change_set"]["state"]
    }

    @Test func twoSchedulesOfOneTimeAreAmendedInTheirOrder() throws {
        let commit = { (user: User, options: String, tag: String, text: String, share: Int) in
            let file = """
                flags:
                  - {key: a, tags: [\(tag)]}
                  - {key: b, description: \(text), rollout_percentage: \(share)}
                """
            return try user.command("apply -f - --source two \(options) -o json", input: file).json
        }
        _ = try commit(self.admin, "", "old", "old", 1)
        let time = try commit(self.first.user, "--propose --at 1d", "x", "new", 1)["at"].string
        _ = try commit(self.admin, "--propose --at \(time)", "y", "new", 2)
        let warnings = try commit(self.admin, "", "old", "new", 2)["warnings"].description
        #expect(warnings.contains("replaces") && !warnings.contains("this stops"), "\(warnings)")
    }

    @Test(arguments: [("", false), ("--propose", false), ("--propose --at 1d", true)])
    func filesThatMissedTheirApprovalReturnOnlyForATime(options: String, isSent: Bool) throws {
        var git = self.first
        try git.merge("other", ["description": "new"], "--propose --at 1d")
        self.wait()
        #expect(try (git.run("apply \(options)").json["state"] == "proposed") == isSent)
    }

    @Test(arguments: [("new", true), ("", true), ("newer", false)])
    func filesForATimeReplaceTheProposalThatTheyRepeatOrRevert(text: String, ends: Bool) throws {
        var git = self.first
        let id = try git.merge("other", ["description": "new"], "--propose")["change_set"]
        git.flags["other"] = text.isEmpty ? [:] : ["description": "\(text)"]
        let answer = try git.run("apply --propose --at 1d").json
        #expect(try self.state(id) == (ends ? "cancelled" : "proposed"))
        #expect(answer["state"] == (text.isEmpty ? "unchanged" : "proposed"))
    }

    @Test func aCommitLeavesItsAudienceToTheScheduleThatHasIt() throws {
        var git = self.first
        try git.merge("sale", ["target_plans": ["A", "B"]])
        try git.merge("sale", ["target_plans": ["A"]], "--at 1h")
        try git.merge("sale", ["target_plans": []], "--at 3h")
        try git.merge("sale", ["target_plans": ["A"]])
        self.wait()
        #expect(try git.user.flag("sale")["target_plans"] == ["A"])
    }

    @Test func aRevertCancelsTheSchedule() throws {
        var git = self.first
        let id = try git.merge("other", ["description": "new"], "--at 2d")["change_set"]
        git.flags["other"] = [:]
        for command in ["diff", "apply --dry-run", "apply"] {
            #expect(try self.state(id) == "scheduled")
            let warnings = try git.run(command).error
            #expect(warnings.contains("overrule change set \(id)") && !warnings.contains("waits"))
        }
        #expect(try self.state(id) == "cancelled")
    }

    @Test(arguments: TestSize.sample(["STAFF", "PRO"]), ["", "--at 1d", "--at 2d"])
    func theOtherChangesKeepTheirTime(plan: String, options: String) throws {
        var git = self.first
        git.flags["new"] = [:]
        try git.merge("sale", ["target_plans": ["FREE"], "description": "new"], "--at 2d")
        git.flags["sale"] = ["target_plans": ["\(plan)"], "description": "new"]
        #expect(try !git.run("apply \(options)").error.contains("stops"))
        #expect(try git.run().json["state"] == "unchanged")
        self.wait(days: 1)
        #expect(try self.admin.flag("sale")["description"] != "new")
        self.wait(days: 1)
        #expect(try self.admin.flag("sale")["target_plans"] == ["\(plan)"])
        #expect(try git.run("diff").json["drift"].array.isEmpty)
    }

    @Test func anEditFollowsAFlagThatAScheduleBringsBack() throws {
        var git = self.first
        git.options += " --overwrite"
        try self.admin.run("flag archive sale --at 2d")
        try git.merge("sale", ["target_plans": ["FREE"]], "--at 2d")
        git.options = self.first.options
        try git.merge("sale", ["target_plans": ["PRO"]])
        self.wait()
        #expect(try self.admin.flag("sale")["target_plans"] == ["PRO"])
    }

    @Test func theRevertOfAnEditThatAnotherScheduleMakesWritesNothing() throws {
        var git = self.first
        try self.admin.send("PATCH", "\(Acme.flags)/sale?at=3h", ["target_plans": ["PRO"]])
        try git.merge("sale", ["target_plans": ["PRO"]], "--at 3h")
        try self.admin.updateFlag("sale", ["target_plans": ["FREE"]])
        let answer = try git.merge("sale", ["target_plans": ["STAFF"]])
        #expect(answer["drift"].description.contains("target_plans"))
        #expect(try self.admin.flag("sale")["target_plans"] == ["FREE"])
    }

    @Test func aLaterRevertIsASecondStep() throws {
        var git = self.first
        try git.merge("sale", ["target_plans": ["FREE"]], "--at 2d")
        try git.merge("sale", ["target_plans": ["STAFF"]], "--at 4d")
        try git.merge("sale", ["target_plans": ["STAFF"], "description": "new"])
        for plan: JSON in ["FREE", "STAFF"] {
            self.wait()
            #expect(try self.admin.flag("sale")["target_plans"] == [plan])
        }
    }

    @Test func scheduledCreationsAndRemovalsFollowTheFiles() throws {
        var git = self.first
        git.flags["new"] = ["description": "one", "status": "paused"]
        git.flags["dropped"] = [:]
        try git.merge("other", nil, "--prune --at 2d")
        git.flags["other"] = [:]
        git.flags["dropped"] = nil
        for text: JSON in ["two", "one"] {
            let overrides: JSON = [["level": "user", "subject": text, "variation": "off"]]
            let flag: JSON = ["description": text, "status": "paused", "overrides": overrides]
            #expect(try git.merge("new", flag, "--prune")["state"] == "unchanged")
        }
        self.wait()
        #expect(
            try self.admin.flag("new").values(of: "description", "status") == ["one", "paused"]
        )
        #expect(try git.run("diff --prune").json["drift"].array.isEmpty)
    }

    @Test func wholeObjectsKeepTheirOtherFields() throws {
        var git = Repository(user: self.admin, options: "--source git")
        let versions: [(JSON, JSON, String)] = [
            ("a", "a", ""), ("b", "b", "--at 2d"), ("a", "b", ""),
        ]
        for (name, other, options) in versions {
            git.more = [
                "segments": [["key": "s", "name": name, "included": [other]]],
                "companies": [["id": "c", "name": name, "region": other]],
                "plans": [["id": "p", "name": name]],
            ]
            try git.run("apply \(options)")
        }
        #expect(try git.run().json["drift"].each("cause") == ["scheduled", "scheduled"])
        self.wait()
        #expect(try git.run("diff").json["drift"].array.isEmpty)
    }

    @Test func theRestOfAnApprovedScheduleIsReviewedAgain() throws {
        var git = self.first
        git.flags["host"] = Repository.host("new")
        let old = try git.merge("other", ["description": "new"], "--at 2d --propose")["change_set"]
        try self.admin.addMember("ana").run("proposal approve \(old)")
        let warnings = try git.merge("other", [:], "--propose")["warnings"].description
        #expect(warnings.contains("new approvals"))
        let new = try git.run("apply --at 2d --propose").json["change_set"]
        #expect(warnings.contains("change set \(new) replaces change set \(old)"))
        #expect(try [self.state(old), self.state(new)] == ["cancelled", "proposed"])
    }

    @Test func aRestThatCannotRunIsNamed() throws {
        var git = self.first
        git.flags["new"] = [:]
        let needs: JSON = ["prerequisites": [["flag": "new", "variations": ["on"]]]]
        let id = try git.merge("other", needs, "--at 2d")["change_set"]
        let warnings = try git.merge("new", nil, "--prune")["warnings"].description
        #expect(warnings.contains("remaining changes (other) cannot be scheduled"))
        #expect(try self.state(id) == "cancelled")
    }

    @Test func refusedFilesLeaveTheSchedule() throws {
        var git = self.first
        let id = try git.merge("other", ["description": "new"], "--at 2d")["change_set"]
        git.flags["other"] = ["prerequisites": [["flag": "ghost", "variations": ["on"]]]]
        try git.run(status: 1)
        #expect(try self.state(id) == "scheduled")
    }

    @Test func aListThatWasRevertedInAProposalCanBeEmptied() throws {
        let commit = { (tags: String, variation: String, options: String) in
            let file = """
                flags: [{key: a, tags: [\(tags)], description: d\(options.count), variations: [{name: 'on', value: \(variation)}, {name: 'off', value: old}]}]
                """
            try self.admin.command("apply -f - --source ci \(options)", input: file)
        }
        _ = try commit("x, y", "new", "")
        _ = try commit("x", "newer", "--at 1h")
        _ = try commit("x, y", "newer", "--propose")
        _ = try commit("", "newer", "")
        #expect(try self.admin.flag("a")["tags"].array.isEmpty)
    }
}
