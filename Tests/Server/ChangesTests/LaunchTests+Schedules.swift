import ClusterTestKit
import Testing
import VirtualCluster

/// A step that waits reaches the users that its answer named, or is stopped.
extension LaunchTests {
    @Test(
        arguments: ["flag on pay 100%", "flag rollout pay 100"],
        ["flag off pay --plan A", "schedule cancel #", "schedule move # --at 3h"]
    )
    func aRampStopsWithTheStepThatNamesItsGroup(second: String, incident: String) throws {
        try self.run("flag on pay --user pilot")
        let first = try self.admin.run("flag on pay 10% --plan A --at 1h")["id"]
        let later = try self.admin.run("\(second) --at 2h")["id"]
        let answer = try self.admin.command(incident.replacing("#", with: "\(first)"))
        #expect(answer.error.contains("this stops change set \(later)"))
        self.admin.cluster.skip(.seconds(2 * 3_601))
        #expect(try self.served("--plan B") == [false])
    }

    @Test(arguments: ["move # --at now", "move # --at 30m", "move # --at 90m", "take-over #"])
    func anAccessStillEndsAfterItsStartWasMoved(command: String) throws {
        let start = try self.admin.run("flag on pay --user u --at 1h")["id"]
        try self.run("flag off pay --user u --at 2h")
        let answer = try self.admin.addMember("eva")
            .command("schedule \(command.replacing("#", with: "\(start)"))")
        #expect(!answer.error.contains("this stops"), "\(answer.error)")
        for (minutes, isOn) in [(100, true), (30, false)] {
            self.admin.cluster.skip(.seconds(minutes * 60))
            #expect(try self.served("") == [isOn])
        }
    }

    @Test func aScheduleKeepsTheEditOfOneThatIsMovedAheadOfIt() throws {
        let moved = try self.admin.run("flag on pay --company bank --at 3h")["id"]
        try self.run("flag on pay --company shop --at 2h", "schedule move \(moved) --at 1h")
        self.admin.cluster.skip(.seconds(2 * 3_601))
        #expect(try self.served("--company bank") == [true])
    }

    @Test func aReleaseNamesTheProposalThatItsSecondStepStops() throws {
        try self.run("flag on pay", "flag on pay --plan A")
        let id = try self.admin.run("\(Self.promote) --propose")["id"]
        let answer = try self.admin.command("release start pay --steps 5%,50%:manual,100%")
        #expect(answer.error.contains("this outdates proposal \(id)"))
    }

    @Test func aScheduleThatFailsInTurnIsNotSaidToRun() throws {
        try self.run("flag on pay 10% --plan A --at 1h")
        let later = try self.admin.run("flag on pay --role QA --at 2h")["id"]
        let warnings = try self.admin.command("flag on pay 50% --plan A").error
        #expect(warnings.contains("this stops change set \(later)") && !warnings.contains("still"))
    }

    @Test(arguments: ["--everybody", "0.002% --everybody"])
    func aLaunchOutlastsAHigherShareOfItsPilot(launch: String) throws {
        try self.run("flag on pay 0.001% --plan A", "flag on pay \(launch) --at 1h")
        #expect(try !self.admin.command("flag on pay 99.999% --plan A").error.contains("stops"))
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("--plan A", "--plan B") == [true, launch == "--everybody"])
    }

    @Test func aProposedShareIsNotForUsersWhoCameLater() throws {
        let (ana, eva) = (try self.admin.addMember("ana"), try self.admin.addMember("eva"))
        try self.run("flag on pay 10% --plan A")
        let id = try ana.run("flag rollout pay 100 --propose")["revision"]
        #expect(try self.admin.command("flag on pay 10% --everybody").error.contains("\(id)"))
        #expect(try eva.refusal("proposal approve \(id) --yes").contains("changed"))
    }

    @Test(arguments: ["", "--company a"], ["", "--propose"])
    func aRepeatedStopNamesTheProposalThatEndsIt(group: String, option: String) throws {
        try self.run("flag on pay --everybody", "flag off pay \(group)")
        let id = try self.admin.run("flag on pay \(group) --propose")["id"]
        let warnings = try self.admin.command("flag off pay \(group) \(option)").error
        #expect(warnings.contains("outdates proposal \(id)"))
    }

