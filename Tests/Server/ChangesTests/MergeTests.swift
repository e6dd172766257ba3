import ClusterTestKit
import Testing
import VirtualCluster

/// Proposals, schedules and undos keep the edits of other elements.
struct MergeTests {
    private let admin: User

    init() throws {
        self.admin = try Acme.start()
        try self.run(
            "flag create pay",
            "segment add beta u1",
            "flag on pay --company old"
        )
        try self.admin.run("flag on pay --if", "segment beta")
    }

    private func run(_ commands: String...) throws {
        for command in commands { try self.admin.run(command) }
    }

    private func served(_ users: [String], of key: String = "pay") throws -> [Bool] {
        try users.map {
            try self.admin.run("evaluate \(key) \($0.contains("--user") ? "" : "--user u") \($0)")[
                "value"
            ] == true
        }
    }

    private func waitingConflicts() throws -> [Bool] {
        try self.admin.run("schedule list")["change_sets"].each("conflict").array.map {
            $0 != .null
        }
    }

    /// Two edits, the users who then get the flag, and those who do not.
    private static let pairs: [(edits: [String], on: [String], off: [String])] = [
        (
            ["flag on pay --company a", "flag on pay --company b"], ["--company a", "--company b"],
            [""]
        ),
        (
            ["flag on pay --user ana", "flag off pay --company old"], ["--user ana"],
            ["--company old"]
        ),
        (
            ["flag on pay --plan A", "flag on pay --region MX"],
            ["--plan A", "--user-region MX", "--user u1"], [""]
        ),
        (
            ["flag on pay 99.999% --plan A", "flag on pay 99.998% --plan B"],
            ["--plan A", "--plan B"], [""]
        ),
        (
            ["flag off pay --role GUEST", "flag on pay --company a"], ["--company a"],
            ["--company a --role GUEST"]
        ),
        (
            ["flag off pay --role GUEST", "flag off pay --region AR"], ["--company old"],
            ["--company old --role GUEST", "--company old --user-region AR"]
        ),
        (
            ["flag override set pay on --for plan=A", "flag off pay --company a"], ["--plan A"],
            ["--plan A --company a"]
        ),
        (
            ["flag override set pay on --for plan=A", "flag off pay --role GUEST"], ["--plan A"],
            ["--plan A --role GUEST"]
        ),
        (
            ["flag update pay --add-target on=ana", "flag update pay --add-target on=eva"],
            ["--user ana", "--user eva"], [""]
        ),
        (
            ["flag update pay --add-rule os=ios", "flag update pay --add-rule os=web"],
            ["--attribute os=ios", "--attribute os=web"], [""]
        ),
        (
            ["segment add beta u2", "segment add beta u3"],
            ["--user u1", "--user u2", "--user u3"], [""]
        ),
        (["segment add beta u2", "segment remove beta u1"], ["--user u2"], ["--user u1"]),
    ]

