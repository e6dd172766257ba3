import ClusterTestKit
import Testing
import VirtualCluster

/// Git schedules a share for a flag to which people have added a group.
struct EarlyAccessTests {
    private static let groups = ["--plan PRO", "20% --plan PRO", "--segment early"]
    private let admin: User

    init() throws {
        self.admin = try Acme.start()
        try self.admin.run("segment add early e1")
    }

    private func commit(
        _ share: Int,
        plans: String = "",
        testers: String = "t1",
        _ options: String = ""
    ) throws {
        let file = """
            flags: [{key: pay, enabled: true, status: active, rollout_percentage: \(share), target_plans: [\(plans)],
                     rules: ['testers: user in \(testers) -> on']}]
            """
        try self.admin.command("apply -f - --source git \(options)", input: file)
    }

    /// The number of 12 users of a plan who get the flag.
    private func count(of plan: String = "FREE", after hours: Int = 0) throws -> Int {
        if hours > 0 { self.admin.cluster.skip(.seconds(hours * 3_600 + 1)) }
        return try (0..<12).count {
            try self.admin.run("evaluate pay --user u\($0) --plan \(plan)")["value"] == true
        }
    }

    @Test(arguments: Self.groups) func theShareComesAtItsTime(group: String) throws {
        try self.commit(0)
        try self.admin.run("flag on pay \(group)")
        try self.commit(100, "--at 1h")
        try self.commit(100, testers: "t1, t2")
        #expect(try self.count() == 0)
        #expect(try self.count(after: 1) == 12)
    }

    @Test(arguments: Self.groups) func aRevertTakesItOutOfTheSchedule(group: String) throws {
        try self.commit(0)
        try self.admin.run("flag on pay \(group)")
        let early = try self.count(of: "PRO")
        try self.commit(100, "--at 1h")
        try self.commit(0)
        #expect(try self.count(after: 1) == 0)
        #expect(try self.count(of: "PRO") == early)
    }

    @Test(arguments: ["on", "off"]) func anAudienceEndsTogetherWithIt(verb: String) throws {
        try self.commit(50, plans: "PRO")
        try self.admin.run("flag \(verb) pay --segment early")
        let half = try self.count(of: "PRO")
        try self.commit(100, "--at 1h")
        try self.commit(100)
        #expect(try [self.count(), self.count(of: "PRO")] == [0, half])
        #expect(try self.count(after: 1) == 12)
    }

    @Test(arguments: [
        ["on pay --plan PRO", "on pay 0% --plan PRO"], ["on pay --plan PRO", "rollout pay 0"],
    ])
    func aGroupThatWasWithdrawnDoesNotTakeTheShare(commands: [String]) throws {
        try self.commit(0)
        for command in commands { try self.admin.run("flag \(command)") }
        try self.commit(100)
        #expect(try self.count() == 12)
    }

    @Test func anAudienceThatWasSetAsALimitStays() throws {
        try self.commit(0)
        try self.admin.run("flag update pay --target-plans PRO")
        try self.commit(100)
        #expect(try [self.count(), self.count(of: "PRO")] == [0, 12])
    }
}
