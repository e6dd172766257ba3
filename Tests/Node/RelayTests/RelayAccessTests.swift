import BanderaCrypto
import ClusterTestKit
import FoundationEssentials
import LocalCluster
import Testing
import VirtualCluster

@Suite struct RelayAccessTests {
    @Test func onlyTheApplicationsOfItsEnvironmentsAreServed() throws {
        let shop = try Shop()
        var unknown = shop.app
        unknown.token = "unknown"
        let strangers = try [
            shop.stranger(), shop.admin, shop.admin.limited(to: "viewer"), unknown,
        ]
        let relay = try shop.sidecar()
        for stranger in strangers { #expect(try stranger.via(relay).evaluate().status == 401) }
        let app = shop.app.via(relay)
        #expect(
            try app.request("GET", "/api/v1/environments/globex/production/flags").status == 403
        )
        #expect(try app.request("PATCH", "\(Acme.flags)/shop", ["enabled": false]).status == 403)
        let browser = try shop.admin.limited(to: "client_sdk").via(relay)
        try shop.cluster.wait(for: "the new token") { try browser.evaluate().status == 200 }
        #expect(try browser.request("GET", Acme.flags).status == 403)
        #expect(try app.request("GET", "/panel/").text.contains("relay"))

        try relay.stop()
        let names = try FileManager.default.contentsOfDirectory(atPath: relay.dataFolder)
        let bytes = try names.flatMap {
            try Data(contentsOf: URL(filePath: "\(relay.dataFolder)/\($0)"))
        }
        #expect(bytes.contains(Array("shop".utf8)))
        for secret in [app.token, SHA256.hex(Array(app.token.utf8)), "globex"] {
            #expect(!bytes.contains(Array(secret.utf8)))
        }
    }

    @Test func aRevocationReachesThroughAChain() throws {
        let shop = try Shop()
        let relay = try shop.relay(in: "CL", behind: shop.relay(in: "PE"))
        let app = try shop.admin.createToken(
            "app",
            role: "server_sdk",
            ["environment": "production"]
        ).via(relay)
        try shop.cluster.wait(for: "the new token") { try app.evaluate().status == 200 }
        let subscriber = try Subscriber(app)
        try subscriber.next("snapshot")
        try shop.admin.send("DELETE", "\(Acme.path)/tokens/app")
        #expect(try shop.cluster.response(of: subscriber.connection).isComplete)
        #expect(try subscriber.unread().isEmpty)
        #expect(try app.evaluate().status == 401)
        #expect(try shop.app.via(relay).evaluate().status == 200)
    }

    @Test func aRelayWhoseTokenIsRevokedStopsServing() throws {
        let shop = try Shop()
        let relay = try shop.sidecar()
        let app = shop.app.via(relay)
        try shop.admin.send("DELETE", "\(Acme.path)/tokens/sidecar")
        try shop.cluster.wait(for: "the refusal") { try app.evaluate().status != 200 }
        #expect(try app.evaluate().text.contains("refuses the relay"))
        try relay.stop()
        try relay.start(until: "lacks")
        #expect(try app.evaluate().status == 503)
    }

    @Test func theRefusalOfAnotherClusterIsNoRevocation() throws {
        let shop = try Shop()
        let relay = try shop.sidecar()
        try shop.cluster.stop(1)
        try shop.cluster.eraseDisk(of: 1)
        try shop.cluster.start(1)
        shop.cluster.advance(by: .seconds(20))
        #expect(try shop.app.evaluate().status == 401)
        #expect(try shop.app.via(relay).evaluate().status == 200)
        #expect(try relay.readiness() == "stale")
    }

    @Test func aRelayDeletesTheFlagsOfARemovedOrganization() throws {
        let shop = try Shop()
        let relay = try shop.sidecar()
        let hasFile = {
            FileManager.default.fileExists(atPath: "\(relay.dataFolder)/acme+production.flags")
        }
        try shop.cluster.wait(for: "the file", hasFile)
        try shop.admin.createFlag("unsaved")
        try shop.admin.send("DELETE", "\(Acme.path)?confirm=acme")
        try shop.cluster.wait(for: "its deletion", within: .seconds(10)) { !hasFile() }
        try relay.stop()
        #expect(!hasFile())
    }

    @Test func aRelayWhoseCertificateIsRevokedLosesTheCluster() throws {
        let shop = try Shop()
        let relay = try shop.relay(in: "PE")
        try shop.admin.run("certificates revoke \(shop.cluster.folder.path)/relay-pe.crt")
        shop.cluster.advance(by: .seconds(30))
        #expect(try relay.readiness() != "ok")
    }
}
