import ClusterTestKit
import Testing
import VirtualCluster

/// A flag with a blocklist and pilots in git, among people who act on it by hand.
struct SourceIncidentTests {
    private let admin: User
    private let git: User
    private let support: User
    private let reviewer: User

    init() throws {
        self.admin = try Acme.start()
        (self.git, self.support) = (try self.admin.addMember("ci"), try self.admin.addMember("sam"))
        self.reviewer = try self.admin.addMember("eva")
    }

    @discardableResult
    private func commit(
        _ options: String = "",
        pilots: String = "a, b",
        blocked: String = "z",
        key: String = "pilots",
        rollout: Int = 0,
        isEnabled: Bool = true
    ) throws -> User.Outcome {
        let file = """
            segments: [{key: \(key), included: [\(pilots)]}, {key: blocked, included: [\(blocked)]}]
            flags:
              - {key: f, enabled: \(isEnabled), status: active, rollout_percentage: \(rollout),
                 rules: ['block: segment blocked -> off', 'pilot: segment \(key) -> on']}
            """
        return try self.git.command("apply -f - --source git \(options) -o json", input: file)
    }

    private func served(_ users: String...) throws -> [Bool] {
        try users.map { try self.admin.run("evaluate f --user \($0)")["value"] == true }
    }

    private func demandApprovals() throws {
        try self.admin.run("environment put acme/production --approvals 1")
    }

    private func approve(_ id: JSON) throws {
        try self.reviewer.run("proposal approve \(id) --yes")
    }

    @Test(arguments: [
        ("segment add pilots c", "segment remove pilots c", "exported"),
        ("segment remove blocked z", "segment add blocked z", "stays off"),
    ])
    func aNewExportReversesNoLaterEdit(edit: String, opposite: String, answer: String) throws {
        try self.commit(pilots: "a, z")
        try self.support.run(edit)
        let file = try self.admin.output("export -o table")
        try self.support.run(opposite)
        let outcome = try self.git.outcome("apply -f - --source git", input: file)
        #expect((outcome.status != 0) == (answer == "exported"))
        #expect(outcome.error.contains(answer), "\(outcome.error)")
        #expect(try self.served("c", "z") == [false, false])
    }

    @Test func anExportThatStaysInGitIsEditedLikeAnyFile() throws {
        try self.commit()
        let file = try self.admin.output("export -o table")
        try self.git.command("apply -f - --source git", input: file)
        try self.support.run("segment add pilots c")
        let edited = file.replacing(/\bb\b/, with: "d")
        try self.git.command("apply -f - --source git", input: edited)
        #expect(try self.served("b", "c", "d") == [false, true, true])
    }

    @Test(arguments: ["off f", "emergency-rollback f --reason x"], [true, false])
    func theSwitchRestoresNoShareThatTheFilesHaveReverted(stop: String, isReverted: Bool) throws {
        try self.commit()
        try self.commit(rollout: 100)
        try self.support.run("flag \(stop)")
        try self.support.run("flag off f")
        try self.commit(rollout: isReverted ? 0 : 100)
        try self.support.run("flag on f --after-rollback")
        #expect(try self.served("c", "z") == [!isReverted, false])
    }

    @Test func anUndoFollowsAnApprovedCommit() throws {
        try self.commit()
        let id = try self.support.run("segment remove pilots b")["id"]
        try self.approve(try self.commit("--propose", pilots: "a, d").json["change_set"])
        try self.support.run("undo \(id)")
        #expect(try self.served("b", "d") == [false, true])
    }

    @Test(arguments: [true, false]) func anUndoEndsNoBlockOfTheFiles(isInFiles: Bool) throws {
        try self.commit()
        let id = try self.support.run("segment add blocked b")["id"]
        try self.commit(blocked: isInFiles ? "z, b" : "z, y")
        let warnings = try self.support.command("undo \(id)").error
        #expect(warnings.contains("the source git") == isInFiles)
        #expect(try self.served("b") == [!isInFiles])
    }

    @Test func theUndoOfACommitEndsItsBlock() throws {
        try self.commit()
        try self.support.run("undo \(try self.commit(blocked: "z, b").json["change_set"])")
        #expect(try self.served("b") == [true])
    }

    @Test func aRepeatedOffNamesTheProposalThatEndsIt() throws {
        try self.commit()
        try self.support.run("flag off f")
        let id = try self.support.run("flag enable f --propose")["proposal"]
        #expect(try self.commit(isEnabled: false).error.contains("proposal \(id) will still turn"))
    }

