import ClusterTestKit
import Testing
import VirtualCluster

struct SwitchTests {
    let admin: User

    init() throws {
        self.admin = try Acme.start()
        try self.admin.run("plan put PREMIUM")
        try self.admin.run("company put globex --name Globex")
        try self.admin.run("flag create dark")
    }

    /// Runs commands, in which `~` stands for a space within an argument, and returns the last summary.
    @discardableResult
    func run(_ commands: String...) throws -> String {
        try commands.map { command in
            let words = command.split(separator: " ").map { $0.replacing("~", with: " ") }.map(
                String.init
            )
            return try self.admin.command("flag", words).json["summary"].string
        }.last ?? ""
    }

    func gets(_ options: String) throws -> Bool {
        try self.admin.run("evaluate dark --user u \(options)")["value"] == true
    }

    func refusal(_ command: String, status: Int32 = 1) throws -> String {
        try self.admin.command("flag \(command)", status: status).error
    }

    @Test func aNewFlagIsForEverybody() throws {
        #expect(try self.run("on dark") == "dark is on for everybody in production (was: nobody)")
        #expect(try self.admin.run("flag on dark")["state"] == "unchanged")
        #expect(try self.run("off dark") == "dark is off in production: everybody gets false")
        #expect(try !self.gets(""))
    }

