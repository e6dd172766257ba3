import ClusterTestKit
import Flags
import Testing
import VirtualCluster

struct ReportedChangeTests {
    private let hook = Inbox(name: "hook")
    private let chat = Inbox(name: "chat")
    private let sentry = Inbox(name: "sentry")

    private func start() throws -> User {
        let events: JSON = ["flag_changed", "alerts"]
        let admin = try Acme.start(
            channels: self.hook.channel("webhook", ["events": events]),
            self.chat.channel(
                "slack",
                ["events": events, "scope": ["*/staging"], "language": "es"]
            ),
            self.sentry.channel("sentry", ["scope": ["acme/production"]])
        )
        try admin.send("PUT", Acme.staging, [:])
        return admin
    }

    private func apply(_ flags: [JSON], _ options: String, as admin: User) throws {
        let file: JSON = ["environment": "acme/production", "flags": JSON(flags)]
        try admin.run("apply \(options) -f", admin.cluster.write(file.description, to: "set.json"))
    }

    private func sentryEntries(of cluster: VirtualCluster) throws -> [JSON] {
        try cluster.messages(to: self.sentry).flatMap { $0["data"].array }
    }

    @Test func changesAreReportedByTheirEffectOnUsers() throws {
        let admin = try self.start()
        let cluster = admin.cluster
        let flag = "\(Acme.flags)/search"
        let segment = "\(Acme.production)/segments/beta"
        try admin.send("POST", Acme.flags, ["key": "search", "enabled": true, "status": "active"])
        try admin.send("PUT", segment, ["included": ["ana"]])
        try admin.send("PATCH", flag, ["rules": .rules(forSegment: "beta")])
        let edited = try admin.send("PATCH", flag, ["description": "edited"])["revision"]
        try admin.send("PUT", segment, ["included": ["ana"], "name": "Beta"])
        let replaced = try admin.send("PUT", segment, ["included": ["bob"]])["revision"]

        let data = try cluster.event(
            "flag_changed",
            to: self.hook,
            ["flag": "search", "segment": "beta"]
        )["data"]
        #expect(data["revision"] == replaced)
        #expect(data["affected_flags"] == ["search"])
        #expect(data["effects"].each("kind") == ["loss", "gain"])
        let edit = try cluster.event(
            "flag_changed",
            to: self.hook,
            ["revision": edited, "affects_users": false]
        )
        #expect(edit["summary"].string.hasPrefix("Flag edited, no effect on users"))

        var revisions: [Int?] = []
        try cluster.wait(for: "the entry in Sentry") {
            let entries = try self.sentryEntries(of: cluster).filter { $0["flag"] == "search" }
            revisions = try entries.map { try #require($0["change_id"].int) >> 3 }
            return revisions.contains(replaced.int)
        }
        #expect(!revisions.contains(edited.int))
    }

    @Test func aChangeSetIsOneMessage() throws {
        let admin = try self.start()
        let cluster = admin.cluster
        let keys = (10..<35).map { "set_\($0)" }
        let flags: [JSON] = keys.map { ["key": "\($0)"] }
        let staged: JSON = ["key": "set_staged", "environment": "acme/staging"]
        try self.apply(flags + [staged], "--reason many", as: admin)
        let event = try cluster.event("flag_changed", to: self.hook, ["reason": "many"])
        let set = event["data"]["change_set"]
        let id = set["id"].string
        #expect(
            event["summary"]
                == "Change set \(id) applied: 26 changes in acme/production, acme/staging"
        )
        let listed = set["flags"].array.map(\.string).sorted()
        #expect(listed == keys + ["set_staged"])
        #expect(set["counts"] == [["action": "create", "kind": "flag", "count": 26]])

        try cluster.wait(for: "the chat message") { !cluster.requests(to: self.chat).isEmpty }
        let text = try cluster.messages(to: self.chat)[0]["text"].string
        for words in [
            "Conjunto de cambios: \(id)", "Flag creado: set_staged", "Cambios: creación (1 flag)",
        ] {
            #expect(text.contains(words))
        }
        #expect(!text.contains(keys[0]))
        try cluster.wait(for: "all flags in Sentry") {
            try Set(keys).isSubset(of: self.sentryEntries(of: cluster).map { $0["flag"].string })
        }

        let on: JSON = ["enabled": true, "status": "active", "rollout_percentage": 100]
        try self.apply(flags.prefix(2).map(on.merging), "--reason on", as: admin)
        let second = try cluster.event("flag_changed", to: self.hook, ["reason": "on"])
        #expect(second["data"]["affected_flags"] == ["set_10", "set_11"])
        #expect(
            try JSON(cluster.messages(to: self.hook)).each("id") == [event["id"], second["id"]]
        )
        #expect(event["id"] != second["id"])
        for one in [event, second] { #expect(one["data"]["flag"].string.hasPrefix("set_")) }
    }

    @Test func aLongListIsOneSegment() throws {
        let admin = try self.start()
        let ids = (0..<17_000).map { "u\($0)" }.joined(separator: "\n")
        try admin.command("segment add beta -f -", input: ids)
        try admin.run("flag create search")
        try admin.run("flag on search --segment beta")
        try admin.run("segment add beta a b c d --reason more")
        let event = try admin.cluster.event("flag_changed", to: self.hook, ["reason": "more"])
        #expect(event["summary"] == "Flag changed: search in acme/production")
    }

    @Test func anOutdatedScheduleIsReported() throws {
        let admin = try self.start()
        let cluster = admin.cluster
        let staged: JSON = ["key": "staged", "environment": "acme/staging"]
        let tomorrow = "--at \(cluster.now.advanced(by: 86_400_000).rfc3339)"
        try self.apply([["key": "search"], staged], "", as: admin)
        try self.apply([["key": "search", "description": "later"]], tomorrow, as: admin)
        try admin.updateFlag("search", ["description": "now"])
        let event = try cluster.event("schedule_failed", to: self.hook)
        let id = event["data"]["change_set"]["id"].string
        #expect(event["summary"] == "Scheduled change failed: change set \(id) in acme/production")
        #expect(try admin.output("alert list -o table").contains("schedule_failed"))

        try self.apply(
            [staged.merging(["description": "later", "tags": ["later"]])],
            tomorrow,
            as: admin
        )
        try admin.send(
            "PATCH",
            "\(Acme.staging)/flags/staged",
            ["description": "now", "tags": ["now"]]
        )
        for words in ["Acción: cambio", "cambió el flag staged (description, tags) en la revisión"]
        {
            try cluster.wait(for: words) {
                try cluster.messages(to: self.chat).contains { $0["text"].string.contains(words) }
            }
        }
    }

    @Test func aStoppedReleaseIsReported() throws {
        let admin = try Acme.start(channels: self.hook.channel())
        try admin.createFlag("search", ["rollout_percentage": 0])
        try admin.run("release start search --steps 5%:1h,100%")
        try admin.send("POST", "\(Acme.flags)/search/archive")
        try admin.cluster.event("release_stopped", to: self.hook, ["flag": "search"])
    }
}
