import ClusterTestKit
import Testing
import VirtualCluster

/// Commits that arrive while a person has turned a flag off, and what remains when that ends.
struct IncidentCommitTests {
    private let admin: User

    init() throws { self.admin = try Acme.start() }

    @discardableResult
    private func commit(
        _ fields: String,
        members: String = "ana",
        _ options: String = "--source git"
    ) throws -> JSON {
        let file = """
            segments: [{key: beta, included: [\(members)]}]
            flags: [{key: pay, enabled: true, status: active, \(fields)}]
            """
        return try self.admin.command("apply -f - \(options) -o json", input: file).json
    }

    private func values(_ users: String...) throws -> [JSON] {
        try users.map { try self.admin.run("evaluate pay --user \($0)")["value"] }
    }

    private static func testers(_ ids: String) -> String {
        "targets: [{variation: 'on', values: [\(ids)]}]"
    }

    private static func overrides(_ ids: String...) -> String {
        "overrides: [\(ids.map { "{level: user, subject: \($0), variation: 'on'}" }.joined(separator: ", "))]"
    }

    @Test(arguments: [
        (Self.testers("ana, bob"), Self.testers("bob")),
        (Self.overrides("ana", "bob"), Self.overrides("bob")),
    ])
    func anUndoBringsBackNoTesterWhomTheSourceHasRemoved(before: String, after: String) throws {
        try self.commit(before)
        let incident = try self.admin.run("flag off pay --user ana,bob")["id"]
        try self.commit(after)
        let answer = try self.admin.run("undo \(incident)")
        #expect(answer["warnings"].description.contains("ana does not return"))
        #expect(try self.values("ana", "bob") == [false, true])
        #expect(try self.commit(after)["drift"].array.isEmpty)
    }

    @Test func anUndoBringsBackNoRuleThatTheSourceHasRemoved() throws {
        try self.commit("rules: ['pilot: segment beta -> on']")
        let incident = try self.admin.run("flag off pay --segment beta")["id"]
        try self.commit("rules: []")
        try self.admin.run("undo \(incident)")
        #expect(try self.values("ana") == [false])
    }

    @Test(arguments: [2, 17_000])
    func anUndoBringsBackNoMemberWhomTheSourceHasRemoved(size: Int) throws {
        let others = (0..<size).map { "u\($0)" }.joined(separator: ", ")
        try self.commit("rules: [segment beta]", members: "ana, \(others)")
        try self.admin.run("segment add beta eva")
        let incident = try self.admin.run("segment remove beta ana u1 eva")["id"]
        try self.commit("rules: [segment beta]", members: others)
        try self.admin.run("undo \(incident)")
        #expect(try self.values("ana", "u1", "eva") == [false, true, true])
    }

    @Test(arguments: ["by hand", "other files", "again"])
    func anUndoBringsBackTheTestersOfOthers(origin: String) throws {
        if origin == "again" { try self.commit(Self.testers("ana, bob")) }
        try self.commit(Self.testers("bob"))
        if origin == "other files" {
            try self.commit(Self.testers("ana, bob"), "")
        } else {
            try self.admin.run("flag on pay --user ana")
        }
        try self.admin.run("flag off pay --user ana")
        try self.admin.run("undo")
        #expect(try self.values("ana") == [true])
    }

    @Test func anUndoEndsTheOverrideByWhichACommitHasKeptItsException() throws {
        try self.commit("rollout_percentage: 100")
        let incident = try self.admin.run("flag off pay --user kim")["id"]
        let override = "overrides: [{level: company, subject: bank, variation: 'on'}]"
        try self.commit("rollout_percentage: 100, \(override)")
        try self.commit("rollout_percentage: 100")
        try self.admin.run("undo \(incident)")
        #expect(try self.values("kim") == [true])
    }

    @Test func theUndoOfACommitBringsItsTesterBack() throws {
        try self.commit(Self.testers("ana, bob"))
        try self.admin.run("undo \(try self.commit(Self.testers("bob"))["change_set"])")
        #expect(try self.values("ana") == [true])
    }

    @Test(arguments: ["", "--source git"])
    func anOverrideThatAnExceptionKeepsOutIsDrift(options: String) throws {
        try self.commit("rollout_percentage: 0", options)
        try self.admin.run("flag off pay --user ana")
        let drift = try self.commit(Self.overrides("ana", "bob"), options)["drift"]
        #expect(drift.each("fields").description.contains("overrides/user/ana"))
        #expect(try self.values("ana", "bob") == [false, true])
    }

