import ClusterTestKit
import Testing
import VirtualCluster

/// Changes that are harmless alone, and give users a flag together.
struct LaterGainTests {
    /// The flag `cart` at 100 %, which requires `pay`.
    private func team() throws -> ReleaseTeam {
        let team = try ReleaseTeam()
        try team.admin.createFlag(
            "cart",
            ["rollout_percentage": 100, "prerequisites": [["flag": "pay", "variations": ["on"]]]]
        )
        return team
    }

    @Test func theRemovalOfAnAuthorNamesTheLaterGain() throws {
        let team = try ReleaseTeam()
        try team.ana.run("flag disable pay --at 1h")
        try team.ben.run("flag rollout pay 100 --at 2h")
        #expect(try team.warnings("member remove ana").contains("this changes the result of"))
    }

    @Test func aScheduledSwitchSuggestsNoImmediateLaunch() throws {
        let admin = try Acme.start()
        for command in ["create pay", "on pay --plan A --at 1h"] {
            try admin.run("flag \(command)")
        }
        let warnings = try admin.run("flag on pay --at 2h")["warnings"].description
        #expect(warnings.contains("is already on") && !warnings.contains("--everybody"))
    }

    @Test(arguments: [
        (
            ["flag disable pay", "flag rollout pay 100 --at 2h"], "flag enable pay",
            "all users get flag pay"
        ),
        (
            ["flag rollout cart 0", "flag rollout pay 100 --at 1h"],
            "flag rollout cart 100 --at 2h", "earlier schedules: all users get flag cart"
        ),
        (
            ["flag rollout cart 0", "flag rollout cart 100 --at 2h"],
            "flag rollout pay 100 --at 1h", "all users get flag cart"
        ),
    ])
    func theLastChangeNamesTheResult(earlier: [String], last: String, result: String) throws {
        let team = try self.team()
        for command in earlier { try team.ana.run(command) }
        #expect(try team.warnings("\(last) --dry-run").contains(result))
        try team.ana.run("\(last) --propose")
        let id = try team.ben.run("proposal list")["proposals"].single()["id"]
        #expect(
            try team.ben.send("GET", "\(Acme.production)/proposals?effects_of=\(id)")["warnings"]
                .description.contains(result)
        )
    }

    @Test(
        arguments: ["", " --at 10m"],
        [
            "flag rollout cart 100 --at 2h", "release start cart --steps 50%:1h,100% --at 2h",
            "flag rollout cart 100",
        ]
    )
    func anEditNamesItsResultAfterTheReleaseOfAPrerequisite(time: String, edit: String) throws {
        let team = try self.team()
        try team.ana.run("flag rollout cart 0")
        try team.ana.run("release start pay --steps 20%:1h,100%\(time)")
        let answer = try team.ana.command(edit)
        #expect((answer.output + answer.error).contains("all users get flag cart"))
    }

    @Test(
        arguments: ["flag update cart --remove-prerequisite pay", "flag rollout pay 100"],
        [false, true]
    )
    func anEditNamesItsResultAfterTheFlagsOwnRelease(edit: String, isScheduled: Bool) throws {
        let team = try self.team()
        try team.ana.run("flag rollout cart 0")
        let commands = ["release start cart --steps 0%:1h,100%", edit]
        try team.ana.run(isScheduled ? "\(edit) --at 10m" : commands[0])
        let answer = try team.ana.command(commands[isScheduled ? 0 : 1])
        #expect((answer.output + answer.error).contains("all users get flag cart"))
    }

    @Test(arguments: [false, true])
    func aScheduleNamesItsGainsIfAnEarlierProposalIsNotApproved(isEnabledLast: Bool) throws {
        let team = try ReleaseTeam()
        if isEnabledLast { try team.ana.run("flag disable pay") }
        let id = try team.ana.run("flag pause pay --propose --at 1h")["id"]
        var warnings = try team.warnings("flag rollout pay 100 --at 2h")
        if isEnabledLast { warnings = try team.warnings("flag enable pay") }
        #expect(warnings.contains("without a timely approval of \(id), all users get flag pay"))
    }

    @Test func theChangeThatStopsAScheduleNamesTheGainsOfALaterOne() throws {
        let team = try ReleaseTeam()
        try team.admin.createFlag("other", ["rollout_percentage": 10])
        let file =
            "flags: [{key: pay, enabled: false, status: active}, {key: other, enabled: true, status: active, rollout_percentage: 20}]"
        try team.ana.command("apply -f - --at 1h", input: file)
        try team.ana.run("flag rollout pay 100 --at 2h")
        #expect(try team.warnings("flag rollout other 50").contains("all users get flag pay"))
    }

    @Test func theStepsOfOnePlanGetNoWarning() throws {
        let team = try self.team()
        for command in [
            "flag rollout pay 100 --at 3h", "flag rollout pay 25 --at 1h",
            "flag rollout pay 50 --at 2h",
        ] {
            #expect(try !team.warnings(command).contains("get flag"))
        }
    }

    @Test func aScheduledStopNamesTheRestoreThatEndsIt() throws {
        let team = try ReleaseTeam()
        let full = try team.ana.run("flag rollout pay 100")["revision"]
        try team.ana.run("flag rollout pay 20")
        let id = try team.ana.run("flag rollback pay --to \(full) --at 2h")["id"]
        #expect(
            try team.warnings("flag disable pay --at 1h").contains(
                "changes the result of change set \(id)"
            )
        )
    }

    @Test func aRollbackStopsTheScheduleThatWouldEscapeIt() throws {
        let team = try self.team()
        let id = try team.ana.run("flag update cart --remove-prerequisite pay --at 1h")["id"]
        #expect(
            try team.warnings("flag emergency-rollback pay --reason errors").contains(
                "this stops change set \(id)"
            )
        )
        _ = try team.rollout(afterHours: 2)
        #expect(try team.admin.flag("cart")["prerequisites"].single()["flag"] == "pay")
    }

    @Test func thePanelAsksAgainIfMoreUsersWouldGain() throws {
        let team = try ReleaseTeam()
        try team.admin.updateFlag(
            "pay",
            ["rollout_percentage": 100, "enabled": false, "target_regions": ["MX"]]
        )
        let id = try team.ana.run("flag enable pay --propose")["proposal"]
        let answer = try team.ben.visitor().act(
            "proposal-decide",
            ["proposal": "\(id)", "approve": "1"]
        ) {
            try team.admin.updateFlag("pay", ["target_regions": []])
        }
        #expect(answer.text.contains("Nothing was saved"))
        #expect(try team.admin.flag("pay")["enabled"] == false)
    }

    @Test func anEditNamesItsResultAfterTheExperiment() throws {
        let team = try ReleaseTeam()
        try team.admin.updateFlag("pay", ["rollout_percentage": 100, "target_companies": ["bank"]])
        try team.ana.run("experiment start pay --goal conversion --share 10")
        let effects = try team.admin.updateFlag("pay", ["target_companies": []])["effects"]
            .description
        #expect(
            effects.contains("all users get flag pay (before: some) at the stop of its experiment")
        )
    }
}
