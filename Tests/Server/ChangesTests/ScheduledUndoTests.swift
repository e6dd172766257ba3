import ClusterTestKit
import Testing
import VirtualCluster

/// An undo for a time takes back one change, and none of the schedules before it.
struct ScheduledUndoTests {
    private let admin: User

    init() throws {
        self.admin = try Acme.start()
        try self.admin.createFlag("pay")
        try self.admin.run("segment add fraud x")
        try self.admin.run("flag off pay --segment fraud")
    }

    @Test(
        arguments: [
            ["flag off pay --user ana", "flag off pay --company globex"],
            ["flag off pay --user ana", "flag off pay --user eva"],
            ["segment add fraud ana", "segment add fraud eva"],
        ],
        [false, true]
    )
    func itLeavesAnEarlierSchedule(commands: [String], isCancelled: Bool) throws {
        let id = try self.admin.run(commands[0])["id"]
        let other = try self.admin.addMember("bob").run("\(commands[1]) --at 1h")["id"]
        let undo = try self.admin.run("undo \(id) --at 2h --yes")["id"]
        let warnings = try isCancelled ? self.admin.command("schedule cancel \(other)").error : ""
        for _ in 1...2 { self.admin.cluster.skip(.seconds(3_601)) }
        let served = try ["ana", "eva --company globex"].map {
            try self.admin.run("evaluate pay --user \($0)")["value"] == true
        }
        #expect(served == [!warnings.contains("set \(undo)"), isCancelled], "\(warnings)")
    }
}
