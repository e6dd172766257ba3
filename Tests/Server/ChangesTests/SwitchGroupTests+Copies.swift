import ClusterTestKit
import Testing
import VirtualCluster

/// Promotions and clones.
extension SwitchGroupTests {
    @Test func aCopyTakesTheGroupsWithoutTheirShares() throws {
        try self.admin.send("PUT", Acme.staging, [:])
        try self.admin.run("flag rollout dark 100")
        try self.admin.run("flag clone dark copy")
        try self.admin.run("flag promote dark --from production --to staging")
        for flag in ["copy", "dark -e staging"] {
            let gets = { (plan: String) in
                try self.admin.run("evaluate \(flag) --user u --plan \(plan)")["value"] == true
            }
            try self.admin.run("flag on \(flag) --rollout 0.001")
            #expect(try !gets("A"))
            try self.admin.run("flag on \(flag) --rollout 100")
            #expect(try gets("A") && !gets("B"))
        }
    }

    @Test(arguments: ["flag on dark --plan A --only", "flag on dark --plan A"])
    func aPromotedPilotLeavesTheSharesWithTheirGroups(command: String) throws {
        try self.admin.run(command)
        try self.admin.run("flag rollout dark 100")
        try self.admin.send("PUT", Acme.staging, [:])
        try self.admin.run("flag create dark --target on=ana -e staging")
        try self.admin.run("flag promote dark --from staging --to production")
        #expect(try self.served().contains(true) && !self.served()[2])
    }

    @Test func aPromotionKeepsTheWholeGroupsOfItsTarget() throws {
        try self.admin.run("flag on dark --if country=DE")
        try self.admin.send("PUT", Acme.staging, [:])
        try self.admin.run("flag create dark --rule os=ios -e staging")
        try self.admin.run("flag promote dark --from staging --to production")
        #expect(try self.served() == [false, false, true])
    }

    @Test(arguments: ["--user u", "--company bank", "--plan B"])
    func aPromotionKeepsTheExceptionsOfItsTarget(who: String) throws {
        let gets = {
            try self.admin.run("evaluate dark --user u --company bank --plan B")["value"] == true
        }
        try self.admin.run("flag on dark --everybody")
        try self.admin.run("flag off dark \(who)")
        try self.admin.send("PUT", Acme.staging, [:])
        try self.admin.run("flag create dark --on --target on=ana -e staging")
        let promote = "flag promote dark --from staging --to production"
        #expect(try self.admin.command(promote).error.contains("stays off"))
        #expect(try !gets())
        #expect(try self.admin.run(promote)["state"] == "unchanged")
        try self.admin.run("\(promote) --include targets,rules")
        #expect(try gets())
    }

