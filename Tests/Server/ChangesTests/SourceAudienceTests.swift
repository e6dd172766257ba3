import ClusterTestKit
import Testing
import VirtualCluster

/// Git owns the audience of a flag, and people own its rollout.
struct SourceAudienceTests {
    private let admin: User

    init() throws { self.admin = try Acme.start() }

    @discardableResult
    private func commit(_ plans: String, _ options: String = "") throws -> JSON {
        let file = """
            ignore: [state, overrides]
            flags: [{key: pay, enabled: true, status: active, rollout_percentage: 100, target_plans: [\(plans)]}]
            """
        return try self.admin.command("apply -f - --source git \(options) -o json", input: file)
            .json
    }

    private func run(_ commands: String...) throws {
        for command in commands { try self.admin.run("flag \(command)") }
    }

    /// The number of 40 users who have the flag, for each plan.
    private func served(_ plans: String...) throws -> [Int] {
        try plans.map { plan in
            try (0..<40).count {
                try self.admin.run("evaluate pay --user u\($0) --plan \(plan)")["value"] == true
            }
        }
    }

    @Test(arguments: [false, true])
    func aCommitDecidesAnAudienceThatOthersHaveOpened(hasPilot: Bool) throws {
        try self.commit("A, B")
        try self.run("override set pay on --for plan=B")
        try self.admin.send("PATCH", "\(Acme.production)/flags/pay", ["target_plans": []])
        if hasPilot { try self.run("rollout pay 50", "on pay --plan E") }
        try self.run("off pay --if device=phone")
        try self.commit("B, C")
        let served = try self.served("A", "B", "C", "D", "E")
        #expect(served == [0, 40, served[2], 0, hasPilot ? 40 : 0] && served[2] > 0)
    }

    @Test func aPilotIsNotTheGroupOfFilesThatStillWait() throws {
        try self.run("create pay", "on pay 20%")
        let share = try self.served("C")[0]
        try self.commit("A", "--propose")
        try self.run("on pay --plan A")
        try self.commit("A, B")
        #expect(try self.served("A", "B", "C") == [40, share, 0])
    }

    @Test func theEndOfAnAudienceGivesNobodyTheShareOfAPilot() throws {
        try self.commit("A")
        try self.admin.send("PATCH", "\(Acme.production)/flags/pay", ["target_plans": []])
        try self.run("on pay --plan A", "rollout pay 0")
        try self.commit("")
        #expect(try self.served("A", "B") == [40, 0])
    }

    @Test(arguments: ["", "B, C"]) func aMovedListIsEditedBesideTheAudienceOfAPerson(
        plans: String
    ) throws {
        try self.commit("A, B")
        try self.run("on pay --if os=ios", "update pay --target-companies bank")
        try self.commit(plans)
        let served = try ["A --company bank", "C --company bank", "C --company shop"].map {
            try self.admin.run("evaluate pay --user u --plan \($0)")["value"] == true
        }
        #expect(served == [plans.isEmpty, true, false])
    }

    @Test(arguments: [
        ("release start pay --steps 60%:1h,100%", ""), ("flag rollout pay 60", "--source git"),
    ])
    func theLimitsThatStayFollowANewOffVariation(command: String, options: String) throws {
        let apply = { (off: String) in
            let variations =
                "[{name: new, value: new}, {name: old, value: old}, {name: safe, value: safe}]"
            let flag =
                "key: pay, enabled: true, status: active, target_plans: [A], off_variation: \(off)"
            let file = "ignore: [state]\nflags: [{\(flag), variations: \(variations)}]"
            return try self.admin.command("apply -f - \(options) -o json", input: file).json
        }
        _ = try apply("old")
        try self.run("rollout pay 50", "on pay --if os=ios")
        try self.admin.run(command)
        _ = try apply("safe")
        #expect(try self.admin.run("evaluate pay --user u --plan B")["value"] == "safe")
        #expect(try apply("safe")["state"] == "unchanged")
    }

    @Test func aNewAudienceReplacesAMovedOneDuringAnExperiment() throws {
        try self.commit("A")
        try self.run("rollout pay 20", "on pay --role QA")
        let path = "\(Acme.production)/flags/pay"
        try self.admin.send("POST", "\(path)/experiment", ["goal": ["event": "order"]])
        try self.admin.send("PATCH", path, ["target_plans": ["B"]])
        #expect(try self.served("A", "B").map { $0 > 0 } == [false, true])
    }

    @Test func aScheduledAudienceIsNotTakenForAPilot() throws {
        try self.commit("A, B")
        try self.run("rollout pay 20", "on pay --plan A")
        let share = try self.served("B")[0]
        try self.commit("A", "--at 3h")
        try self.commit("")
        #expect(try self.served("A", "B", "C") == [40, share, share])
    }

    @Test func aFirstAudienceIsWrittenBehindAMovedOverride() throws {
        try self.commit("")
        try self.run("override set pay on --for company=bank", "off pay --region MX")
        try self.commit("A")
        #expect(try self.served("A", "B") == [40, 0])
        #expect(try self.admin.run("evaluate pay --user u --company bank")["value"] == true)
    }

