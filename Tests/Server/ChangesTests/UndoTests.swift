import ClusterTestKit
import Testing

struct UndoTests {
    @Test func undoKeepsOtherFieldsAndRejectsConflicts() throws {
        let admin = try Acme.startWithPay()
        let first = try admin.updateFlag("pay", ["rollout_percentage": 50])["revision"]
        try admin.updateFlag("pay", ["description": "later"])
        let second = try admin.updateFlag("pay", ["rollout_percentage": 60])["revision"]
        #expect(try admin.refusal("undo \(first)").contains("rollout_percentage of flag pay"))
        try admin.run("undo \(second)")
        try admin.run("undo \(first)")
        let flag = try admin.run("flag get pay")
        #expect(flag.values(of: "rollout_percentage", "description") == [100, "later"])
        #expect(try admin.run("undo \(first)")["state"] == "unchanged")
    }

    @Test func undoNeverRevertsAnEmergencyRollback() throws {
        let admin = try Acme.start()
        try admin.createFlag("pay", ["enabled": false])
        let update = try admin.updateFlag("pay", ["description": "new"])["revision"]
        let rollback = try admin.run("flag emergency-rollback pay")["revision"]
        #expect(try admin.refusal("undo \(update)").contains("rolled back"))
        #expect(try admin.refusal("undo \(rollback)").contains("rolled back"))
    }

    @Test func undoRevertsOverridesSegmentsAndCompanies() throws {
        let admin = try Acme.startWithPay()
        let override = try admin.run("flag override set pay off --for company=one")["revision"]
        try admin.run("flag override set pay off --for company=two")
        try admin.run("undo \(override)")
        #expect(try admin.run("flag get pay")["overrides"].each("subject") == ["two"])

        try admin.run("segment put beta --include ana")
        let removal = try admin.run("segment remove beta")["revision"]
        #expect(try admin.run("undo \(removal)").actions == ["create beta"])

        try admin.run("company put one --name One")
        let renaming = try admin.run("company put one --name Uno")["revision"]
        try admin.run("company put one --company-region MX")
        let company = try admin.run("undo \(renaming)")["changes"][0]["after"]
        #expect(company.values(of: "name", "region") == ["One", "MX"])
    }
}
