import ClusterTestKit
import Testing
import VirtualCluster

/// Ends that wait for an approval, or whose extension does.
extension TimedAccessTests {
    @Test(
        arguments: ["flag off pay --user ana", "segment remove beta ana", "segment add block ana"],
        ["approve", "reject"]
    )
    func anEndHoldsUntilItsExtensionIsApproved(end: String, decision: String) throws {
        let id = try self.admin.run("\(end) --at 1h")["id"]
        let proposal = try self.admin.addMember("amy").run("schedule move \(id) --at 2h --propose")[
            "id"
        ]
        try self.admin.addMember("bob").run("proposal \(decision) \(proposal)")
        #expect(try self.gets("--user ana", after: 1) == (decision == "approve"))
        #expect(try !self.gets("--user ana", after: 1))
    }

    @Test func anExtensionIsOutdatedOnceTheEndHasCome() throws {
        let id = try self.admin.run("flag off pay --user ana --at 1h")["id"]
        let proposal = try self.admin.addMember("amy").run("schedule move \(id) --at 9h --propose")[
            "id"
        ]
        #expect(try !self.gets("--user ana", after: 1))
        #expect(try self.admin.addMember("bob").outcome("proposal approve \(proposal)").status != 0)
    }

    @Test func theLastApprovedExtensionHolds() throws {
        let id = try self.admin.run("flag off pay --user ana --at 1h")["id"]
        let (amy, bob) = (try self.admin.addMember("amy"), try self.admin.addMember("bob"))
        let proposals = try [2, 4].map {
            try amy.run("schedule move \(id) --at \($0)h --propose")["id"]
        }
        for proposal in proposals { try bob.run("proposal approve \(proposal)") }
        #expect(try self.gets("--user ana", after: 3) && !self.gets("--user ana", after: 1))
    }

    @Test func anEndThatIsOnlyProposedIsNotPromised() throws {
        let amy = try self.admin.addMember("amy")
        let start = try amy.run("flag on pay --company c1 --propose")["id"]
        #expect(
            try !amy.command("flag off pay --company c1 --at 1h --propose").error.contains("stops")
        )
        #expect(
            try self.admin.addMember("bob").command("proposal approve \(start)").error.contains(
                "still needs approval"
            )
        )
    }

    @Test func anExtensionFollowsAnEndThatIsMoved() throws {
        let id = try self.admin.run("flag off pay --user ana --at 5h")["id"]
        let proposal = try self.admin.addMember("amy").run("schedule move \(id) --at 9h --propose")[
            "id"
        ]
        try self.admin.run("schedule move \(id) --at 1h")
        #expect(try !self.gets("--user ana", after: 1))
        #expect(try self.admin.addMember("bob").outcome("proposal approve \(proposal)").status != 0)
    }
}
