import ClusterTestKit
import Testing
import VirtualCluster

@Suite struct RelayFeedTests {
    @Test func usageIsCountedOnce() throws {
        let shop = try Shop()
        try shop.admin.send("PUT", "\(Acme.production)/event-settings", [:])
        let relay = try shop.sidecar(behind: shop.relay(in: "PE"))
        let app = shop.app.via(relay)
        for user in ["ana", "ana", "ben"] { try app.evaluate(for: user).success() }
        let unit: JSON = ["context": ["targetingKey": "eva"], "events": [["name": "order"]]]
        let report: JSON = ["id": "first", "units": [unit], "wait_for_commit": true]
        #expect(
            try app.send("POST", "\(Acme.production)/observations", report)["duplicate"] == .null
        )
        #expect(
            try app.send("POST", "\(Acme.production)/observations", report)["duplicate"] == true
        )
        try relay.stop()
        shop.cluster.advance(by: .seconds(30))
        let events = try shop.admin.get("\(Acme.production)/usage-events?name=order")["events"]
        #expect(events.array.map { $0["user"] } == ["eva"])
        let metrics = try shop.admin.get("\(Acme.production)/metrics?flag=shop")["metrics"]
        #expect(metrics.array.map { $0["usage_count"] } == [3])
    }

    @Test func itServesFromItsDiskWhileTheClusterIsUnreachable() throws {
        let shop = try Shop()
        let relay = try shop.sidecar()
        let app = shop.app.via(relay)
        #expect(try app.evaluate().headers("bandera-stale").isEmpty)
        relay.isCutOff = true
        try shop.cluster.wait(for: "staleness", within: .seconds(30)) {
            try relay.readiness() == "stale"
        }
        try relay.stop()
        try relay.start(until: "stale")
        let response = try app.evaluate()
        #expect(try response.json["value"] == true)
        #expect(!response.headers("bandera-stale").isEmpty)
        #expect(try Subscriber(app).next("snapshot")["flags"][0]["key"] == "shop")
        #expect(try app.request("GET", "\(Acme.flags)?linearizable=true").status == 503)
        try shop.admin.updateFlag("shop", ["enabled": false])
        relay.isCutOff = false
        try shop.cluster.wait(for: "the change", within: .seconds(30)) {
            try relay.readiness() == "ok" && app.evaluate().json["value"] == false
        }
    }

    @Test func itsFirstAnswerHasWhatChangedWhileItWasDown() throws {
        let shop = try Shop()
        let relay = try shop.sidecar()
        let app = shop.app.via(relay)
        #expect(try app.evaluate().json["value"] == true)
        try relay.stop()
        try shop.admin.updateFlag("shop", ["enabled": false])
        relay.isCutOff = true
        try relay.start(until: "stale")
        relay.isCutOff = false
        #expect(try app.evaluate().json["value"] == false)
    }

    @Test func aSubscriberMovesBetweenRelaysWithoutASnapshot() throws {
        let shop = try Shop()
        let second = try shop.sidecar("second")
        let subscriber = try Subscriber(shop.app.via(shop.sidecar("first")))
        try subscriber.next("snapshot")
        let revision = try shop.admin.updateFlag("shop", ["enabled": false])["revision"]
        let moved = try Subscriber(shop.app.via(second), after: subscriber.lastID)
        #expect(try moved.next("change")["revision"] == revision)
    }

    @Test func sdksAndOperatorsFindRelays() throws {
        let shop = try Shop(nodes: 3)
        func found(in region: String, by user: User) throws -> [JSON] {
            try user.get("/api/v1/cluster/topology?environment=acme/production&region=\(region)")[
                "nodes"
            ]
            .array.filter { $0["relay"] == true }.map { $0["name"] }
        }
        let relay = try shop.relay(in: "PE")
        let sidecar = try shop.sidecar(behind: relay)
        let subscriber = try Subscriber(shop.app.via(sidecar))
        defer { subscriber.connection.close() }
        shop.cluster.advance(by: .seconds(30))
        #expect(try shop.listing(of: sidecar)["subscribers"] == 1)
        #expect(try shop.listing(of: sidecar)["upstream"] == shop.listing(of: relay)["id"])
        #expect(try found(in: "PE", by: shop.app) == ["relay-pe"])
        #expect(try found(in: "CL", by: shop.app).isEmpty)
        #expect(try found(in: "PE", by: shop.stranger()).isEmpty)
        #expect(try shop.admin.output("cluster relays").contains(relay.clientAddress))
        #expect(try shop.admin.output("cluster status -o table").contains(" in PE"))
        try relay.stop()
        shop.cluster.advance(by: .seconds(10))
        #expect(try found(in: "PE", by: shop.app).isEmpty)
    }

    @Test func aSidecarMovesToTheRelayOfItsRegionAndSurvivesIt() throws {
        let shop = try Shop()
        let relay = try shop.relay(in: "PE")
        let sidecar = try shop.sidecar(in: "PE")
        let subscriber = try Subscriber(shop.app.via(sidecar))
        try subscriber.next("snapshot")
        shop.cluster.advance(by: .seconds(90))
        #expect(try shop.listing(of: relay)["id"] != .null)
        #expect(try shop.listing(of: sidecar)["upstream"] == shop.listing(of: relay)["id"])
        try relay.kill()
        let revision = try shop.admin.updateFlag("shop", ["enabled": false])["revision"]
        #expect(try subscriber.next("change")["revision"] == revision)
    }

    @Test func subscribersMissNoChangeWhileEachNodeFails() throws {
        let shop = try Shop(nodes: 3)
        let subscriber = try Subscriber(shop.app.via(shop.sidecar()))
        try subscriber.next("snapshot")
        for node in shop.cluster.nodeIDs {
            try shop.cluster.kill(node)
            try shop.cluster.waitUntilCurrent()
            let revision = try shop.admin.updateFlag("shop", ["description": "\(node)"])["revision"]
            #expect(try subscriber.next("change")["revision"] == revision)
            try shop.cluster.start(node)
            try shop.cluster.waitUntilCurrent()
        }
    }

    @Test func aRestartedRelayRemembersTheNodes() throws {
        let shop = try Shop()
        let relay = try shop.sidecar()
        shop.cluster.advance(by: .seconds(1))
        try relay.stop()
        let revision = try shop.admin.updateFlag("shop", ["enabled": false])["revision"]
        relay.endpoints = [relay.clientAddress]
        try relay.start()
        #expect(
            try shop.app.via(relay).get("\(Acme.flags)/shop?at_least=\(revision)")["enabled"]
                == false
        )
    }
}
