import ClusterTestKit
import FlagStore
import Flags
import SizeTestKit
import Testing
import VirtualCluster

/// A proposed or scheduled edit of a list runs on the list as it is by then.
struct WaitingListTests {
    let admin: User
    let author: User
    let reviewer: User

    init() throws {
        self.admin = try Acme.start()
        (self.author, self.reviewer) = (
            try self.admin.addMember("ana"), try self.admin.addMember("eva")
        )
        try self.admin.run("segment add beta a b")
    }

    func fill(_ count: Int) throws {
        let ids = (0..<count).map { "x\($0)" }.joined(separator: "\n")
        try self.admin.command("segment add beta -f -", input: ids)
    }

    /// The IDs without those of `fill`.
    func members(after hours: Int = 0) throws -> [String] {
        for _ in 0..<hours { self.admin.cluster.skip(.seconds(3_601)) }
        return try self.admin.run("segment get beta")["included"].array.map(\.string)
            .filter { $0.first != "x" }.sorted()
    }

    @Test func anIDThatIsAddedEarlyStopsNothing() throws {
        try self.admin.run("segment add beta c d --at 1h")
        let proposal = try self.author.run("segment add beta c e --propose")["id"]
        #expect(try !self.admin.command("segment add beta c").error.contains("this "))
        try self.reviewer.run("proposal approve \(proposal) --yes")
        #expect(try self.members(after: 1) == ["a", "b", "c", "d", "e"])
    }

