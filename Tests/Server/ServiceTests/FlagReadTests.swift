import BanderaClientProtocol
import BanderaWire
import ClusterTestKit
import FlagStore
import Flags
import Testing
import VirtualCluster

struct FlagReadTests {
    @Test func aFlagIsFoundOrNot() throws {
        let admin = try Acme.start()
        try admin.createFlag("a")
        let found = try admin.call(GetFlagRequest(environment: Acme.environment, key: FlagKey("a")))
        #expect(
            try found.flag.key == FlagKey("a") && found.revision == admin.cluster.store().applied
        )
        var missing = GetFlagRequest(environment: Acme.environment, key: FlagKey("c"))
        #expect(try admin.failure(missing)?.code == .notFound)
        missing.asOf = Revision(999)
        #expect(try admin.failure(missing)?.code == .outOfRange)
    }

    @Test func aListComesInPages() throws {
        let admin = try Acme.start()
        for key in ["b", "a"] { try admin.createFlag(key) }
        var narrow = try admin.cluster.endpoint()
        narrow.answerBytesMax = 1
        for (after, key, hasMore) in [("", "a", true), ("a", "b", false)] {
            var request = ListFlagsRequest(environment: Acme.environment)
            request.after = after
            let page = try admin.cluster.run { [narrow, request] in try await narrow.call(request) }
            #expect(page.flags.map(\.key) == [FlagKey(key)] && page.hasMore == hasMore)
        }
    }

    @Test func tenantsSeeOnlyThemselves() throws {
        let admin = try Acme.start()
        try admin.send("PUT", "/api/v1/organizations/globex", [:])
        #expect(try admin.call(TenancyRequest()).organizations.map(\.id) == ["acme", "globex"])
        let own = try admin.addMember("ana", role: "viewer").call(TenancyRequest())
        #expect(own.organizations.map(\.id) == ["acme"] && own.environments.count == 1)
    }

    @Test func anEvaluationInThePastUsesTheFlagOfThatTime() throws {
        let admin = try Acme.start()
        try admin.createFlag("checkout")
        admin.cluster.advance(by: .seconds(1))
        try admin.run("flag disable checkout")
        var request = EvaluateRequest(
            environment: Acme.environment,
            key: FlagKey("checkout"),
            context: EvaluationContext(targetingKey: "ana")
        )
        request.time = try admin.cluster.store().time
        #expect(try admin.call(request).evaluation.value == .bool(false))
        request.time = request.time?.advanced(by: -1)
        #expect(try admin.call(request).evaluation.value == .bool(true))
    }
}
