import ClusterTestKit
import Testing
import VirtualCluster

/// No file leads a flag past an ID that a person has put in a segment to keep it off.
struct BypassedStopsTests {
    let admin: User

    init() throws { self.admin = try Acme.start() }

    /// Sends segments, and a flag that is on for everybody unless its `fields` say otherwise.
    @discardableResult
    func send(
        _ command: String,
        _ segments: [String: [String]],
        _ fields: String?
    ) throws -> User.Outcome {
        let lists = segments.map { "{key: \($0), included: [\($1.joined(separator: ", "))]}" }
        let flag = fields.map { "{key: pay, enabled: true, status: active, \($0)}" }
        return try self.admin.outcome(
            "\(command) -f -",
            input: "segments: [\(lists.joined(separator: ", "))]\nflags: [\(flag ?? "")]"
        )
    }

    private static func off(for segment: String) -> String {
        "rollout_percentage: 100, rules: ['segment \(segment) -> off']"
    }

    func served(_ users: String...) throws -> [Bool] {
        try users.map { try self.admin.run("evaluate pay --user \($0)")["value"] == true }
    }

    private func block(_ options: String, ids: [String] = ["bob"]) throws {
        try self.send("apply \(options)", ["blocked": ids], Self.off(for: "blocked"))
        try self.admin.run("segment add blocked ana")
    }

    @Test func anImportNamesTheBlocksThatItEnds() throws {
        try self.block("")
        let warnings = try self.admin.command("segment add blocked bob --only --yes").error
        #expect(warnings.contains(#"segment blocked, which loses "ana""#))
    }

    @Test func aSwitchNamesTheScheduledBlockThatItPasses() throws {
        try self.send("apply", ["blocked": ["bob"]], "rules: ['stop: segment blocked -> off']")
        let id = try self.admin.run("segment add blocked ana --at 1h")["id"]
        let warnings = try self.admin.command("flag on pay --user ana").error
        #expect(warnings.contains("change set \(id) will add to segment blocked"), "\(warnings)")
    }

    @Test func aBlockNamesTheCompaniesThatPassIt() throws {
        let target = ", targets: [{variation: 'on', attribute: company, values: [globex]}]"
        try self.send("apply", ["blocked": ["bob"]], Self.off(for: "blocked") + target)
        let warnings = try self.admin.command("segment add blocked ana").error
        #expect(warnings.contains(#"stays on for "globex", also where segment blocked matches"#))
        try self.admin.run("flag off pay --segment blocked")
        #expect(try self.served("ana --company globex") == [false])
    }

    @Test(arguments: ["", "--source git"], [1, 17_000])
    func aRenamedBlocklistNeedsTheIDsOfPeople(options: String, size: Int) throws {
        let ids = (0..<size).map { "u\($0)" }
        try self.block(options, ids: ids)
        let rename = { (command: String, ids: [String]) in
            try self.send("\(command) --prune \(options)", ["fraud": ids], Self.off(for: "fraud"))
        }
        for command in ["diff", "apply"] {
            #expect(try rename(command, ids).error.contains(#"no longer be off for "ana""#))
        }
        #expect(try self.served("ana") == [false])
        _ = try rename("apply", ids + ["ana"])
        #expect(try self.admin.run("segment list")["segments"].each("key") == ["fraud"])
        #expect(try self.served("ana", "eva") == [false, true])
    }

    @Test(
        arguments: [
            Self.off(for: "fraud"),
            Self.off(for: "blocked") + ", targets: [{variation: 'on', values: [ana]}]",
            Self.off(for: "blocked")
                + ", targets: [{variation: 'on', attribute: company, values: [globex]}]",
            Self.off(for: "blocked")
                + ", overrides: [{level: user, subject: ana, variation: 'on'}]",
        ],
        ["", "--source git"]
    )
    func theFlagPassesNoIDOfAPerson(fields: String, options: String) throws {
        try self.block(options)
        let commit = {
            try self.send("apply \(options)", ["blocked": ["bob"], "fraud": ["bob"]], fields)
        }
        #expect(try commit().status != 0 && self.served("ana") == [false])
        try self.admin.run("segment remove blocked ana")
        #expect(try commit().status == 0 && self.served("ana") == [true])
    }

