import ClusterTestKit
import FoundationEssentials
import LocalCluster
import Testing
import VirtualCluster

/// Answers name their environment, and the commands that they suggest act there.
@Suite struct AnswerEnvironmentTests {
    private let admin: User

    init() throws {
        self.admin = try Acme.start()
        try self.admin.send("PUT", Acme.staging, [:])
        try self.admin.run("flag create pay --all-environments")
    }

    private func suggestions(after command: String) throws -> [String] {
        let outcome = try self.admin.outcome("\(command) -o table")
        return (outcome.output + outcome.error).matches(of: /bandera ([^'\n]+)/).map { "\($0.1)" }
    }

    @Test func everyAnswerToAWriteNamesItsEnvironment() throws {
        let writes = [
            "flag create new", "flag on pay --user ana", "flag on pay --user ana", "flag off pay",
            "undo", "flag rollout pay 5", "flag on new --at 2d", "flag off pay --propose",
            "segment add beta ana", "segment add beta ana", "flag clone pay copy",
            "release start copy --turn-on", "release pause copy",
            "flag promote pay --from production --to staging",
            "flag promote pay --from production --to staging",
            "flag emergency-rollback pay --reason broken",
            "token create app --role server_sdk --no-expiry", "token revoke app",
        ]
        for command in writes.flatMap({ ["\($0) --dry-run", $0] }) {
            let answer = try self.admin.output("\(command) -e staging -o table")
            #expect(answer.contains("in acme/staging"), "\(command)")
        }
    }

    @Test func suggestedCommandsLeaveOtherEnvironmentsAlone() throws {
        let production = try self.admin.flag("pay")
        try self.admin.run("flag on pay --user qa -e staging")
        for command in ["flag on pay --user bob", "release start pay", "flag on pay 5% --only"] {
            try self.admin.run("flag off pay -e staging")
            let suggestions = try self.suggestions(after: "\(command) -e staging")
            #expect(!suggestions.isEmpty, "\(command)")
            for suggestion in suggestions {
                #expect(!suggestion.contains("KEY"))
                _ = try self.admin.outcome(suggestion)
                #expect(try self.admin.flag("pay") == production, "\(suggestion)")
            }
            _ = try self.admin.outcome("release abort pay -e staging")
        }
    }

    @Test func aSuggestedUndoMeansTheSameChangeLater() throws {
        let undo = try #require(self.suggestions(after: "flag on pay").first)
        try self.admin.run("flag create later")
        #expect(try self.admin.run(undo).actions == ["update pay"])
    }

    @Test(arguments: [
        "proposal approve", "proposal reject", "schedule cancel", "schedule take-over",
        "schedule move --at 3d",
    ])
    func theIDOfAnotherEnvironmentIsRefused(command: String) throws {
        let (ana, eva) = (try self.admin.addMember("ana"), try self.admin.addMember("eva"))
        let id = try ana.run(
            "flag on pay \(command.hasPrefix("proposal") ? "--propose" : "--at 2d")"
        )["id"]
        #expect(try eva.refusal("\(command) \(id) -e staging").contains("not for acme/staging"))
        #expect(
            try eva.output("\(command) \(id) -e production -o table").contains("in acme/production")
        )
    }

    @Test func aVariableForStagingLeadsToNoChangeOfProduction() throws {
        var tester = self.admin
        tester.variables["BANDERA_ENVIRONMENT"] = "acme/staging"
        #expect(
            try tester.output("flag create new -o table").contains("flag on new -e acme/staging")
        )
        try self.admin.run("flag on pay")
        #expect(try tester.refusal("undo").contains("acme/production"))
    }

    @Test func anUndoStaysInTheEnvironmentOfItsProfile() throws {
        let folder = self.admin.cluster.folder.path
        let profile = "\(folder)/staging.json"
        try Data(#"{"environment": "acme/staging"}"#.utf8).write(to: URL(filePath: profile))
        try self.admin.run("flag on pay")
        #expect(try self.admin.refusal("undo --profile \(profile)").contains("acme/production"))
        try self.admin.run("flag on pay --profile \(profile)")
        let undone = try self.admin.run("undo --profile \(profile)")
        #expect(undone["changes"][0]["environment"] == "acme/staging")
    }
}
