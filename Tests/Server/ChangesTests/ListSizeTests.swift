import ClusterTestKit
import FlagStore
import Flags
import PropertyTestKit
import SizeTestKit
import Testing
import VirtualCluster

/// The same commands have the same results whether a list is short, stored in parts, or crosses between the two.
struct ListSizeTests {
    /// A list with some IDs that no command names.
    private struct Copy {
        let ballast: Int
        let admin: User
        let author: User
        let reviewer: User
        /// The IDs of the changes so far.
        var changes: [JSON] = []

        init(ballast: Int) throws {
            let admin = try Acme.start()
            (self.ballast, self.admin) = (ballast, admin)
            (self.author, self.reviewer) = (try admin.addMember("ana"), try admin.addMember("eva"))
            let ids = (0..<ballast).map { "x\($0)" } + ["u0", "u1"]
            try admin.command("segment add beta -f -", input: ids.joined(separator: "\n"))
        }

        /// Runs a command, in which `#` stands for an earlier change, and returns all that people could notice.
        mutating func result(of command: String, change: Int) throws -> [String] {
            if command == "wait" {
                self.author.cluster.skip(.seconds(3_601))
                return try self.state
            }
            let id = self.changes.isEmpty ? 1 : self.changes[change % self.changes.count]
            let user = command.hasPrefix("proposal") ? self.reviewer : self.author
            let outcome = try user.outcome(command.replacing("#", with: "\(id)") + " -o json")
            try self.author.cluster.settle()
            #expect(!(outcome.output + outcome.error).contains(".part-"), "\(command)")
            if outcome.status == 0, command.hasPrefix("segment") {
                let answer = try outcome.json
                if answer["state"] != "unchanged" {
                    self.changes.append(answer["id"] == .null ? answer["revision"] : answer["id"])
                }
            }
            return try ["\(outcome.status)", "\(outcome.error.contains("this stops"))"] + self.state
        }

        private var state: [String] {
            get throws {
                let segment = try self.author.run("segment get beta")
                let ids = segment["included"].array.map(\.string)
                #expect(ids.count { $0.first == "x" } == self.ballast)
                return [segment["description"].description]
                    + ids.filter { $0.first == "u" }.sorted()
            }
        }
    }

    private static let edge = FlagsLimits.segmentEntriesMax - 3

    private func compare(_ script: [(command: String, change: Int)]) throws {
        var copies = try [0, Self.edge, Self.edge + 100].map(Copy.init)
        for (index, step) in script.enumerated() {
            let results = try copies.indices.map {
                try copies[$0].result(of: step.command, change: step.change)
            }
            guard Set(results).count == 1 else {
                Issue.record("\(script[...index]): \(results)")
                return
            }
        }
    }

    @Test(arguments: [
        ["segment add beta u2 --propose", "segment add beta u3 u4", "proposal approve # --yes"],
        ["segment add beta u2 u3 --at 1h", "segment remove beta u0", "wait"],
        ["segment add beta u2 u3", "segment add beta u4", "undo # --yes"],
        [
            "segment add beta u2 --at 2h", "segment add beta u3 u4",
            "segment remove beta u0 --at 1h", "segment add beta u5 --at 1h", "wait", "wait",
        ],
    ])
    func anEditOutlastsACrossing(commands: [String]) throws {
        try self.compare(commands.map { ($0, 0) })
    }

    @Test(arguments: [0, Self.edge + 100])
    func theRemovalOfAnExcludedIDIsUndone(ballast: Int) throws {
        let user = try Copy(ballast: ballast).author
        try user.run("segment put beta --exclude u1")
        try user.run("undo \(try user.run("segment remove beta u0 u1")["id"]) --yes")
        let segment = try user.run("segment get beta")
        #expect(segment["included"].array.count == ballast + 2 && segment["excluded"] == ["u1"])
    }

    @Test(.fullSize) func randomEditsHaveTheSameResults() throws {
        var random = SeededGenerator(seed: PropertyCases.seed("sizes of lists"))
        for _ in 0..<PropertyCases.count(2) {
            try self.compare(
                (0..<20).map { _ in
                    let ids = (0...random.below(2)).map { _ in "u\(random.below(7))" }
                    let edit =
                        "segment \(random.pick(["add", "add", "remove"])) beta \(ids.joined(separator: " "))"
                    let commands = [
                        edit, edit, "\(edit) --propose", "\(edit) --at \(random.pick([1, 2]))h",
                        "proposal approve # --yes", "undo # --yes", "schedule cancel #", "wait",
                    ]
                    return (random.pick(commands), random.below(100))
                }
            )
        }
    }