    @Test func theRefusalCountsAllIDsOfALongList() throws {
        try self.block("--source git")
        let ids = (0..<17_000).map { "u\($0)" }.joined(separator: "\n")
        try self.admin.command("segment add blocked -f -", input: ids)
        let refusal = try self.send(
            "apply --source git --prune",
            ["fraud": []],
            Self.off(for: "fraud")
        )
        #expect(refusal.error.contains(#""ana", "#) && refusal.error.contains("(17001)"))
    }

    @Test(arguments: ["", "--source git"]) func otherTestersAreWritten(options: String) throws {
        try self.block(options)
        let fields = Self.off(for: "blocked") + ", targets: [{variation: 'on', values: [bob]}]"
        try self.send("apply \(options)", ["blocked": ["bob"]], fields)
        #expect(try self.served("ana", "bob") == [false, true])
    }

    @Test(arguments: ["", "--source git"])
    func anExclusionEndsWithItsGroupButNotWithItsName(options: String) throws {
        let apply = "apply --prune \(options)"
        try self.send(apply, ["beta": ["ana", "bob"]], "rules: [segment beta]")
        try self.admin.run("segment put beta --include ana,bob --exclude ana")
        let refusal = try self.send(apply, ["pilot": ["ana", "bob"]], "rules: [segment pilot]")
        #expect(refusal.error.contains("has excluded from segment beta"))
        #expect(try self.served("ana", "bob") == [false, true])
        try self.send(apply, [:], "rollout_percentage: 100")
        #expect(try self.served("ana", "bob") == [true, true])
    }

    @Test(arguments: [true, false]) func aBlocklistEndsKnowingly(isTakenOver: Bool) throws {
        try self.block("--source git")
        if isTakenOver {
            try self.send(
                "apply --source git",
                ["blocked": ["bob", "ana"]],
                Self.off(for: "blocked")
            )
        }
        let options = "--source git --prune \(isTakenOver ? "" : "--overwrite")"
        try self.send("apply \(options)", [:], "rollout_percentage: 100")
        #expect(try self.admin.run("segment list")["segments"].array.isEmpty)
    }

    @Test(
        arguments: [
            "rules: ['pilot: segment pilots -> on', 'stop: segment blocked -> off']",
            "rules: ['stop: segment blocked -> off'], targets: [{variation: 'on', values: [ana]}]",
        ],
        ["", "--source git"]
    )
    func aBlocklistThatTheFilesLackHoldsToo(fields: String, options: String) throws {
        let commit = { try self.send("apply \(options)", ["pilots": ["ana"]], $0) }
        try self.admin.run("segment add blocked bob")
        _ = try commit("rules: ['stop: segment blocked -> off', 'pilot: segment pilots -> on']")
        try self.admin.run("segment add blocked ana")
        #expect(try commit(fields).error.contains(#"no longer be off for "ana""#))
        try self.admin.run("flag update pay --remove-rule stop")
        #expect(try commit(fields).status == 0)
    }

