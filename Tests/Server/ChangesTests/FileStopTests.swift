import ClusterTestKit
import Testing
import VirtualCluster

/// No file ends an "off" that a person has made.
struct FileStopTests {
    private let admin: User

    init() throws { self.admin = try Acme.start() }

    /// Applies a flag that is on for testers and plan A.
    @discardableResult
    private func apply(
        _ options: String = "",
        testers: String = "qa1",
        rules: String = "'plan in A'",
        more: String = "",
        overrides: String = ""
    ) throws -> JSON {
        let file = """
            flags:
              - key: pay
                enabled: true
                status: active
                rollout_percentage: 0
                targets: [{variation: 'on', values: [\(testers)]}\(more)]
                rules: [\(rules)]
                overrides: [\(overrides)]
            """
        return try self.admin.command("apply -f - \(options) -o json", input: file).json
    }

    private func served(_ users: String...) throws -> [Bool] {
        try users.map { try self.admin.run("evaluate pay \($0)")["value"] == true }
    }

    private static let stops = [
        "off pay", "pause pay", "off pay --user ana", "off pay --company bank",
        "off pay --role GUEST", "override set pay off --for company=bank",
    ]
    private static let stopped = "--user ana --company bank --role GUEST --plan A"

    @Test(arguments: Self.stops, ["", "--source git"])
    func anUnchangedFileLeavesIt(stop: String, options: String) throws {
        try self.apply(options)
        try self.admin.run("flag \(stop)")
        let answer = try self.apply(options)
        #expect(answer["state"] == "unchanged" && answer["drift"].each("subject") == ["pay"])
        #expect(try self.served(Self.stopped) == [false])
        try self.apply("\(options) --overwrite")
        #expect(try self.served(Self.stopped) == [true])
    }

