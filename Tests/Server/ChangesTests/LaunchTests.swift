import ClusterTestKit
import Testing
import VirtualCluster

/// The groups and lists of the switch, under the commands that follow it in a launch.
struct LaunchTests {
    let admin: User
    static let promote = "flag promote pay --from staging --to production"

    /// Groups without a common user, each with one of its users.
    static let pilots = [
        ("--company bank", "--company bank"), ("--company shop", "--company shop"),
        ("--plan A", "--plan A"), ("--if os=ios", "--attribute os=ios"), ("--role QA", "--role QA"),
    ]

    init() throws {
        self.admin = try Acme.startWithStaging()
        try self.admin.run("flag create pay --all-environments")
    }

    func run(_ commands: String...) throws {
        for command in commands { try self.admin.run(command) }
    }

    func served(_ users: String...) throws -> [Bool] {
        try users.map { try self.admin.run("evaluate pay --user u \($0)")["value"] == true }
    }

    @Test(arguments: [[], ["flag off pay --role GUEST"]])
    func aCompanyIsRemovedFromTheTargets(commands: [String]) throws {
        for command in ["flag on pay --company bank,shop"] + commands { try self.run(command) }
        #expect(
            try self.admin.refusal("flag update pay --remove-target farm").contains("bank, shop")
        )
        try self.run("flag update pay --remove-target bank")
        #expect(try self.served("--company bank", "--company shop") == [false, true])
    }

    @Test func scheduledTargetsReplaceACompanyBehindAnException() throws {
        try self.run(
            "flag on pay --company bank",
            "flag off pay --role GUEST",
            "flag update pay --target on=ana --at 1h",
            "flag create new --at 1h",
            "flag update new --target on=ana --at 2h"
        )
        self.admin.cluster.skip(.seconds(7_201))
        #expect(try self.served("--company bank") == [false])
        #expect(try self.admin.flag("new")["targets"].array.count == 1)
    }

    @Test func aPilotLeavesTheGroupsThatWaitAtZero() throws {
        try self.run(
            "flag on pay 25% --plan A -e staging",
            "flag on pay 50% --role QA -e staging",
            Self.promote,
            "flag on pay --user ana",
            "flag on pay 100%"
        )
        #expect(try self.served("--plan A", "--role QA", "") == [true, true, false])
    }

    @Test func aCompanyBehindAnExceptionIsStillATarget() throws {
        try self.run("flag on pay --company bank", "flag off pay --role GUEST")
        try self.admin.run("flag update pay --rule os=ios --rule", "role in GUEST -> off")
        #expect(try self.served("--company bank", "--company bank --role GUEST") == [true, false])
        try self.run("flag update pay --target on=ana")
        #expect(try self.served("--company bank", "--attribute os=ios") == [false, true])
    }

    @Test(arguments: ["0%", "100%"])
    func aShareBesideAUserDoesNotChangeEverybody(share: String) throws {
        #expect(try self.admin.refusal("flag on pay \(share) --user ana").contains("no percentage"))
    }

    @Test func aNegatedConditionTakesNamesToo() throws {
        try self.run("company put c1 --name Bank", "flag on pay")
        try self.admin.run("flag off pay --if", "company != Bank")
        #expect(try self.served("--company c1", "--company c2") == [true, false])
    }

    @Test func aShareOfACompanyNamesTheExceptionOfItsPlan() throws {
        try self.run(
            "plan put GOLD",
            "company put c1 --plan GOLD",
            "flag on pay --user ana",
            "flag off pay --plan GOLD"
        )
        #expect(try self.admin.command("flag on pay 99% --company c1").error.contains("GOLD"))
    }

    @Test func aWiderGroupNamesThePilotThatItReplaces() throws {
        try self.run("flag on pay --plan A")
        #expect(
            try self.admin.run("flag on pay --everybody")["summary"].string.hasSuffix(
                "(was: users where plan in A)"
            )
        )
    }

    @Test(arguments: [("--company bank", "--target on=ana"), ("--role GUEST", "--rule os=ios")])
    func aReplacedListNamesTheExceptionThatItEnds(who: String, list: String) throws {
        try self.run("flag on pay", "flag off pay \(who)")
        #expect(
            try !self.admin.command("flag update pay --add-target on=eva").error.contains("ends")
        )
        #expect(
            try self.admin.command("flag update pay \(list)").error.contains("ends the exception")
        )
    }

    @Test func theSentenceSaysWhetherAUserPassesAnException() throws {
        try self.run(
            "flag on pay 10%",
            "flag on pay --user ana",
            "flag off pay --company bank",
            "flag off pay"
        )
        #expect(
            try self.admin.run("flag on pay")["summary"].string.contains(
                "except company bank; always user ana"
            )
        )
    }

    @Test(arguments: ["flag update pay --add-rule os=ios", "flag rollout pay 100"])
    func aScheduledPilotTurnsOnNobodyWhoWasAddedMeanwhile(edit: String) throws {
        try self.run("flag on pay --company bank --at 1h")
        #expect(try self.admin.command(edit).error.contains("this stops"))
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("--attribute os=ios") == [false])
    }

    @Test func aWaitingSwitchNamesTheExceptionThatCameLater() throws {
        try self.run("flag on pay --user eva")
        let id = try self.admin.run("flag on pay --user ana --at 1h")["id"]
        try self.run("flag off pay --company bank")
        #expect(
            try self.admin.command("schedule show \(id)").output.contains(
                "will stay off for company bank"
            )
        )
    }

    @Test(arguments: ["--plan A --only", "--everybody --only", "20% --plan B"])
    func aDryRunHasTheChangesOfTheCommand(who: String) throws {
        try self.run("flag on pay 20% --plan B", "flag off pay --plan B", "flag on pay --user ana")
        let digest = try self.admin.run("flag on pay \(who) --dry-run")["digest"]
        #expect(
            try digest != .null && self.admin.run("flag on pay \(who) --yes")["digest"] == digest
        )
    }
}