    private func expectBoth(_ index: Int) throws {
        let (edits, on, off) = Self.pairs[index]
        #expect(
            try self.served(on + off) == on.map { _ in true } + off.map { _ in false },
            "\(edits)"
        )
    }

    private static func edits(_ index: Int, _ isReversed: Bool) -> [String] {
        isReversed ? Self.pairs[index].edits.reversed() : Self.pairs[index].edits
    }

    @Test(arguments: Self.pairs.indices, [false, true])
    func twoProposalsAreBothApproved(pair: Int, isReversed: Bool) throws {
        let ana = try self.admin.addMember("ana", role: "organization_admin")
        let eva = try self.admin.addMember("eva")
        try self.run("environment put acme/production --approvals 1")
        for edit in Self.edits(pair, isReversed) {
            #expect(try !ana.command("\(edit) --propose").error.contains("conflicts"))
        }
        for id in try eva.run("proposal list")["proposals"].each("id").array {
            try eva.run("proposal approve \(id) --yes")
        }
        try self.expectBoth(pair)
    }

    @Test(arguments: Self.pairs.indices, [false, true])
    func aScheduleKeepsAnEditBeforeItsTimeAndARestart(pair: Int, isReversed: Bool) throws {
        let edits = Self.edits(pair, isReversed)
        try self.run("\(edits[0]) --at 1h")
        #expect(try !self.admin.command(edits[1]).error.contains("this stops"))
        try self.admin.cluster.restart()
        self.admin.cluster.skip(.seconds(3_601))
        try self.expectBoth(pair)
    }

    @Test(arguments: Self.pairs.indices, [false, true])
    func aScheduleKeepsOneThatIsAddedBeforeIt(pair: Int, isReversed: Bool) throws {
        // An override is not planned on other schedules, and is stopped if it would pass their exception.
        let edits = Self.edits(pair, isReversed || pair == 7)
        try self.run("\(edits[0]) --at 2h")
        let warnings = try self.admin.command("\(edits[1]) --at 1h").error
        #expect(!warnings.contains("stops") && !warnings.contains("replaces"), "\(warnings)")
        // These are planned on both.
        try self.run("flag on pay --user zoe --at 3h", "segment add beta u9 --at 3h")
        self.admin.cluster.skip(.seconds(3 * 3_601))
        try self.admin.cluster.wait(for: "the schedules") { try self.waitingConflicts().isEmpty }
        try self.expectBoth(pair)
        #expect(try self.served(["--user zoe", "--user u9"]) == [true, true])
    }

    @Test func aUsersStopThatWaitsGoesBeforeANewOverrideOfTheirCompany() throws {
        try self.run("flag off pay --user ana --at 1h", "flag override set pay on --for company=a")
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served(["--user ana --company a", "--company a"]) == [false, true])
    }

    @Test func anOverrideThatWaitsBringsNoExceptionBack() throws {
        try self.run(
            "flag off pay --user u1",
            "flag override set pay on --for company=a --at 1h",
            "flag remove-exception pay --user u1"
        )
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served(["--user u1", "--company a"]) == [true, true])
    }

    @Test func theStopOfAUserIsUndoneAfterAnOverrideOfACompany() throws {
        let id = try self.admin.run("flag off pay --user u1")["id"]
        try self.run("flag override set pay on --for company=a", "undo \(id) --yes")
        #expect(try self.served(["--user u1", "--company a"]) == [true, true])
    }

    @Test func anAdditionBringsNoIDBackThatAnEarlierScheduleRemoves() throws {
        try self.run("segment add beta u2 u3 --at 2h", "segment add beta u2 --only --at 1h --yes")
        self.admin.cluster.skip(.seconds(2 * 3_601))
        try self.admin.cluster.settle()
        #expect(try self.served(["--user u1", "--user u2", "--user u3"]) == [false, true, true])
    }

    @Test func aCancelledEditOfAListDoesNotComeWithALaterOne() throws {
        let id = try self.admin.run("segment add beta u2 --at 1h")["id"]
        #expect(
            try self.admin.command("segment add beta u3 --at 2h").error.contains("replaces")
                == false
        )
        try self.run("schedule cancel \(id)")
        self.admin.cluster.skip(.seconds(2 * 3_601))
        #expect(try self.served(["--user u2", "--user u3"]) == [false, true])
    }

    @Test func theRemovalOfAnIDStopsTheScheduleThatAddsIt() throws {
        let id = try self.admin.run("segment add beta u2 --at 1h")["id"]
        #expect(
            try self.admin.command("segment remove beta u2").error.contains(
                "stops change set \(id)"
            )
        )
    }

    @Test func twoProposalsStartOneList() throws {
        let (ana, eva) = (try self.admin.addMember("ana"), try self.admin.addMember("eva"))
        let ids = try ["a", "b"].map { try ana.run("segment add new \($0) --propose")["id"] }
        for id in ids { try eva.run("proposal approve \(id) --yes") }
        #expect(try Set(eva.run("segment get new")["included"].array.map(\.string)) == ["a", "b"])
    }

    @Test(arguments: Self.pairs.indices, [false, true])
    func anUndoKeepsALaterEdit(pair: Int, isReversed: Bool) throws {
        let (edits, users) = (
            Self.edits(pair, isReversed), Self.pairs[pair].on + Self.pairs[pair].off
        )
        try self.run(edits[1])
        let expected = try self.served(users)
        try self.run("undo")
        let first = try self.admin.run(edits[0])
        try self.run(edits[1], "undo \(first["id"] == .null ? first["revision"] : first["id"])")
        #expect(try self.served(users) == expected, "\(edits)")
    }

    @Test(arguments: [
        ["flag on pay --company a", "flag off pay --company a"],
        ["flag on pay --plan A", "flag off pay --plan A"],
        ["flag on pay 20% --plan A", "flag on pay 30% --plan A"],
        ["flag override set pay on --for company=a", "flag off pay --company a"],
        ["flag update pay --target on=ana", "flag on pay --company a"],
        ["flag on pay --company a", "flag off pay"],
        ["flag on pay --company a --only", "flag on pay --company b"],
        ["flag on pay --company a", "flag emergency-rollback pay --reason x"],
        ["segment add beta u2", "segment put beta --exclude u2"],
    ])
    func editsOfOneElementConflict(edits: [String]) throws {
        try self.run("\(edits[0]) --at 1h", edits[1])
        self.admin.cluster.skip(.seconds(3_601))
        let sets = try self.admin.run("schedule list --finished")["change_sets"]
        #expect(sets.each("state").array.contains("failed"), "\(sets)")
    }

    @Test(arguments: [
        ["flag on new --plan A --only", "flag on new --role QA"],
        ["flag on new 20% --plan A", "flag on new 30% --plan A"],
    ])
    func aScheduleStopsIfItsChangesDoNotShowWhatWasAsked(edits: [String]) throws {
        try self.run(
            "flag create new",
            "flag on new 20% --plan A",
            "flag off new --user ana",
            "\(edits[0]) --at 1h",
            "flag off new --company bank"
        )
        #expect(try self.waitingConflicts() == [false])
        #expect(try self.admin.command(edits[1]).error.contains("this stops"))
    }

    @Test func aScheduledShareOfACompanyOutlastsAnotherCompanyAndAMove() throws {
        let id = try self.admin.run("flag on pay 0.001% --company old --at 2h")["id"]
        try self.admin.cluster.restart()
        try self.run("schedule move \(id) --at 1h", "flag on pay --company new")
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served(["--company old", "--company new"]) == [false, true])
    }

    @Test(arguments: Self.pairs.indices, [false, true])
    func twoSchedulesForOneTimeAreBothKeptAndRepeatedOnce(pair: Int, isReversed: Bool) throws {
        // An override that follows the exception of a role goes before it, as an immediate one does.
        for edit in Self.edits(pair, isReversed && pair != 7) {
            try self.run("\(edit) --at 1h", "\(edit) --at 1h")
        }
        #expect(try self.waitingConflicts() == [false, false])
        self.admin.cluster.skip(.seconds(3_601))
        try self.expectBoth(pair)
    }

    @Test func schedulesThatBuildOnEachOtherAllKeepAnEdit() throws {
        try self.run(
            "flag on pay --company a --at 1h",
            "flag off pay --role GUEST --at 2h",
            "flag off pay --company a --at 3h",
            "segment add beta u2 --at 1h",
            "segment remove beta u2 --at 2h",
            "flag on pay --company b",
            "segment add beta u3"
        )
        #expect(try !self.waitingConflicts().contains(true))
        let users = [
            "--company a", "--company b", "--company b --role GUEST", "--user u2", "--user u3",
        ]
        for expected in [
            [true, true, true, true, true], [true, true, false, false, true],
            [false, true, false, false, true],
        ] {
            self.admin.cluster.skip(.seconds(3_601))
            #expect(try self.served(users) == expected)
        }
    }

    @Test func twoProposalsTurnADraftOnForTwoCompanies() throws {
        let (ana, eva) = (try self.admin.addMember("ana"), try self.admin.addMember("eva"))
        try self.run("flag create new", "environment put acme/production --approvals 1")
        let ids = try ["a", "b"].map { try ana.run("flag on new --company \($0) --propose")["id"] }
        for id in ids { try eva.run("proposal approve \(id) --yes") }
        #expect(
            try self.served(["--company a", "--company b", ""], of: "new") == [true, true, false]
        )
    }

    @Test func anEditOfADraftThatNobodyApprovedOutdatesItsProposal() throws {
        let (ana, eva) = (try self.admin.addMember("ana"), try self.admin.addMember("eva"))
        try self.run("flag create new", "environment put acme/production --approvals 1")
        let id = try ana.run("flag on new --company a --propose")["id"]
        try ana.run("flag update new --add-target on=ana")
        #expect(try eva.refusal("proposal approve \(id) --yes").contains("targets"))
    }

    @Test func aScheduleEndsNoGroupThatWasTurnedOnMeanwhile() throws {
        try self.run(
            "flag create new",
            "flag on new --everybody",
            "flag off new",
            "flag on new --company a --at 1h",
            "flag on new"
        )
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served([""], of: "new") == [true])
    }

    @Test(arguments: ["flag on new 0.001% --plan B", "flag update new --target-plans A,B"])
    func aScheduledShareIsForTheGroupsThatItNamed(edit: String) throws {
        try self.run(
            "flag create new",
            "flag on new 0.001% --plan A",
            "flag on new 100% --at 1h",
            edit
        )
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served(["--plan B"], of: "new") == [false])
    }

    @Test func theUndoOfAGroupWidensNoLaterRule() throws {
        try self.run("flag create new", "flag on new --user ana")
        let id = try self.admin.run("flag on new 20% --plan A")["id"]
        try self.run("flag update new --add-rule os=ios", "undo \(id) --yes")
        #expect(
            try self.served(["--attribute os=ios", "--attribute os=ios --plan A"], of: "new") == [
                false, true,
            ]
        )
    }

    @Test func anOffThatChangesNothingStopsTheSchedule() throws {
        try self.run("flag off pay --company a", "flag on pay --company a --at 1h")
        let answer = try self.admin.run("flag off pay --company a")
        #expect(answer["state"] == "unchanged")
        #expect(answer["warnings"].description.contains("this stops change set"))
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served(["--company a"]) == [false])
    }

    @Test func twoRemovalsThatWouldEmptyAnAudienceConflict() throws {
        try self.run("flag create new", "flag on new --plan A,B")
        let first = try self.admin.run("flag update new --target-plans A,B,C")["revision"]
        try self.run("flag update new --target-plans C")
        #expect(try self.admin.refusal("undo \(first)").contains("plans"))
    }
}
