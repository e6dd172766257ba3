import ClusterTestKit
import Testing
import VirtualCluster

/// The order of lists and exceptions, under the switch and in copies of a flag.
struct RankingTests {
    private let admin: User
    private let promote = "promote pay --from staging --to production"

    init() throws {
        self.admin = try Acme.startWithStaging()
        try self.run("create pay", "create pay -e staging", "on pay 0.001%")
    }

    private func run(_ commands: String...) throws {
        for command in commands { try self.admin.run("flag \(command)") }
    }

    private func served(_ users: String..., of key: String = "pay") throws -> [Bool] {
        try users.map { try self.admin.run("evaluate \(key) --user u \($0)")["value"] == true }
    }

    @Test(arguments: [false, true])
    func aCompanyPassesTheOverrideOfItsPlanButNoException(comesFirst: Bool) throws {
        let commands = ["on pay --company bank", "off pay --role GUEST"]
        try self.run("override set pay off --for plan=A", "on pay --everybody")
        for command in comesFirst ? commands : commands.reversed() { try self.run(command) }
        #expect(
            try self.served("--plan A --company bank", "--company bank --role GUEST", "--plan A")
                == [true, false, false]
        )
    }

    @Test func companiesShareOneRuleUntilTheirExceptionEnds() throws {
        try self.run("off pay --role GUEST", "on pay --company bank", "on pay --company shop")
        #expect(try self.admin.flag("pay")["rules"].array.count == 2)
        try self.run("on pay --role GUEST")
        #expect(try self.admin.flag("pay")["targets"].single()["values"] == ["bank", "shop"])
    }

    @Test func anOverrideBehindAnExceptionIsStillAnOverride() throws {
        let set = "override set pay on --for plan=A"
        try self.run(set, "off pay --role GUEST", set)
        #expect(try self.served("--plan A", "--plan A --role GUEST") == [true, false])
        #expect(
            try self.admin.run("flag override list pay")["overrides"].single()["subject"] == "A"
        )
        try self.run("override remove pay --for plan=A")
        #expect(try self.served("--plan A") == [false])
        try self.admin.run("undo")
        try self.run("override set pay off --for plan=A", "override remove pay --for plan=A")
        #expect(try self.served("--plan A") == [false])
    }

    @Test(arguments: ["--user u", "--company bank", "--role GUEST", "--role GUEST --company bank"])
    func theUsersOfARemovedExceptionFollowTheGroups(who: String) throws {
        try self.run("on pay --plan A", "off pay \(who)", "off pay --region AR")
        let answers = try (0..<2).map { _ in
            try self.admin.run("flag remove-exception pay \(who)")["summary"].string
        }
        #expect(
            answers[0].contains("is no longer turned off for")
                && answers[0].hasSuffix("region in AR")
        )
        #expect(answers[1].contains("has no exception for"))
        let user = "--company bank --role GUEST"
        #expect(try self.served("\(user) --plan A", "\(user) --plan B") == [true, false])
    }

    @Test(arguments: ["remove-exception", "on"])
    func anOverrideReturnsWhenItsExceptionEnds(verb: String) throws {
        try self.run(
            "override set pay on --for plan=A",
            "off pay --role GUEST"
        )
        #expect(
            try self.admin.run("flag \(verb) pay --role GUEST")["warnings"].array.allSatisfy {
                !$0.string.contains("override")
            }
        )
        try self.run("override set pay off --for organization")
        #expect(try self.served("--plan A", "--plan B") == [true, false])
    }

    @Test func standingLimitsOutlastAnException() throws {
        try self.run(
            "on pay --everybody",
            "override set pay off --for plan=A"
        )
        try self.admin.run("flag update pay --add-rule", "legal: role = GUEST -> off")
        for who in ["--plan A,B", "--role GUEST"] {
            try self.run("off pay \(who)", "remove-exception pay \(who)")
        }
        #expect(try self.served("--plan A", "--role GUEST", "--plan B") == [false, false, true])
    }

    @Test func theAnswersSayThatAReplacedRowDoesNotReturn() throws {
        try self.run("override set pay on --for plan=A")
        #expect(
            try self.admin.command("flag off pay --plan A").error.contains("deletes the override")
        )
        let answer = try self.admin.run("flag remove-exception pay --plan A")["summary"].string
        #expect(answer.contains("it is on only for 0.001 %"))
    }

    @Test func removingAnExceptionTurnsNothingOnAndKeepsALock() throws {
        try self.run("off pay --role GUEST", "off pay", "remove-exception pay --role GUEST")
        #expect(try self.admin.flag("pay")["enabled"] == false)
        try self.run("override set pay off --for company=bank --locked")
        #expect(
            try self.admin.refusal("flag remove-exception pay --company bank").contains("locked")
        )
    }

    @Test func aPromotionNamesTheExceptionsThatItEndsAndTheSharesThatItLeaves() throws {
        try self.run("on pay 5% --plan A -e staging", "on pay 9% --region MX -e staging")
        try self.run("rollout pay 0", "off pay --role GUEST")
        let warnings = try self.admin.run("flag \(self.promote) --include rules")["warnings"].array
            .map(\.string).joined()
        #expect(
            warnings.contains("ends the exception")
                && warnings.contains("keeps its own percentages")
        )
    }

    @Test func aCompanyThatWouldPassAnExceptionIsRefused() throws {
        try self.admin.run("release start pay --steps 50%:regions=CO:1h,100%:regions=*")
        try self.run("off pay --role GUEST")
        let refusal = try self.admin.refusal("flag on pay --company bank")
        #expect(
            refusal.contains("role in GUEST")
                && refusal.contains("flag override set pay on --for company=bank")
        )
        #expect(try self.served("--company bank --role GUEST") == [false])
    }

    @Test func anExceptionStaysBeforeARuleThatPrecedesItInTheSource() throws {
        try self.run("update pay --rule role=ADMIN --rule country=AR->off -e staging", self.promote)
        try self.run("off pay --if country=AR", self.promote)
        #expect(
            try self.served("--role ADMIN", "--role ADMIN --attribute country=AR") == [true, false]
        )
    }

    @Test func anIncludedOverrideGoesBehindTheExceptionsOfTheTarget() throws {
        try self.run(
            "off pay --role GUEST",
            "override set pay on --for plan=A -e staging",
            "\(self.promote) --include overrides"
        )
        #expect(try self.served("--plan A", "--plan A --role GUEST") == [true, false])
    }

    @Test(arguments: ["organization", "plan=A --locked"])
    func anIncludedOverrideThatWouldEndAnExceptionIsRefused(place: String) throws {
        try self.run("off pay --role GUEST", "override set pay on --for \(place) -e staging")
        let command = "flag \(self.promote) --include overrides"
        #expect(try self.admin.refusal(command).contains("role in GUEST"))
        try self.admin.run("\(command),targets,rules")
        #expect(try self.served("--plan A --role GUEST") == [true])
    }

    @Test(arguments: ["--plan A", "--company bank"])
    func nobodyWhoIsPromotedPassesAnExceptionOfTheTarget(who: String) throws {
        try self.run("off pay \(who)", "on pay --user u -e staging", self.promote)
        #expect(try self.served("--plan A --company bank", "--plan B") == [false, true])
    }

    @Test func aPromotionKeepsAnAudienceThatTheTargetChoseLater() throws {
        try self.run("on pay --plan A -e staging", self.promote, "on pay --everybody", self.promote)
        #expect(try self.served("--plan B") == [true])
        try self.run("on pay --only --plan C -e staging", self.promote)
        #expect(try self.served("--plan B", "--plan C") == [false, true])
    }

    @Test func aListThatAnUndoRestoresGoesBehindALaterException() throws {
        try self.run("on pay --company bank")
        let stop = try self.admin.run("flag off pay --company bank")["id"]
        try self.run("off pay --role GUEST")
        try self.admin.run("undo \(stop)")
        #expect(try self.served("--company bank", "--company bank --role GUEST") == [true, false])
    }

    @Test(arguments: ["", "--company bank", "--role GUEST"])
    func anOldUndoEndsNoNewerStop(who: String) throws {
        try self.run("on pay --everybody")
        let first = try self.admin.run("flag off pay \(who)")["id"]
        try self.run("\(who.isEmpty ? "on" : "remove-exception") pay \(who)", "off pay \(who)")
        #expect(try self.admin.refusal("undo \(first)").contains("turned off"))
        for _ in 0..<3 { try self.admin.run("undo") }
        #expect(try self.served("--company bank --role GUEST") == [true])
    }

    @Test func aPromotionNamesTheOverrideThatItEnds() throws {
        try self.run("override set pay off --for company=bank")
        let warnings = try self.admin.command("flag \(self.promote) --include overrides").error
        #expect(
            warnings.contains("ends the exception of flag pay in acme/production for company bank")
        )
    }

    @Test(arguments: [
        ["off pay --role GUEST --at 1h", "on pay --company bank"],
        ["on pay --company bank --at 1h", "off pay --plan A"],
        ["override set pay on --for user=u --at 1h", "off pay --company bank"],
        ["override set pay on --for plan=A --at 1h", "off pay --role GUEST"],
        ["off pay --company bank --at 1h", "override set pay on --for plan=A"],
    ])
    func aListAndAScheduleLeaveAnExceptionOff(commands: [String]) throws {
        try self.run(commands[0], commands[1])
        #expect(try self.admin.run("schedule list")["change_sets"].single()["conflict"] == .null)
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("--company bank --plan A --role GUEST") == [false])
    }

    @Test(arguments: ["--user u", "--company bank"])
    func aScheduleOutlastsAListThatGoesFirstAnyway(who: String) throws {
        try self.run("off pay --plan A --at 1h", "on pay \(who)")
        #expect(try self.admin.run("schedule list")["change_sets"].single()["conflict"] == .null)
    }

    @Test func aNewGroupLearnsOfTheScheduleThatRaisesIt() throws {
        try self.run("on pay --only 10% --plan A", "rollout pay 100 --at 1h")
        let warnings = try self.admin.command("flag on pay 20% --region MX").error
        #expect(warnings.contains("will be on for users where region in MX"))
    }

    @Test func aPromotionNamesThoseWhoPassAnException() throws {
        try self.run(
            "off pay --plan A",
            "on pay --company bank",
            "on pay --company bank -e staging",
            "override set pay on --for plan=B --locked",
            "off pay --role GUEST -e staging"
        )
        let warnings = try self.admin.command("flag \(self.promote)").error
        #expect(warnings.contains("plan in A, but not for company bank;"))
        #expect(warnings.contains("for plan B, despite the promoted exception"))
    }

    @Test func includedTargetsEndTheOverrideThatRepeatsAnException() throws {
        try self.run(
            "override set pay on --for plan=A",
            "off pay --company bank",
            "on pay --company bank -e staging",
            "\(self.promote) --include targets"
        )
        #expect(try self.served("--company bank") == [true])
    }

    @Test func excludedOverridesDoNotChange() throws {
        try self.run(
            "override set pay on --for plan=A",
            "off pay --company bank -e staging",
            "off pay --role GUEST -e staging"
        )
        let before = try self.admin.flag("pay")["overrides"]
        try self.run("\(self.promote) --exclude overrides")
        #expect(try self.admin.flag("pay")["overrides"] == before)
    }

    @Test func anOverrideBehindAnExceptionStaysInItsEnvironment() throws {
        try self.run(
            "override set pay on --for plan=A -e staging",
            "off pay --role GUEST -e staging",
            self.promote
        )
        try self.run("clone pay copy -e staging", "on copy 0.001% -e staging")
        #expect(
            try self.served("--plan A") + self.served("--plan A -e staging", of: "copy") == [
                false, false,
            ]
        )
    }

    @Test func aCompanyBehindAnExceptionIsPromotedAsATarget() throws {
        try self.run(
            "on pay --company bank -e staging",
            "off pay --role GUEST -e staging",
            "\(self.promote) --exclude targets"
        )
        #expect(try self.served("--company bank") == [false])
        try self.run("\(self.promote) --exclude rules")
        #expect(try self.served("--company bank", "--company bank --role GUEST") == [true, false])
    }
}
