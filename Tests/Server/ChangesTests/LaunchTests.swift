import ClusterTestKit
import Testing
import VirtualCluster

/// The groups and lists of the switch, under the commands that follow it in a launch.
struct LaunchTests {
    private let admin: User
    private static let promote = "flag promote pay --from staging --to production"

    init() throws {
        self.admin = try Acme.startWithStaging()
        try self.admin.run("flag create pay --all-environments")
    }

    private func run(_ commands: String...) throws {
        for command in commands { try self.admin.run(command) }
    }

    private func served(_ users: String...) throws -> [Bool] {
        try users.map { try self.admin.run("evaluate pay --user u \($0)")["value"] == true }
    }

    @Test(arguments: [
        ("flag on pay --company bank,shop", "--company bank"),
        ("flag update pay --add-rule os=ios --add-rule company=shop", "--if os=ios"),
    ])
    func aPromotionRaisesNoGroupOfTheTarget(source: String, group: String) throws {
        try self.run("\(source) -e staging", "flag on pay 0.001% \(group)", Self.promote)
        #expect(
            try self.served("--company bank --attribute os=ios", "--company shop") == [false, true]
        )
        #expect(try self.admin.run(Self.promote)["state"] == "unchanged")
        try self.run("\(Self.promote) --include rollout")
        #expect(try self.served("--company bank --attribute os=ios") == [true])
    }

    @Test(arguments: [
        ("flag on pay --company bank", "0% --company bank"),
        ("flag update pay --add-rule plan=A", "0.001% --plan A --company bank"),
    ])
    func neitherAShareOfZeroNorAWiderRuleIsAWayAround(source: String, share: String) throws {
        try self.run("\(source) -e staging", "flag on pay \(share)")
        for _ in 1...2 {
            #expect(
                try self.admin.command(Self.promote).error.contains("keeps its own percentages")
            )
            #expect(try self.served("--company bank --plan A") == [false])
        }
    }

    @Test func aCompanyThatIsFinishedInTheSourceKeepsItsShareInTheTarget() throws {
        try self.run(
            "flag on pay 50% --company bank -e staging",
            "flag on pay 0.001% --company bank",
            "flag on pay --company bank -e staging",
            Self.promote
        )
        #expect(try self.served("--company bank") == [false])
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

    @Test func anUndoThatTakesNobodyAwaySaysAlso() throws {
        try self.run(
            "flag on pay 10% --everybody",
            "flag on pay --plan A",
            "flag on pay 0% --plan A"
        )
        let summary = try self.admin.run("undo")["summary"].string
        #expect(summary.contains("also on") && !summary.contains("was:"), "\(summary)")
    }
}
