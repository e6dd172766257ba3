import ClusterTestKit
import PropertyTestKit
import Testing
import VirtualCluster

/// An undo takes back one step of a launch, and no other.
extension LaunchTests {
    @Test func groupsAreUndoneInAnyOrder() throws {
        var random = SeededGenerator(seed: PropertyCases.seed("undone groups"))
        for number in 0..<PropertyCases.count(100) {
            let key = "flag-\(number)"
            try self.run("flag create \(key)")
            let groups = (Self.pilots + [("--everybody", "")]).shuffled(using: &random).prefix(
                2 + random.below(3)
            )
            var script: [String] = []
            var open: [(id: JSON, user: String)] = []
            for (group, user) in groups {
                let share = user.isEmpty ? "0.001%" : random.pick(["100%", "99.999%", "99.998%"])
                script.append("flag on \(key) \(share) \(group)")
                open.append((try self.admin.run(script[script.count - 1])["id"], user))
            }
            while !open.isEmpty {
                let (id, user) = open.remove(at: random.below(open.count))
                script.append("undo '\(user)'")
                let undone = try self.admin.outcome("undo \(id) --yes")
                let users = groups.map(\.1).filter { !$0.isEmpty }
                let served = try users.filter {
                    try self.admin.run("evaluate \(key) --user u \($0)")["value"] == true
                }
                guard undone.status == 0, served == open.map(\.user).filter({ !$0.isEmpty }) else {
                    Issue.record("\(script): \(served) \(undone.error)")
                    break
                }
            }
        }
    }

    @Test func theUndoOfTheFirstGroupTurnsOnNoEarlierOne() throws {
        try self.run("flag on pay --everybody", "flag off pay")
        let id = try self.admin.run("flag on pay --company bank")["id"]
        try self.run("flag on pay --company shop", "undo \(id) --yes")
        #expect(try self.served("", "--company bank", "--company shop") == [false, false, true])
        try self.run("flag off pay")
        let only = try self.admin.run("flag on pay --company bank --only")["id"]
        try self.run("flag on pay --company farm")
        #expect(try self.admin.refusal("undo \(only) --yes").contains("nothing was"))
    }

    @Test func anUndoThatTakesNobodyAwaySaysAlso() throws {
        try self.run(
            "flag on pay 10% --everybody",
            "flag on pay --plan A",
            "flag on pay 0% --plan A"
        )
        let summary = try self.admin.run("undo")["summary"].string
        #expect(summary.contains("also on") && !summary.contains("was:"), "\(summary)")
    }

    @Test(arguments: ["flag on pay 50% --plan A", "flag on pay"])
    func theUndoOfAPromotionGivesALaterShareToNobodyElse(start: String) throws {
        try self.run("flag on pay 10% --plan A -e staging")
        let id = try self.admin.run(Self.promote)["id"]
        try self.run(start)
        #expect(try self.admin.refusal("undo \(id) --yes").contains("nothing was"))
    }

    @Test func anUndoThatOnlyTakesUsersAwayDoesNotSayAlso() throws {
        try self.run(
            "flag on pay 10%",
            "flag on pay 50% --region MX",
            "flag on pay 60% --everybody"
        )
        let summary = try self.admin.run("undo --yes")["summary"].string
        #expect(!summary.contains("also") && summary.contains("was: 60 %"), "\(summary)")
    }
}
