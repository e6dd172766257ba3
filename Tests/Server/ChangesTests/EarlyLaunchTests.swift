import BanderaValues
import ClusterTestKit
import Testing
import VirtualCluster

/// Files get another form while a launch waits, or while somebody has turned their flag off.
struct EarlyLaunchTests {
    private let admin: User

    init() throws { self.admin = try Acme.start() }

    /// - Parameter text: the segments, and after `|` the fields of the flag.
    private func file(_ text: String) -> String {
        let parts = text.split(separator: "|", omittingEmptySubsequences: false)
        return
            "segments: [\(parts[0])]\nflags: [{key: pay, enabled: true, status: active, \(parts[1])}]"
    }

    @discardableResult
    private func commit(_ text: String, _ options: String = "") throws -> String {
        try self.admin.command("apply -f - --source git \(options)", input: self.file(text)).error
    }

    private func refusal(_ text: String, _ verb: String = "apply") throws -> String {
        let outcome = try self.admin.outcome("\(verb) -f - --source git", input: self.file(text))
        #expect(outcome.status != 0)
        return outcome.error
    }

    private func gets(_ id: String, after hours: Int = 0) throws -> Bool {
        if hours > 0 { self.admin.cluster.skip(.seconds(hours * 3_600 + 1)) }
        return try self.admin.run("evaluate pay --user \(id) --plan \(id)")["value"] == true
    }

    /// The present files, those that are scheduled, and the same in another form.
    @Test(arguments: [
        [
            "{key: a, included: [u1]}|rules: ['p: segment a -> on']",
            "{key: a, included: [u1, u2]}|rules: ['p: segment a -> on']",
            "{key: b, included: [u1, u2]}|rules: ['p: segment b -> on']",
        ],
        [
            "|rules: ['p: plan in u1 -> on']", "|rules: ['p: plan in u1, u2 -> on']",
            "|rules: ['q: plan in u1, u2 -> on']",
        ],
        [
            "|rules: ['p: plan in u1 -> on']",
            "|rules: ['p: plan in u1 -> on', 'q: user ends_with 2 -> on']",
            "|rules: ['p: plan in u1 -> on', 'r: user ends_with 2 -> on']",
        ],
        [
            "|targets: [{variation: 'on', values: [u1]}]",
            "|targets: [{variation: 'on', values: [u1, u2]}]",
            "{key: a, included: [u1, u2]}|rules: ['p: segment a -> on']",
        ],
        [
            "{key: a, included: [u2, u3]}|rollout_percentage: 100, rules: ['p: segment a -> off']",
            "{key: a, included: [u3]}|rollout_percentage: 100, rules: ['p: segment a -> off']",
            "{key: b, included: [u3]}|rollout_percentage: 100, rules: ['p: segment b -> off']",
        ],
    ])
    func anotherFormKeepsTheTime(versions: [String]) throws {
        let time = "--at \(self.admin.cluster.now.advanced(by: 3_600_000).rfc3339)"
        try self.commit(versions[0])
        try self.commit(versions[1], time)
        for verb in ["diff", "apply"] {
            #expect(try self.refusal(versions[2], verb).contains("now, and not with change set"))
        }
        try self.commit("\(versions[1]), description: Payments")
        try self.commit(versions[2], time)
        #expect(try self.gets("u1") && !self.gets("u2") && self.gets("u2", after: 1))
    }

    @Test func otherUsersDoNotWaitForALaunch() throws {
        let rule = "|rules: ['p: segment a -> on']"
        try self.commit("{key: a, included: [u1]}\(rule)")
        try self.commit("{key: a, included: [u1, u2]}\(rule)", "--at 1h")
        try self.commit("{key: a, included: [u1, u2, u3]}\(rule)")
        #expect(try self.gets("u3") && !self.gets("u2"))
    }

    @Test(arguments: ["flag off pay --user u2", "segment remove a u2"])
    func aMemberLeavesAStoppedSegmentOnlyKnowingly(way: String) throws {
        let rules = "|rules: ['p: segment a -> on', 'q: segment b -> on']"
        try self.commit("{key: a, included: [u1, u2, u4]}, {key: b, included: [u3]}\(rules)")
        try self.admin.run("flag off pay --segment a")
        try self.commit("{key: a, included: [u1, u2]}, {key: b, included: [u3]}\(rules)")
        let moved = "{key: a, included: [u1]}, {key: b, included: [u2, u3]}\(rules)"
        #expect(try self.refusal(moved).contains(#"could be on for "u2""#))
        try self.admin.run(way)
        try self.commit(moved)
        #expect(try self.gets("u2") == way.hasPrefix("segment"))
    }

    @Test func aScheduledOffKeepsItsSegment() throws {
        try self.commit("{key: a, included: [u1]}|rules: ['p: segment a -> on']")
        try self.admin.run("flag off pay --segment a --at 1h")
        let warnings = try self.commit("|rollout_percentage: 100", "--prune")
        #expect(!warnings.contains("stops"))
        #expect(try !self.gets("u1", after: 1) && self.gets("u2"))
    }

    @Test(arguments: ["--plan u1", ""]) func aDroppedPrerequisiteNamesItsOff(whom: String) throws {
        try self.admin.createFlag("base")
        try self.commit(
            "|rollout_percentage: 100, prerequisites: [{flag: base, variations: ['on']}]"
        )
        try self.admin.run("flag off base \(whom)")
        #expect(try self.commit("|rollout_percentage: 100").contains("no longer needs flag base"))
    }

    @Test func aPlanThatAnIncidentHasNamedDoesNotLeaveInSilence() throws {
        try self.commit("|rollout_percentage: 100, target_plans: [u1, u2]")
        try self.admin.run("flag off pay --plan u2")
        #expect(try self.admin.command("flag on pay --plan u2").error.contains("now names"))
        let warnings = try self.commit("|rollout_percentage: 100, target_plans: [u1]")
        #expect(warnings.contains(#"stays on for "u2""#))
    }

    @Test func theUndoOfAPilotNamesTheLaunch() throws {
        let pilot = "|targets: [{variation: 'on', values: [u1]}]"
        try self.commit("|rules: []")
        try self.commit(pilot)
        let revision = try self.admin.run("flag get pay")["revision"]
        try self.commit("\(pilot), rollout_percentage: 100", "--at 1h")
        let warnings = try self.admin.command("undo \(revision) --yes").error
        #expect(warnings.contains("will still be changed by change set"))
    }

    @Test func anAudienceLimitsAGroupBehindAnOverride() throws {
        try self.admin.run("flag create pay")
        try self.admin.run("flag on pay 99% --if", "user starts_with u")
        try self.admin.run("flag override set pay on --for user=eva --at 1h")
        try self.admin.run("flag off pay --if", "device = phone")
        #expect(try self.gets("eva", after: 1) && self.gets("u1") && self.gets("u2"))
        for plans in ["", "u1"] {
            let file = "ignore: [state, overrides]\nflags: [{key: pay, target_plans: [\(plans)]}]"
            try self.admin.command("apply -f - --source git", input: file)
        }
        #expect(try self.gets("eva") && self.gets("u1") && !self.gets("u2"))
    }
}
