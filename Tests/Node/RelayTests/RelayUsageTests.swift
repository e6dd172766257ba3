import ClusterTestKit
import Testing
import VirtualCluster

struct RelayUsageTests {
    private static let long = String(repeating: "x", count: 200_000)

    /// Contexts near each limit of the HTTP API; together, they exceed one call.
    private static let members =
        ["targetingKey", "company", "plan", "role", "region", "url"].map {
            "\"\($0)\": \"\(long)\""
        }
        + [
            "\"\(long)\": 1", "\"groups\": \(Array(0..<16_000))",
            "\"empty\": \([[Int]](repeating: [], count: 16_000))",
            String(repeating: "\"a\": {", count: 61) + String(repeating: "}", count: 61),
        ]

    @Test func aRelayCountsEveryContextThatItEvaluates() throws {
        let shop = try Shop()
        let app = try shop.app.via(shop.sidecar())
        try app.evaluate().success()
        for member in Self.members {
            let body = try JSON(parsing: "{\"context\": {\(member)}}")
            try app.request("POST", "/ofrep/v1/evaluate/flags/shop", body).success()
        }
        _ = try app.request("POST", "/ofrep/v1/evaluate/flags/\(Self.long.prefix(600))", [:])
        try app.evaluate().success()
        shop.cluster.advance(by: .seconds(30))
        let metrics = try shop.admin.get("\(Acme.production)/metrics?flag=shop")["metrics"]
        #expect(metrics.array.map { $0["usage_count"] } == [12])
    }
}
