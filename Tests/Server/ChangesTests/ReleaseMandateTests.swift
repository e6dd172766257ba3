import BanderaValues
import ClusterTestKit
import SizeTestKit
import Testing
import VirtualCluster

/// Each step of a release needs its author and its approvals.
struct ReleaseMandateTests {
    @Test func theApprovalOfABlockedStepPromisesNothing() throws {
        let team = try ReleaseTeam()
        try team.ana.run("release start pay --steps 20%:manual,100%")
        try team.admin.run("member remove ana")
        let answer = try team.ben.command("release approve pay")
        #expect(answer.error.contains("take it over") && !answer.output.contains("gain"))
    }

    @Test func aCompletedReleaseIsRetriedAfterARollback() throws {
        let team = try ReleaseTeam()
        try team.ana.run("release start pay --steps 20%:1h,100%")
        #expect(try team.rollout(afterHours: 2) == 100)
        try team.ana.run("flag emergency-rollback pay --reason errors")
        try team.ana.run("release retry pay")
        #expect(try team.rollout() == 20)
    }

    @Test func aReleaseWaitsForANewAuthor() throws {
        let team = try ReleaseTeam()
        try team.ana.run("release start pay --steps 20%:1h,100%")
        #expect(
            try team.warnings("member remove ana").contains(
                "this stops the next step of the release of pay"
            )
        )
        #expect(try team.rollout(afterHours: 2) == 20)
        #expect(
            try team.ben.run("alert list")["alerts"][0]["message"].string.contains(
                "when somebody resumes it"
            )
        )
        try team.ben.run("release resume pay")
        #expect(try team.rollout() == 100)
    }

    @Test func aReleaseOutlastsThePipelinesToken() throws {
        let team = try ReleaseTeam()
        let expiry = team.admin.cluster.now.advanced(by: 600_000).rfc3339
        let pipeline = try team.admin.createToken(
            "ci",
            role: "release_manager",
            ["expires_at": "\(expiry)"]
        )
        try pipeline.run("release start pay --steps 20%:1h,100%")
        #expect(try team.rollout(afterHours: 2) == 100)
    }

    @Test func aStepCountsItsApprovalsAgain() throws {
        let team = try ReleaseTeam()
        try team.ana.run("release start pay --steps 20%:1h:approvals=1,100%")
        try team.ben.run("release approve pay")
        #expect(try team.warnings("token revoke ben").contains("no longer valid"))
        #expect(try team.rollout(afterHours: 2) == 20)
        try team.eva.run("release approve pay")
        #expect(try team.rollout() == 100)
    }

    @Test func aManualStepWaitsForAnyPerson() throws {
        let team = try ReleaseTeam()
        try team.ana.run("release start pay --steps 20%:manual,50%:1h,100%")
        try team.admin.cluster.restart(1)
        #expect(try team.rollout(afterHours: 48) == 20)
        try team.ana.run("release approve pay")
        #expect(try team.rollout() == 50)
    }

    @Test func aRetryStartsWhereTheReleaseStarted() throws {
        let team = try ReleaseTeam()
        try team.admin.updateFlag("pay", ["target_regions": ["MX"]])
        try team.ana.run("release start pay --steps 20%:1h,50%:regions=CO:1d,100%")
        #expect(try team.ana.refusal("release retry pay").contains("no release to retry"))
        #expect(try team.rollout(afterHours: 2) == 50)
        try team.admin.requireApproval()
        try team.ana.run("flag emergency-rollback pay --reason errors")
        try team.ben.run("proposal approve \(team.ana.run("release retry pay --propose")["id"])")
        #expect(
            try team.admin.flag("pay").values(of: "status", "rollout_percentage", "target_regions")
                == ["active", 20, ["MX"]]
        )
        #expect(try team.rollout(afterHours: 2) == 50)
    }

    @Test(
        arguments: [
            "member remove ben", "token revoke ben",
            "environment put acme/production --approvals 2",
        ],
        TestSize.sample(["", " --turn-on", " --at 10m"])
    )
    func aReleaseDoesNotOutliveItsApproval(command: String, option: String) throws {
        let team = try ReleaseTeam()
        try team.admin.requireApproval()
        try team.ana.run("release start pay --steps 20%:5h,100% --propose\(option)")
        try team.ben.run(
            "proposal approve \(team.ben.run("proposal list")["proposals"].single()["id"])"
        )
        #expect(try team.rollout(afterHours: 1) == 20)
        try team.admin.cluster.restart(1)
        #expect(try team.warnings(command).contains("this stops the next step"))
        #expect(try team.rollout(afterHours: 6) == 20)
        #expect(try team.ana.refusal("release resume pay").contains("somebody else must resume it"))
        try team.eva.run("release resume pay")
        #expect(try team.rollout() == 100)
    }

    @Test func aNewRuleAppliesToARunningRelease() throws {
        let team = try ReleaseTeam()
        try team.ana.run("release start pay --steps 20%:1h,100%")
        #expect(
            try team.warnings("environment put acme/production --approvals 2").contains("0 of 2")
        )
        try team.ben.run("release resume pay")
        #expect(try team.ben.refusal("release resume pay").contains("approved the release of pay"))
        #expect(try team.rollout(afterHours: 2) == 20)
        try team.eva.run("release resume pay")
        #expect(try team.rollout() == 100)
    }

    @Test func aRestoreNamesTheReleaseThatItEnds() throws {
        let team = try ReleaseTeam()
        let revision = try team.admin.flag("pay")["revision"]
        try team.ana.run("release start pay --steps 20%:1h,100%")
        #expect(
            try team.warnings("flag rollback pay --to \(revision) --dry-run").contains(
                "also ends release"
            )
        )
    }

    @Test func theUndoOfAStartNamesTheStepsThatStay() throws {
        let team = try ReleaseTeam()
        let id = try team.ana.run("release start pay --steps 10%:1h,100%")["revision"]
        #expect(try team.rollout(afterHours: 2) == 100)
        let advice = try #require(
            team.ana.refusal("undo \(id)").firstMatch(of: /back to revision (\d+)/)
        )
        try team.ana.run("flag rollback pay --to \(advice.1)")
        #expect(try team.rollout() == 10)
    }

    @Test(
        arguments: ["--plan PRO", "--if tier=gold"],
        ["--user qa --only", "5% --region MX", "5% --plan FREE", "5% --if tier=tin"]
    )
    func aRetryHasTheLimitsOfItsRelease(group: String, test: String) throws {
        let team = try ReleaseTeam()
        for command in [
            "flag on pay 10% \(group) --only", "release start pay --steps 50%:manual,100%",
            "flag emergency-rollback pay --reason errors", "flag on pay \(test) --after-rollback",
            "release retry pay", "release skip pay",
        ] { try team.ana.run(command) }
        let users = [
            "--plan PRO --attribute tier=gold", "--user-region MX --plan FREE --attribute tier=tin",
        ]
        let served = try users.map {
            try team.admin.run("evaluate pay --user u \($0)")["value"] == true
        }
        #expect(served == [true, false])
    }

    @Test(arguments: ["--role ADMIN --company bank", "5% --if tier=tin"])
    func aTestOfTheFixDoesNotNarrowARetry(test: String) throws {
        let team = try ReleaseTeam()
        for command in [
            "release start pay --steps 50%:manual,100%",
            "flag emergency-rollback pay --reason errors", "flag on pay \(test) --after-rollback",
            "flag off pay", "release retry pay", "release skip pay",
        ] { try team.ana.run(command) }
        #expect(try team.admin.run("evaluate pay --user u")["value"] == true)
    }

    @Test(arguments: [
        (["--user qa"], [false, false]), (["0.001% --region MX --only"], [false, false]),
        (["", "99.999% --plan PRO"], [true, true]), (["", "0% --region AR"], [false, false]),
    ])
    func aRetryTakesTheOtherGroupsAsTheyAreNow(tests: [String], expected: [Bool]) throws {
        let team = try ReleaseTeam()
        for command in [
            "flag on pay 0.001% --region MX --only", "flag on pay 99.999% --region AR",
            "release start pay --steps 0.002%:manual,100%",
            "flag emergency-rollback pay --reason x",
        ] { try team.ana.run(command) }
        for test in tests { try team.ana.run("flag on pay \(test) --after-rollback") }
        try team.ana.run("release retry pay")
        let served = try ["--user-region AR", "--plan PRO"].map {
            try team.admin.run("evaluate pay --user u \($0)")["value"] == true
        }
        #expect(served == expected)
    }

    @Test func aNewReleaseAfterARollbackNamesTheWayBack() throws {
        let team = try ReleaseTeam()
        try team.ana.run("flag emergency-rollback pay --reason x")
        #expect(
            try team.ana.outcome("release start pay --steps 50%:manual,100%").error.contains(
                "flag reopen pay"
            )
        )
    }

    @Test func aRetryKeepsAnAudienceThatNoStepSets() throws {
        let team = try ReleaseTeam()
        for command in [
            "release start pay --steps 50%:manual,100%",
            "flag emergency-rollback pay --reason errors", "flag update pay --target-plans PRO",
            "release retry pay",
        ] { try team.ana.run(command) }
        #expect(
            try team.admin.flag("pay").values(of: "rollout_percentage", "target_plans") == [
                50, ["PRO"],
            ]
        )
    }
}