    @Test(arguments: [
        ("on dark --company bank", "--role GUEST", ""),
        ("override set dark on --for plan=B", "--company bank", "--include overrides"),
    ])
    func aRepeatedPromotionLeavesAnExceptionOff(staging: String, who: String, option: String) throws
    {
        try self.admin.send("PUT", Acme.staging, [:])
        try self.admin.run("flag create dark -e staging")
        try self.admin.run("flag \(staging) -e staging")
        let promote = "flag promote dark --from staging --to production \(option)"
        let gets = { (user: String) in
            try self.admin.run("evaluate dark --user u --plan B \(user)")["value"] == true
        }
        try self.admin.run(promote)
        try self.admin.run("flag off dark \(who)")
        try self.admin.run(promote)
        #expect(
            try !gets("--company bank --role GUEST") && gets(option.isEmpty ? "--company bank" : "")
        )
        #expect(try self.admin.run(promote)["state"] == "unchanged")
    }

    @Test(arguments: [false, true])
    func aCopyKeepsAnExceptionBesideAnOverride(comesFirst: Bool) throws {
        let commands = ["off dark --company bank", "override set dark on --for plan=B"]
        for command in comesFirst ? commands : commands.reversed() {
            try self.admin.run("flag \(command)")
        }
        try self.admin.run("flag clone dark copy")
        try self.admin.run("flag on copy")
        try self.admin.run("flag on copy --everybody")
        #expect(try self.admin.run("evaluate copy --user u --company bank")["value"] == false)
    }

    @Test func aPromotionPutsItsListsBehindTheExceptionsOfTheTarget() throws {
        try self.admin.send("PUT", Acme.staging, [:])
        try self.admin.run("flag create dark -e staging")
        for command in [
            "off dark --company bank -e staging", "on dark --company shop -e staging",
            "override set dark on --for plan=B", "off dark --role GUEST",
            "override set dark on --for plan=C",
            "off dark --plan D", "promote dark --from staging --to production",
        ] { try self.admin.run("flag \(command)") }
        let served = try ["B", "B --role GUEST", "C", "C --company bank", "D --company shop"].map {
            try self.admin.run("evaluate dark --user u --plan \($0)")["value"] == true
        }
        #expect(served == [true, false, true, false, false])
    }

    @Test(arguments: [
        ("--if country=MX", "0.001% --if country=MX"), ("1%", "--plan A"),
        ("5% --plan B", "--plan A"), ("--everybody", "--plan A"), ("--region MX", "--plan A"),
        ("--everybody", "25% --region AR"),
    ])
    func aPromotionRaisesNoShare(staging: String, production: String) throws {
        try self.admin.send("PUT", Acme.staging, [:])
        try self.admin.run("flag create dark -e staging")
        try self.admin.run("flag on dark \(staging) -e staging")
        try self.admin.run("flag on dark \(production) --only")
        let before = try self.served()
        try self.admin.run("flag promote dark --from staging --to production")
        #expect(try self.served() == before)
    }

    @Test func aPromotionReplacesARuleWhoseNameLooksLikeAHash() throws {
        try self.admin.run("flag on dark --everybody")
        try self.admin.command(
            "flag update dark",
            ["--add-rule", "plan-20270101: plan = A -> off"]
        )
        try self.admin.send("PUT", Acme.staging, [:])
        try self.admin.run("flag create dark --on -e staging")
        try self.admin.run("flag promote dark --from staging --to production")
        #expect(try self.served()[1])
    }

    /// Runs commands for the flag `pay`, which both environments have, and evaluates it for some users.
    private func served(after commands: [String], _ users: [String]) throws -> [Bool] {
        try self.admin.send("PUT", Acme.staging, [:])
        for command in ["flag create pay", "flag create pay -e staging"] + commands {
            try self.admin.run(
                command.replacing(
                    "PROMOTE",
                    with: "flag promote pay --from staging --to production"
                )
            )
        }
        return try users.map { try self.admin.run("evaluate pay --user u \($0)")["value"] == true }
    }

    @Test func aPromotionDuringARollbackLeavesTheShareToComeBack() throws {
        let commands = [
            "flag on pay", "flag emergency-rollback pay --reason x",
            "flag on pay -e staging", "flag on pay --user eva -e staging",
            "PROMOTE", "flag on pay --after-rollback",
        ]
        #expect(try self.served(after: commands, [""]) == [true])
    }

    @Test(
        arguments: ["emergency-rollback pay --reason x", "on pay 0%", "rollout pay 0"],
        ["", "--user eva", "--plan B", "50% --if os=ios"]
    )
    func aPromotionKeepsTheGroupOfAPausedShare(pause: String, source: String) throws {
        let commands = [
            "flag on pay 30% --plan A", "flag \(pause)", "flag on pay \(source) -e staging",
            "PROMOTE", "PROMOTE", "flag on pay 99.999% --after-rollback",
        ]
        let users = ["--plan A", "--plan B --attribute os=ios"]
        #expect(try self.served(after: commands, users) == [true, false])
    }

    @Test(arguments: [["--plan B"], ["--if os=ios", "50% --plan B"]])
    func aPromotionDuringARollbackDoesNotNarrowTheRollout(groups: [String]) throws {
        let commands =
            ["flag on pay 99.999%", "flag emergency-rollback pay --reason x"]
            + groups.map { "flag on pay \($0) -e staging" }
            + ["PROMOTE", "flag on pay --after-rollback"]
        #expect(try self.served(after: commands, ["--plan A"]) == [true])
    }

    @Test(arguments: ["--plan A", "--company bank"])
    func theEndOfAnExceptionInTheSourceMakesNoPilot(group: String) throws {
        let commands = [
            "flag on pay 0.001%", "flag on pay -e staging", "flag off pay \(group) -e staging",
            "flag on pay \(group) -e staging", "flag on pay --company shop -e staging", "PROMOTE",
        ]
        #expect(try self.served(after: commands, [group, "--company shop"]) == [false, true])
    }

    @Test func aPromotionKeepsAGroupThatWasNamedForARelease() throws {
        let commands = [
            "flag on pay 0% --plan A", "flag on pay -e staging", "PROMOTE", "flag on pay 99.999%",
        ]
        #expect(try self.served(after: commands, ["--plan A", "--plan B"]) == [true, false])
    }

    @Test(arguments: ["on pay --company shop --only", "off pay --company bank"])
    func anOverrideEndsWithTheTargetThatItRepeats(change: String) throws {
        let commands = [
            "flag on pay --user eva", "flag override set pay off --for plan=A",
            "flag on pay --company bank",
            "flag on pay --company bank -e staging", "PROMOTE", "flag \(change) -e staging",
            "PROMOTE",
        ]
        #expect(try self.served(after: commands, ["--company bank"]) == [false])
    }

    @Test func aPromotedExceptionGoesBeforeTheOverrideOfAPlan() throws {
        let commands = [
            "flag on pay 0.001%", "flag override set pay on --for plan=A", "flag on pay -e staging",
            "flag off pay --role GUEST -e staging", "PROMOTE", "PROMOTE",
        ]
        #expect(
            try self.served(after: commands, ["--plan A", "--plan A --role GUEST"]) == [
                true, false,
            ]
        )
    }

    @Test func aPromotionLeavesAListOfPlansBehindTheExceptionOfOne() throws {
        let commands = [
            "flag on pay 0.001%", "flag on pay --plan A,B", "flag off pay --plan A",
            "flag update pay --rule plan=A,B -e staging", "PROMOTE",
        ]
        #expect(try self.served(after: commands, ["--plan A", "--plan B"]) == [false, true])
    }

    @Test func aPromotedCompanyWaitsForAReleaseThatKeepsItBeforeAnException() throws {
        let commands = [
            "flag on pay 0.001%", "release start pay --steps 50%:regions=CO:1h,100%:regions=*",
            "flag off pay --role GUEST", "flag on pay --company bank -e staging", "PROMOTE",
        ]
        #expect(try self.served(after: commands, ["--company bank --role GUEST"]) == [false])
    }

    @Test(arguments: [
        ("-e staging", ["10%"], "for everybody, or for a share or a group"),
        ("--all-environments", ["25% --plan A"], "for its whole audience, or add a percentage"),
        ("--all-environments", ["10% --plan A", "25% --plan B"], "or add a percentage"),
        ("-e staging", ["--plan A", "--user ana"], "start at 0 %"),
        ("--all-environments", ["--plan A", "--user ana"], "start at 0 %"),
    ])
    func aPromotionSaysWhoWillGetANewFlag(place: String, groups: [String], advice: String) throws {
        try self.admin.send("PUT", Acme.staging, [:])
        try self.admin.run("flag create pay \(place)")
        for group in groups { try self.admin.run("flag on pay \(group) -e staging") }
        let answer = try self.admin.command(
            "flag promote pay --from staging --to production -o table"
        )
        #expect((answer.output + answer.error).contains(advice))
    }

    @Test(arguments: [
        ("on pay --company bank", "no longer turned on in acme/production for company bank"),
        ("on pay --if os=ios", "no longer turned on in acme/production for users where os in ios"),
        (
            "update pay --rollout 100 --add-rule {\"id\":\"old\",\"clauses\":[{\"attribute\":\"os\",\"operator\":\"in\",\"values\":[\"ios\"]}],\"serve\":{\"variation\":\"off\"}}",
            "ends the exception"
        ),
    ])
    func aPromotionNamesThePilotsAndStopsThatItEnds(command: String, warning: String) throws {
        let commands = [
            "flag on pay --user ana", "flag on pay --user ana -e staging", "flag \(command)",
        ]
        _ = try self.served(after: commands, [])
        let promote = "flag promote pay --from staging --to production"
        let told = try self.admin.command(promote).error
        #expect(told.contains(warning) && !told.contains("ana"), "\(told)")
        #expect(try self.admin.command(promote).error.isEmpty)
    }
}
