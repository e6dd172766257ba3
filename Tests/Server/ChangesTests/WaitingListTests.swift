import ClusterTestKit
import FlagStore
import Flags
import PropertyTestKit
import SizeTestKit
import Testing
import VirtualCluster

/// A proposed or scheduled edit of a list runs on the list as it is by then.
struct WaitingListTests {
    private let admin: User
    private let author: User
    private let reviewer: User

    init() throws {
        self.admin = try Acme.start()
        (self.author, self.reviewer) = (
            try self.admin.addMember("ana"), try self.admin.addMember("eva")
        )
        try self.admin.run("segment add beta a b")
    }

    private func fill(_ count: Int) throws {
        let ids = (0..<count).map { "x\($0)" }.joined(separator: "\n")
        try self.admin.command("segment add beta -f -", input: ids)
    }

    /// The IDs without those of `fill`.
    private func members(after hours: Int = 0) throws -> [String] {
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
        (["segment add beta c", "segment remove beta c"], "add beta c d", "c", ["a", "b"]),
        (["segment put beta --exclude c"], "add beta c d", "c", ["a", "b"]),
        (["segment remove beta a", "segment add beta a"], "remove beta a b", "a", ["a", "b"]),
    ])
    func theOppositeEditStopsItAndIsNamed(
        commands: [String],
        edit: String,
        id: String,
        rest: [String]
    ) throws {
        try self.admin.run("segment \(edit) --at 1h")
        let warnings = try commands.map { try self.admin.command($0).error }
        #expect(warnings.last?.contains("the opposite for \(id))") == true, "\(warnings)")
        #expect(try self.members(after: 1) == rest)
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
                source: ChangeSet.listSource,
                CommandStamp(revision: id, time: store.time, actor: "operator/dev")
            )
        }
        let all = store.schedules(of: "acme")
        let outlook = Outlook(store, after: all, for: nil)
        #expect(outlook.isCutShort && (45..<all.count).contains(outlook.sets.count))
    }

    /// Schedules run in the order of their times, and those that no answer has stopped run with all their IDs.
    @Test func randomEditsDoWhatTheirAnswersSay() throws {
        var random = SeededGenerator(seed: PropertyCases.seed("waiting lists"))
        for _ in 0..<PropertyCases.count(6) { try Self().play(&random) }
    }

    private func play(_ random: inout SeededGenerator) throws {
        typealias Edit = (id: JSON, hour: Int, adds: Bool, ids: Set<String>)
        func apply(_ edit: Edit, to list: inout Set<String>) {
            list = edit.adds ? list.union(edit.ids) : list.subtracting(edit.ids)
        }
        var (list, waiting, script): (Set<String>, [Edit], [String]) = (["a", "b"], [], [])
        for hour in Array(1...12).shuffled(using: &random) {
            let ids = Set(
                (0...random.below(2)).map { _ in random.pick(["a", "b", "c", "d", "e"]) }
            )
            var edit: Edit = (.null, hour, random.below(2) == 0, ids)
            let words =
                "segment \(edit.adds ? "add" : "remove") beta \(ids.sorted().joined(separator: " "))"
            let choice = random.below(5)
            if choice == 0, !waiting.isEmpty {
                script.append(
                    "schedule cancel \(waiting.remove(at: random.below(waiting.count)).id)"
                )
            } else {
                script.append(choice < 3 ? words : "\(words) --at \(hour)h")
            }
            let answer = try self.admin.command(script[script.count - 1] + " -o json")
            try self.admin.cluster.settle()
            if script.last == words {
                let before = list
                apply(edit, to: &list)
                let changed = before.symmetricDifference(list)
                let stops = try answer.json["warnings"].array.map(\.string)
                waiting.removeAll { other in
                    let isStopped = stops.contains { $0.contains("stops change set \(other.id),") }
                    let isOpposite = other.adds != edit.adds && !other.ids.isDisjoint(with: changed)
                    #expect(isOpposite || !isStopped, "\(script)")
                    return isStopped
                }
            } else if choice >= 3 {
                var then = list
                for other in waiting where other.hour < hour { apply(other, to: &then) }
                edit.ids = ids.filter {
                    list.contains($0) != edit.adds || then.contains($0) != edit.adds
                }
                edit.id = try answer.json["id"]
                if !edit.ids.isEmpty { waiting = (waiting + [edit]).sorted { $0.hour < $1.hour } }
            }
        }
        for edit in waiting { apply(edit, to: &list) }
        #expect(try self.members(after: 12) == list.sorted(), "\(script)")
    }
}