    @Test(arguments: [0, Self.edge + 100])
    func aWriteOverHTTPIsOneOfTheWholeList(ballast: Int) throws {
        let user = try Copy(ballast: ballast).author
        let path = "\(Acme.production)/segments/beta"
        let list = { try user.run("segment get beta")["included"].array.count }
        let read = try user.get(path)
        try user.run("segment add beta zoe")
        let stale = ["if-match": "\(read["revision"])"]
        #expect(try user.request("PUT", path, ["included": ["a"]], headers: stale).status == 412)
        #expect(try user.request("DELETE", path, headers: stale).status == 412)
        // As it was read, with one more rule at the end.
        let rule: JSON = ["clauses": [["attribute": "plan", "operator": "in", "values": ["A"]]]]
        let present = try user.get(path)
        try user.send(
            "PUT",
            path,
            ["included": present["included"], "rules": JSON(present["rules"].array + [rule])]
        )
        try user.run("segment remove beta u0")
        #expect(try list() == ballast + 2)
        try user.send("PUT", path, ["included": ["a"]])
        #expect(
            try list() == 1 && user.get("\(Acme.production)/segments")["segments"].array.count == 1
        )
        try user.send(
            "PUT",
            path,
            ["included": JSON((0...ballast).map { JSON(stringLiteral: "y\($0)") })]
        )
        #expect(try list() == ballast + 1)
        try user.send("DELETE", path)
        #expect(try user.get("\(Acme.production)/segments")["segments"].array.isEmpty)
    }

    @Test(arguments: ["", "--subject beta"])
    func aCrossingIsOneRowOfTheHistory(filter: String) throws {
        let user = try Copy(ballast: Self.edge + 1).author
        try user.run("segment add beta zoe")
        let lines = try user.output("audit -o table \(filter)").split(separator: "\n")
        let rows = lines.filter { $0.contains("segment production/beta") }
        #expect(rows.count == 2 && rows[1].contains("+zoe") && !rows[1].contains("part"), "\(rows)")
    }

    @Test(.fullSize) func noPageOfThePanelCutsACrossing() throws {
        let admin = try Acme.start()
        let ids = (0..<FlagsLimits.segmentEntriesMax).map { "old\($0)" }.joined(separator: ",")
        // Their rows are more than a page.
        for list in [ids, ids + ",zoe"] {
            let segments = ["a", "b", "c"].map { "{key: \($0), included: [\(list)]}" }
            try admin.command("apply -f -", input: "segments: [\(segments.joined(separator: ","))]")
        }
        let page = try admin.visitor().page("audit").text
        #expect(page.contains("zoe") && !page.contains("51 segments"))
        #expect(page.firstMatch(of: /<del[^>]*>old/) == nil)
    }

    @Test(arguments: [0, Self.edge, Self.edge + 100])
    func aWaitingEditCountsAsOneSegment(ballast: Int) throws {
        let user = try Copy(ballast: ballast).author
        try user.run("segment add beta a b c d --at 1h")
        try user.run("segment add beta e f")
        #expect(try user.output("schedule list -o table").contains("add 4 IDs: beta"))
        #expect(
            try user.output("schedule list --finished -o table").firstMatch(of: /\d segments/)
                == nil
        )
        #expect(try user.output("audit -o table").firstMatch(of: /segment \((?!1\))/) == nil)
    }

    @Test(.fullSize) func noPageNamesAPart() throws {
        let user = try Copy(ballast: Self.edge + 100).admin
        try user.send("PUT", Acme.staging, [:])
        for command in [
            "flag create pay", "flag on pay --segment beta",
            "flag promote pay --from production --to staging", "segment add beta zoe",
            "segment add beta a b c --at 1h",
        ] { try user.run(command) }
        let panel = try user.visitor()
        for path in [
            "search?q=beta", "suggestions?kind=segment&q=beta", "flags/pay",
            "flags/pay/environments",
            "segments", "segments/beta", "audit",
        ] {
            let page = try panel.page(path).text
            #expect(page.contains("beta") && !page.contains(".part-"), "\(path)")
        }
    }

    @Test(.fullSize) func aLongListHasOneNameOneHistoryAndOneTag() throws {
        let copy = try Copy(ballast: Self.edge + 100)
        let id = try copy.author.run("segment put beta --description Pilots --propose")["revision"]
        let added = try copy.author.run("segment add beta zoe")["revision"]
        let path = "\(Acme.production)/segments/beta"
        #expect(try copy.author.get(path)["revision"] == added)
        try copy.reviewer.run("proposal approve \(id) --yes")
        #expect(try copy.author.run("segment get beta")["description"] == "Pilots")
        for filter in ["", "&kind=segment"] {
            let history = "/api/v1/organizations/acme/history?subject=beta\(filter)"
            #expect(try copy.reviewer.get(history)["rows"].each("revision").array.contains(added))
        }
        #expect(try !copy.reviewer.output("audit -o table").contains("/beta.part-"))
    }
}
