import ClusterTestKit
import Testing
import VirtualCluster

/// A revert in git leaves alone what people have done meanwhile.
struct SourceRevertTests {
    private let admin: User
    private let git: User

    init() throws {
        self.admin = try Acme.start()
        self.git = try self.admin.pipeline("release")
        try self.apply(50)
    }

    /// Applies a flag at a percentage; `nil` prunes it.
    @discardableResult
    private func apply(
        _ percent: Int?,
        _ options: String = "--source git",
        enabled: Bool = true
    ) throws -> JSON {
        let flag = percent.map {
            "{key: a, enabled: \(enabled), status: active, rollout_percentage: \($0)}"
        }
        return try self.git.command(
            "apply -f - --prune \(options)",
            input: "flags: [\(flag ?? "")]"
        )
        .json
    }

    @Test(arguments: ["--at 1h", "--propose"], ["rollout a 0", "emergency-rollback a --reason x"])
    func theRevertOfAWaitingEditWritesNothing(waiting: String, stop: String) throws {
        try self.apply(80, "--source git \(waiting)")
        try self.apply(100, "--source git \(waiting)")
        try self.admin.run("flag \(stop)")
        try self.apply(100)
        let answer = try self.apply(50)
        #expect(answer["state"] == "unchanged")
        #expect(answer["drift"].description.contains("rollout_percentage"))
        #expect(try self.admin.flag("a")["rollout_percentage"] == 0)
    }

    @Test(arguments: [[80, 100], [100, 100], [60, 80, 80, 100]])
    func theRevertOfSchedulesThatBuildOnEachOtherWritesNothing(steps: [Int]) throws {
        for (index, percent) in steps.enumerated() {
            try self.apply(percent, "--source git --at \(index + 1)h")
        }
        try self.admin.run("flag rollout a 0")
        try self.apply(steps.last)
        #expect(try self.apply(50)["state"] == "unchanged")
        #expect(try self.admin.flag("a")["rollout_percentage"] == 0)
    }

    @Test(arguments: [50, 80]) func aRevertBetweenTwoSchedulesKnowsTheOneThatRan(to: Int) throws {
        try self.apply(80, "--source git --at 1h")
        try self.apply(100, "--source git --at 3h")
        self.admin.cluster.skip(.seconds(7_200))
        try self.admin.run("flag rollout a 5")
        try self.apply(to)
        #expect(try self.admin.flag("a")["rollout_percentage"] == (to == 50 ? 50 : 5))
    }

    @Test func aFlagThatWasDisabledEarlyStaysOff() throws {
        try self.apply(50, "--source git --at 1h", enabled: false)
        try self.admin.run("flag disable a")
        try self.apply(50)
        #expect(try self.admin.flag("a")["enabled"] == false)
    }

    @Test(arguments: [false, true]) func theRevertOfAnEditThatRanIsWritten(isMoved: Bool) throws {
        let id = try self.apply(100, "--source git --at 1h")["change_set"]
        if isMoved { try self.admin.run("schedule move \(id) --at 30m") }
        self.admin.cluster.skip(.seconds(7_200))
        #expect(try self.admin.flag("a")["rollout_percentage"] == 100)
        #expect(try self.apply(50)["warnings"].array.isEmpty)
        #expect(try self.admin.flag("a")["rollout_percentage"] == 50)
    }

    @Test func anotherValueWarnsOfTheEditThatItReplaces() throws {
        try self.apply(100, "--source git --at 1h")
        try self.admin.run("flag rollout a 0")
        #expect(try self.apply(70)["warnings"].description.contains("both the files and"))
    }

    @Test(arguments: [
        "disable a", "pause a", "rollout a 0", "emergency-rollback a --reason x",
        "override set a off --for company=bank", "update a --add-target off=u2",
    ])
    func aPrunedFlagReturnsWithItsDrift(edit: String) throws {
        try self.admin.run("flag \(edit)")
        let state = {
            try self.admin.flag("a").values(
                of: "archived",
                "enabled",
                "status",
                "rollout_percentage",
                "overrides",
                "targets"
            )
        }
        let before = try state()
        for percent in [nil, nil] + [50] { try self.apply(percent) }
        #expect(try state() == before)
    }

    @Test func aPrunedFlagKeepsItsUndoWithoutASource() throws {
        try self.admin.run("undo \(try self.apply(80, "")["change_set"])")
        try self.apply(nil, "")
        #expect(try self.apply(80, "")["drift"].each("cause") == ["rollback"])
        #expect(
            try self.admin.flag("a").values(of: "archived", "rollout_percentage") == [false, 50]
        )
    }
}