    @Test func theOnlyGroupIsThatOfTheFiles() throws {
        try self.commit("")
        try self.run("update pay --target-plans A", "rollout pay 50", "on pay --role QA")
        let share = try self.served("A")[0]
        try self.commit("A, B")
        try self.commit("B, C")
        #expect(try self.served("A", "B", "C") == [0, share, share])
    }

    @Test func theEndOfAnAudienceReachesAGroupWithACondition() throws {
        try self.commit("A")
        try self.run("on pay 80% --if os=ios --only")
        let steps: JSON = [["audience": ["plans": ["A"]], "rollout_percentage": 100]]
        try self.admin.send("POST", "\(Acme.production)/flags/pay/release", ["steps": steps])
        try self.admin.cluster.settle()
        try self.commit("")
        let served = try ["ios", "android"].map {
            try self.admin.run("evaluate pay --user u --plan B --attribute os=\($0)")["value"]
        }
        #expect(served == [true, false])
    }

    @Test func anAudienceReturnsDuringAnExperiment() throws {
        try self.commit("A")
        try self.run("off pay --if device=phone", "on pay --company bank")
        let path = "\(Acme.production)/flags/pay/experiment"
        try self.admin.send("POST", path, ["goal": ["event": "order"]])
        try self.commit("")
        try self.commit("A")
        #expect(try self.served("A", "B").map { $0 > 0 } == [true, false])
    }

    @Test(arguments: [nil, ""]) func aScheduleKeepsTheAudienceOfAGroup(next: String?) throws {
        try self.commit("")
        try self.run("on pay --plan A")
        try self.commit("A, B")
        try self.commit("A", "--at 1h")
        try self.commit("", "--at 3h")
        try self.commit("A")
        #expect(try self.served("A", "B", "C") == [40, 40, 0])
        if let next { try self.commit(next) }
        self.admin.cluster.skip(.seconds(4 * 3_600))
        #expect(try self.served("A", "B", "C") == (next == nil ? [40, 0, 0] : [40, 40, 40]))
    }

    @Test func anAudienceWhoseScheduleWasOverruledIsNoRevert() throws {
        try self.commit("")
        try self.commit("A, B", "--at 48h")
        try self.commit("B, C", "--at 1h")
        try self.commit("A, B")
        #expect(try self.served("A", "B", "C") == [40, 40, 0])
    }

    @Test func aCommitWritesTheEditsThatItTakesFromASchedule() throws {
        try self.commit("A, B")
        try self.run("on pay --if os=ios")
        try self.commit("B, C", "--at 1h")
        try self.commit("B")
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("A", "B", "C") == [0, 40, 0])
    }

    @Test func anAudienceAfterAScheduleForEverybodyIsWrittenWhole() throws {
        try self.commit("A, B")
        try self.run("update pay --target-plans C", "on pay --if os=ios")
        try self.commit("", "--at 1h")
        try self.commit("A, C")
        #expect(try self.served("A", "B", "C") == [40, 0, 40])
    }

    @Test func firstFilesRevertNoScheduleOfAColleague() throws {
        try self.run("create pay", "on pay")
        let ids = [
            try self.admin.run("flag update pay --target-plans A,B --at 1h")["id"],
            try self.commit("A", "--at 2h")["change_set"],
        ]
        for id in ids.reversed() { try self.admin.run("schedule cancel \(id)") }
        try self.commit("A, B")
        #expect(try self.served("A", "B", "C") == [40, 40, 0])
    }

    @Test func aListOfTheRulesFollowsACommitBesideAWiderAudience() throws {
        try self.commit("A")
        try self.run("on pay --if os=ios")
        let exported = try self.admin.run("export")["flags"].single()
        let file: JSON = ["flags": [exported.merging(["target_plans": ["A", "B"]])]]
        try self.admin.command("apply -f -", input: file.description)
        try #require(try self.served("A", "B") == [40, 0])
        try self.commit("A, B")
        #expect(try self.served("A", "B", "C") == [40, 40, 0])
    }

    @Test func aFlagThatReturnsNamesTheAudienceThatItKeepsAmongGroups() throws {
        try self.commit("A")
        try self.run("rollout pay 50", "on pay 20% --plan B")
        try self.admin.command("apply -f - --source git --prune --yes", input: "flags: []")
        let file =
            "ignore: [state]\nflags: [{key: pay, enabled: true, status: active, rollout_percentage: 100}]"
        let warnings = try self.admin.command("apply -f - --source git", input: file).error
        #expect(warnings.contains("one of several groups"))
        #expect(try self.served("C") == [0])
    }

    @Test(arguments: [false, true]) func aShareThatWaitsEndsNoLimitOfAPerson(waits: Bool) throws {
        let commit = { (share: Int, options: String) in
            let file =
                "flags: [{key: pay, enabled: true, status: active, rollout_percentage: \(share)}]"
            try self.admin.command("apply -f - --source git \(options)", input: file)
        }
        _ = try commit(0, "")
        try self.run("update pay --target-plans A")
        if waits { _ = try commit(80, "--at 3h") }
        for _ in 1...2 {
            _ = try commit(100, "")
            #expect(try self.served("A", "B") == [40, 0])
        }
    }
}
