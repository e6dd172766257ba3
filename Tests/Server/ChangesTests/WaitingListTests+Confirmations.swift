import ClusterTestKit
import FlagStore
import Flags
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

    @Test(arguments: [65, 3_000, 17_000]) func anUndoLeavesTheBlocksOfASecondFile(
        shared: Int
    ) throws {
        try self.admin.createFlag("pay")
        try self.admin.run("flag off pay --segment beta")
        let common = (0..<shared).map { "u\($0)\n" }.joined()
        let first = try self.author.command("segment add beta -f - -o json", input: common + "c")
        try self.reviewer.command("segment add beta -f -", input: common + "d")
        let warnings = try self.author.command("undo \(first.json["id"]) --yes").error
        #expect(warnings.contains(shared > 16_384 ? "repeat that edit" : #""u0""#), "\(warnings)")
        let list = try self.admin.run("segment get beta")["included"].array.map(\.string)
        #expect(list.contains("u64") == (shared <= 16_384) && !list.contains("c"))
    }

    @Test func aRemovalNamesTheAdditionOfItsTime() throws {
        let time = self.admin.cluster.now.advanced(by: 3_600_000).rfc3339
        let id = try self.author.run("segment add beta a --at \(time)")["id"]
        let warnings = try self.reviewer.command("segment remove beta a b --at \(time)").error
        #expect(warnings.contains("change set \(id)"), "\(warnings)")
    }

    @Test func theOldestLongConfirmationsMakeRoomForNewOnes() throws {
        try self.admin.createFlag("pay")
        try self.admin.run("flag off pay --segment beta")
        let common = (0..<4_000).map { String(repeating: "x", count: 200) + "\($0)\n" }.joined()
        let ids = try (0...5).map {
            try self.author.command("segment add beta -f -", input: common + "u\($0)").json["id"]
        }
        try self.admin.cluster.restart()
        let sets = try self.admin.cluster.store().changeSets(of: "acme").prefix(5)
        #expect(sets.map(\.confirmedIDs.count) == [4_000, 4_000, 4_000, 4_000, 0])
        let warnings = try self.reviewer.command("undo \(ids[0]) --yes").error
        #expect(warnings.contains("change set \(ids[1]) has edited"), "\(warnings)")
        #expect(try self.admin.run("segment get beta")["included"].array.count == 4_007)
        #expect(try !self.admin.output("schedule list --finished -o json").contains("xxx"))
    }

    @Test func aRemovalEndsTheExtensionOfAnAccess() throws {
        let time = self.admin.cluster.now.advanced(by: 3_600_000).rfc3339
        try self.author.run("segment remove beta a b --at \(time)")
        try self.reviewer.run("segment add beta a --at \(time)")
        try self.admin.run("segment remove beta a")
        #expect(try self.members(after: 1) == [])
    }

    @Test func anUndoNamesTheIDsThatItsChangeHasOnlyFound() throws {
        let id = try self.author.run("segment add beta b c")["id"]
        #expect(try self.author.command("undo \(id) --yes").error.contains(#"also named "b""#))
    }

    @Test func aReviewerLearnsOfTheIDsThatAReplacementLeaves() throws {
        let ids = try ["c", "d"].map {
            try self.author.run("segment add beta a \($0) --only --propose --yes")["id"]
        }
        try self.reviewer.run("proposal approve \(ids[0]) --yes")
        #expect(
            try self.reviewer.command("proposal approve \(ids[1]) --yes").error.contains(
                "have joined since will stay"
            )
        )
    }

    @Test(arguments: [8_000, 17_000]) func aLongFileBlocksItsIDsAgain(count: Int) throws {
        try self.admin.createFlag("pay")
        try self.admin.run("flag off pay --segment beta")
        let file = (0..<count).map { "xxxxxxxxxxxxxxxxxxxxxxxx\($0)\n" }.joined()
        let id = try self.author.command("segment add beta -f -", input: file + "c").json["id"]
        for _ in 1...2 {
            let again = try self.reviewer.command("segment add beta -f -", input: file)
            #expect(try again.json["state"] == "unchanged")
        }
        try self.author.run("undo \(id) --yes")
        let left = try self.admin.run("segment get beta")["included"].array.count
        #expect(left == (count > 16_384 ? 2 : count + 2))
    }
}
