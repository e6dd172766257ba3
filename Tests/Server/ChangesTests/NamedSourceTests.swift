import ClusterTestKit
import Testing
import VirtualCluster

struct NamedSourceTests {
    private let admin: User
    private let first: Repository

    init() throws {
        self.admin = try Acme.start()
        self.first = Repository(user: try self.admin.pipeline("release"), options: "--source git")
        try self.first.run()
    }

    @Test func onlyEditsInGitAreWritten() throws {
        var git = self.first
        try self.admin.run("flag override set sale off --for company=bigbank")
        try self.admin.updateFlag("sale", ["target_plans": ["PRO"]])
        try self.admin.createFlag("manual")
        try self.admin.run("flag archive other")
        try self.admin.cluster.restart(1)
        let answer = try git.merge(
            "sale",
            ["target_plans": ["STAFF"], "description": "new"],
            "--prune"
        )
        #expect(try answer["applied"].single()["differences"].each("path") == ["description"])
        #expect(answer["drift"].each("subject") == ["manual", "other", "sale"])
        #expect(answer["drift"][2]["fields"] == ["overrides/company/bigbank", "target_plans"])
        let both = try git.merge("sale", ["target_plans": ["FREE"]])
        #expect(both["warnings"].description.contains("have changed target_plans of flag sale"))
        #expect(try self.admin.flag("sale")["target_plans"] == ["FREE"])
    }

    @Test func filesWithoutChangesAreRecorded() throws {
        var git = self.first
        try self.admin.updateFlag("other", ["description": "panel"])
        #expect(try git.merge("other", ["description": "panel"])["state"] == "unchanged")
        #expect(try git.merge("other", [:], "--dry-run")["applied"].array.count == 1)
        #expect(try git.run().json["state"] == "applied")
    }

    @Test(arguments: ["apply", "diff"]) func invalidFilesFailAsWithoutASource(
        command: String
    ) throws {
        let file = "flags: [{key: a, enabled: 3}]"
        let plain = try self.admin.outcome("\(command) -f -", input: file)
        let named = try self.admin.outcome("\(command) -f - --source git", input: file)
        #expect(named.status == 2 && named.error == plain.error)
    }

    @Test func keptVariationsDoNotSwapOnAndOff() throws {
        let reversed = JSON(Array(Repository.host("good")["variations"].array.reversed()))
        try self.admin.updateFlag(
            "host",
            ["variations": reversed, "on_variation": "a", "off_variation": "b"]
        )
        #expect(try self.first.run().json["state"] == "unchanged")
    }

