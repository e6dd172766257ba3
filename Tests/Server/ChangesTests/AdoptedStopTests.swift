import ClusterTestKit
import Testing
import VirtualCluster

/// Git, support and schedules decide about the same customer.
struct AdoptedStopTests {
    private let admin: User
    private let block = "targets: [{variation: 'off', attribute: company, values: [c1]}]"

    init() throws {
        self.admin = try Acme.start()
        try self.commit()
    }

    @discardableResult
    private func commit(
        _ fields: String = "rules: []",
        enabled: Bool = true,
        excluded: String = ""
    ) throws -> String {
        let file = """
            segments: [{key: beta, included: [ana], excluded: [\(excluded)]}]
            flags: [{key: pay, enabled: \(enabled), status: active, rollout_percentage: 100, \(fields)}]
            """
        return try self.admin.command("apply -f - --source git", input: file).error
    }

    private func gets(_ company: String = "c1") throws -> Bool {
        try self.admin.run("evaluate pay --user u --company \(company)")["value"] == true
    }

    @Test(
        arguments: ["flag off pay --company c1", "flag off pay", "segment exclude beta ana"],
        [false, true]
    )
    func anUndoEndsNoOffThatTheFilesHaveToo(edit: String, isAdopted: Bool) throws {
        let id = try self.admin.run(edit)["id"]
        if isAdopted {
            try self.commit(
                edit.contains("c1") ? self.block : "rules: []",
                enabled: edit != "flag off pay",
                excluded: edit.contains("ana") ? "ana" : ""
            )
        }
        let outcome = try self.admin.outcome("undo \(id) --yes")
        #expect(outcome.error.contains("the files of the source git") == isAdopted)
        #expect((outcome.status == 0) != isAdopted)
    }

    @Test func filesNameTheScheduledEndOfTheirException() throws {
        try self.admin.run("flag off pay --company c1")
        let id = try self.admin.run("flag remove-exception pay --company c1 --at 1h")["id"]
        #expect(try self.commit(self.block).contains("ended by change set \(id)"))
    }

    @Test func aMaintenanceWindowEndsNoIncident() throws {
        try self.admin.run("flag off pay --company c1,c2 --at 1h")
        try self.admin.run("flag remove-exception pay --company c1,c2 --at 2h")
        try self.admin.run("flag off pay --company c1")
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try !self.gets("c2"))
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try !self.gets("c1") && self.gets("c2"))
    }

    @Test func aRuleThatIsOffNamesTheTargetAheadOfIt() throws {
        try self.commit("rules: ['legal: company in c2 -> off']")
        try self.admin.run("flag on pay --company c1")
        #expect(
            try self.commit("rules: ['legal: company in c2, c1 -> off']").contains(
                #"stays on for "c1""#
            )
        )
    }

    @Test func anUndoEndsAnOffThatTheFilesHadBefore() throws {
        try self.commit(enabled: false)
        try self.admin.run("flag on pay")
        let id = try self.admin.run("flag off pay")["id"]
        try self.commit("description: Payments", enabled: false)
        try self.admin.run("undo \(id) --yes")
        #expect(try self.gets())
    }

    @Test func filesThatAdoptAnEditNameItsScheduledEnd() throws {
        try self.admin.run("flag override set pay on --for company=c1")
        let id = try self.admin.run("flag override remove pay --for company=c1 --at 1h")["id"]
        let adopted = "overrides: [{level: company, subject: c1, variation: 'on'}]"
        #expect(try self.commit(adopted).contains("schedule cancel \(id)"))
        #expect(try !self.commit(adopted).contains("schedule cancel"))
    }

    @Test func aTargetThatIsOffNamesTheOverrideAheadOfIt() throws {
        try self.admin.run("flag override set pay on --for company=c1")
        #expect(try self.commit(self.block).contains(#"stays on for "c1""#))
    }

    @Test func filesSuggestNoCancellationOfAScheduleThatTheyStop() throws {
        let id = try self.admin.run("segment remove beta eva --at 1h")["id"]
        try self.admin.run("segment add beta eva")
        try self.admin.run("segment remove beta eva")
        let warnings = try self.admin.command(
            "apply -f -",
            input: "segments: [{key: beta, included: [ana, eva]}]"
        ).error
        #expect(
            warnings.contains("this stops change set \(id)")
                != warnings.contains("schedule cancel \(id)")
        )
    }
}
