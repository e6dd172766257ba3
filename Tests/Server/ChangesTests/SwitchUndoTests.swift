import ClusterTestKit
import Testing
import VirtualCluster

struct SwitchUndoTests {
    private let admin: User

    init() throws {
        self.admin = try Acme.start()
        try self.admin.run("flag create dark")
    }

    @Test func undoTakesBackOnesOwnLastChange() throws {
        let ana = try self.admin.addMember("ana")
        #expect(try ana.command("undo", status: 1).error.contains("no change of yours"))
        try self.admin.run("flag on dark 25%")
        try ana.run("flag on dark 50%")
        try self.admin.run("flag create other")
        try ana.run("undo")
        #expect(try self.admin.flag("dark")["rollout_percentage"] == 25)
        try ana.run("flag emergency-rollback dark --reason x")
        #expect(try ana.request("POST", "\(Acme.path)/undo").status == 409)
    }

    @Test(arguments: [[], ["on dark --company bank"]], ["--user qa", "5% --region MX"])
    func onBringsBackTheUsersFromBeforeAnUndoneTest(pilots: [String], test: String) throws {
        for command in pilots + ["on dark 30% --plan A", "emergency-rollback dark --reason x"] {
            try self.admin.run("flag \(command)")
        }
        try self.admin.run("flag on dark \(test) --only --after-rollback")
        try self.admin.run("undo")
        try self.admin.run("flag on dark --after-rollback")
        let flag = try self.admin.flag("dark")
        #expect(flag.values(of: "rollout_percentage", "target_plans") == [30, ["A"]])
    }

    @Test func anExceptionDuringAnUndoneTestLeavesTheEarlierShare() throws {
        try self.admin.run("flag on dark 30%")
        try self.admin.run("flag emergency-rollback dark --reason x")
        let test = try self.admin.run("flag on dark --user qa --after-rollback")["id"]
        try self.admin.run("flag off dark --company bank")
        try self.admin.run("undo \(test)")
        try self.admin.run("flag on dark --after-rollback")
        #expect(try self.admin.flag("dark")["rollout_percentage"] == 30)
    }

    @Test func eachUndoGoesOneMoreChangeBack() throws {
        let ana = try self.admin.addMember("ana")
        for share in [10, 20, 30] { try ana.run("flag on dark \(share)%") }
        let first = try ana.run("undo")
        #expect(
            first["summary"] == "dark is on for 20 % of users in production (was: 30 % of users)"
        )
        // An undo that is undone by its ID no longer counts.
        try ana.run("undo \(first["id"])")
        for share: JSON in [20, 10, 0] {
            try ana.run("undo")
            #expect(try self.admin.flag("dark")["rollout_percentage"] == share)
        }
        #expect(try ana.refusal("undo").contains("no change of yours that is left to undo"))
    }

    @Test func eachUndoOfAFlagGoesOneMoreOfItsChangesBack() throws {
        let ana = try self.admin.addMember("ana")
        for share in [10, 20, 30] { try ana.run("flag on dark \(share)%") }
        try self.admin.run("flag create other")
        for share: JSON in [20, 10] {
            try self.admin.run("undo dark")
            #expect(try self.admin.flag("dark")["rollout_percentage"] == share)
        }
    }
}