    @Test func namedUsersAreAddedToEachOther() throws {
        #expect(
            try self.run("on dark --company Globex")
                == "dark is on for company Globex in production (was: nobody)"
        )
        let summary = try self.run(
            "on dark --if email~ends_with~@acme.com",
            "on dark 25% --plan premium"
        )
        #expect(summary == "dark is also on for 25 % of users where plan in PREMIUM in production")
        try self.run("on dark 100%")
        for options in ["--company globex", "--attribute email=a@acme.com", "--plan PREMIUM"] {
            #expect(try self.gets(options), "\(options)")
        }
        #expect(try !self.gets("--plan FREE") && !self.gets(""))
        #expect(try self.run("on dark --everybody").hasPrefix("dark is on for everybody"))
        #expect(try self.admin.flag("dark")["rules"].array.count == 1)
    }

    @Test func aGroupIsExcludedFromAListedCompany() throws {
        try self.run("on dark --company globex", "off dark --company globex --role VIEWER")
        #expect(try self.gets("--company globex --role ADMIN") && !self.gets("--role ADMIN"))
        #expect(try !self.gets("--company globex --role VIEWER"))
        #expect(try self.run("on dark --user ana") == "dark is also on for user ana in production")
        #expect(try self.run("off dark --role GUEST").hasSuffix("; it stays on for user ana"))
    }

    @Test func aWholeGroupPrecedesThePercentagesOfOthers() throws {
        try self.run(
            "off dark --if country=RU",
            "on dark --percent 0.001 --if tier=gold",
            "on dark --plan PREMIUM"
        )
        #expect(try self.gets("--plan PREMIUM --attribute tier=gold"))
        #expect(try !self.gets("--plan PREMIUM --attribute country=RU"))
    }

    @Test func aRuleBesideALimitedRolloutTakesNothingAway() throws {
        try self.run("on dark 10% --plan PREMIUM")
        #expect(try self.admin.command("flag on dark --if country=MX").error == "")
        try self.admin.run("release start dark --steps 50%:1h,plans=*:100%")
        #expect(try self.gets("--attribute country=MX") && !self.gets("--plan FREE"))
        try self.admin.run("release skip dark")
        #expect(try self.gets("--plan FREE"))
    }

    @Test func aNewRuleWidensNoOtherRule() throws {
        try self.run(
            "update dark --target-plans PREMIUM --rule os=ios",
            "on dark",
            "on dark --if os=web"
        )
        #expect(
            try self.gets("--attribute os=web") && self.gets("--attribute os=ios --plan PREMIUM")
        )
        #expect(try !self.gets("--attribute os=ios") && !self.gets("--plan PREMIUM"))
    }

    @Test(arguments: [
        ("on dark 25% --plan B", "also on for 25 % of users where plan in B in production"),
        ("on dark 5% --plan A", "on for 5 % of users where plan in A in production (was: 25 %)"),
        ("on dark 50%", "on for 50 % of users where plan in A in production (was: 25 %)"),
        (
            "on dark --plan B --only",
            "on for users where plan in B in production (was: 25 % of users where plan in A)"
        ),
        ("off dark --company globex", "off for company Globex in production"),
    ])
    func theAnswerSaysWhatChanged(command: String, answer: String) throws {
        #expect(try self.run("on dark 25% --plan A", command) == "dark is \(answer)")
    }

    @Test(arguments: [
        "off dark", "pause dark", "rollout dark 0", "emergency-rollback dark --reason x",
    ])
    func onBringsBackTheLastUsers(stop: String) throws {
        try self.run("on dark 25%")
        try self.admin.run("flag \(stop)")
        #expect(
            try self.run("on dark --after-rollback")
                == "dark is on for 25 % of users in production (was: nobody)"
        )
    }

    @Test func onNeverGuessesWhoHadAFlag() throws {
        try self.run("on dark --user ana")
        try self.admin.run("flag update dark --remove-target ana")
        #expect(try self.refusal("on dark").contains("say who gets it"))
    }

    @Test func aRollbackIsNamedBeforeItEnds() throws {
        try self.run("on dark")
        try self.admin.addMember("ana").run("flag emergency-rollback dark --reason", "P1 1234")
        let error = try self.refusal("on dark --yes")
        #expect(error.contains("ana rolled back flag dark") && error.contains("(P1 1234)"))
    }

    @Test func namedUsersDoNotBringOthersBack() throws {
        #expect(
            try self.run("on dark 50%", "off dark", "on dark --user ana").hasPrefix(
                "dark is on for user ana in production ("
            )
        )
        try self.run("off dark", "on dark --user ana", "off dark")
        #expect(try self.refusal("on dark --user ben").contains("still has users: user ana"))
        #expect(
            try self.run("on dark --user ben --only").hasPrefix(
                "dark is on for user ben in production ("
            )
        )
    }

    @Test func aSwitchThatChangesNobodySaysWhy() throws {
        try self.run("on dark")
        #expect(try self.admin.command("flag on dark --plan A").error.contains("add --only"))
        try self.run("off dark --plan B")
        #expect(
            try self.run("on dark --plan B --role A").hasSuffix("; except users where plan in B")
        )
        try self.run("on dark --user ana --only")
        #expect(try self.admin.command("flag on dark").error.contains("flag on dark --everybody"))
    }

    @Test func anOverrideIsReplacedUnlessItIsLocked() throws {
        try self.run(
            "on dark",
            "override set dark off --for company=globex",
            "on dark --company globex"
        )
        #expect(try self.gets("--company globex"))
        try self.run("override set dark on --for plan=PREMIUM --locked")
        #expect(
            try self.refusal("off dark --company globex").contains("on for plan PREMIUM (locked)")
        )
    }

    @Test(arguments: [false, true])
    func aCompanyGoesOnlyBeforeTheExceptionOfItsPlan(comesFirst: Bool) throws {
        let (on, off) = (
            ["on dark --company bank"], ["off dark --role GUEST", "off dark --plan A"]
        )
        for command in ["on dark 0.001% --plan B"] + (comesFirst ? on + off : off + on) {
            try self.run(command)
        }
        #expect(
            try self.gets("--company bank --plan A") && !self.gets("--company bank --role GUEST")
        )
    }

    @Test func anAnswerNamesWhatWasAsked() throws {
        try self.run("on dark 5% --plan A", "off dark --plan B", "off dark --role GUEST")
        let answers = try [
            "flag off dark --role GUEST", "flag on dark 9% --everybody",
            "flag on dark --segment beta", "undo",
            "flag on dark --plan B --role ADMIN",
        ].map {
            if $0.hasSuffix("beta") { try self.admin.run("segment add beta ana") }
            let outcome = try self.admin.command("\($0) -o table")
            return outcome.error + outcome.output
        }
        #expect(answers[0].hasPrefix("dark is off for users where role in GUEST in production"))
        #expect(
            answers[1].contains(
                "is on for 9 % of users in production (was: 5 % of users where plan in A"
            )
        )
        #expect(answers[3].contains("dark is no longer turned on for users in segment beta"))
        #expect(answers[4].contains("to nobody while it is off for users where plan in B"))
    }

    @Test(arguments: ["", "--at 1h"], ["plan=A", "organization"])
    func aWiderOverrideLeavesExceptionsOff(when: String, place: String) throws {
        let command = "override set dark on --for \(place) \(when)"
        try self.run("on dark 0.001%")
        if !when.isEmpty { try self.run(command) }
        try self.run("on dark --user ana", "off dark --company bank", "off dark --user eva")
        if when.isEmpty { try self.run(command) }
        self.admin.cluster.skip(.seconds(2 * 3_600))
        let served = try ["u", "u --company bank", "eva", "ana --company bank"].map {
            try self.admin.run("evaluate dark --plan A --user \($0)")["value"] == true
        }
        #expect(served == [true, false, false, true])
    }

    @Test func aFileKeepsItsOverrideBeforeItsTargets() throws {
        try self.run("on dark", "off dark --user u")
        let file = """
            flags: [{key: dark, enabled: true, status: active, targets: [{variation: "off", values: [u]}],
              overrides: [{level: plan, subject: A, variation: "on"}]}]
            """
        try self.admin.command("apply -f -", input: file)
        #expect(try self.admin.command("apply -f -", input: file).json["state"] == "unchanged")
    }

    @Test func aColumnOfUsersIsAList() throws {
        try self.admin.command("flag on dark --user", ["v\r\nu\nw"])
        #expect(try self.gets(""))
    }

    @Test(arguments: ["release start dark", "experiment start dark --goal conversion"])
    func turningOnForAStartNamesItsObstacle(command: String) throws {
        try self.admin.run("flag override set dark off --for organization --locked")
        #expect(
            try self.admin.refusal("\(command) --turn-on").contains("off for everybody (locked)")
        )
    }

    @Test func aReleaseOfAFinishedGroupNamesTheWayToEverybody() throws {
        try self.run("on dark --plan PREMIUM")
        #expect(
            try self.admin.refusal("release start dark").contains("flag on dark 0% --everybody")
        )
        try self.run("on dark 0% --everybody")
        try self.admin.run("release start dark --steps 0.001%:1h,100%")
        #expect(try self.gets("--plan PREMIUM") && !self.gets(""))
        try self.admin.run("release skip dark")
        #expect(try self.gets(""))
    }

    @Test func anEmptyListIsNotEverybody() throws {
        for option in ["--user", "--if", "--segment"] {
            #expect(try self.admin.outcome("flag on dark", [option, ""]).status == 2)
        }
        for body: JSON in [["on": true, "users": []], ["on": true, "condition": ""], [:]] {
            #expect(try self.admin.request("POST", "\(Acme.flags)/dark/switch", body).status == 400)
        }
    }

    @Test func itWaitsLikeAnyOtherChange() throws {
        try self.admin.requireApproval()
        let dan = try self.admin.addMember("dan", role: "developer")
        let answer = try dan.send(
            "POST",
            "\(Acme.flags)/dark/switch?proposal",
            ["on": true, "plans": ["PREMIUM"]]
        )
        #expect(
            answer["summary"]
                == "dark will be on for users where plan in PREMIUM in production (now: nobody)"
        )
        try self.admin.addMember("ben").run("proposal approve \(answer["id"])")
        #expect(try self.gets("--plan PREMIUM"))
    }

    @Test func aScheduleBuildsOnEarlierOnes() throws {
        try self.run(
            "on dark 100% --plan A --at 1h",
            "on dark --company globex --at 2h",
            "off dark --at 4h"
        )
        self.admin.cluster.skip(.seconds(3 * 3_600))
        #expect(try self.gets("--plan A") && self.gets("--company globex") && !self.gets(""))
        self.admin.cluster.skip(.seconds(2 * 3_600))
        #expect(try !self.gets("--plan A"))
    }

    @Test func thePanelsBulkSwitchTurnsANewFlagOnForEverybody() throws {
        _ = try self.admin.visitor().act("flag-bulk", ["key": "dark", "do": "on"])
        #expect(try self.gets(""))
        _ = try self.admin.visitor().act("flag-bulk", ["key": "dark", "do": "off"])
        #expect(try !self.gets(""))
    }

    @Test func anExperimentTurnsItsFlagOn() throws {
        try self.admin.run("experiment start dark --goal conversion --turn-on")
        #expect(try self.admin.flag("dark")["enabled"] == true)
        #expect(try self.admin.output("experiment list -o table").contains("measuring"))
    }

    @Test func tablesUseTheWordsOfTheSwitch() throws {
        try self.run(
            "on dark --company globex",
            "on dark 25% --plan PREMIUM",
            "on dark --if os=ios"
        )
        #expect(try self.admin.output("flag list -o table").contains("company Globex"))
        let flag = try self.admin.output("flag get dark -o table")
        #expect(flag.contains("25 % where plan in PREMIUM") && !flag.contains("outside-rollout"))
        let steps = try self.admin.output("flag explain dark --user u --plan FREE -o table")
        #expect(steps.contains(": plan not in PREMIUM") && !steps.contains("{"))
    }

    @Test func theStepsOfAReleaseCountFromOne() throws {
        try self.admin.run("release start dark --turn-on --steps 5%:30m,25%:manual,100%")
        #expect(try self.admin.output("release skip dark -o table").contains("step 1 -> 2"))
        let approval = try self.admin.addMember("luis").output("release approve dark -o table")
        #expect(approval.contains(" at step 2") && !approval.contains("{"))
    }

    @Test func anArchivedFlagSaysWhatApplicationsGet() throws {
        try self.run("on dark 25%")
        let effects = try self.admin.output("flag archive dark -o table")
        #expect(effects.contains("75 % of users get the default in your code"))
        #expect(try self.admin.refusal("evaluate dark --user u").contains("flag unarchive dark"))
    }

    @Test(arguments: [
        ("", 100), ("--rollout 5", 5), ("--rule os=ios", 0), ("--rule os=ios->off", 100),
    ])
    func createTurnsAFlagOn(options: String, percent: Int) throws {
        try self.admin.run("flag create new --on \(options)")
        let flag = try self.admin.flag("new").values(of: "enabled", "status", "rollout_percentage")
        #expect(flag == [true, "active", try JSON(parsing: "\(percent)")])
    }

    @Test func theListKnowsPrerequisitesAndSchedules() throws {
        try self.admin.run("flag create mail --on --prerequisite dark=on")
        let list = { try self.admin.output("flag list --search mail -o table") }
        #expect(try list().contains("nobody: it needs dark, which is off"))
        try self.run("on dark 0%")
        #expect(try list().contains("nobody: it needs dark, which nobody gets"))
        try self.run("on dark 5%", "off mail --at 2d")
        #expect(try list().contains("everybody; only if dark is on; changes at 20"))
    }

    @Test func filesTakeRulesAsText() throws {
        let file = """
            segments: [{key: beta, rules: [country in MX]}]
            flags:
              - key: dark
                enabled: true
                status: active
                rules:
                  - pilots: segment beta -> on
                  - email ends_with "@acme.com"
            """
        try self.admin.command("apply -f -", input: file)
        #expect(
            try self.gets("--attribute country=MX") && self.gets("--attribute email=a@acme.com")
        )
        #expect(try self.admin.command("apply -f -", input: file).json["state"] == "unchanged")
        let error = try self.admin.command(
            "apply -f -",
            input: file.replacing("ends_", with: "end_"),
            status: 2
        ).error
        #expect(error.contains(":8") && error.contains("did you mean ends_with?"), "\(error)")
    }
}
