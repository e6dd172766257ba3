import ClusterTestKit
import Testing
import VirtualCluster

/// Files without a source leave the elements that earlier files have scheduled to that schedule.
struct ScheduledFileTests {
    /// Begins the fields of files that also own the rollout.
    private static let owned = "owner: git, "
    private let admin: User

    init() throws { self.admin = try Acme.start() }

    @discardableResult
    private func apply(_ fields: String, _ options: String = "") throws -> JSON {
        let ignored = fields.hasPrefix(Self.owned) ? "" : "state"
        let file =
            "ignore: [\(ignored)]\nflags: [{key: pay, enabled: true, status: active, \(fields)}]"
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
        let launch = "\(Self.owned)rollout_percentage: 100, \(self.testers("ana, eva"))"
        try self.apply("\(Self.owned)rollout_percentage: 0, \(self.testers("ana, bob"))", options)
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
        try self.apply("\(Self.owned)rollout_percentage: 0")
        let id = try self.apply("\(Self.owned)rollout_percentage: 100", "--at 1h")["change_set"]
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

    @Test func aCommitBetweenTwoSchedulesKeepsTheFirst() throws {
        for (ids, options) in [
            ("a", ""), ("a, b", "--at 1h"), ("a, b, d", "--at 3h"), ("a, b, d, c", "--at 2h"),
        ] {
            let file = """
                segments: [{key: beta, included: [\(ids)]}]
                flags: [{key: pay, enabled: true, status: active, \(self.testers(ids))}]
                """
            let warnings = try self.admin.command("apply -f - \(options)", input: file).error
            #expect(!warnings.contains("to withdraw it"))
        }
        for members in [["a", "b"], ["a", "b", "c"], ["a", "b", "c", "d"]] {
            self.admin.cluster.skip(.seconds(3_601))
            #expect(
                try self.admin.run("segment get beta")["included"].array.map(\.string).sorted()
                    == members
            )
            #expect(
                try self.served("a", "b", "c", "d") == ["a", "b", "c", "d"].map(members.contains)
            )
        }
    }

    @Test func aCorrectionOfAScheduledCreationIsNamedUntilItIsScheduled() throws {
        func warnings(_ enabled: Bool, _ options: String = "") throws -> String {
            let file =
                "flags: [{key: pay, enabled: \(enabled), status: active, rollout_percentage: 100}]"
            return try self.admin.command("apply -f - \(options)", input: file).error
        }
        _ = try warnings(true, "--at 1h")
        #expect(try !warnings(true).contains("other values"))
        let advice = try #require(
            try warnings(false).firstMatch(of: /with (--at \S+): bandera (.+)/)
        )
        try self.admin.run(String(advice.2))
        _ = try warnings(false, String(advice.1))
        #expect(try !warnings(false).contains("other values"))
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("ana") == [false])
    }

    @Test func theSameFilesWithAnotherTimeScheduleACancelledLaunchAgain() throws {
        try self.apply("rollout_percentage: 0, \(self.testers("ana"))", "--source git")
        let launch = "rollout_percentage: 0, \(self.testers("ana, bob"))"
        let id = try self.apply(launch, "--source git --at 1h")["change_set"]
        try self.admin.run("flag off pay --company hooli")
        let drift = try self.apply(launch, "--source git")["drift"].single()
        #expect(drift["cause"] == "scheduled")
        try self.admin.run("schedule cancel \(id)")
        try self.apply(launch, "--source git")
        try self.apply(launch, "--source git --at 2h")
        #expect(try self.served("bob") == [false])
        self.admin.cluster.skip(.seconds(7_201))
        #expect(try self.served("bob", "bob --company hooli") == [true, false])
    }

    @Test func filesNameTheUndoThatTheyCanReverse() throws {
        try self.apply(self.testers("ana"))
        try self.admin.run("undo \(try self.apply(self.testers("ana, bob"))["change_set"]) --yes")
        let file =
            "flags: [{key: pay, enabled: true, status: active, \(self.testers("ana, bob, eva"))}]"
        #expect(
            try self.admin.command("apply -f -", input: file).error.contains(
                "can reverse the rollback or undo"
            )
        )
    }

}