    @Test func aRepeatedStopNamesASingleProposal() throws {
        try self.run("flag on pay --everybody", "flag off pay")
        let id = try self.admin.run("flag enable pay --propose")["revision"]
        let warnings = try self.admin.command("flag off pay").error
        #expect(warnings.contains("bandera proposal reject \(id)"), "\(warnings)")
    }

    @Test func aWiderStopNamesThePartThatAnEarlierOneHas() throws {
        try self.run("flag on pay --everybody", "flag off pay --company a")
        let warnings = try self.admin.command("flag off pay --company a,b").error
        #expect(warnings.contains("flag pay was off already for company a"))
    }

    @Test(arguments: ["--at 1h", "--propose"])
    func aWiderStopOverrulesTheChangeThatEndsAPartOfIt(later: String) throws {
        try self.run("flag on pay --everybody", "flag off pay --company a")
        let id = try self.admin.run("flag on pay --company a \(later)")["id"]
        let warnings = try self.admin.command("flag off pay --company a,b").error
        #expect(
            ["this stops change set \(id)", "this outdates proposal \(id)"].contains {
                warnings.contains($0)
            }
        )
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("--company a") == [false])
    }

    @Test func aRampOutlastsAStepThatOnlyRaisesIt() throws {
        try self.run("flag on pay 10% --plan A")
        let first = try self.admin.run("flag on pay 50% --at 1h")["id"]
        try self.run("flag on pay 100% --at 2h", "schedule cancel \(first)")
        self.admin.cluster.skip(.seconds(2 * 3_601))
        #expect(try self.served("--plan A", "--plan B") == [true, false])
    }

    @Test(
        arguments: ["flag on pay --everybody", "release start pay --steps 10%:1m,100%"],
        [false, true]
    )
    func aGroupOfStagingLimitsNoLaunchForEverybody(launch: String, isScheduled: Bool) throws {
        try self.run(
            "flag on pay --company bank -e staging",
            Self.promote,
            "flag on pay",
            "flag on pay --plan A -e staging"
        )
        if isScheduled { try self.run("\(Self.promote) --at 2h") }
        try self.run(launch)
        self.admin.cluster.skip(.seconds(3_600))
        if !isScheduled { try self.run("flag on pay --plan C -e staging", Self.promote) }
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("--plan B") == [true])
    }

    @Test(arguments: ["--plan A", "--everybody"])
    func thePromotionOfAShareAsksForAPercentage(group: String) throws {
        try self.run("flag on pay 25% \(group) -e staging")
        #expect(try self.admin.command(Self.promote).error.contains("name a percentage"))
    }

    @Test func theStopOfAPlanStopsTheLaunchForItsCompanyAndNamesOthers() throws {
        try self.run("plan put A", "company put globex --plan A", "flag on pay 20% --plan A")
        let company = try self.admin.run("flag on pay --company globex --at 1h")["id"]
        #expect(
            try self.admin.command("flag off pay --plan A").error.contains(
                "stops change set \(company)"
            )
        )
        let user = try self.admin.run("flag on pay --user ana --at 1h")["id"]
        #expect(
            try self.admin.command("flag off pay --role GUEST").error.contains(
                "against change set \(user)"
            )
        )
    }

    @Test func noUndoPutsACompanyBehindTheStopOfItsPlan() throws {
        try self.run(
            "plan put A",
            "company put globex --plan A",
            "flag on pay --user ana",
            "flag on pay --company globex"
        )
        let id = try self.admin.run("flag off pay --company globex")["id"]
        try self.run("flag off pay --plan A")
        #expect(try self.admin.refusal("undo \(id) --yes").contains("nothing was"))
    }

    @Test func aCompanysShareBelowThatOfItsPlanSaysSo() throws {
        try self.run(
            "plan put A",
            "company put globex --plan A",
            "flag on pay --plan A",
            "flag off pay --company globex"
        )
        #expect(try self.admin.refusal("flag on pay 30% --company globex").contains("plan in A"))
        try self.run("flag remove-exception pay --company globex")
        #expect(
            try self.admin.command("flag on pay 30% --company globex").error.contains(
                "more than 30 %"
            )
        )
    }
}