    @Test(arguments: ["flag on f --user c", "flag override set f on --for user=c"], ["c", "y"])
    func aBlockStopsTheScheduleThatNamesItsID(command: String, id: String) throws {
        try self.commit()
        try self.support.run("\(command) --at 1h")
        let warnings = try self.admin.command("segment add blocked \(id)").error
        #expect(warnings.contains("this stops") == (id == "c"), "\(warnings)")
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("c") == [id != "c"])
    }

    @Test func aListThatSomebodyCreatedFirstGetsTheIDsOfTheFiles() throws {
        try self.commit("--propose", pilots: "a, b, z")
        try self.support.run("segment add blocked b")
        try self.approve(try self.commit("--propose", pilots: "a, b, z").json["change_set"])
        #expect(try self.served("a", "b", "z") == [true, false, false])
    }

    @Test(
        arguments: [("add", "remove", "c", "a, b, c, d"), ("remove", "add", "b", "a, d")],
        [1, 2]
    )
    func aRerunReversesNoEditOfDriftThatTheFilesHaveTaken(
        edit: (first: String, second: String, id: String, files: String),
        reruns: Int
    ) throws {
        try self.commit()
        try self.support.run("segment \(edit.first) pilots \(edit.id)")
        var id = try self.commit("--propose", pilots: edit.files).json["change_set"]
        try self.support.run("segment \(edit.second) pilots \(edit.id)")
        for _ in 1...reruns {
            id = try self.commit("--propose", pilots: edit.files).json["change_set"]
        }
        try self.approve(id)
        #expect(try self.served(edit.id, "d") == [edit.second == "add", true])
    }

    @Test func aRerunEndsNoBlockThatEarlierFilesHad() throws {
        try self.commit(pilots: "a, z")
        try self.support.run("segment remove blocked z")
        try self.commit("--propose", pilots: "a, d, z", blocked: "")
        try self.support.run("segment add blocked z")
        try self.approve(
            try self.commit("--propose", pilots: "a, d, z", blocked: "").json["change_set"]
        )
        #expect(try self.served("d", "z") == [true, false])
    }

    @Test func theRevertOfAProposalLeavesTheDriftThatItHadTaken() throws {
        try self.commit()
        try self.support.run("segment add pilots c")
        try self.commit("--propose", pilots: "a, b, c, d")
        #expect(try self.commit("--propose").json["state"] == "unchanged")
        #expect(try self.served("c", "d") == [true, false])
    }

    @Test func aNewExportIsMergedWithLaterEditsOfOtherIDs() throws {
        try self.commit()
        let file = try self.admin.output("export -o table").replacing(/\bb\b/, with: "d")
        try self.support.run("segment add pilots c")
        try self.git.command("apply -f - --source git", input: file)
        #expect(try self.served("b", "c", "d") == [false, true, true])
    }

    @Test func anApprovalOrphansNoSchedule() throws {
        try self.commit()
        try self.demandApprovals()
        let rename = try self.commit("--propose", key: "early").json["change_set"]
        let end = try self.support.run("segment remove pilots b --at 1h --propose")["id"]
        try self.approve(end)
        let refusal = try self.reviewer.refusal("proposal approve \(rename) --yes")
        #expect(refusal.contains("would not follow change set \(end)"))
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.served("a", "b") == [true, false])
    }

    @Test func aFileReversesNoRollbackOfTestersThatRulesStore() throws {
        try self.admin.run("flag create f")
        try self.admin.run("flag on f --user c")
        let revision = try self.admin.run("flag off f --plan PRO")["revision"]
        let file = "flags: [{key: f, enabled: true, status: active}]"
        try self.git.command("apply -f -", input: file)
        #expect(try self.served("c") == [false])
        try self.admin.run("flag rollback f --to \(revision)")
        try self.git.command("apply -f -", input: file)
        #expect(try self.served("c") == [true])
    }

    @Test func aRevertNamesTheExceptionThatItEnds() throws {
        let user = try Acme.start()
        let file = "flags: [{key: pay, enabled: true, status: active, rollout_percentage: 100}]"
        let commit = { try user.command("apply -f - --source git", input: $0).error }
        _ = try commit(file)
        try user.run("flag off pay --company globex")
        _ = try commit(try user.output("export"))
        #expect(try commit(file).contains("ends the exception of flag pay"))
    }

    @Test func anExportIsNotOutdatedByAFlagThatItsSourceLeaves() throws {
        try self.admin.run("flag create f")
        let file = try self.admin.output("export")
        try self.git.command("apply -f - --source git", input: file)
        try self.admin.run("flag create hand")
        try self.git.command("apply -f - --source git --prune", input: file)
        #expect(try self.admin.flag("hand")["archived"] == false)
    }
}
