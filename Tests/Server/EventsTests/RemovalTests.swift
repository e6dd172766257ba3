import ClusterTestKit
import Testing
import VirtualCluster

struct RemovalTests {
    @Test func anUnconfirmedReportIsHandedOver() throws {
        let shop = try Shop(nodes: 3)
        let report: JSON = ["events": [["name": "click", "user": "ana"]]]
        _ = try shop.app.at(node: 3).request("POST", "\(Acme.production)/reports", report)
        try shop.admin.send("DELETE", "/api/v1/cluster/nodes/3")
        shop.admin.cluster.advance(by: .seconds(5))
        #expect(try shop.list().users == ["ana"])
    }

    @Test func aDryRunRemovesNothingAndWarnsOnlyOfALoss() throws {
        let shop = try Shop(nodes: 3)
        func warns() throws -> Bool {
            let warnings = try shop.admin.get("/api/v1/cluster/nodes/3/removal")["warnings"].array
            let printed = try shop.admin.command("cluster remove 3 --dry-run").error
            #expect(warnings.count == (printed.contains("would be lost") ? 1 : 0))
            return !warnings.isEmpty
        }
        let check = try shop.admin.at(node: 3).run("cluster remove 3 --dry-run")
        #expect(check["dry_run"] == true && check["changes"] == true && check["id"] == 3)
        #expect(try !warns())
        #expect(try shop.admin.refusal("cluster remove 9 --dry-run").contains("not a member"))
        let replacement = try shop.admin.request(
            "GET",
            "/api/v1/cluster/nodes/3/removal?successor=2"
        )
        #expect(replacement.text.contains("not a learner"))
        // A node that has begun its handover rejects reports.
        try shop.send([["name": "click", "user": "ana"]], to: 3)
        try shop.admin.cluster.kill(3)
        shop.admin.cluster.advance(by: .seconds(10))
        try shop.admin.cluster.waitUntilCurrent()
        #expect(try warns())
        try shop.admin.run("events keep --days 0 --discard")
        #expect(try !warns())
        #expect(try shop.admin.get("/api/v1/cluster")["nodes"].array.count == 3)
    }
}