    @Test(arguments: ["cancel #", "move # --at 9h"])
    func aLaterEditNeedsNoEarlierOne(command: String) throws {
        let first = try self.admin.run("segment add beta c d --at 1h")["id"]
        try self.admin.run("segment add beta d e --at 2h")
        let ended = try self.admin.command("schedule \(command.replacing("#", with: "\(first)"))")
        #expect(!ended.error.contains("stops"))
        #expect(try self.members(after: 2) == ["a", "b", "d", "e"])
    }

    @Test(arguments: [
        ("add beta c d", ["add beta c", "remove beta c"], "c", ["a", "b", "d"]),
        ("remove beta a b", ["remove beta a", "add beta a"], "a", ["a"]),
        ("add beta c", ["add beta c", "remove beta c"], "c", ["a", "b"]),
    ])
    func theLatestDecisionAboutAnIDHolds(
        edit: String,
        commands: [String],
        id: String,
        rest: [String]
    ) throws {
        try self.admin.run("segment \(edit) --at 1h")
        let warnings = try commands.map { try self.admin.command("segment \($0)").error }
        #expect(warnings.last?.contains("the opposite for \(id)") == true, "\(warnings)")
        #expect(try self.members(after: 1) == rest)
    }

    @Test(arguments: ["", "--propose"]) func anEndIsScheduledBeforeItsStart(option: String) throws {
        try self.admin.run("segment remove beta c --at 1h")
        let start = try self.author.run("segment add beta c \(option)")["id"]
        if !option.isEmpty { try self.reviewer.run("proposal approve \(start) --yes") }
        #expect(try self.members() == ["a", "b", "c"] && self.members(after: 1) == ["a", "b"])
    }

    @Test(arguments: [(0, "3h", "after"), (1, "30m", "before")])
    func aMovePastTheOppositeEditSaysSo(moved: Int, time: String, order: String) throws {
        let ids = try ["add beta c --at 1h", "remove beta c --at 2h"].map {
            try self.admin.run("segment \($0)")["id"]
        }
        let warnings = try self.admin.command("schedule move \(ids[moved]) --at \(time)").error
        #expect(warnings.contains("now runs \(order) change set \(ids[1 - moved])"), "\(warnings)")
    }

    @Test(arguments: [0, 17_000], [true, false])
    func theEndOfAnExclusionKeepsOtherEdits(count: Int, isExclusionFirst: Bool) throws {
        if count > 0 { try self.fill(count) }
        try self.admin.run("segment put beta --exclude b --at \(isExclusionFirst ? 10 : 30)m")
        try self.admin.run("segment remove beta a --at 20m")
        let plan = try self.admin.output("segment put beta --at 40m -o table", ["--exclude", ""])
        #expect(plan.contains("excluded") && !plan.contains("included"), "\(plan)")
        #expect(try self.members(after: 1) == ["b"])
        #expect(try self.admin.run("segment get beta")["excluded"].array.isEmpty)
    }

    @Test func todaysIDsForALaterTimeReplaceAnEarlierEdit() throws {
        try self.admin.run("segment add beta c --at 10m")
        try self.admin.run("segment put beta --include a,b --at 20m")
        #expect(try self.members(after: 1) == ["a", "b"])
    }

    @Test func aReturnIsScheduledBeforeItsEnd() throws {
        try self.admin.run("segment add beta a c --at 20m")
        try self.admin.run("segment remove beta a --at 10m")
        #expect(try self.members(after: 1) == ["a", "b", "c"])
    }

    @Test func anUndoIsNoDecisionAboutAnID() throws {
        try self.admin.run("segment remove beta a --at 10m")
        try self.admin.run(
            "undo \(try self.admin.run("segment add beta c --only --yes")["id"]) --yes"
        )
        #expect(try self.members() == ["a", "b"] && self.members(after: 1) == ["b"])
    }

    @Test(arguments: ["cancel #", "move # --at 9h"])
    func laterFilesBringNoEndedEditBack(command: String) throws {
        let commit = { (ids: String, options: String) in
            let file = "segments: [{key: beta, included: [\(ids)]}]"
            return try self.admin.command("apply -f - --source git \(options)", input: file).error
        }
        _ = try commit("a, b", "")
        let id = try self.admin.run("segment remove beta a --at 10m")["id"]
        _ = try commit("a, b, c", "--at 20m")
        #expect(try !self.admin.command("segment remove beta b").error.contains("will still add"))
        let ended = try self.admin.command("schedule \(command.replacing("#", with: "\(id)"))")
        #expect(try ended.error.contains("this stops") && self.members(after: 1) == ["a"])
    }

    @Test func aReminderNamesAllIDsAndCountsTheOthers() throws {
        try self.admin.run("segment remove beta a b c --at 1h")
        let warnings = try self.admin.command("segment add beta a b").error
        #expect(
            warnings.contains("still remove a, b at") && warnings.contains("other IDs too (1)")
        )
    }

    @Test func oneIDIsKeptAsTheReminderSays() throws {
        try self.admin.run("segment remove beta a b --at 1h")
        let warnings = try self.admin.command("segment add beta a").error
        let option = try #require(warnings.firstMatch(of: /\((--at \S+)\)/)?.1)
        try self.admin.run("segment add beta a \(option)")
        #expect(try self.members(after: 1) == ["a"])
    }

    @Test func aScheduleTakesNoIDOutOfAProposal() throws {
        let id = try self.author.run("segment remove beta a b --propose")["id"]
        try self.admin.run("segment remove beta a --at 10m")
        try self.admin.run("segment add beta a --at 20m")
        #expect(try self.members(after: 1) == ["a", "b"])
        try self.reviewer.run("proposal approve \(id) --yes")
        #expect(try self.members().isEmpty)
    }

    @Test func schedulesOfOtherIDsAreNotNamedOneByOne() throws {
        for hour in 1...5 { try self.admin.run("segment add beta s\(hour) --at \(hour)h") }
        let counts = try ["c", "d --at 30m", "e --at 9h"].map {
            try self.admin.run("segment add beta \($0)")["warnings"].array.count
        }
        #expect(counts == [0, 0, 1])
        #expect(try self.admin.command("segment add beta a --only --yes").error.contains("add d"))
    }

    @Test func theListOfSchedulesTellsAdditionsFromRemovals() throws {
        try self.admin.run("segment add beta c d --at 1h")
        try self.admin.run("segment remove beta a --at 2h")
        let table = try self.admin.output("schedule list -o table")
        #expect(
            table.contains("add 2 IDs: beta") && table.contains("remove 1 ID: beta"),
            "\(table)"
        )
    }