    @Test func anIgnoredEditIsReported() throws {
        var git = self.first
        git.flags["other"] = ["enabled": false]
        let comment = try git.run("diff --markdown").output
        #expect(
            comment.contains("the edit of enabled of flag other")
                && !comment.contains("no differences")
        )
        #expect(try git.run().json["drift"].each("cause") == ["ignored"])
    }

    @Test func aProposalThatWasTakenOverIsNotSentAgain() throws {
        var git = Repository(user: try self.admin.addMember("luis"), options: "--source git")
        let old = try git.merge("other", ["description": "git"], "--propose")["change_set"]
        let new = try self.admin.addMember("ana").run("proposal take-over \(old)")["id"]
        #expect(try git.merge("other", ["description": "git"], "--propose")["change_set"] == new)
        try self.admin.addMember("ben").run("proposal approve \(new)")
        try self.admin.updateFlag("other", ["description": "panel"])
        #expect(try git.run().json["state"] == "unchanged")
    }

    @Test func anEditDoesNotLaunchAColleaguesSchedule() throws {
        var git = self.first
        try self.admin.send("PATCH", "\(Acme.flags)/sale?at=2d", ["target_plans": ["FREE"]])
        #expect(
            try git.merge("sale", ["target_plans": ["FREE"]])["drift"].each("cause") == [
                "scheduled"
            ]
        )
        #expect(try self.admin.flag("sale")["target_plans"] == ["STAFF"])
    }

    @Test func aProposalReplacesTheOpenOne() throws {
        var git = Repository(user: try self.admin.addMember("luis"), options: "--source git")
        let reviewer = try self.admin.addMember("ana")
        let old = try git.merge("host", Repository.host("new"), "--propose")["change_set"]
        #expect(try git.run("apply --propose").json["change_set"] == old)
        let new = try git.merge("other", ["description": "two"], "--propose")
        #expect(new["applied"].each("subject") == ["host", "other"])
        #expect(try self.admin.changeSet(old)["change_set"]["state"] == "cancelled")
        try reviewer.run("proposal reject \(new["change_set"]) --reason no")
        let last = try git.merge("other", [:], "--propose")
        #expect(last["applied"].each("subject") == ["host"])
        try reviewer.run("proposal approve \(last["change_set"])")
        try self.admin.updateFlag("host", Repository.host("manual"))
        #expect(try git.run("apply --propose").json["state"] == "unchanged")
    }

    @Test func aRevertWithdrawsTheProposal() throws {
        var git = self.first
        let id = try git.merge("host", Repository.host("new"), "--propose")["change_set"]
        let answer = try git.merge("host", Repository.host("good"), "--propose")
        #expect(answer["state"] == "unchanged")
        #expect(answer["warnings"].description.contains("withdraw proposal \(id)"))
        #expect(try self.admin.changeSet(id)["change_set"]["state"] == "cancelled")
    }

    @Test func driftNamesAnEmergencyRollback() throws {
        let file = "flags: [{key: k, enabled: true, status: active, rollout_percentage: 10}]"
        let apply = "apply -f - --source git"
        try self.admin.command(apply, input: file)
        try self.admin.run("flag emergency-rollback k --reason outage")
        #expect(try self.admin.command(apply, input: file).error.contains("flag was rolled back"))
        try self.admin.run("flag reopen k")
        try self.admin.command("\(apply) --overwrite", input: file)
        #expect(try self.admin.flag("k")["status"] == "active")
    }

    @Test func gitCanProposeAnUndoneValueAgain() throws {
        var git = self.first
        try self.admin.run("undo \(try git.merge("host", Repository.host("new"))["change_set"])")
        try git.merge("host", Repository.host("good"))
        let answer = try git.merge("host", Repository.host("new"), "--propose")
        #expect(answer["state"] == "proposed")
        #expect(try git.run("apply --propose").json["change_set"] == answer["change_set"])
    }

    @Test func aCancelledScheduleStaysCancelled() throws {
        var git = self.first
        git.flags["new"] = [:]
        try self.admin.run(
            "schedule cancel \(try git.merge("sale", [:], "--at 30d")["change_set"])"
        )
        #expect(
            try git.merge("other", ["description": "two"])["applied"].each("subject") == ["other"]
        )
    }

    @Test func recordsEndWithTheirEnvironment() throws {
        try self.admin.run("environment remove acme/production --confirm acme/production")
        try self.admin.send("PUT", Acme.production, [:])
        #expect(
            try Repository(user: self.admin, options: "--source git").run().json["applied"].array
                .count == 3
        )
    }

    @Test func theLargestListOfOverridesIsRecorded() throws {
        var git = Repository(user: self.admin, options: "--source git")
        for (start, options) in [(0, ""), (1_000, "--propose")] {
            let overrides: [JSON] = (start..<start + 1_000).map {
                ["level": "user", "subject": "u\($0)", "variation": "off"]
            }
            let answer = try git.merge("other", ["overrides": JSON(overrides)], options)
            #expect(answer["applied"].array.count == 1 && answer["drift"].array.isEmpty)
            #expect(!answer["warnings"].description.contains("was not updated"))
        }
    }

    @Test func aSourceNeedsAValidNameAndThePermissionToRelease() throws {
        let path = "\(Acme.production)/apply?source_name="
        for name in ["a+b", String(repeating: "a", count: 101), "git&from=flagd"] {
            #expect(
                try self.admin.request("POST", path + name, self.first.file).problem(400).contains(
                    "source"
                )
            )
        }
        try Repository(user: self.admin, options: "--source a+b").run(status: 2)
        let developer = try self.admin.pipeline("prepare")
        #expect(try developer.request("POST", path + "git", self.first.file).status == 403)
        #expect(
            try developer.send("POST", path + "git&compare", self.first.file)["state"]
                == "unchanged"
        )
    }
}