    @Test(
        arguments: [
            "override set pay off --for company=bank", "off pay --company bank",
            "off pay --user ana", "off pay --role GUEST",
        ],
        ["", "--source git"]
    )
    func aNewLockPassesNoStop(stop: String, options: String) throws {
        try self.commit("rollout_percentage: 100", options)
        try self.admin.run("flag \(stop)")
        let lock = "overrides: [{level: plan, subject: A, variation: 'on', locked: true}]"
        let drift = try self.commit("rollout_percentage: 100, \(lock)", options)["drift"]
        #expect(drift.each("fields").description.contains("overrides/plan/A"))
        #expect(
            try self.commit("rollout_percentage: 100, \(lock)", options)["state"] == "unchanged"
        )
        #expect(try self.values("ana --company bank --role GUEST --plan A") == [false])
    }

    @Test func aFileEndsItsOverrideBehindAnExceptionBesideOneThatStays() throws {
        try self.commit("rollout_percentage: 0", "")
        try self.admin.run("flag off pay --plan A")
        try self.admin.run("flag override set pay off --for user=kim")
        try self.commit(Self.overrides("bob", "tom"), "")
        try self.commit(Self.overrides("bob"), "")
        #expect(try self.values("bob", "tom") == [true, false])
    }

    @Test func aRollbackOutOfTheArchiveOutlastsAFile() throws {
        let first = try self.commit("rollout_percentage: 0", "")["change_set"]
        try self.commit("rollout_percentage: 100", "")
        try self.admin.run("flag archive pay --yes")
        try self.admin.run("flag rollback pay --to \(first)")
        #expect(
            try self.commit("rollout_percentage: 100", "")["drift"].each("cause") == ["rollback"]
        )
        #expect(try self.values("ana") == [false])
    }

    @Test func aLockForOtherUsersIsWritten() throws {
        try self.commit("rollout_percentage: 0")
        try self.admin.run("flag off pay --plan B")
        try self.commit("overrides: [{level: plan, subject: A, variation: 'on', locked: true}]")
        #expect(try self.values("u --plan A", "u --plan B") == [true, false])
    }

    @Test(arguments: ["--user ana", "--company bank", "--role GUEST"])
    func aSourceEndsAnExceptionThatItHasHad(group: String) throws {
        let user = "ana --company bank --role GUEST"
        try self.commit("rollout_percentage: 100")
        try self.admin.run("flag off pay \(group)")
        try self.admin.command("apply -f - --source git", input: self.admin.output("export"))
        #expect(try self.values(user) == [false])
        try self.commit("rollout_percentage: 100")
        #expect(try self.values(user) == [true])
    }

    @Test func aSourceEndsItsRuleThatAPersonHasNarrowed() throws {
        try self.commit("rollout_percentage: 100, rules: ['blocked: plan in A, B -> off']")
        try self.admin.command("flag update pay", ["--add-rule", "blocked: plan in A -> off"])
        try self.commit("rollout_percentage: 100")
        #expect(try self.values("u --plan A") == [true])
    }

    @Test(
        arguments: [
            "off pay --company bank", "off pay --role GUEST",
            "override set pay old --for company=bank",
        ],
        ["", "--source git"]
    )
    func driftFollowsARenamedVariation(stop: String, options: String) throws {
        let commit = { (on: String, off: String) in
            let variations = "variations: [{name: \(on), value: a}, {name: \(off), value: b}]"
            try self.commit("rollout_percentage: 100, \(variations)", options)
        }
        try commit("new", "old")
        try self.admin.run("flag \(stop)")
        try self.admin.run("flag on pay --user eva")
        for _ in 1...2 { try commit("next", "legacy") }
        #expect(try self.admin.run("flag get pay")["off_variation"] == "legacy")
        #expect(try self.values("u --company bank --role GUEST", "u", "eva") == ["b", "a", "a"])
    }

    @Test(arguments: ["off pay", "off pay --user ana", "update pay --description x"])
    func driftSaysThatOverwritingEndsAnOff(change: String) throws {
        try self.commit("rollout_percentage: 100")
        let revision = try self.admin.run("flag \(change)")["revision"]
        let answer = try self.commit("rollout_percentage: 100")
        #expect(answer["drift"].each("cause") == ["unchanged"])
        #expect(
            answer["warnings"].description.contains("ends what revision \(revision) turned off")
                == change.hasPrefix("off")
        )
    }

    @Test func driftNamesTheScheduleThatDidNotRun() throws {
        try self.commit("rollout_percentage: 0")
        let id = try self.commit("rollout_percentage: 100", "--source git --at 1h")["change_set"]
        let isNamed = {
            try self.commit("rollout_percentage: 100")["warnings"].description
                .contains("change set \(id), which has not run")
        }
        #expect(try !isNamed())
        try self.admin.run("schedule cancel \(id)")
        #expect(try isNamed())
    }

    @Test func aRemovedTesterLosesTheOverrideThatAnIncidentHasLeft() throws {
        try self.commit(Self.testers("qa1, qa2"))
        try self.admin.run("flag override set pay off --for company=bank")
        try self.admin.run("flag on pay --user qa1,eva")
        try self.admin.run("flag override remove pay --for company=bank")
        try self.commit(Self.testers("qa2"))
        #expect(try self.values("qa1", "qa2", "eva") == [false, true, true])
    }

    @Test func anotherOffVariationTurnsNoTesterOff() throws {
        let file =
            "flags: [{key: shop, enabled: true, status: active, targets: [{variation: 'on', values: [ana]}]}]"
        try self.admin.command("apply -f -", input: file)
        try self.admin.send("PATCH", "\(Acme.production)/flags/shop", ["off_variation": "on"])
        try self.admin.command("apply -f -", input: file)
        #expect(try self.admin.run("evaluate shop --user ana")["value"] == true)
    }
}