    @Test func aMovePastTheEditThatKeepsAnIDSaysSo() throws {
        let end = try self.admin.run("segment remove beta a b --at 1h")
        try self.admin.run("segment add beta a --at \(end["at"].string)")
        #expect(
            try self.admin.command("schedule move \(end["id"]) --at 2h").error.contains("after")
        )
    }

    @Test(arguments: [true, false]) func anUndoLeavesAnIDThatWasAddedAgain(isAgain: Bool) throws {
        let first = try self.admin.run("segment add beta c d")["id"]
        let second = try self.admin.run("segment remove beta c")["id"]
        try self.admin.run(isAgain ? "segment add beta c" : "undo \(second)")
        let warnings = try self.admin.command("undo \(first)").error
        #expect(warnings.contains(#"leaves out "c""#) == isAgain)
        #expect(try self.members() == ["a", "b"] + (isAgain ? ["c"] : []))
    }

    @Test func filesThatAnotherEditHasStoppedAreScheduledAgain() throws {
        let commit = { (ids: String, options: String) in
            let file = "segments: [{key: beta, included: [\(ids)]}]"
            try self.admin.command("apply -f - --source git \(options)", input: file)
        }
        _ = try commit("a, b", "")
        let id = try self.admin.run("segment add beta c --at 10m")["id"]
        _ = try commit("a, b, d", "--at 20m")
        try self.admin.run("schedule cancel \(id)")
        _ = try commit("a, b, d", "")
        _ = try commit("a, b, d", "--at 20m")
        #expect(try self.members() == ["a", "b"] && self.members(after: 1) == ["a", "b", "d"])
    }

    @Test func aPartIsNoList() throws {
        #expect(try self.admin.outcome("segment add beta.part-01 c").error.contains("reserved"))
    }

    @Test(arguments: ["", "--at 1h"], [true, false])
    func onlyAnEditWithoutApprovalStopsALaunch(time: String, isApproved: Bool) throws {
        try self.admin.run("flag create pay")
        let launch = try self.author.run("flag on pay --segment beta --propose \(time)")["id"]
        let edit = try self.author.run("segment add beta c \(isApproved ? "--propose" : "")")
        #expect(edit["warnings"].array.contains { $0.string.contains("\(launch)") } != isApproved)
        if isApproved { try self.reviewer.run("proposal approve \(edit["id"]) --yes") }
        _ = try self.reviewer.outcome("proposal approve \(launch) --yes")
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try (self.admin.run("evaluate pay --user c")["value"] == true) == isApproved)
    }

    @Test func anApprovedEditOutdatesNoProposalOfAFlag() throws {
        try self.admin.run("flag create pay")
        try self.admin.run("flag on pay --segment beta")
        try self.admin.run("environment put acme/production --approvals 1")
        let id = try self.author.run("flag update pay --rollout 5 --propose")["revision"]
        let edit = try self.author.run("segment add beta c --propose")["id"]
        let plan = try self.reviewer.output("proposal approve \(edit) --dry-run -o table")
        #expect(plan.contains("segment beta") && !plan.contains("proposal"), "\(plan)")
        let answer = try self.reviewer.output("proposal approve \(edit) --yes -o table")
        #expect(answer.contains("undo \(edit) --propose"), "\(answer)")
        try self.reviewer.run("proposal approve \(id) --yes")
    }

    @Test func aFileNamesTheScheduleThatRemovesItsID() throws {
        let id = try self.admin.run("segment remove beta a --at 1h")["id"]
        let file = "segments: [{key: beta, included: [a, b]}]"
        let warnings = try self.admin.command("apply -f - --source git", input: file).error
        #expect(warnings.contains("change set \(id) will still remove a"))
    }

    @Test func anIDThatIsAddedEarlyStopsNoFiles() throws {
        let file = "segments: [{key: beta, included: [a, b, c, d]}]"
        try self.admin.command("apply -f - --source git --at 1h", input: file)
        try self.admin.run("segment add beta c")
        #expect(try self.members(after: 1) == ["a", "b", "c", "d"])
    }

    @Test func anIDThatItOnlyRestatesIsLeftToOthers() throws {
        try self.admin.run("segment add beta a c --at 1h")
        try self.admin.run("segment remove beta a")
        #expect(try self.members(after: 1) == ["b", "c"])
    }

    @Test func anAccessThatBeginsEarlyStillEnds() throws {
        try self.admin.run("segment add beta c --at 1h")
        let end = try self.admin.run("segment remove beta c --at 2h")["id"]
        let warnings = try self.admin.command("segment add beta c").error
        #expect(warnings.contains("change set \(end) will still remove c"), "\(warnings)")
        #expect(try self.members(after: 2) == ["a", "b"])
    }

    @Test func anExclusionByAnEarlierScheduleStays() throws {
        try self.admin.run("segment add beta c d --at 2h")
        try self.admin.run("segment put beta --exclude c --at 1h")
        #expect(try self.members(after: 2) == ["a", "b", "c", "d"])
        #expect(try self.admin.run("segment get beta")["excluded"] == ["c"])
    }

    @Test func aRemovedSegmentDoesNotComeBack() throws {
        try self.admin.run("segment add beta c --at 1h")
        try self.admin.run("segment remove beta --yes")
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.admin.run("segment list")["segments"].array.isEmpty)
    }

    @Test(arguments: [12_000, 20_000])
    func manyProposalsOfALongListAreAllApproved(count: Int) throws {
        try self.fill(count)
        let sheets = (0..<7).map { sheet in (0..<40).map { "s\(sheet)-\($0)" } }
        let ids = try sheets.map {
            try self.author.run("segment add beta \($0.joined(separator: " ")) --propose")["id"]
        }
        for id in ids { try self.reviewer.run("proposal approve \(id) --yes") }
        #expect(try self.members() == (["a", "b"] + sheets.joined()).sorted())
    }

    @Test func aScheduledFileKeepsTheEditsBeforeIt() throws {
        try self.fill(FlagsLimits.segmentEntriesMax - 4)
        let commit = { (ids: String, options: String) in
            let file = "segments: [{key: beta, included: [\(ids)]}]"
            try self.admin.command("apply -f - --source git --yes \(options)", input: file)
        }
        _ = try commit("a, b", "")
        try self.admin.run("segment add beta c d e --at 1h")
        _ = try commit("a, f", "--at 2h")
        try self.admin.run("segment add beta c g")
        #expect(try self.members(after: 2) == ["a", "c", "d", "e", "f", "g"])
    }

    @Test func aFileMakesNoScheduledEditEarly() throws {
        try self.admin.run("segment add beta c --at 1h")
        let file = "segments: [{key: beta, included: [a, b, c]}]"
        let answer = try self.admin.command("apply -f - -o json", input: file).json
        #expect(try answer["drift"].each("cause") == ["scheduled"] && self.members() == ["a", "b"])
    }

    @Test func aSourceNamesTheCancelledEditThatItCountedOn() throws {
        let commit = { (ids: String, options: String) in
            let file = "segments: [{key: beta, included: [\(ids)]}]"
            return try self.admin.command("apply -f - --source git \(options)", input: file).error
        }
        _ = try commit("a, b", "")
        let id = try self.admin.run("segment add beta c --at 1h")["id"]
        _ = try commit("a, b, c", "--at 2h")
        try self.admin.run("schedule cancel \(id)")
        let warnings = try commit("a, b, c", "")
        #expect(warnings.contains("change set \(id)"), "\(warnings)")
    }

    @Test(.fullSize) func aPlanBuildsOnALimitedNumberOfIDs() throws {
        try self.fill(FlagsLimits.listedEntriesMax - 2_000)
        var store = try self.admin.cluster.store()
        let place = EnvironmentID(organization: "acme", environment: "production")
        let time = store.time.advanced(by: 1_000)
        for sheet in 0...ChangeSetLimits.outlookIDsMax / 98_000 {
            let ids = (0..<16).map { "s\(sheet)-\($0)" }
            let id = Revision(store.applied.rawValue + UInt64(sheet) + 1)
            store = store.scheduling(
                SegmentPatch(environment: place, key: "beta", added: ids).parts(basedOn: nil),
                at: time,
                from: ChangeOrigin(source: ChangeSet.listSource),
                CommandStamp(revision: id, time: store.time, actor: "operator/dev")
            )
        }
        let all = store.schedules(of: "acme")
        let outlook = Outlook(store, after: all, for: nil)
        #expect(outlook.isCutShort && (45..<all.count).contains(outlook.sets.count))
    }

    @Test func aBasisIsCheckedAgainstASegmentThatOnlyAScheduleCreates() throws {
        try self.admin.run("segment add later a --at 1h")
        let path = "/api/v1/environments/acme/production/segments/later?at=2h"
        #expect(
            try self.admin.request("DELETE", path, nil, headers: ["if-match": "1"]).status != 200
        )
        #expect(try self.admin.request("DELETE", path, nil).status == 200)
    }
}
