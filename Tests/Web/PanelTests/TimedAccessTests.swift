import ClusterTestKit
import Testing
import VirtualCluster

/// The panel schedules and repeats what the command line does.
struct TimedAccessTests {
    private let admin: User
    private let panel: Visitor

    init() throws {
        self.admin = try Acme.start()
        try self.admin.run("flag create pay")
        try self.admin.run("segment add beta ana")
        try self.admin.run("flag on pay --segment beta")
        self.panel = try self.admin.addMember("bob").visitor()
    }

    private func gets(_ user: String, after hours: Int) throws -> Bool {
        self.admin.cluster.skip(.seconds(hours * 3_600 + 1))
        return try self.admin.run("evaluate pay --user \(user)")["value"] == true
    }

    /// The value of the input for a time some hours from now.
    private func time(in hours: Int) throws -> String {
        String(try self.admin.run("flag off pay --at \(hours)h --dry-run")["at"].string.prefix(16))
    }

    @Test func theEndOfATrialIsScheduledBeforeItHasBegun() throws {
        try self.admin.run("segment add beta eva --at 1h")
        let first = try self.panel.visit(
            "\(Visitor.home)/do/segment-list",
            ["key": "beta", "ids": "eva", "mode": "remove"]
        )
        #expect(first.text.contains("would change nothing") && first.text.contains("At…"))
        let time = ["_when": "later", "_at": try self.time(in: 3)]
        let second = try self.panel.send(
            "segment-list",
            first,
            with: time.merging(["_again": "1"]) { $1 }
        )
        #expect(
            try self.panel.send("segment-list", second, with: time).text.contains(
                "Change scheduled"
            )
        )
        #expect(try self.gets("eva", after: 1) && !self.gets("eva", after: 2))
    }

    @Test func aRepeatedOffIsSaved() throws {
        try self.admin.run("flag off pay --user ana")
        try self.admin.run("flag remove-exception pay --user ana --at 1h")
        let saved = try self.panel.act(
            "flag-switch",
            ["switch": "off pay", "who": "some", "users": "ana"]
        )
        #expect(saved.text.contains("Saved."))
        #expect(try !self.gets("ana", after: 1))
    }

    @Test func aMoveShowsWhatItPassesBeforeItIsSaved() throws {
        let start = try self.admin.run("segment add beta eva --at 1h")["id"]
        try self.admin.run("segment remove beta eva --at 2h")
        let first = try self.panel.visit("\(Visitor.home)/do/change-resubmit", ["id": "\(start)"])
        let time = ["_when": "later", "_at": try self.time(in: 4)]
        let second = try self.panel.send("change-resubmit", first, with: time)
        #expect(second.status == 409 && second.text.contains("does the opposite for eva"))
        #expect(
            try self.panel.send("change-resubmit", second, with: time).text.contains(
                "Change scheduled"
            )
        )
    }

    @Test func theEndOfAWholeFlagOutlastsAnIncident() throws {
        let first = try self.panel.visit("\(Visitor.home)/do/flag-switch", ["switch": "off pay"])
        let saved = try self.panel.send(
            "flag-switch",
            first,
            with: ["_when": "later", "_at": try self.time(in: 2)]
        )
        #expect(saved.text.contains("Change scheduled"))
        try self.admin.run("flag off pay")
        try self.admin.run("flag on pay")
        #expect(try !self.gets("ana", after: 2))
    }

    @Test func theEditorSchedulesTheSameRemovalAsTheList() throws {
        try self.admin.run("segment add beta eva zoe")
        let page = try self.panel.visit("\(Visitor.home)/segments/beta").text
        let base = try #require(page.firstMatch(of: /name="_base" value="([^"]*)"/)).1
        let first = try self.panel.visit(
            "\(Visitor.home)/do/segment-save",
            ["key": "beta", "included": "ana", "_base": String(base)]
        )
        let saved = try self.panel.send(
            "segment-save",
            first,
            with: ["_when": "later", "_at": try self.time(in: 2)]
        )
        #expect(saved.text.contains("Change scheduled"))
        try self.admin.run("segment remove beta eva")
        #expect(
            try self.admin.command("segment add beta eva").error.contains("only for its other IDs")
        )
        #expect(try self.gets("eva", after: 2) && !self.gets("zoe", after: 0))
    }
}