    @Test(arguments: Self.stops.dropFirst(2), ["", "--source git"])
    func theOtherEditsOfItsListAreWritten(stop: String, options: String) throws {
        try self.apply(options)
        try self.admin.run("flag \(stop)")
        let edit = { try self.apply(options, testers: "qa1, qa2", rules: "'plan in A, B'") }
        #expect(try edit()["drift"].each("subject").array.contains("pay"))
        #expect(
            try self.served(Self.stopped, "--user qa2", "--user eva --plan B") == [
                false, true, true,
            ]
        )
        #expect(try edit()["state"] == "unchanged")
    }

    @Test(
        arguments: Self.stops.dropFirst(2) + [
            "off pay --plan A", "override set pay off --for plan=A",
        ],
        ["", "--source git"]
    )
    func newListsGoBehindIt(stop: String, options: String) throws {
        try self.apply(options)
        try self.admin.run("flag \(stop)")
        let edit = {
            try self.apply(
                options,
                more: ", {variation: 'on', attribute: company, values: [bank, shop]}",
                overrides: "{level: user, subject: ana, variation: 'on'}"
            )
        }
        _ = try edit()
        #expect(try self.served(Self.stopped, "--user eva --company shop") == [false, true])
        #expect(try edit()["state"] == "unchanged")
    }

    @Test(arguments: ["{level: plan, subject: B, variation: 'on'}", ""], ["", "--source git"])
    func newListsGoBehindANamedRule(override: String, options: String) throws {
        try self.apply(options)
        try self.admin.command(
            "flag update pay",
            ["--rule", "incident: company in bank -> off", "--rule", "plan in A"]
        )
        let edit = {
            try self.apply(
                options,
                testers: override.isEmpty ? "qa1, ana" : "qa1",
                overrides: override
            )
        }
        _ = try edit()
        let users = ["ana --company bank", "ana --company shop", "qa1 --company bank"]
        #expect(
            try users.flatMap { try self.served("--user \($0) --plan B") } == [false, true, true]
        )
        #expect(try edit()["state"] == "unchanged")
        try self.apply(options)
        #expect(try self.served("--user ana --company shop --plan B") == [false])
    }

    @Test(arguments: [("on", ""), ("", "on")], ["", "--source git"])
    func anEditOfTheSameOverrideLeavesIt(edit: (String, String), options: String) throws {
        let apply = { (variation: String) in
            let override = "{level: company, subject: bank, variation: '\(variation)'}"
            return try self.apply(options, overrides: variation.isEmpty ? "" : override)
        }
        _ = try apply(edit.0)
        try self.admin.run("flag override set pay off --for company=bank")
        #expect(try apply(edit.1)["drift"].each("cause") == ["turned_off"])
        #expect(try apply(edit.1)["state"] == "unchanged" && self.served(Self.stopped) == [false])
    }

    @Test(arguments: ["", "--source git"])
    func anEditOfTheSameRuleLeavesIt(options: String) throws {
        try self.apply(options, rules: "'beta: plan in A -> on'")
        try self.admin.command("flag update pay", ["--add-rule", "beta: plan in A -> off"])
        for rule in ["plan in A and role in QA", "plan in A and role in QA", "plan in A, B"] {
            try self.apply(options, rules: "'beta: \(rule) -> on'")
            #expect(try self.served("--user u --plan A --role QA") == [false])
        }
    }

    @Test(
        arguments: ["deny: company in farm -> off", "blocked: company in farm, shop -> off"],
        ["", "--source git"]
    )
    func anEditOfAWiderNamedRuleLeavesIt(rule: String, options: String) throws {
        try self.apply(options, rules: "'blocked: company in farm -> off', 'plan in A'")
        try self.admin.command(
            "flag update pay",
            ["--add-rule", "blocked: company in farm, bank -> off"]
        )
        let edit = { try self.apply(options, rules: "'\(rule)', 'plan in A'") }
        _ = try edit()
        #expect(
            try self.served(Self.stopped, "--user u --plan A --company shop")
                == [false, !rule.contains("shop")]
        )
        #expect(try edit()["state"] == "unchanged")
    }

    @Test(arguments: ["", "--source git"]) func aNewNameOfTheSameRuleLeavesIt(
        options: String
    ) throws {
        try self.apply(options, rules: "'beta: plan in A -> on'")
        try self.admin.command("flag update pay", ["--add-rule", "beta: plan in A -> off"])
        try self.apply(options, rules: "'pilot: plan in A -> on'")
        #expect(try self.served("--user u --plan A") == [false])
    }

    @Test func aSourceEndsARuleThatItHasTakenOver() throws {
        try self.apply("--source git", rules: "'beta: plan in A -> on'")
        try self.admin.command("flag update pay", ["--add-rule", "beta: plan in A -> off"])
        try self.apply("--source git", rules: "'beta: plan in A -> off'")
        try self.apply("--source git", rules: "'beta: plan in A -> on'")
        #expect(try self.served("--user u --plan A") == [true])
    }

    @Test(arguments: ["remove-exception", "on"])
    func aTesterCanBeRemovedAfterAnIncident(end: String) throws {
        let plan = "{level: plan, subject: A, variation: 'on'}"
        try self.apply("--source git", testers: "qa1, qa2", overrides: plan)
        for verb in ["off", end] { try self.admin.run("flag \(verb) pay --company bank") }
        try self.apply("--source git", testers: "qa2", overrides: plan)
        #expect(try self.served("--user qa1", "--user qa2") == [false, true])
    }

    @Test(arguments: ["", "--source git"]) func anIDOfANestedBlocklistStays(options: String) throws
    {
        let file = """
            segments: [{key: fraud, included: [f1]}, {key: blocked, rules: [segment fraud]}]
            flags:
              - {key: pay, enabled: true, status: active, rollout_percentage: 100, rules: ['segment blocked -> off']}
            """
        try self.admin.command("apply -f - \(options)", input: file)
        try self.admin.run("segment add fraud f2")
        try self.admin.command("apply -f - \(options)", input: file)
        #expect(try self.served("--user f2", "--user f3") == [false, true])
    }

    @Test(arguments: ["", "--source git"])
    func pruningLeavesTheSegmentOfAnException(options: String) throws {
        let file =
            "segments: []\nflags: [{key: pay, enabled: true, status: active, rollout_percentage: 100}]"
        try self.admin.command("apply -f - \(options)", input: file)
        try self.admin.run("segment add incident i1")
        try self.admin.run("flag off pay --segment incident")
        try self.admin.command("apply -f - --prune \(options)", input: file)
        #expect(try self.served("--user i1", "--user i2") == [false, true])
    }

    @Test func aFileRepeatsNoUndoneEditBesideAnException() throws {
        try self.apply()
        try self.admin.run("flag off pay --role GUEST")
        try self.admin.run("undo \(try self.apply(rules: "")["change_set"])")
        #expect(try self.apply(rules: "")["drift"].each("cause").array.contains("rollback"))
        #expect(
            try self.served("--user u --plan A", "--user u --plan A --role GUEST") == [true, false]
        )
    }

    @Test func aRemovedTesterIsNamedWhileAnOverrideRepeatsIt() throws {
        try self.apply(overrides: "{level: plan, subject: A, variation: 'on'}")
        try self.admin.run("flag off pay --company bank")
        let warning = try self.admin.command("flag update pay --remove-target qa1").error
        #expect(warning.contains("an override still decides flag pay for user qa1"))
    }

    @Test func anUndoneExceptionLeavesTheOverridesToTheFile() throws {
        try self.apply(rules: "", overrides: "{level: plan, subject: A, variation: 'on'}")
        try self.admin.run("flag off pay --role GUEST")
        try self.admin.run("undo")
        try self.apply(rules: "")
        #expect(try self.served("--user u --plan A") == [false])
    }

    @Test func aSourceEndsAnOverrideThatItHasTakenOver() throws {
        try self.apply("--source git")
        try self.admin.run("flag override set pay off --for company=bank")
        try self.apply(
            "--source git",
            overrides: "{level: company, subject: bank, variation: 'off'}"
        )
        try self.apply("--source git")
        #expect(try self.served(Self.stopped) == [true])
    }

    @Test(arguments: ["", "A"], ["", "--source git"])
    func anIgnoredRolloutStaysWithItsUsers(plans: String, options: String) throws {
        let apply = { (plans: String) in
            let file =
                "flags: [{key: pay, enabled: true, status: active, target_plans: [\(plans)]}]"
            return try self.admin.command(
                "apply -f - \(options)",
                input: "\(file)\nignore: [state]"
            )
        }
        let served = {
            try self.served("--user u --plan A", "--user u --plan B", "--user u --plan C")
        }
        _ = try apply(plans)
        try self.admin.run("flag update pay --target-plans B --rollout 100")
        try self.admin.run("flag update pay --target-plans B,C")
        #expect(try apply(plans).error.contains("drift in target_plans"))
        #expect(try served() == [false, true, true])
        _ = try apply("B")
        #expect(try served().prefix(2) == [false, true])
    }

    @Test(arguments: ["", "--source git"])
    func aFileEndsItsOwnExceptionsBesideThoseOfPeople(options: String) throws {
        try self.apply(
            options,
            rules: "'role in GUEST -> off', 'plan in A'",
            more: ", {variation: 'off', attribute: company, values: [shop]}"
        )
        try self.admin.run("flag off pay --company bank")
        try self.apply(options)
        let users = ["--company bank", "--company shop", "--role GUEST"]
        #expect(
            try users.flatMap { try self.served("--user u --plan A \($0)") } == [false, true, true]
        )
    }

    @Test(arguments: ["", "--source git"])
    func aNamedRuleThatIsOffStays(options: String) throws {
        try self.apply(options)
        _ = try self.admin.command(
            "flag update pay",
            ["--rule", "incident: company in bank -> off", "--rule", "plan in A"]
        )
        let edit = { try self.apply(options, rules: "'plan in A, B'") }
        #expect(try edit()["drift"].each("subject") == ["pay"])
        #expect(try self.served(Self.stopped, "--user eva --plan B") == [false, true])
        #expect(try edit()["state"] == "unchanged")
    }

    @Test func aScheduledListIsNotWrittenEarlyBesideAStop() throws {
        try self.apply()
        try self.admin.run("flag off pay --role GUEST")
        try self.apply("--at 2h", rules: "'plan in A, B'")
        #expect(try self.apply(rules: "'plan in A, B'")["drift"].each("cause") == ["scheduled"])
        #expect(try self.served("--user eva --plan B") == [false])
    }

    @Test func theGroupsStayWhileTheAudienceOfAFileWaits() throws {
        for command in [
            "create pay", "on pay --plan A", "on pay --plan B", "on pay 50% --plan C --at 2h",
        ] {
            try self.admin.run("flag \(command)")
        }
        let file = "flags: [{key: pay, target_plans: [C]}]\nignore: [state]"
        _ = try self.admin.command("apply -f -", input: file)
        #expect(try self.served("--user u --plan D") == [false])
    }

    @Test func aSourceEndsANamedRuleThatItHasTakenOver() throws {
        let rules = "'incident: company in bank -> off', 'plan in A'"
        try self.apply("--source git")
        _ = try self.admin.command(
            "flag update pay",
            ["--rule", "incident: company in bank -> off", "--rule", "plan in A"]
        )
        try self.apply("--source git", rules: rules)
        try self.apply("--source git")
        #expect(try self.served(Self.stopped) == [true])
    }

    @Test(arguments: ["", "--source git"], [0, 17_000])
    func theIDsThatKeepAFlagFromSomebodyStay(options: String, size: Int) throws {
        let apply = { (added: String, options: String) in
            let ids = ((0..<size).map { "u\($0)" } + [added]).joined(separator: ", ")
            let file = """
                segments:
                  - {key: beta, included: [ana, eva, new, \(added)2]}
                  - {key: blocked, included: [\(ids)]}
                flags:
                  - key: pay
                    enabled: true
                    status: active
                    rules: ['segment blocked -> off', 'segment beta']
                """
            return try self.admin.command("apply -f - \(options) -o json", input: file).json
        }
        _ = try apply("old", options)
        try self.admin.run("segment add blocked ana")
        try self.admin.run("segment put beta --include ana,eva,new,old2 --exclude eva")
        #expect(try apply("new", options)["drift"].each("subject") == ["beta", "blocked"])
        let users = ["ana", "eva", "new", "new2"].map { "--user \($0)" }
        #expect(try users.flatMap { try self.served($0) } == [false, false, false, true])
        #expect(try apply("new", options)["state"] == "unchanged")
        _ = try apply("new", "\(options) --overwrite")
        #expect(try self.served("--user ana", "--user eva") == [true, true])
    }

    @Test(arguments: ["", "--source git"]) func aRuleOfABlocklistStays(options: String) throws {
        let file = """
            segments: [{key: blocked, included: [ana]}]
            flags: [{key: pay, enabled: true, status: active, rollout_percentage: 100, rules: ['segment blocked -> off']}]
            """
        let apply = { try self.admin.command("apply -f - \(options) -o json", input: file).json }
        _ = try apply()
        try self.admin.run("segment put blocked --include ana --rule role=GUEST")
        #expect(try apply()["drift"].each("fields") == [["rules"]])
        #expect(try self.served("--user u --role GUEST", "--user u") == [false, true])
    }

    @Test(arguments: [(3, "add"), (17_000, "add"), (16_384, "add"), (16_385, "remove")])
    func aFileEditsTheFirstIDsOfABlocklist(size: Int, edit: String) throws {
        let ids = (0..<size).map { "u\($0)" }
        _ = try self.admin.command(
            "segment put blocked --include \(ids.joined(separator: ","))"
        )
        let apply = { (ids: ArraySlice<String>) in
            let file = """
                segments: [{key: blocked, included: [\(ids.joined(separator: ", "))]}]
                flags: [{key: pay, enabled: true, status: active, rollout_percentage: 100, rules: ['segment blocked -> off']}]
                """
            _ = try self.admin.command("apply -f - -o json", input: file)
        }
        try apply(ids[...])
        #expect(try self.served("--user u0", "--user u1") == [false, false])
        try self.admin.run("segment \(edit) blocked \(edit == "add" ? "ana" : "u2")")
        try apply(ids.dropFirst())
        #expect(try self.served("--user u0", "--user u1") == [true, false])
        #expect(try self.served("--user ana") == [edit != "add"])
    }

    @Test func onlyAnExportThatHadTheStopEndsIt() throws {
        try self.apply()
        let early = try self.admin.output("export -o table")
        let stop = try self.admin.run("flag off pay")["revision"]
        let drift = try self.admin.command("apply -f - -o json", input: early).json["drift"]
            .single()
        #expect(drift["cause"] == "turned_off" && drift["revision"] == stop)
        let export = try self.admin.output("export -o table")
        _ = try self.admin.command(
            "apply -f -",
            input: export.replacing("enabled: false", with: "enabled: true")
        )
        #expect(try self.served(Self.stopped) == [true])
    }
}
