import ClusterTestKit
import Testing
import VirtualCluster

struct SwitchTests {
    private let admin: User
    private let panel: Visitor

    init() throws {
        self.admin = try Acme.start()
        self.panel = try self.admin.visitor()
        try self.admin.run("company put globex --name Globex")
        try self.admin.run("flag create dark")
    }

    private func gets(_ options: String) throws -> Bool {
        try self.admin.run("evaluate dark --user u \(options)")["value"] == true
    }

    @Test func theSwitchAsksForWhom() throws {
        let action = "\(Visitor.home)/do/flag-switch"
        let first = try self.panel.visit(action, ["switch": "on dark"]).text
        #expect(first.contains("For whom?") && !first.contains("As before"))
        let form = ["switch": "on dark", "who": "some", "companies": "Globex"]
        _ = try self.panel.act("flag-switch", form)
        #expect(try self.gets("--company globex") && !self.gets("--company other"))

        try self.admin.run("flag off dark")
        #expect(try self.panel.visit(action, ["switch": "on dark"]).text.contains("As before"))
        _ = try self.panel.act("flag-switch", ["switch": "on dark"])
        #expect(try self.gets("--company globex") && !self.gets("--company other"))
    }

    @Test func aNewFlagNeedsAReviewOnlyIfSomebodyGetsIt() throws {
        let action = "\(Visitor.home)/do/flag-create"
        try self.panel.visit(action, ["key": "plain", "type": "boolean"])
        #expect(try self.admin.flag("plain")["status"] == "draft")
        let form = ["key": "live", "type": "boolean", "start": "on"]
        try self.panel.visit(action, form)
        #expect(try self.admin.lacksFlag("live"))
        _ = try self.panel.act("flag-create", form)
        #expect(try self.admin.run("evaluate live --user u")["value"] == true)
    }
}
