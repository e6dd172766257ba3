import ClusterTestKit
import Testing
import VirtualCluster

/// The share of a launch from git comes with the limits of the same files.
struct ScheduledLaunchTests {
    private let admin: User

    init() throws {
        self.admin = try Acme.start()
        try self.commit(0)
    }

    /// - Parameter limit: `rule`, `block` or `plan`, which keep user `b` from the flag.
    @discardableResult
    private func commit(
        _ share: Int,
        limit: String = "",
        _ options: String = ""
    ) throws -> (json: JSON, error: String) {
        let file = """
            segments: [{key: blocked, included: [z\(limit == "block" ? ", b" : "")]}, {key: pilots, included: [\(share == 0 ? "p, " : "")q]}]
            flags:
              - key: pay
                enabled: true
                status: active
                rollout_percentage: \(share)
                target_plans: [\(limit == "plan" ? "PRO" : "")]
                rules: ['stop: segment blocked -> off', \(limit == "rule" ? "'legal: user in b -> off'" : "")]
            """
        let outcome = try self.admin.outcome(
            "apply -f - --source git \(options) -o json",
            input: file
        )
        return (outcome.output.isEmpty ? [:] : try outcome.json, outcome.error)
    }

    private func served() throws -> [Bool] {
        try ["a --plan PRO", "b --plan FREE"].map {
            try self.admin.run("evaluate pay --user \($0)")["value"] == true
        }
    }

    @Test(arguments: ["rule", "block"]) func anEarlierShareWaitsForItsLimits(limit: String) throws {
        try self.commit(50, limit: limit, "--at 1h")
        let advice = try #require(
            try self.commit(100, limit: limit).error.firstMatch(of: /bandera (schedule cancel \d+)/)
        )
        #expect(try self.served() == [false, false])
        try self.admin.run(String(advice.1))
        try self.commit(100, limit: limit)
        #expect(try self.served() == [true, false])
    }

    @Test(arguments: ["rule", "block", "plan"]) func aStoppedLaunchReturnsWithItsLimits(
        limit: String
    ) throws {
        try self.commit(50, limit: limit, "--at 1h")
        try self.admin.run("flag rollout pay 1")
        try self.commit(100, limit: limit, "--at 1h")
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served() == [true, false])
    }

    @Test func anAmendedShareKeepsItsAudienceAndItsTime() throws {
        try self.commit(50, limit: "plan", "--at 1h")
        try self.commit(100, limit: "plan", "--at 1h")
        #expect(try self.served() == [false, false])
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served() == [true, false])
    }

    @Test func anOffNamesIt() throws {
        try self.commit(10)
        let id = try self.commit(100, "--at 1h").json["change_set"]
        let warning = try self.admin.command("flag off pay").error
        #expect(warning.contains("to 100 %") && warning.contains("schedule cancel \(id)"))
    }

    @Test func itsOwnIDsAreNotCalledEditsOfOthers() throws {
        let id = try self.commit(0, limit: "block", "--at 1h").json["change_set"]
        try self.admin.run("segment add blocked y")
        let warning = try self.commit(0, limit: "block").error
        #expect(warning.contains("change set \(id)") && !warning.contains("have not changed it"))
    }

    @Test func aLaterTimeNamesTheWayToPostpone() throws {
        let id = try self.commit(100, "--at 1h").json["change_set"]
        #expect(try self.commit(100, "--at 2h").error.contains("schedule move \(id) --at"))
    }

    @Test func theExclusionOfAnIDThatItRemovesDoesNotStopIt() throws {
        try self.commit(100, "--at 1h")
        try self.admin.run("segment exclude pilots p")
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served() == [true, true])
    }

    @Test(arguments: ["rule", "block"]) func aNewShareDoesNotPassLimitsThatWereUndone(
        limit: String
    ) throws {
        try self.admin.run("undo \(try self.commit(50, limit: limit).json["change_set"]) --yes")
        #expect(try self.commit(100, limit: limit).error.contains("without a limit"))
        #expect(try self.served() == [false, false])
        try self.commit(100)
        #expect(try self.served() == [true, true])
    }
}
