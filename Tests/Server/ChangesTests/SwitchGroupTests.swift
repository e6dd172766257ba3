import ClusterTestKit
import Testing
import VirtualCluster

/// The groups of the switch under the other ways to change a flag.
struct SwitchGroupTests {
    let admin: User

    init() throws {
        self.admin = try Acme.start()
        try self.admin.run("flag create dark")
        try self.admin.run("flag on dark 0.001% --if country=MX")
        try self.admin.run("flag on dark 0.002% --plan A")
    }

    /// Whether a user of each group gets the flag, and one of neither.
    func served() throws -> [Bool] {
        try ["--attribute country=MX", "--plan A", "--attribute country=DE"].map {
            try self.admin.run("evaluate dark --user u \($0)")["value"] == true
        }
    }

    @Test(arguments: ["flag rollout dark 100", "flag on dark 100%"])
    func theRolloutRaisesEveryGroupUntilItIsUndone(command: String) throws {
        try self.admin.run(command)
        #expect(try self.served() == [true, true, false])
        try self.admin.run("undo")
        #expect(try self.served() == [false, false, false])
    }

    @Test func aReleaseRaisesEveryGroupAndItsRetryStartsLow() throws {
        try self.admin.run("release start dark --steps 0.003%:1h,100%:1h")
        try self.admin.run("release skip dark")
        #expect(try self.served() == [true, true, false])
        try self.admin.run("flag emergency-rollback dark --reason x")
        try self.admin.run("release retry dark")
        #expect(try self.served() == [false, false, false])
    }

    @Test(arguments: ["on dark --company bank", "override remove dark --for company=bank"])
    func aCompanyThatAnOverrideHidStaysBehindAnException(command: String) throws {
        for step in [
            "on dark --company bank", "override set dark off --for company=bank",
            "off dark --region AR", command,
        ] { try self.admin.run("flag \(step)") }
        let served = try ["AR", "MX"].map {
            try self.admin.run("evaluate dark --user u --company bank --user-region \($0)")["value"]
        }
        #expect(served == [false, true])
    }

