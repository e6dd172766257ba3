import ClusterTestKit
import Testing
import VirtualCluster

/// An edit decides also the IDs that it finds as it wants them.
extension WaitingListTests {
    @Test(arguments: [
        ("add beta c d", "remove beta c a", ["b", "d"]),
        ("remove beta a b", "add beta a c", ["a", "c"]),
    ])
    func aProposalKeepsTheIDsThatAnEarlierOneWillChange(
        first: String,
        second: String,
        result: [String]
    ) throws {
        let ids = try [first, second].map { try self.author.run("segment \($0) --propose")["id"] }
        for id in ids { try self.reviewer.run("proposal approve \(id) --yes") }
        #expect(try self.members() == result)
    }

    @Test(arguments: [0, 17_000]) func anUndoRevivesNoAccessThatHasEndedSince(more: Int) throws {
        if more > 0 { try self.fill(more) }
        try self.admin.run("segment remove beta a --at 1h")
        let mistake = try self.admin.run("segment remove beta a b")["id"]
        #expect(try self.members(after: 1) == [])
        #expect(try self.admin.command("undo \(mistake) --yes").error.contains(#""a""#))
        #expect(try self.members() == ["b"])
    }

    @Test func aReviewerLearnsThatTheEndOfAnAccessHasPassed() throws {
        let start = try self.author.run("segment add beta c --propose")["id"]
        let end = try self.admin.run("segment remove beta c --at 1h")["id"]
        self.admin.cluster.skip(.seconds(3_601))
        let outcome = try self.reviewer.command("proposal approve \(start) --yes")
        #expect(outcome.error.contains("change set \(end) was to take this back for c"))
    }

    @Test func anExportRevivesNoAccessThatItsAuthorsScheduleHasEnded() throws {
        try self.admin.run("segment remove beta a --at 1h")
        let file = try self.admin.output("export")
        #expect(try self.members(after: 1) == ["b"])
        #expect(try self.admin.outcome("apply -f -", input: file).error.contains("export"))
        #expect(try self.members() == ["b"])
    }

    @Test(arguments: [0, 17_000]) func anUndoLeavesTheIDThatAColleagueHasNamedToo(more: Int) throws
    {
        if more > 0 { try self.fill(more) }
        try self.admin.run("segment add beta c")
        let id = try self.admin.run("segment remove beta a b")["id"]
        try self.author.run("segment remove beta a c")
        try self.admin.run("undo \(id) --yes")
        #expect(try self.members() == ["b"])
    }

    @Test(arguments: [nil, "", "--at 1h"])
    func theEndOfACohortNamesTheOtherMembers(start: String?) throws {
        let file = "a\nc\nd\ne"
        if let start { try self.author.command("segment add beta -f - \(start)", input: file) }
        let warnings = try self.reviewer.command("segment remove beta -f - --at 2h", input: file)
            .error
        #expect(warnings.contains(#"also loses "a", which somebody"#), "\(warnings)")
        #expect(try self.members(after: 2) == ["b"])
    }

    @Test func theEndOfATemporaryBlockNamesASecondOne() throws {
        try self.admin.createFlag("pay")
        try self.admin.run("flag off pay --segment beta")
        let edit = { (words: String) in
            try self.author.command("segment \(words) -f - -o json", input: "c\nd\ne")
        }
        let id = try edit("add beta").json["id"]
        #expect(try !edit("remove beta --dry-run").output.contains("also loses"))
        try self.reviewer.run("segment add beta d")
        #expect(try edit("remove beta --dry-run").output.contains(#"also loses \"d\""#))
        try self.author.run("undo \(id) --yes")
        #expect(try self.members() == ["a", "b", "d"])
    }

    @Test func anEditThatWasUndoneHoldsNoID() throws {
        let first = try self.author.run("segment add beta c")["id"]
        let second = try self.reviewer.run("segment add beta c d")["id"]
        for id in [second, first] { try self.admin.run("undo \(id) --yes") }
        #expect(try self.members() == ["a", "b"])
    }

    @Test func aProposalRemindsOfNoEditThatItWillOverrule() throws {
        try self.admin.run("segment add beta c d --at 1h")
        let answer = try self.author.run("segment remove beta a c --propose")
        #expect(!answer["warnings"].array.contains { $0.string.contains("will still") })
        let approval = try self.reviewer.command("proposal approve \(answer["id"]) --yes")
        #expect(approval.error.contains("the opposite for c"), "\(approval.error)")
        #expect(try self.members(after: 1) == ["b", "d"])
    }
}
