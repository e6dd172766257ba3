import ClusterTestKit
import Testing
import VirtualCluster

/// Flags whose groups somebody has divided by another rule.
struct RearrangedRuleTests {
    private let admin: User

    init() throws { self.admin = try Acme.startWithStaging() }

    private func apply(_ options: String = "", staff: String = "STAFF") throws {
        let file = """
            flags:
              - key: pay
                enabled: true
                status: active
                rollout_percentage: 0
                rules:
                  - 'plan-rollout-group: plan in A -> on 99.999 %, off 0.001 %'
                  - 'staff: role in \(staff) -> on'
                  - 'region-rollout-group: region in MX -> on 99.998 %, off 0.002 %'
            """
        try self.admin.command("apply -f - \(options)", input: file)
    }

    private func served(_ users: String...) throws -> [Bool] {
        try users.map {
            let user = $0.replacing("--region", with: "--user-region")
            return try self.admin.run("evaluate pay --user u \(user)")["value"] == true
        }
    }

    private static let promote = "flag promote pay --from staging --to production"

    @Test(arguments: ["--role GUEST", "--region AR", "--company bank"])
    func aPromotionBringsAnExceptionAndLeavesTheShares(who: String) throws {
        try self.apply()
        try self.admin.run("flag create pay --on -e staging")
        try self.admin.run("flag off pay \(who) -e staging")
        #expect(try self.admin.command(Self.promote).error.contains("rearranged"))
        #expect(
            try self.served("--plan A", "--region MX", "--plan A \(who)", "--plan B") == [
                true, true, false, false,
            ]
        )
        #expect(try self.admin.run(Self.promote)["state"] == "unchanged")
    }

    @Test func theirSharesStayInTheirEnvironment() throws {
        try self.apply("-e staging")
        try self.admin.run("flag create pay")
        try self.admin.run("flag on pay --plan B")
        try self.admin.run(Self.promote)
        #expect(try self.served("--plan A", "--region MX", "--plan B") == [false, false, true])
    }

    @Test(arguments: ["", "--source git"])
    func aFileEditsTheOtherRulesDuringARelease(options: String) throws {
        try self.apply(options)
        try self.admin.run("release start pay --steps 0.001%:1h,100%:1h")
        try self.apply(options, staff: "STAFF, QA")
        #expect(
            try self.served("--plan A", "--region MX", "--role QA", "--plan B") == [
                true, true, true, false,
            ]
        )
    }

    @Test func theEndOfTheLastRuleBehindAnOldLimitLeavesTheGroups() throws {
        let rules = [
            "half: orders > 4 -> on 0.001 %, off 99.999 %",
            "plan-outside-rollout: plan not in A -> off",
            "no-plan-outside-rollout: plan not exists -> off", "admins: role in ADMIN -> on",
        ]
        try self.admin.command("flag create pay --on", rules.flatMap { ["--rule", $0] })
        try self.admin.run("flag rollout pay 0.002")
        try self.admin.run("flag on pay 99.998%")
        try self.admin.run("flag off pay --role ADMIN")
        let user = "--plan A --attribute orders=5"
        #expect(try self.served(user) == [true])
        try self.admin.run("flag rollout pay 0")
        #expect(try self.served(user) == [false])
    }
}
