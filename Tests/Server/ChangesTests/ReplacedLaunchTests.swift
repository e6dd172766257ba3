import ClusterTestKit
import Testing
import VirtualCluster

/// Two launches from git, and what people do before their time.
struct ReplacedLaunchTests {
    private let admin: User
    private let job: User

    init() throws {
        self.admin = try Acme.start()
        self.job = try self.admin.addMember("luis")
        try self.commit([])
    }

    @discardableResult
    private func commit(_ launched: [String], _ options: String = "") throws -> User.Outcome {
        let flags = ["pay", "search"].map { key in
            let isOn = launched.contains(key)
            return
                "{key: \(key), status: active, enabled: \(isOn), rollout_percentage: \(isOn ? 100 : 0)}"
        }
        let file = "flags: [\(flags.joined(separator: ", "))]"
        return try self.job.command("apply -f - --source git -o json \(options)", input: file)
    }

    private func served(after hours: Int = 0) throws -> [String] {
        if hours > 0 { self.admin.cluster.skip(.seconds(hours * 3_600 + 1)) }
        return try ["pay", "search"].filter {
            try self.admin.run("evaluate \($0) --user ana")["value"] == true
        }
    }

    @Test(arguments: [false, true])
    func cancellingOneThatWasReplacedNamesItsSuccessor(isMoved: Bool) throws {
        let id = try self.commit(["pay", "search"], "--at 1h").json["change_set"]
        try self.commit(["pay"])
        if isMoved {
            let rest = try self.admin.run("schedule list")["change_sets"][0]["id"]
            try self.admin.run("schedule move \(rest) --at 2h")
        }
        #expect(try self.admin.refusal("schedule move \(id) --at 3h").contains("use that ID"))
        let refusal = try self.admin.refusal("schedule cancel \(id)")
        try self.admin.run(
            String(try #require(refusal.firstMatch(of: /bandera (schedule cancel \d+)/)).1)
        )
        try self.admin.run("schedule cancel \(id)")
        #expect(try self.served(after: 2) == [])
    }

    @Test func anotherTimeIsOneForTheLastLaunch() throws {
        let id = try self.commit(["pay"], "--at 1h").json["change_set"]
        try self.admin.run("schedule cancel \(id)")
        try self.commit(["pay", "search"], "--at 2h")
        try self.commit(["pay", "search"], "--at 3h")
        #expect(try self.served(after: 3) == ["search"])
    }

    @Test func oneThatReturnsIsNamed() throws {
        let id = try self.commit(["pay"], "--at 1h").json["change_set"]
        try self.admin.run("schedule cancel \(id)")
        #expect(
            try self.commit(["pay"], "--at 2h").error.contains("change set \(id) was cancelled")
        )
        #expect(try self.served(after: 2) == ["pay"])
    }

    @Test func aJobLearnsThatTheRestNeedsApproval() throws {
        let id = try self.commit(["pay", "search"], "--propose --at 1h").json["change_set"]
        let reviewer = try self.admin.addMember("eva")
        try reviewer.run("proposal approve \(id) --yes")
        let rest = try self.commit(["pay"], "--propose").json["rescheduled"][0]
        #expect(rest["state"] == "proposed")
        try reviewer.run("proposal approve \(rest["id"]) --yes")
        #expect(try self.served(after: 1) == ["pay"])
    }

    @Test func earlyAccessDoesNotStopOne() throws {
        try self.commit(["pay"], "--at 1h")
        try self.admin.run("flag on pay --company globex")
        #expect(try self.served() == [])
        #expect(try self.served(after: 1) == ["pay"])
    }

    @Test func noneEndsAnOffThatIsNewerThanTheFiles() throws {
        try self.admin.run("flag on pay --company globex")
        try self.admin.run("flag off pay")
        #expect(try self.commit(["pay"]).error.contains("stays off"))
        #expect(try self.served() == [])
        try self.commit([])
        #expect(try self.commit(["pay"]).error.contains("which ends what revision"))
        #expect(try self.served() == ["pay"])
    }

    @Test func oneThatWasMovedAndCancelledCanBeSentAgain() throws {
        let id = try self.commit(["pay"], "--at 1h").json["change_set"]
        try self.admin.run(
            "schedule cancel \(try self.admin.run("schedule move \(id) --at 2h")["id"])"
        )
        try self.commit(["pay"], "--at 3h")
        #expect(try self.served(after: 2) == [])
        #expect(try self.served(after: 1) == ["pay"])
    }

    @Test func aComparisonForALaterTimeKeepsTheEarlierOne() throws {
        try self.commit(["pay"], "--at 1h")
        let file = "flags: [{key: pay, status: active, enabled: true, rollout_percentage: 50}]"
        let warnings = {
            try self.job.outcome("diff -f - --source git \($0 as String)", input: file).error
        }
        #expect(try warnings("").contains("overrule"))
        #expect(try !warnings("--at 2h").contains("overrule"))
    }

    @Test func aRepeatedJobDoesNotProposeAnApprovedOneAgain() throws {
        let first = try self.commit(["pay"], "--propose --at 1h").json
        try self.admin.addMember("eva").run("proposal approve \(first["change_set"]) --yes")
        let second = try self.commit(["pay"], "--propose --at \(first["at"].string)").json
        #expect(second["state"] == "unchanged")
        #expect(try self.served(after: 1) == ["pay"])
    }
}
