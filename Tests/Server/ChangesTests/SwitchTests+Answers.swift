import ClusterTestKit
import Testing
import VirtualCluster

/// The answers of the switch, and of the commands beside it.
extension SwitchTests {
    @Test func aWiderShareNamesOnlyTheGroupsThatItReplaces() throws {
        let summary = try self.run(
            "on dark --company globex",
            "on dark 20% --plan PREMIUM",
            "on dark 30% --everybody"
        )
        #expect(summary.hasSuffix("(was: 20 % of users where plan in PREMIUM)"))
    }

    @Test func noShareIsSuggestedWhileBothVariationsAreOne() throws {
        try self.admin.command("flag update dark", ["--add-rule", "pilots: plan in A -> off"])
        try self.run(
            "on dark 50%",
            "update dark --off-variation on",
            "emergency-rollback dark --reason x"
        )
        try self.run("update dark --target-roles QA")
        let on = "flag on dark --after-rollback"
        #expect(try !self.admin.refusal("\(on) --user u").contains("100%"))
        #expect(try self.admin.refusal("\(on) 100%").contains("are both 'on'"))
    }

    @Test(arguments: ["off", "on"])
    func aNamedUserIsToldOfTheLockOfACompany(verb: String) throws {
        try self.run("on dark 50%")
        try self.admin.run(
            "flag override set dark \(verb == "on" ? "off" : "on") --for company=globex --locked"
        )
        #expect(
            try self.admin.command("flag \(verb) dark --user u").error.contains(
                "is locked for company Globex"
            )
        )
    }

    @Test func anExceptionLeavesARuleWithAName() throws {
        try self.admin.run("flag update dark --add-rule", "mx: region in MX")
        try self.run("on dark")
        #expect(try !self.admin.command("flag off dark --region MX").error.contains("deletes"))
        #expect(try self.admin.run("evaluate dark --user u --region MX")["value"] == false)
        #expect(try self.admin.run("flag get dark")["rules"].array.last?["id"] == "mx")
    }

    @Test(arguments: ["--company globex", "--user ana", "--if beta=yes"])
    func anExceptionNamesThePilotThatItReplaces(pilot: String) throws {
        try self.run("on dark 10%", "on dark \(pilot)")
        #expect(try !self.admin.command("flag off dark --role GUEST").error.contains("pilot"))
        #expect(try self.admin.command("flag off dark \(pilot)").error.contains("ends the pilot"))
    }

    @Test func aWholeGroupIsToldWhetherWeightsDivideIt() throws {
        try self.admin.run("flag create ab --values old,new --weight old=50 --weight new=50")
        let warnings = try ["--plan PREMIUM", "--if beta=yes", "--everybody", "--region MX"].map {
            try self.admin.command("flag on ab \($0)").error
        }
        #expect(!warnings[0].contains("weights") && !warnings[2].contains("weights"))
        #expect(warnings[1].contains("all its users get new"))
        #expect(warnings[3].contains("already in the rollout"))
    }

    @Test func aWiderShareNamesTheGroupThatItReplaces() throws {
        try self.run("on dark 50% --plan PREMIUM", "on dark 10% --everybody")
        #expect(try self.admin.output("flag on dark 60% --everybody -o table").contains("PREMIUM"))
    }

    @Test func aPilotOfASplitIsToldItsOwnVariation() throws {
        try self.run(
            "create ab --values old,a,b --weight a=50 --weight b=50 --on",
            "override set ab b --for company=globex"
        )
        #expect(try self.admin.command("flag on ab --company globex").error.contains("users get b"))
    }

    @Test func anEmptyAudienceSaysThatTheGroupsStay() throws {
        try self.run("on dark --plan PREMIUM", "on dark --region MX")
        let answer = try self.admin.command("flag update dark --target-plans", [""])
        #expect(answer.error.contains("no audience to remove"))
    }

    @Test func aSmallShareDoesNotBringAnotherGroupBack() throws {
        try self.run("on dark 80% --region MX", "off dark --plan PREMIUM")
        #expect(try self.refusal("on dark 10% --plan PREMIUM").contains("region in MX"))
        try self.run("on dark 80% --plan PREMIUM")
    }

    @Test(arguments: [("MX,CO", "MX"), ("MX", "MX,CO")])
    func aSmallShareDoesNotEndAPartOfAnException(stopped: String, named: String) throws {
        try self.run("on dark", "off dark --region \(stopped)")
        #expect(try self.refusal("on dark 5% --region \(named)").contains("remove-exception"))
    }

    @Test func aSmallShareDoesNotBringAStoppedPilotBack() throws {
        try self.run("on dark --company globex", "off dark --region MX")
        #expect(try self.refusal("on dark 5% --region MX").contains("Globex"))
    }

    @Test func aPilotKeepsTheFlagInAShareOfSeveralCompanies() throws {
        try self.run("on dark --company globex", "on dark 0.001% --company globex,hooli")
        #expect(try self.gets("--company globex") && !self.gets("--company hooli"))
        try self.run("on dark --company globex,hooli", "on dark 0.001% --company globex,hooli")
        #expect(try !self.gets("--company globex"))
    }

    @Test func onlyLeavesALock() throws {
        try self.run("on dark", "override set dark on --for company=globex --locked")
        #expect(try self.refusal("on dark --plan PREMIUM --only").contains("override"))
        try self.run("on dark --company globex --only")
        #expect(try self.admin.run("flag get dark")["overrides"].single()["locked"] == true)
    }

    @Test func theShareOfACompanyIsNotLostBehindItsPlan() throws {
        try self.run("on dark --company hooli", "off dark --plan FREE")
        #expect(try self.refusal("on dark 50% --company hooli").contains("stands against"))
    }

    @Test(arguments: ["--company globex", "--plan PREMIUM"])
    func aSmallShareDoesNotEndAnExceptionForAll(group: String) throws {
        try self.run("on dark", "off dark \(group)")
        #expect(try self.refusal("on dark 10% \(group)").contains("remove-exception"))
    }

    @Test func aRolloutSaysThatItsGroupIsStoppedOrHasItAlready() throws {
        try self.run(
            "on dark 50% --plan PREMIUM",
            "on dark 10% --plan FREE",
            "off dark --plan FREE"
        )
        #expect(try self.admin.command("flag on dark 80%").error.contains("their exception ends"))
        try self.run("create pay", "on pay 50% --company globex", "on pay --company globex")
        #expect(try self.admin.command("flag on pay 30%").error.contains("--everybody"))
    }

    @Test(arguments: [
        ("--company globex", "before the rule legal"), ("--region AR", "deletes the rule legal"),
    ])
    func aNamedRuleThatNoLongerHoldsIsNamed(group: String, warning: String) throws {
        try self.run("on dark")
        _ = try self.admin.command("flag update dark --add-rule", ["legal: region in AR -> off"])
        #expect(try self.admin.command("flag on dark \(group)").error.contains(warning))
    }

    @Test func firstWeightsNameAGroupThatTheyLeaveOut() throws {
        try self.run("create ab --values old,a,b", "on ab --plan A", "on ab --plan B")
        let answer = try self.admin.command("flag update ab --weight a=50 --weight b=50")
        #expect(answer.error.contains("divide only"))
        #expect(try self.admin.command("flag on ab --company bank").error.contains("do not divide"))
    }

    @Test func aShareThatCutsAPilotNamesTheOptionForAllUsers() throws {
        try self.run("on dark --plan PREMIUM")
        #expect(try self.admin.command("flag on dark 10%").error.contains("--everybody"))
        #expect(try !self.admin.command("flag on dark 5%").error.contains("--everybody"))
    }

    @Test(arguments: ["update dark --add-target on=u", "on dark --user u"])
    func aNamedUserGoesBeforeTheirStoppedCompany(command: String) throws {
        try self.run("on dark", "off dark --company globex")
        try self.admin.run("flag \(command)")
        #expect(try self.gets("--company globex"))
        #expect(
            try self.run("off dark", "on dark").contains("except company Globex; always user u")
        )
    }

    @Test(arguments: [
        ("", "everybody"), ("--target-plans PREMIUM", "users where plan in PREMIUM"),
        ("--rollout 25", "25 % of users"), ("--rule os=ios", "users where os in ios"),
        ("--target on=luis --target-plans PREMIUM", "user luis"),
    ])
    func aFlagThatIsCreatedOnHasTheUsersOfTheSwitch(options: String, who: String) throws {
        let answer = try self.admin.command("flag create one --on -o table \(options)")
        #expect(answer.output.hasSuffix("\nwho gets it: \(who)\n"))
        #expect(answer.error.contains("is 0 %") == (who == "user luis"))
        try self.admin.run("flag create two \(options)")
        #expect(try self.run("on two") == "two is on for \(who) in production (was: nobody)")
    }

    @Test(arguments: [("0% --company bank", true), ("0% --everybody", false)])
    func aReleaseNamesItsGroupWithoutAShare(share: String, isLimited: Bool) throws {
        for group in ["--company bank,shop", "0% --company bank", share] {
            try self.admin.run("flag on dark \(group)")
        }
        let start = try self.admin.command("release start dark --steps 50%:manual,100%")
        #expect(start.error.contains("only for its group at 0 %") == isLimited)
        try self.admin.run("release skip dark")
        #expect(
            try self.admin.run("evaluate dark --user u")["value"]
                == JSON(booleanLiteral: !isLimited)
        )
    }

    @Test func aShareOfZeroWithinEverybodyIsNotToldToEndAllOthers() throws {
        try self.admin.run("flag on dark")
        let warning = try self.admin.command("flag on dark 0% --region CO").error
        #expect(warning.contains("turn it off for them") && !warning.contains("--only"))
    }

    @Test func aShareOfZeroNamesThePausedGroupThatItEnds() throws {
        _ = try self.run("on dark 50% --plan PREMIUM", "on dark 20% --region MX", "on dark 0%")
        let warning = try self.admin.command("flag on dark 0% --plan PREMIUM").error
        #expect(warning.contains("no longer for users where region in MX"))
    }

    @Test func anUndoAfterAnApprovalSaysHowToStopTheRelease() throws {
        try self.admin.run("release start dark --turn-on --steps 20%:manual,60%:manual,100%")
        try self.admin.run("release approve dark")
        #expect(try self.admin.command("undo", status: 1).error.contains("abort the release"))
    }

    @Test func aSpanishNameOfAFieldIsAnotherAttribute() throws {
        let answer = try self.admin.command("flag on dark --if rol=AGENT")
        #expect(answer.error.contains("reads the attribute rol, not the field role"))
    }

    @Test func aTesterOfAFlagThatIsOffEndsItsGroupsWithAWarning() throws {
        try self.run("on dark 25% --plan PREMIUM", "off dark")
        let answer = try self.admin.command("flag on dark --user ana")
        #expect(
            answer.error.contains(
                "earlier percentages of flag dark to 0 %: 25 % of users where plan in PREMIUM"
            )
        )
        try self.run("off dark")
        #expect(try self.admin.command("flag on dark --user ana").error.isEmpty)
    }

    @Test func theRefusalNamesAllWhomItsCommandBringsBack() throws {
        try self.run("on dark --company globex", "on dark 25%", "off dark")
        #expect(try self.refusal("on dark --user ana").contains("25 % of users; company Globex"))
    }

    @Test func anUndoNamesTheExceptionsThatStay() throws {
        try self.run("on dark", "off dark --company globex", "on dark 50%")
        #expect(try self.admin.run("undo")["summary"].string.contains("except company Globex"))
    }

    @Test(arguments: ["flag off dark --company Twin", "segment add few Twin --attribute company"])
    func aNameOfTwoCompaniesIsRefusedWithTheirIDs(command: String) throws {
        for id in ["north", "south"] { try self.admin.run("company put \(id) --name Twin") }
        #expect(try self.admin.refusal(command).contains("use one of north, south"))
    }

    @Test func aRollbackNamesTheExceptionsThatItEnds() throws {
        let revision = try self.admin.run("flag on dark")["revision"]
        try self.run("off dark --user luis")
        let warning = try self.admin.command("flag rollback dark --to \(revision)").error
        #expect(warning.contains("ends the exception") && warning.contains("luis"))
    }

    @Test func aBasisCountsAlsoIfOnlyAScheduleCreatesTheFlag() throws {
        try self.admin.command("apply -f - --at 1h", input: "flags: [{key: soon}]")
        let address = "\(Acme.flags)/soon/switch?at=2h"
        let stale = try self.admin.request(
            "POST",
            address,
            ["on": false],
            headers: ["if-match": "1"]
        )
        #expect(stale.status == 412)
        try self.admin.send("POST", address, ["on": false])
    }

    @Test(arguments: [
        ("flag off dark --user luis", "ends the exception"),
        ("segment add block luis", #"to "luis", whom segment block has kept"#),
    ])
    func aListOfUsersNamesTheOneWhoWasOff(stop: String, warning: String) throws {
        try self.admin.run("segment add block eva")
        try self.run("on dark 50%", "off dark --segment block")
        try self.admin.run(stop)
        #expect(try self.admin.command("flag on dark --user ana,luis").error.contains(warning))
    }

    @Test func anUndoLeavesTheIDsThatALaterFileHasBlockedToo() throws {
        try self.admin.run("segment add block eva")
        try self.run("on dark", "off dark --segment block")
        let id = try self.admin.run("segment add block ana luis")["id"]
        try self.admin.command("segment add block -f -", input: "luis\nbob")
        try self.admin.run("undo \(id) --yes")
        #expect(try self.admin.run("evaluate dark --user luis")["value"] == false)
        #expect(try self.admin.run("evaluate dark --user ana")["value"] == true)
    }

    @Test func addressesInAListOfUserIDsAreNamed() throws {
        try self.admin.run("segment add block eva")
        let outcome = try self.admin.command(
            "segment add block -f -",
            input: "Email\nana@x.example"
        )
        #expect(outcome.error.contains("compared with the user's ID"))
    }

    @Test(arguments: ["id,name\nglobex,Globex", "org_id\n7", "globex\nana"])
    func companiesInAListOfUsersAreNamed(file: String) throws {
        let outcome = try self.admin.command("segment add block -f -", input: file)
        #expect(outcome.error.contains("segment block lists users, but"))
    }
}
