import BanderaClientProtocol
import ClusterTestKit
import FlagStore
import Flags
import SizeTestKit
import Testing
import VirtualCluster

@Suite struct RetentionTests {
    private static let day = Duration.seconds(86_400)

    private static func history(of organization: String, _ admin: User) throws -> [AuditRow] {
        try admin.call(AuditRequest(organization: organization)).rows
    }

    @Test func theCommandChangesOnlyWhatItNames() throws {
        let admin = try Acme.start()
        func retention() throws -> Retention { try admin.call(RetentionRequest()).retention }
        #expect(try admin.run("cluster retention")["retention"]["usage_days"] == 90)
        try admin.run("cluster retention --usage-days 30 --dry-run")
        #expect(try admin.refusal("cluster retention --usage-days 0").contains("from 1 to 1827"))
        #expect(try admin.refusal("cluster retention --history-days 3661").contains("history_days"))
        #expect(try retention() == .standard)

        try admin.run("cluster retention --usage-days 30")
        try admin.run("cluster retention --history-days 400")
        try admin.cluster.restart()
        var expected = Retention.standard
        (expected.historyDays, expected.usageDays) = (400, 30)
        #expect(try retention() == expected)
        #expect(try Self.history(of: "", admin).count { $0.kind == "retention" } == 2)
    }

    @Test func onlyOperatorsReadAndSetItOverHTTP() throws {
        let admin = try Acme.start()
        let path = "/api/v1/cluster/retention"
        func body(days: JSON) -> JSON {
            ["history_days": 400, "usage_minutes": 10, "usage_hours": 24, "usage_days": days]
        }
        let owner = try admin.createToken("owner", role: "organization_admin")
        #expect(try owner.request("GET", path).status == 403)
        #expect(try owner.request("PUT", path, body(days: 30)).status == 403)
        #expect(try admin.request("PUT", path, body(days: 0)).problem(400).contains("1 to 1827"))
        #expect(try admin.request("PUT", path, ["usage_days": 30]).status == 400)
        try admin.send("PUT", path + "?dry_run=true", body(days: 30))
        #expect(try admin.call(RetentionRequest()).retention == .standard)
        try admin.send("PUT", path, body(days: 30))
        #expect(try admin.get(path)["retention"] == body(days: 30))
    }

    @Test func thePanelWarnsBeforeItGetsShorter() throws {
        let admin = try Acme.start()
        let owner = try admin.createToken("owner", role: "organization_admin").visitor()
        #expect(try !owner.page("cluster").text.contains("do/retention"))
        #expect(try owner.act("retention", ["usage_days": "30"]).status == 403)

        let visitor = try admin.visitor()
        #expect(try visitor.page("cluster").text.contains(#"name="usage_days" value="90""#))
        func review(_ form: Visitor.Form) throws -> String {
            try visitor.visit("\(Visitor.home)/do/retention", form).text
        }
        let longer = try review(["usage_days": "100"])
        #expect(longer.contains("Days of usage per day") && !longer.contains("without an archive"))
        #expect(try review(["history_days": "400"]).contains("without an archive"))
        #expect(try review(["usage_days": "0"]).contains("from 1 to 1827"))
        #expect(try visitor.act("retention", ["usage_days": "30"]).status == 200)
        var expected = Retention.standard
        expected.usageDays = 30
        #expect(try admin.call(RetentionRequest()).retention == expected)
    }

    @Test(.fullSize) func theLeaderPrunesExpiredHistoryOnce() throws {
        let admin = try Acme.start()
        func pass(days: Int) {
            admin.cluster.skip(Self.day * days)
            admin.cluster.advance(by: .seconds(61))
        }
        try admin.createFlag("old")
        let all = try Self.history(of: "acme", admin).count
        pass(days: 4)
        #expect(try Self.history(of: "acme", admin).count == all)

        try admin.createFlag("recent")
        try admin.run("cluster retention --history-days 2")
        pass(days: 1)
        let rows = try Self.history(of: "acme", admin)
        #expect(rows.map(\.subject) == ["recent", "acme"] && rows.last?.reason == "retention")
        #expect(try admin.call(VerifyHistoryRequest(organization: "acme")).firstBad == 0)
        #expect(try !admin.lacksFlag("old"))

        pass(days: 4)
        let pruned = try Self.history(of: "acme", admin)
        #expect(pruned.map(\.kind) == ["history", "history"])
        // The rows about pruning alone start no further step.
        pass(days: 4)
        #expect(try Self.history(of: "acme", admin) == pruned)
    }
}
