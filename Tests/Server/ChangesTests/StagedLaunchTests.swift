import ClusterTestKit
import Testing
import VirtualCluster

/// Git has scheduled three stages of one rollout, for the next three hours.
struct StagedLaunchTests {
    private let admin: User
    private var stages: [JSON] = []

    init() throws {
        self.admin = try Acme.start()
        try self.commit(0)
        for (hour, share) in [(1, 10), (2, 50), (3, 100)] {
            self.stages.append(try self.commit(share, "--at \(hour)h -o json").json)
        }
    }

    private func file(_ share: Int) -> String {
        "flags: [{key: pay, enabled: true, status: active, rollout_percentage: \(share)}]"
    }

    @discardableResult
    private func commit(_ share: Int, _ options: String = "") throws -> User.Outcome {
        try self.admin.outcome("apply -f - --source git \(options)", input: self.file(share))
    }

    /// The rollout now, and after each of the next three hours.
    private func shares() throws -> [JSON] {
        try (0...3).map { hour in
            if hour > 0 { self.admin.cluster.skip(.seconds(3_601)) }
            return try self.admin.flag("pay")["rollout_percentage"]
        }
    }

    @Test(arguments: [[50], [50, 10], [50, 10, 0]]) func eachRevertEndsOneStage(
        to shares: [Int]
    ) throws {
        for share in shares { try self.commit(share) }
        let expected: [[JSON]] = [[0, 10, 50, 50], [0, 10, 10, 10], [0, 0, 0, 0]]
        #expect(try self.shares() == expected[shares.count - 1])
    }

    @Test func aRevertBringsNoCancelledStage() throws {
        for stage in self.stages.dropFirst().reversed() {
            try self.admin.run("schedule cancel \(stage["change_set"])")
        }
        #expect(try self.commit(50).error.contains("has not run"))
        #expect(try self.shares() == [0, 10, 10, 10])
    }

    @Test func anOldJobChangesNothing() throws {
        let outcome = try self.commit(10, "--at \(self.stages[0]["at"].string)")
        #expect(outcome.status != 0 && outcome.error.contains("these files repeat"))
        try self.commit(100)
        #expect(try self.shares() == [0, 10, 50, 100])
    }

    @Test func aRepeatedJobDoesNotBringAStageThatWasMovedAndCancelled() throws {
        let moved = try self.admin.run("schedule move \(self.stages[2]["change_set"]) --at 5h")
        try self.admin.run("schedule cancel \(moved["id"])")
        try self.commit(100, "--at \(self.stages[2]["at"].string)")
        #expect(try self.shares() == [0, 10, 50, 50])
    }

    @Test func aReaderSeesWhatTheJobWillDo() throws {
        let command = "diff -f - -o table --source git --at \(self.stages[2]["at"].string)"
        let outcome = try self.admin.addMember("eva").outcome(command, input: self.file(75))
        #expect(outcome.output.contains("50 -> 75") && outcome.error.contains("overrule"))
    }

    @Test func aRevertEndsOnlyItsStageAfterAMove() throws {
        try self.admin.run("schedule move \(self.stages[1]["change_set"]) --at 110m")
        try self.commit(50)
        #expect(try self.shares() == [0, 10, 50, 50])
    }

    @Test func aRevertEndsItsStageThatWasMoved() throws {
        try self.admin.run("schedule move \(self.stages[2]["change_set"]) --at 170m")
        try self.commit(50)
        #expect(try self.shares() == [0, 10, 50, 50])
    }
}