    @Test func guardrailsMeasureTheGroupOfTheRolloutAndNameTheOthers() throws {
        let warnings = try self.admin.command("release start dark").error
        #expect(
            warnings.contains("does not measure this group: plan in A")
                && !warnings.contains("lose")
        )
        let steps = try self.admin.output(
            "flag explain dark --user u --attribute country=MX -o table"
        )
        #expect(steps.contains("rollout of 5 %") || steps.contains("rollout is at 5 %"), "\(steps)")
    }

    @Test(arguments: ["", "--company bank", "--region AR"])
    func onBringsAllGroupsBackAfterARollback(exception: String) throws {
        try self.admin.run("flag rollout dark 100")
        try self.admin.run("flag emergency-rollback dark --reason x")
        if !exception.isEmpty { try self.admin.run("flag off dark \(exception)") }
        try self.admin.run("flag on dark --after-rollback")
        #expect(try self.served() == [true, true, false])
    }

    @Test(arguments: ["--if country=MX", "--if country=MX --region CO,AR"])
    func aReleaseByRegionChangesNobodyElsewhere(group: String) throws {
        try self.admin.run("flag on dark 0.001% \(group) --only")
        try self.admin.run("flag on dark 0.002% --plan A")
        try self.admin.run("flag on dark --if country=DE")
        try self.admin.run("release start dark --steps 100%:regions=CO:1h,100%:regions=*")
        #expect(try self.served() == [false, false, true])
        #expect(try self.admin.refusal("flag on dark 100% --everybody").contains("release"))
        try self.admin.run("release skip dark")
        #expect(try self.served() == [true, true, true])
    }

    @Test func anExperimentMovesNoGroupThatItCannotMeasure() throws {
        #expect(
            try self.admin.refusal("experiment start dark --goal conversion").contains(
                "one segment"
            )
        )
    }

    @Test func aShareNeverGoesToAnotherGroup() throws {
        try self.admin.run("flag on dark --plan A --only")
        let lowered = try self.admin.run("flag on dark 0.001% --plan A")["id"]
        try self.admin.run("flag on dark --plan A --at 1h")
        try self.admin.run("flag on dark 0.001% --everybody")
        #expect(try self.admin.outcome("undo \(lowered)").status == 1)
        self.admin.cluster.skip(.seconds(2 * 3_600))
        #expect(try self.served() == [false, false, false])
    }

    @Test(arguments: ["--if country=MX", "--role ADMIN"])
    func anEditedExportServesWhatItSays(group: String) throws {
        try self.admin.run("flag on dark 0.001% \(group) --only")
        try self.admin.run("flag on dark 0.002% --plan A")
        let rules = try self.admin.flag("dark")["rules"].array.map { "\($0)" } + ["country = DE"]
        let file =
            "flags: [{key: dark, enabled: true, status: active, rollout_percentage: 100, rules: [\(rules.joined(separator: ", "))]}]"
        try self.admin.command("apply -f -", input: file)
        let inBoth = try self.admin.run(
            "evaluate dark --user u --plan A --role ADMIN --attribute country=MX"
        )
        #expect(try inBoth["value"] == true && self.served().suffix(2) == [false, true])
        #expect(try self.admin.command("apply -f -", input: file).json["state"] == "unchanged")
    }

    @Test func aRuleAndARolloutChangeTogether() throws {
        try self.admin.run("flag update dark --add-rule os=ios --rollout 100")
        #expect(try self.served() == [true, true, false])
    }

    @Test func aReleaseByRegionLeavesACompanyBehindAnException() throws {
        try self.admin.run("flag create pay")
        try self.admin.run("flag on pay --company bank")
        try self.admin.run("flag off pay --role GUEST")
        try self.admin.run("release start pay --steps 100%:regions=CO:1h,100%:regions=*")
        let served = try ["--company bank", "--user-region CO", ""].map {
            try self.admin.run("evaluate pay --user u \($0)")["value"] == true
        }
        #expect(served == [true, true, false])
    }

    @Test func aShareInAFileNeverGoesToAnotherGroup() throws {
        let file = try self.admin.output("export --flag dark")
        try self.admin.command("apply -f - --source git", input: file)
        try self.admin.run("flag on dark 0.003% --if country=MX")
        let edited = file.replacing("rollout_percentage: 0.001", with: "rollout_percentage: 100")
        for _ in 1...2 {
            let outcome = try self.admin.command("apply -f - --source git", input: edited)
            #expect(
                try outcome.error.contains("another group")
                    && self.served() == [false, false, false]
            )
        }
    }

    @Test func anApprovedReleaseNamesTheCommandThatStopsIt() throws {
        try self.admin.run("flag off dark")
        let id = try self.admin.addMember("ana").run("release start dark --turn-on --propose")["id"]
        #expect(
            try self.admin.addMember("ben").output("proposal approve \(id) -o table").contains(
                "release abort dark"
            )
        )
    }

    @Test func anAudienceSaysThatItLimitsOtherGroups() throws {
        #expect(
            try self.admin.command("flag update dark --target-plans A,B").error.contains(
                "also limits the other groups"
            )
        )
    }

    @Test(arguments: ["A,B", "B"])
    func anAudienceReplacesTheOneThatASecondGroupHasMoved(plans: String) throws {
        for command in ["create pay", "on pay --plan A", "on pay --if beta=yes"] {
            try self.admin.run("flag \(command)")
        }
        let undo = try self.admin.run("flag update pay --target-plans \(plans)")["revision"]
        let served = {
            try ["A", "B", "C"].filter {
                try self.admin.run("evaluate pay --user u --plan \($0)")["value"] == true
            }.joined(separator: ",")
        }
        #expect(try served() == plans)
        try self.admin.run("undo \(undo)")
        #expect(try served() == "A")
    }

    @Test func aRolloutSaysWhoGetsTheFlag() throws {
        let answer = try self.admin.output("flag rollout dark 50 -o table")
        #expect(
            answer.contains(
                "who gets it: 50 % of users where country in MX; 50 % of users where plan in A"
            )
        )
    }

    @Test(arguments: ["plan", "company", "role"], ["99.999%", "100%"])
    func aNewShareLeavesTheExceptionWithinAList(field: String, share: String) throws {
        for command in ["create pay", "on pay 25% --\(field) A,B", "off pay --\(field) B"] {
            try self.admin.run("flag \(command)")
        }
        let served = {
            try ["A", "B"].map {
                try self.admin.run("evaluate pay --user u --\(field) \($0)")["value"] == true
            }
        }
        let answer = try self.admin.run("flag on pay \(share) --\(field) A,B")
        #expect(answer["summary"].string.contains("except"))
        #expect(try served() == [true, false])
        try self.admin.run("flag on pay --\(field) B")
        #expect(try served() == [true, true])
    }

    @Test func aRolloutNamesThePilotsThatItLeaves() throws {
        for command in ["create pay", "on pay --if beta=yes", "on pay 50% --everybody"] {
            try self.admin.run("flag \(command)")
        }
        #expect(try self.admin.output("flag rollout pay 0 -o table").contains("beta"))
    }

    @Test(arguments: [["A", "B"], ["B", "A"]])
    func theRolloutLowersAllPlansThatRoseTogether(order: [String]) throws {
        for command in ["create pay", "on pay 25% --plan A", "on pay 25% --plan B"]
            + order.map({ "on pay --plan \($0)" }) + ["rollout pay 0"]
        {
            try self.admin.run("flag \(command)")
        }
        for plan in order {
            #expect(try self.admin.run("evaluate pay --user u --plan \(plan)")["value"] == false)
        }
    }

    @Test(arguments: [["--plan A", "--region MX"], ["--region MX", "--plan A"]])
    func aReleaseByRegionChangesTheGroupOfRegions(groups: [String]) throws {
        try self.admin.run("flag create pay")
        for group in groups { try self.admin.run("flag on pay 0.001% \(group)") }
        let start = try self.admin.command(
            "release start pay --steps 100%:regions=CO:1h,100%:regions=*"
        )
        #expect(start.error.contains("change only this one: region in MX"))
        let served = { (region: String) in
            try self.admin.run("evaluate pay --user u --user-region \(region)")["value"] == true
        }
        #expect(try ["MX", "CO", "AR"].map(served) == [true, true, false])
        try self.admin.run("release skip pay")
        #expect(try served("AR"))
    }

    @Test func aReleaseOfARegionsGroupLeavesThePilotsAlone() throws {
        try self.admin.run("flag on dark --if country=MX --only")
        try self.admin.run("flag on dark 0% --region CO")
        try self.admin.run("release start dark --steps 100%:regions=CO:1h,100%:regions=*")
        #expect(try self.served() == [true, false, false])
        try self.admin.run("release skip dark")
        #expect(try self.served() == [true, true, true])
    }

    @Test func theFilterOfAPlanKnowsTheGroups() throws {
        try self.admin.run("flag on dark 5% --plan A --only")
        try self.admin.run("flag on dark 9% --plan B")
        let isListed = try ["A", "B", "C"].map {
            try self.admin.request("GET", "\(Acme.flags)?plan=\($0)").text.contains("dark")
        }
        #expect(isListed == [true, true, false])
    }

    @Test func aRolloutThatItsGroupsCannotFollowIsRefused() throws {
        try self.admin.run("flag on dark 0.001% --everybody")
        let rules = (1...499).flatMap { ["--add-rule", "n\($0) exists -> off"] }
        try self.admin.command("flag update dark", rules)
        #expect(try self.admin.refusal("flag rollout dark 100").contains("limits"))
    }

    @Test(arguments: [
        "flag update dark --rule country=MX", "apply -f -",
        "flag promote dark --from staging --to production --include targets,rules",
        "flag promote dark --from staging --to production --exclude rules",
    ])
    func newRulesLeaveTheRolloutWithItsGroup(command: String) throws {
        try self.admin.run("flag on dark --if country=MX --only")
        try self.admin.run("flag on dark --plan A")
        try self.admin.send("PUT", Acme.staging, [:])
        try self.admin.run("flag create dark --rule country=MX -e staging")
        try self.admin.command(
            command,
            input: "flags: [{key: dark, ignore: [state], rules: [country = MX]}]"
        )
        #expect(try self.served() == [true, true, false])
    }

    @Test func aScheduleDoesNotEndAnExceptionThatItNeverSaw() throws {
        try self.admin.run("flag on dark --everybody --at 2h")
        #expect(try self.admin.command("flag off dark --plan A --at 1h").error.contains("stops"))
        self.admin.cluster.skip(.seconds(3 * 3_600))
        #expect(try !self.served()[1])
    }

    @Test func aCancelledScheduleDoesNotRunInsideALaterOne() throws {
        let id = try self.admin.run("flag on dark --if country=DE --at 1h")["id"]
        try self.admin.run("flag on dark --plan A --at 2h")
        #expect(try self.admin.command("schedule cancel \(id)").error.contains("stops"))
        self.admin.cluster.skip(.seconds(3 * 3_600))
        #expect(try !self.served()[2])
    }

    @Test func aScheduleIsNotPlannedOverABlockedOne() throws {
        try self.admin.addMember("ana").run("flag off dark --plan A --at 1h")
        try self.admin.run("member put ana --role viewer")
        #expect(try self.admin.refusal("flag on dark --everybody --at 2h").contains("take it over"))
        try self.admin.run("flag off dark --at 2h")
    }

    @Test(arguments: [["--plan A", "--region MX"], ["--region MX", "--plan A"]])
    func wholeGroupsFollowTheRolloutInAnyOrder(groups: [String]) throws {
        try self.admin.run("flag on dark --if country=DE --only")
        for group in groups { try self.admin.run("flag on dark \(group)") }
        for (share, isOn) in [(0, false), (100, true)] {
            try self.admin.run("flag rollout dark \(share)")
            let inRegion =
                try self.admin.run("evaluate dark --user u --user-region MX")["value"] == true
            #expect(try inRegion == isOn && self.served() == [false, isOn, true])
        }
    }

    @Test func theSharesOfOneGroupCanBeScheduledInAnyOrder() throws {
        try self.admin.run("flag on dark 0.001% --plan A --only")
        let id = try self.admin.run("flag on dark 0.002% --plan A --at 1h")["id"]
        try self.admin.run("flag on dark --plan A --at 3h")
        try self.admin.run("flag on dark 0.003% --plan A --at 2h")
        try self.admin.run("schedule cancel \(id)")
        self.admin.cluster.skip(.seconds(4 * 3_600))
        #expect(try self.served() == [false, true, false])
    }

    @Test func aGroupThatRejoinsTheRolloutFollowsIt() throws {
        try self.admin.run("flag on dark 99.999% --everybody")
        try self.admin.run("flag off dark --plan A")
        try self.admin.run("flag on dark 99.999% --plan A")
        try self.admin.run("flag rollout dark 0")
        #expect(try self.served() == [false, false, false])
    }

    @Test func anAddedRuleTakesEffect() throws {
        try self.admin.run("flag update dark --add-rule country=DE")
        #expect(try self.served() == [false, false, true])
        try self.admin.run("flag rollout dark 100")
        #expect(try self.served() == [true, true, true])
    }

    @Test func anExportHoldsTheGroups() throws {
        let file = try self.admin.output("export")
        #expect(try self.admin.command("apply -f -", input: file).json["state"] == "unchanged")
    }

    @Test(arguments: [
        "flag get dark", "flag history dark", "flag explain dark --user u", "flag rollout dark 5",
        "audit",
        "release start dark", "undo --dry-run",
    ])
    func noTextShowsAGeneratedRule(command: String) throws {
        let outcome = try self.admin.outcome("\(command) -o wide")
        #expect(
            outcome.status == 0 && !(outcome.output + outcome.error).contains("-rollout"),
            "\(outcome)"
        )
    }

    @Test func anExceptionSaysWhoMadeItAndWhy() throws {
        try self.admin.addMember("ana").run("flag off dark --company bank --reason crash")
        try self.admin.run("flag off dark --company shop")
        let lines = try self.admin.output("flag get dark -o table").split(separator: "\n")
        let line = try #require(lines.first { $0.contains("off for company bank") })
        #expect(line.contains("ana") && line.hasSuffix(": crash)"))
    }
}
