import BanderaClientProtocol
import ClusterTestKit
import FlagStore
import Flags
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

    @Test func theLeaderPrunesExpiredHistoryOnce() throws {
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
