import ClusterTestKit
import Testing
import VirtualCluster

/// Files without a source leave the elements that earlier files have scheduled to that schedule.
struct ScheduledFileTests {
    private let admin: User

    init() throws { self.admin = try Acme.start() }

    @discardableResult
    private func apply(_ fields: String, _ options: String = "") throws -> JSON {
        let file = "ignore: [state]\nflags: [{key: pay, enabled: true, status: active, \(fields)}]"
        return try self.admin.command("apply -f - \(options) -o json", input: file).json
    }

    private func testers(_ ids: String) -> String {
        "targets: [{variation: 'on', values: [\(ids)]}]"
    }

    private func served(_ users: String...) throws -> [Bool] {
        try users.map { try self.admin.run("evaluate pay --user \($0)")["value"] == true }
    }

    @Test func aRepeatedFileRemovesNoTesterEarly() throws {
        try self.apply(self.testers("ana, bob"))
        try self.apply(self.testers("bob"), "--at 1h")
        try self.admin.run("flag on pay --user eva")
        let drift = try self.apply(self.testers("bob"))["drift"].single()
        #expect(drift.values(of: "fields", "cause") == [["targets"], "scheduled"])
        #expect(try self.served("ana", "bob", "eva") == [true, true, false])
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("ana", "bob", "eva") == [false, true, false])
    }

    @Test(arguments: ["", "--source git"])
    func aScheduledOffOutlastsTheRemovalOfItsTester(options: String) throws {
        try self.apply("rollout_percentage: 100, \(self.testers("ana"))", options)
        try self.admin.run("flag off pay --user ana --at 1h")
        try self.apply(self.testers("luis"), options)
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("ana", "luis", "eva") == [false, true, true])
    }

    @Test func aRepeatedFileEndsNoListEarly() throws {
        try self.apply(self.testers("ana"))
        try self.apply("targets: []", "--at 1h")
        try self.admin.run("flag on pay --user eva")
        try self.apply("targets: []")
        #expect(try self.served("ana", "eva") == [true, false])
    }

    @Test(arguments: [false, true]) func aLaterCommitAddsOnlyItsOwnPlan(hasGroups: Bool) throws {
        try self.apply("rollout_percentage: 100, target_plans: [A]")
        if hasGroups { try self.admin.run("flag on pay --if os=ios") }
        try self.apply("target_plans: [A, B]", "--at 1h")
        try self.apply("target_plans: [A, B, C]")
        #expect(try self.served("u --plan A", "u --plan B", "u --plan C") == [true, false, true])
    }

    @Test func aLaterCommitAddsOnlyItsOwnTester() throws {
        try self.apply(self.testers("ana"))
        try self.apply(self.testers("ana, bob"), "--at 1h")
        try self.apply(self.testers("ana, bob, eva"))
        #expect(try self.served("ana", "bob", "eva") == [true, false, true])
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("ana", "bob", "eva") == [true, true, true])
    }

    @Test func aNewAudienceHoldsBesideRulesThatWaitForASchedule() throws {
        try self.apply("rollout_percentage: 100, target_plans: [A]")
        try self.admin.run("flag off pay --if device=phone")
        try self.admin.run("flag on pay --company bank")
        try self.apply("target_plans: [A]", "--at 3h")
        try self.apply("target_plans: [A, B]")
        #expect(try self.served("u --plan B", "u --plan C") == [true, false])
    }

    private func applyLists(_ pilots: [String], _ options: String = "") throws {
        let file = """
            segments: [{key: pilots, included: [\(pilots.joined(separator: ", "))]}, {key: block, included: [x]}]
            flags:
              - {key: pay, enabled: true, status: active, rules: ['segment block -> off', 'segment pilots -> on']}
            """
        try self.admin.command("apply -f - \(options)", input: file)
    }

    @Test(arguments: [0, 16_383, 17_000]) func aLaterCommitEditsOnlyItsOwnIDs(size: Int) throws {
        let others = (0..<size).map { "u\($0)" }
        try self.applyLists(others + ["ana"])
        try self.applyLists(others + ["bob", "zoe"], "--at 1h")
        try self.applyLists(others + ["bob", "zoe", "eva"])
        #expect(try self.served("ana", "bob", "eva") == [true, false, true])
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("ana", "bob", "eva") == [false, true, true])
    }

    @Test(arguments: [
        "segment add block ana", "flag off pay --user ana", "flag off pay --company hooli",
        "flag off pay", "segment put pilots --exclude ana",
    ])
    func scheduledFilesEndNoScheduledOff(command: String) throws {
        try self.applyLists(["ana"])
        try self.admin.run("\(command) --at 1h")
        try self.applyLists(["ana", "bob"], "--at 2h")
        self.admin.cluster.skip(.seconds(3 * 3_600))
        #expect(
            try self.served("ana --company hooli", "bob") == [false, command != "flag off pay"]
        )
    }

    @Test(arguments: ["", "--source git"], ["off", "on"])
    func aDecisionAboutOneTesterStopsNoLaunch(options: String, decision: String) throws {
        let launch = "rollout_percentage: 100, \(self.testers("ana, eva"))"
        try self.apply("rollout_percentage: 0, \(self.testers("ana, bob"))", options)
        let id = try self.apply(launch, "\(options) --at 1h")["change_set"]
        let warnings = try self.admin.command("flag \(decision) pay --user eva").error
        #expect(!warnings.contains("stops"))
        #expect(warnings.contains("names eva too") == (decision == "off"))
        try self.admin.run("flag off pay --user bob")
        try self.apply(launch, options)
        #expect(try self.served("ana", "eva", "luis") == [true, decision == "on", false])
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.admin.changeSet(id)["change_set"]["state"] == "applied")
        try self.apply(launch, options)
        #expect(
            try self.served("ana", "bob", "eva", "luis") == [true, false, decision == "on", true]
        )
    }

    @Test func filesWhoseOnlyEditIsTurnedOffStop() throws {
        try self.apply(self.testers("ana"))
        try self.apply(self.testers("ana, eva"), "--at 1h")
        #expect(try self.admin.command("flag off pay --user eva").error.contains("this stops"))
    }

    @Test func filesNameTheTimeOfTheirStoppedSchedule() throws {
        try self.apply("rollout_percentage: 0")
        let id = try self.apply("rollout_percentage: 100", "--at 1h")["change_set"]
        try self.admin.run("flag rollout pay 10")
        self.admin.cluster.skip(.seconds(5))
        let file = "flags: [{key: pay, enabled: true, status: active, rollout_percentage: 100}]"
        let warnings = try self.admin.command("apply -f - --dry-run", input: file).error
        #expect(warnings.contains("change set \(id), which was stopped"))
    }

    @Test func anOffHoldsInAFlagThatAScheduleCreates() throws {
        try self.apply("rollout_percentage: 50", "--at 1h")
        try self.admin.run("flag off pay --user ana --at 2h")
        try self.apply("rollout_percentage: 100", "--at 3h")
        for _ in 1...3 { self.admin.cluster.skip(.seconds(3_601)) }
        #expect(try self.served("ana", "eva") == [false, true])
    }
}
