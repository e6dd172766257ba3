import ClusterTestKit
import Testing
import VirtualCluster

/// A change names the schedules that it stops or alters, and takes no "off" out of them.
struct StoppedScheduleTests {
    private let admin: User

    init() throws { self.admin = try Acme.start() }

    @discardableResult
    private func commit(
        testers: String = "",
        pilots: String = "p",
        _ options: String = ""
    ) throws -> User.Outcome {
        let targets = testers.isEmpty ? "" : "{variation: 'on', values: [\(testers)]}"
        let file = """
            segments: [{key: pilots, included: [\(pilots)]}, {key: blocked, included: [z]}]
            flags: [{key: pay, enabled: true, status: active, targets: [\(targets)],
                     rules: ['pilot: segment pilots -> on', 'stop: segment blocked -> off']}]
            """
        return try self.admin.command("apply -f - --source git -o json \(options)", input: file)
    }

    @Test func theRestOfAScheduleKeepsAnException() throws {
        try self.commit(testers: "a")
        try self.admin.run("flag off pay --user a,b")
        try self.commit(testers: "c", pilots: "a, b", "--at 1h")
        try self.commit(testers: "a, b", pilots: "a, b", "--at 2h")
        try self.commit(pilots: "a, b")
        self.admin.cluster.skip(.seconds(7_201))
        #expect(try self.admin.run("evaluate pay --user p")["value"] == false)
        #expect(try self.admin.run("evaluate pay --user a")["value"] == false)
    }

    @Test func aScheduledBlockNamesTheFilesOfAnotherList() throws {
        try self.commit()
        let id = try self.commit(pilots: "p, a", "--at 2h").json["change_set"]
        let warning = try self.admin.command("segment add blocked a --at 1h").error
        #expect(warning.contains("this stops change set \(id)"))
    }

    @Test func filesThatWithdrawTheirProposalNameItsDependents() throws {
        try self.commit()
        let at = try self.commit(testers: "a", "--propose --at 1h").json["at"].string
        let id = try self.admin.run("flag on pay --user b --role QA --at 2h")["id"]
        #expect(try self.commit("--propose --at \(at)").error.contains("change set \(id)"))
    }

    @Test func aMoveNamesTheGainsOfTheScheduleThatItPasses() throws {
        try self.commit()
        try self.admin.run("flag pause pay")
        let first = try self.admin.send("PATCH", "\(Acme.flags)/pay?at=1h", ["status": "active"])
        try self.admin.send("PATCH", "\(Acme.flags)/pay?at=2h", ["status": "active"])
        let warning = try self.admin.command("schedule move \(first["id"]) --at 3h").error
        #expect(warning.contains("this changes the result") && warning.contains("get flag pay"))
    }

    @Test(arguments: ["", "--at 2h"]) func theRestOfAScheduleKeepsAScheduledBlock(at: String) throws
    {
        let commit = { (ids: String, share: Int, options: String) in
            let file =
                "{segments: [{key: b, included: [\(ids)]}], flags: [{key: a, rollout_percentage: \(share)}]}"
            _ = try self.admin.command("apply -f - --source git \(options)", input: file)
        }
        try commit("x", 10, "")
        try commit("y, z", 100, "--at 3h")
        try self.admin.run("segment add b blocked --at 1h")
        try commit("y", 20, at)
        self.admin.cluster.skip(.seconds(3 * 3_600 + 1))
        #expect(
            Set(try self.admin.run("segment get b")["included"].array.map(\.string)) == [
                "blocked", "y",
            ]
        )
    }

    @Test(arguments: ["segment add pilots a", "flag on pay --user a"])
    func laterFilesTakeNothingFromABlockedSchedule(edit: String) throws {
        try self.commit()
        let id = try self.admin.addMember("bob").run("\(edit) --at 1h")["id"]
        try self.admin.run("member put bob --role viewer")
        let error = #expect(throws: (any Error).self) {
            try self.commit(testers: "t", pilots: "p, q", "--at 2h")
        }
        #expect("\(error as Any)".contains("change set \(id) changes"))
        try self.admin.run("schedule take-over \(id)")
        try self.commit(testers: "t", pilots: "p, q", "--at 2h")
        self.admin.cluster.skip(.seconds(7_201))
        for user in ["a", "q", "t"] {
            #expect(try self.admin.run("evaluate pay --user \(user)")["value"] == true)
        }
    }

    @Test func aMoveNamesTheScheduleThatItBlocksAgain() throws {
        try self.commit()
        let id = try self.admin.run("flag rollout pay 50 --at 2h")["id"]
        try self.admin.requireApproval()
        let first = try self.admin.run("flag rollout pay 50 --at 1h --propose")["id"]
        let warnings = try self.admin.command("schedule move \(first) --at 3h --propose").error
        #expect(warnings.contains("this stops change set \(id)"), "\(warnings)")
    }

    @Test(arguments: ["", "t"]) func anEditThatWaitingFilesLoseIsNamed(testers: String) throws {
        try self.commit(pilots: "p, q")
        let id = try self.commit(testers: testers, "--at 1h").json["change_set"]
        let warnings = try self.admin.command("segment remove pilots q").error
        #expect(
            warnings.contains(testers.isEmpty ? "this stops change set \(id)" : "names q too"),
            "\(warnings)"
        )
    }

    @Test(arguments: [["off pay", "on pay"], ["pause pay", "resume pay"], ["off pay"]])
    func aTrialOutlastsAnEarlierWindow(window: [String]) throws {
        try self.commit()
        try self.admin.run("flag on pay --user c --at 3h")
        for (index, command) in window.enumerated() {
            try self.admin.run("flag \(command) --at \(index + 1)h")
        }
        self.admin.cluster.skip(.seconds(3 * 3_600 + 1))
        for user in ["c", "p"] {
            #expect(
                try self.admin.run("evaluate pay --user \(user)")["value"]
                    == (window.count == 2 ? true : false)
            )
        }
    }

    @Test(arguments: ["off pay --at 1h", "disable pay --at 150m"])
    func aScheduledOffNamesTheEndOfALaterWindow(command: String) throws {
        try self.commit()
        try self.admin.run("flag off pay --at 2h")
        let id = try self.admin.run("flag on pay --at 3h")["id"]
        #expect(try self.admin.command("flag \(command)").error.contains("stops change set \(id)"))
    }

    @Test func anEarlierReplacementNamesTheIDsThatALaterOneRemoves() throws {
        try self.commit()
        try self.admin.run("segment add pilots p c --only --at 2h")
        let warnings = try self.admin.command("segment add pilots p y --only --at 1h").error
        #expect(warnings.contains("still remove y"), "\(warnings)")
    }
}
