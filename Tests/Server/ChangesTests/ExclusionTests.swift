import ClusterTestKit
import Testing
import VirtualCluster

/// `segment exclude` edits single IDs, as `add` and `remove` do.
struct ExclusionTests {
    private let admin: User

    init() throws {
        self.admin = try Acme.start()
        try self.apply()
    }

    private func apply(list: String = "pilots", _ ids: String = "a, b, c") throws {
        try self.admin.command("apply -f - --source git", input: self.file(list: list, ids))
    }

    private func file(list: String, _ ids: String) -> String {
        """
        segments: [{key: \(list), included: [\(ids)]}]
        flags: [{key: pay, enabled: true, status: active, rules: ['pilot: segment \(list) -> on']}]
        """
    }

    private func served() throws -> [String] {
        try ["a", "b", "c", "d"].filter {
            try self.admin.run("evaluate pay --user \($0)")["value"] == true
        }
    }

    @Test(arguments: [0, 17_000]) func eachExclusionKeepsTheOthers(more: Int) throws {
        let ids = (["a"] + (0..<more).map { "x\($0)" }).joined(separator: "\n")
        try self.admin.command("segment add pilots -f -", input: ids)
        try self.admin.run("segment exclude pilots a")
        let answer = try self.admin.run("segment exclude pilots a b")
        #expect(answer["summary"] == "pilots excludes 2 IDs: 1 added, 1 already there")
        try self.apply("a, b, c, d")
        #expect(try self.served() == ["c", "d"])
        try self.admin.run("undo \(answer["id"])")
        #expect(try self.served() == ["b", "c", "d"])
        try self.admin.run("segment add pilots a")
        #expect(try self.served() == ["a", "b", "c", "d"])
    }

    @Test func waitingExclusionsMeetByID() throws {
        let (author, reviewer) = (try self.admin.addMember("ana"), try self.admin.addMember("eva"))
        let proposal = try author.run("segment exclude pilots a --propose")["id"]
        let id = try self.admin.run("segment exclude pilots b d --at 1h")["id"]
        let warning = try self.admin.command("segment add pilots d").error
        #expect(warning.contains("will still exclude d") && warning.contains("cancel \(id)"))
        try reviewer.run("proposal approve \(proposal) --yes")
        #expect(try self.served() == ["b", "c", "d"])
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served() == ["c"])
    }

    @Test func filesPassNoScheduledExclusion() throws {
        let id = try self.admin.run("segment exclude pilots a --at 1h")["id"]
        let outcome = try self.admin.outcome(
            "apply -f - --source git",
            input: self.file(list: "wave", "a, b, c")
        )
        #expect(outcome.error.contains("not follow change set \(id)"))
    }

    @Test func aMissingSegmentIsNotCreated() throws {
        #expect(try self.admin.refusal("segment exclude pilot a").contains("no segment pilot"))
    }

    @Test(arguments: ["exclude", "remove"]) func anIDInAnotherLetterCaseIsNamed(verb: String) throws
    {
        #expect(
            try self.admin.command("segment \(verb) pilots A b").error.contains(#"still has "a":"#)
        )
    }

    @Test(arguments: [
        "rules: ['pilot: user in a, b -> on']", "targets: [{variation: 'on', values: [a, b]}]",
    ])
    func filesThatCopyTheListIntoTheFlagEndNoExclusion(fields: String) throws {
        try self.admin.run("segment exclude pilots a")
        let file = "flags: [{key: pay, enabled: true, status: active, \(fields)}]"
        #expect(
            try self.admin.outcome("apply -f - --source git", input: file).error.contains(
                "excluded from"
            )
        )
        try self.admin.command("apply -f - --source git", input: file.replacing("a, b", with: "b"))
        #expect(try self.served() == ["b"])
    }

    @Test func anExcludedPilotIsNotAheadOfABlocklist() throws {
        let file = { (testers: String) in
            """
            segments: [{key: pilots, included: [a, b, c]}, {key: blocked, included: [z]}]
            flags: [{key: pay, enabled: true, status: active, targets: [{variation: 'on', values: [\(testers)]}],
                     rules: ['pilot: segment pilots -> on', 'stop: segment blocked -> off']}]
            """
        }
        try self.admin.command("apply -f - --source git", input: file("t"))
        try self.admin.command("apply -f - --source git --at 1h", input: file("t, a"))
        try self.admin.run("segment exclude pilots a")
        #expect(try self.admin.command("segment add blocked a").error.contains("this stops"))
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served() == ["b", "c"])
    }

    @Test(arguments: [0, 17_000]) func theEffectIsKnownAtAnySize(more: Int) throws {
        let ids = (["a"] + (0..<more).map { "x\($0)" }).joined(separator: "\n")
        try self.admin.command("segment add pilots -f -", input: ids)
        let effect = { try self.admin.command("segment exclude pilots \($0 as String)").output }
        #expect(try effect("stranger").contains("no user gets another value"))
        #expect(try effect("a").contains("some users lose flag pay"))
    }

    @Test func overHTTPOnlyTheIDsOfTheAddressEndAnExclusion() throws {
        try self.admin.run("segment exclude pilots a b")
        let address = "\(Acme.production)/segments/pilots/add?ids=a"
        let answer = try self.admin.send("POST", address, ["ids": ["b", "d"]])
        #expect(answer["warnings"].description.contains("still excludes"))
        #expect(try self.served() == ["a", "c", "d"])
    }

    @Test(arguments: [false, true]) func aScheduledAccessWaitsBehindIt(isUndone: Bool) throws {
        try self.admin.run("segment add pilots d e --at 1h")
        let id = try self.admin.run("segment exclude pilots d")["id"]
        if isUndone { try self.admin.run("undo \(id) --yes") }
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served().contains("d") == isUndone)
    }

    @Test(arguments: ["", "--at 1h"]) func scheduledFilesThatAddTheIDLeaveItExcluded(
        at: String
    ) throws {
        try self.admin.command("apply -f - --at 2h", input: self.file(list: "pilots", "b, c, d"))
        try self.admin.run("segment exclude pilots d \(at)")
        self.admin.cluster.skip(.seconds(7_201))
        #expect(try self.served() == ["b", "c"])
    }

    @Test(arguments: [[0, 1], [1, 0]]) func twoEditsOfOneTimeKeepTheirResultIfBothMove(
        order: [Int]
    ) throws {
        let start = try self.admin.run("segment add pilots d e --at 2h")
        self.admin.cluster.advance(by: .seconds(1))
        let end = try self.admin.run("segment remove pilots d --at \(start["at"].string)")
        let ids = order.map { [start, end][$0]["id"] }
        let time = try self.admin.run("schedule move \(ids[0]) --at 1h")["at"].string
        try self.admin.run("schedule move \(ids[1]) --at \(time)")
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.admin.run("segment get pilots")["included"] == ["a", "b", "c", "e"])
    }

    @Test func theJSONOfASegmentCanBePutBack() throws {
        let json = try self.admin.command("segment get pilots -o json").output
        let file = try self.admin.cluster.write(
            json.replacing(#""a""#, with: #""d""#),
            to: "pilots.json"
        )
        try self.admin.run("segment put pilots -f", file)
        #expect(try self.served() == ["b", "c", "d"])
    }
}