    @Test(arguments: [
        "segment add blocked ana", "segment put pilots --exclude ana", "segment remove pilots ana",
    ])
    func aStopOutlastsTheFilesThatWait(stop: String) throws {
        let commit = { (options: String, blocked: String, pilots: String) in
            let rules = "rules: ['segment \(blocked) -> off', 'segment \(pilots)']"
            return try self.send("apply \(options)", [blocked: ["bob"], pilots: ["ana"]], rules)
        }
        _ = try commit("--source git", "blocked", "pilots")
        #expect(try commit("--source git --at 1h", "fraud", "beta").status == 0)
        #expect(try self.admin.command(stop).error.contains("this stops change set"))
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("ana") == [false])
    }

    @Test func theIDsOfFilesStopNoFilesThatWait() throws {
        try self.send("apply", ["blocked": ["bob"]], Self.off(for: "blocked"))
        try self.send("apply --at 1h", [:], "rollout_percentage: 100")
        #expect(try !self.send("apply", ["blocked": ["bob", "ana"]], nil).error.contains("stops"))
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("ana") == [true])
    }

    @Test(arguments: ["eva", "ana"]) func aRuleThatListsIDsIsLikeTesters(id: String) throws {
        try self.block("--source git")
        let rules = "rules: ['staff: user in zoe, \(id) -> on', 'segment blocked -> off']"
        let outcome = try self.send("apply --source git", ["blocked": ["bob"]], rules)
        #expect((outcome.status == 0) == (id == "eva"), "\(outcome.error)")
    }

    @Test func laterFilesRenewNoBlockThatHasEnded() throws {
        try self.block("--source git")
        try self.admin.run("segment remove blocked ana --at 10m")
        try self.send(
            "apply --source git --at 20m",
            ["blocked": ["bob", "eva"]],
            Self.off(for: "blocked")
        )
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("ana", "eva") == [true, false])
    }

    @Test func aBlockOutlastsTheTesterOfFilesThatWait() throws {
        try self.block("--source git")
        let fields = Self.off(for: "blocked") + ", targets: [{variation: 'on', values: [eva]}]"
        try self.send("apply --source git --at 1h", ["blocked": ["bob"]], fields)
        #expect(try !self.admin.command("segment add blocked zoe").error.contains("this stops"))
        #expect(try self.admin.command("segment add blocked eva").error.contains("this stops"))
    }

    @Test func aTesterWhoJoinsABlocklistIsNamed() throws {
        try self.block("")
        try self.admin.run("flag on pay --user vera")
        let warnings = try self.admin.command("segment add blocked eva vera").error
        #expect(warnings.contains(#"flag pay stays on for "vera","#), "\(warnings)")
    }

    @Test func filesNameTheProposedEditOfAListThatTheyAbandon() throws {
        try self.send("apply", ["blocked": ["bob"]], Self.off(for: "blocked"))
        let id = try self.admin.run("segment add blocked ana --propose")["id"]
        let warnings = try self.send("apply", ["fraud": ["bob"]], Self.off(for: "fraud")).error
        #expect(warnings.contains("proposal \(id) ") && warnings.contains("no longer names"))
    }

    /// Sends a blocklist ahead of a list of pilots.
    @discardableResult
    private func commit(
        _ options: String = "",
        blocked: (key: String, ids: [String]) = ("blocked", ["bob"]),
        pilots: (key: String, ids: [String]) = ("pilots", ["ana", "bob"]),
        _ more: String = ""
    ) throws -> User.Outcome {
        try self.send(
            "apply --source git \(options)",
            [blocked.key: blocked.ids, pilots.key: pilots.ids],
            "rules: ['segment \(blocked.key) -> off', 'segment \(pilots.key)'], \(more)"
        )
    }

    @Test(arguments: ["", "--prune"]) func aRenameBringsNoRemovedIDBack(options: String) throws {
        try self.commit()
        try self.admin.run("segment remove pilots ana")
        try self.admin.run("segment remove blocked bob")
        let pilots = try self.commit(options, pilots: ("beta", ["ana", "bob"])).error
        #expect(pilots.contains(#"off for "ana", which somebody has taken out"#), "\(pilots)")
        let blocked = try self.commit(options, blocked: ("fraud", ["bob"])).error
        #expect(blocked.contains(#"on for "bob", which somebody has taken out"#), "\(blocked)")
        try self.commit(options, blocked: ("fraud", []), pilots: ("beta", ["bob", "eva"]))
        #expect(try self.served("ana", "bob", "eva") == [false, true, true])
    }

    @Test func filesThatHaveHadARemovalCanEndIt() throws {
        try self.commit()
        try self.admin.run("segment remove pilots ana")
        try self.commit(pilots: ("pilots", ["bob"]))
        try self.commit(pilots: ("beta", ["ana", "bob"]))
        #expect(try self.served("ana") == [true])
    }

    @Test(arguments: [
        "add blocked ana", "remove blocked bob", "add pilots eva", "remove pilots ana",
    ])
    func aRenameOrphansNoSchedule(edit: String) throws {
        try self.commit()
        let id = try self.admin.run("segment \(edit) --at 1h")["id"]
        let rename = {
            try self.commit(blocked: ("fraud", ["bob"]), pilots: ("beta", ["ana", "bob"]))
        }
        #expect(try rename().error.contains("would not follow change set \(id)"))
        try self.admin.run("schedule cancel \(id)")
        #expect(try rename().status == 0)
    }

    @Test func aTesterVoidsNoScheduledBlock() throws {
        try self.commit()
        try self.admin.run("segment add blocked ana --at 1h")
        #expect(try self.commit("", "targets: [{variation: 'on', values: [eva]}]").status == 0)
        #expect(try self.commit("", "targets: [{variation: 'on', values: [ana]}]").status != 0)
    }

    @Test func aBlockThatEndsBeforeARenameIsNotCopied() throws {
        try self.commit()
        try self.admin.run("segment add blocked ana")
        try self.admin.run("segment add blocked eva --at 10m")
        try self.admin.run("segment remove blocked ana eva --at 20m")
        let outcome = try self.commit("--at 30m", blocked: ("fraud", ["bob"]))
        #expect(outcome.status == 0, "\(outcome.error)")
    }

    @Test(arguments: ["", "--at 2h"]) func anEditAfterARenameSaysThatItIsIdle(time: String) throws {
        try self.commit()
        try self.commit(time.isEmpty ? "" : "--at 1h", blocked: ("fraud", ["bob"]))
        let answer = try self.admin.output("segment add blocked ana \(time) -o table")
        #expect(answer.contains("no flag uses it") && !answer.contains("lose"), "\(answer)")
    }

    @Test(arguments: [
        ("crew: plan in A, B -> on", ""), ("staff: plan in A -> on", ""),
        ("staff: plan in A, B, C -> on", "more users ahead"),
        ("crew: plan in C -> on", "more users ahead"),
    ])
    func aRuleAheadIsKnownByItsUsers(rule: String, answer: String) throws {
        let commit = { (rule: String) in
            let rules = "rules: ['\(rule)', 'segment blocked -> off']"
            return try self.send("apply --source git", ["blocked": ["bob"]], rules)
        }
        _ = try commit("staff: plan in A, B -> on")
        try self.admin.run("segment add blocked ana")
        let outcome = try commit(rule)
        #expect((outcome.status == 0) == answer.isEmpty, "\(outcome.error)")
        #expect(answer.isEmpty ? !outcome.error.contains("ahead") : outcome.error.contains(answer))
    }

    @Test func aCompanyAheadOfABlocklistIsNamed() throws {
        try self.commit()
        let outcome = try self.commit(
            "",
            "overrides: [{level: company, subject: c, variation: 'on'}]"
        )
        #expect(outcome.error.contains("more users ahead of segment blocked"))
    }

    @Test(arguments: ["staff", "crew"], ["ana", "eva"])
    func aListAheadIsLikeTesters(key: String, id: String) throws {
        let commit = { (options: String, key: String, ids: [String]) in
            let rules = "rules: ['segment \(key) -> on', 'segment blocked -> off']"
            return try self.send("apply --source git \(options)", ["blocked": [], key: ids], rules)
        }
        _ = try commit("", "staff", ["zoe"])
        _ = try commit("--at 1h", key, ["zoe", id])
        let warnings = try self.admin.command("segment add blocked ana zoe").error
        #expect(warnings.contains("this stops") == (id == "ana"), "\(warnings)")
        #expect(warnings.contains(#"stays on for "zoe","#), "\(warnings)")
        try self.admin.run("segment add blocked kim")
        let next = key == "staff" ? key : "team"
        #expect(try commit("", next, ["zoe", "kim"]).error.contains(#"be off for "kim""#))
    }

    @Test(arguments: ["", "--source git"])
    func aPrunedFlagReturnsWithItsBlocklist(options: String) throws {
        try self.block(options)
        for _ in 1...2 { #expect(try self.send("apply --prune \(options)", [:], nil).status == 0) }
        try self.send("apply --prune \(options)", ["blocked": ["bob"]], Self.off(for: "blocked"))
        #expect(try self.served("ana", "eva") == [false, true])
    }

    @Test(arguments: ["", "--at 1h"]) func aScheduledBlockMarksTheProposalThatWouldPassIt(
        time: String
    ) throws {
        let file = { (testers: String) in
            """
            segments: [{key: fraud, included: [z]}]
            flags: [{key: shop, enabled: true, status: active, targets: [{variation: 'on', values: [\(testers)]}],
                     rules: ['stop: segment fraud -> off']}]
            """
        }
        try self.admin.command("apply -f -", input: file("bob"))
        try self.admin.command("apply -f - --propose \(time)", input: file("bob, ana"))
        #expect(
            try self.admin.command("segment add fraud ana --at 2h").error.contains("this stops")
        )
    }
}
