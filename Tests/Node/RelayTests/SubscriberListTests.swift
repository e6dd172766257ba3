import ClusterTestKit
import PropertyTestKit
import SizeTestKit
import Testing
import VirtualCluster

@Suite struct SubscriberListTests {
    @Test func everyDoorNamesTheSubscribersOfAllServers() throws {
        let shop = try Shop(nodes: 3)
        let sidecar = try shop.sidecar(behind: shop.relay(in: "PE"))
        let apps = try [
            Application("cart", at: shop.app.at(node: 3)),
            Application("<b>pay", at: shop.app.via(sidecar)),
        ]
        #expect(
            try Set(shop.reach().states.keys) == [
                "cart", "<b>pay", "relay sidecar", "relay relay-pe",
            ]
        )
        let row = try shop.admin.run("subscriber list --application cart")["subscribers"][0]
        #expect(
            ["host", "sdk", "server", "state"].map { row[$0].string } == [
                "máquina", "test/1", "node 3", "connected",
            ]
        )
        #expect(row["revision"].int == apps[0].revision)
        #expect(try shop.admin.output("subscriber list -o table").contains("relay sidecar"))
        #expect(
            try shop.admin.visitor().page("subscribers").text.contains(
                "&lt;b&gt;pay"
            )
        )
        let warning = try shop.admin.send("DELETE", "\(Acme.path)/tokens/\(row["token"].string)")[
            "warnings"
        ][0].string
        #expect(warning.hasSuffix("(2): <b>pay (máquina), cart (máquina)"))
    }

    @Test func aNodeThatReturnsLearnsOfNewSubscribers() throws {
        let shop = try Shop(nodes: 3)
        shop.cluster.advance(by: .seconds(2))
        shop.cluster.isolated = [1]
        shop.cluster.advance(by: .seconds(10))
        let app = try Application("cart", at: shop.app.at(node: 3))
        shop.cluster.advance(by: .seconds(5))
        // A list at the first node would fetch the rosters.
        let token = try shop.admin.at(node: 3).run("subscriber list")["subscribers"][0]["token"]
        shop.cluster.isolated = []
        shop.cluster.advance(by: .seconds(3))
        let plan = try shop.admin.at(node: 1).run("token revoke \(token.string) --dry-run")
        #expect(plan["warnings"][0].string.contains(app.name))
    }

    @Test func theAlertFollowsALateConfirmation() throws {
        let shop = try Shop()
        let app = try Application("frozen", at: shop.app)
        let revision = try shop.rollBack()
        shop.cluster.advance(by: .seconds(15))
        func page() throws -> String { try shop.admin.visitor().page("alerts/\(revision)").text }
        #expect(try page().contains("Subscribers that lack it: <b>1</b>"))
        try app.acknowledge()
        #expect(try page().contains("No known subscriber lacks it now"))
    }

    @Test func aRollbackWaitsForTheConnectedAndNamesThoseThatLeft() throws {
        let shop = try Shop()
        let apps = try ["frozen", "killed", "stopped", "well"].map {
            try Application($0, at: shop.app)
        }
        try apps[2].acknowledge(leaving: true)
        for app in apps[1...2] { app.disconnect() }
        let revision = try shop.rollBack()
        try apps[3].acknowledge()
        #expect(
            try shop.reach(revision) == (false, ["frozen": "connected", "killed": "disconnected"])
        )
        #expect(
            try shop.admin.visitor().page("alerts/\(revision)").text
                .contains("frozen")
        )
        shop.cluster.skip(.seconds(100))
        #expect(try shop.reach(revision) == (true, ["frozen": "silent", "killed": "disconnected"]))
        shop.cluster.skip(.seconds(600))
        shop.cluster.advance(by: .seconds(10))
        #expect(try shop.reach(revision) == (true, ["frozen": "silent"]))
    }

    @Test func theSubscribersOfALostRelayAreMissedUntilTheyReturn() throws {
        let shop = try Shop()
        let relay = try shop.relay(in: "PE")
        let app = try Application("cart", at: shop.app.via(relay))
        shop.cluster.advance(by: .seconds(2))
        relay.isCutOff = true
        shop.cluster.advance(by: .seconds(25))
        let revision = try shop.rollBack()
        #expect(
            try shop.reach(revision) == (false, ["cart": "lost", "relay relay-pe": "disconnected"])
        )
        let health = { try shop.admin.request("GET", "/api/v1/cluster/health").text }
        #expect(try health().contains("relay relay-pe has not served acme/production"))
        try app.connect(to: shop.app)
        #expect(try shop.reach(revision) == (true, ["relay relay-pe": "disconnected"]))
        relay.isCutOff = false
        shop.cluster.advance(by: .seconds(15))
        #expect(try shop.reach(revision) == (true, [:]))
        try relay.stop()
        shop.cluster.advance(by: .seconds(20))
        #expect(try !health().contains("has not served"))
    }

    @Test func aNodeIsAwaitedOnlyWhileItsClientsCanBeLive() throws {
        let shop = try Shop(nodes: 3)
        let app = try Application("cart", at: shop.app.at(node: 3))
        shop.cluster.advance(by: .seconds(1))
        shop.cluster.isolated = [3]
        shop.cluster.advance(by: .seconds(5))
        let revision = try shop.rollBack()
        #expect(try shop.reach(revision) == (false, ["cart": "lost"]))
        try app.connect(to: shop.app.at(node: 2))
        #expect(try shop.reach(revision) == (false, [:]))
        shop.cluster.advance(by: .seconds(30))
        #expect(try shop.reach(revision) == (true, [:]))
    }

    @Test func aMissedSubscriberOutlivesRollingRestarts() throws {
        let shop = try Shop(nodes: 3)
        try Application("cart", at: shop.app).disconnect()
        let revision = try shop.rollBack()
        for node: UInt64 in [1, 2, 3, 1] {
            try shop.cluster.restart(node)
            shop.cluster.advance(by: .seconds(3))
        }
        #expect(try shop.reach(revision).states == ["cart": "disconnected"])
        #expect(
            try shop.admin.visitor().page("alerts/\(revision)").text
                .contains("not confirmed everywhere")
        )
        #expect(
            try shop.admin.refusal("subscriber list --lacking \(revision) --application Cart")
                .contains("no application named Cart")
        )
    }

    @Test func aRelayThatEndsTakesItsSubscribersAlong() throws {
        let shop = try Shop()
        let relay = try shop.sidecar()
        let app = try Application("cart", at: shop.app.via(relay))
        shop.cluster.advance(by: .seconds(1))
        #expect(
            try shop.admin.run("token revoke sidecar --dry-run")["warnings"][0].string.contains(
                app.name
            )
        )
        try relay.stop()
        #expect(try shop.reach(shop.rollBack()) == (false, ["cart": "lost"]))
    }

    @Test func everyServerTakesTheAcknowledgementsOfEveryOther() throws {
        let shop = try Shop(nodes: 3)
        let relay = try shop.relay(in: "PE")
        let servers =
            try [1, 3].map(shop.app.at)
            + [relay, shop.sidecar(behind: relay), shop.sidecar("other")].map(shop.app.via)
        let apps = try servers.enumerated().map { try Application("app-\($0)", at: $1) }
        shop.cluster.advance(by: .seconds(6))
        for server in servers {
            let revision = try shop.rollBack()
            for app in apps { #expect(try app.acknowledge(via: server) == 204) }
            #expect(try shop.reach(revision) == (true, [:]))
        }
        let stranger = try shop.admin.createToken(
            "stranger",
            role: "server_sdk",
            ["environment": "production"]
        )
        #expect(try apps[0].acknowledge(via: stranger.at(node: 2)) == 404)
    }

    @Test func aWaitForARevisionGetsItsBookmark() throws {
        let shop = try Shop()
        for (index, server) in try [shop.app, shop.app.via(shop.sidecar())].enumerated() {
            let app = try Application("cart", at: server)
            let revision = try #require(try shop.admin.run("plan put P\(index)")["revision"].int)
            try app.acknowledge(wanted: revision)
            try app.acknowledge()
            #expect(app.revision >= revision)
        }
    }

    @Test func aRelayKeepsTheQuotaOfWatches() throws {
        let shop = try Shop()
        try shop.admin.send("PUT", Acme.path, ["name": "Acme", "quotas": ["watches": 2]])
        let relay = try shop.sidecar()
        let apps = try ["a", "b", "c"].map { try Application($0, at: shop.app.via(relay)) }
        #expect(try apps.map { try $0.text.contains("quota") } == [false, false, true])
        apps[0].disconnect()
        try apps[2].connect(to: apps[2].user)
        #expect(try apps[2].isOpen)
    }

    @Test func failedEvaluationsAreListedByCauseAndCountedOnce() throws {
        let shop = try Shop(nodes: 3)
        let report: JSON = [
            "id": "1", "application": "cart", "wait_for_commit": true,
            "usage": [["flag": "shop", "variant": "on", "counts": ["evaluations": 3]]],
            "failures": [["flag": "shpo", "code": "FLAG_NOT_FOUND", "count": 100]],
        ]
        for node: UInt64 in [2, 2, 3] {
            #expect(
                try shop.app.at(node: node).send("POST", "\(Acme.production)/reports", report)[
                    "revision"
                ].int ?? 0 > 0
            )
        }
        let failures = try shop.admin.run("subscriber reads")["reads"].array
        #expect(
            failures.map { [$0["flag"], $0["application"], $0["error"], $0["count"]] } == [
                ["shpo", "cart", "FLAG_NOT_FOUND", 100]
            ]
        )
        #expect(try shop.admin.output("metrics -o table").contains("FLAG_NOT_FOUND"))
        try shop.app.via(shop.sidecar()).evaluate().success()
        shop.cluster.advance(by: .seconds(1))
        #expect(
            try shop.admin.run("subscriber reads shop")["reads"].array.compactMap {
                $0["count"].int
            }
            .sorted() == [1, 3]
        )
        #expect(
            try shop.admin.visitor().page("flags/shop").text.contains(
                ">cart<"
            )
        )
    }

    /// Applications move, freeze and die while relays and a node are cut off; the list is held against what each has read.
    @Test(arguments: TestSize.sample(UInt64(1)...3))
    func aRollbackNamesExactlyThoseThatLackIt(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let shop = try Shop(nodes: 3)
        let regional = try shop.relay(in: "PE")
        let relays = try [regional, shop.sidecar(behind: regional)]
        let servers = [1, 2, 3].map(shop.app.at) + relays.map(shop.app.via)
        let apps = try servers.enumerated().map { try Application("app-\($0)", at: $1) }
        for _ in 0..<TestSize.count(8, small: 2) {
            shop.cluster.advance(by: .seconds(2))
            let fault = Int.random(in: 0..<4, using: &random)
            for (index, relay) in relays.enumerated() { relay.isCutOff = index == fault }
            shop.cluster.isolated = fault == 2 ? [3] : []
            shop.cluster.advance(by: .seconds(Int.random(in: 3...20, using: &random)))
            let revision = try shop.rollBack()
            for app in apps {
                switch Int.random(in: 0..<5, using: &random) {
                case 0: app.disconnect()
                case 1: break
                case 2:
                    try app.connect(to: servers[Int.random(in: servers.indices, using: &random)])
                default: if try app.isOpen { try app.acknowledge() }
                }
            }
            let named = try shop.reach(revision).states.keys.filter { $0.hasPrefix("app-") }
            #expect(named.sorted() == apps.filter { $0.revision < revision }.map(\.name))
        }
    }
}
