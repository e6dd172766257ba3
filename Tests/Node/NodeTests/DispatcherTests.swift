import BanderaClientProtocol
import BanderaWire
import ClusterTestKit
import FlagStore
import Flags
import Service
import Testing
import VirtualCluster

@testable import Node

struct DispatcherTests {
    @Test func everyMethodIsInTheTableOrAnsweredOnTheLoop() throws {
        let cluster = try VirtualCluster()
        let methods = try cluster.node().services.features.methods
        let onTheLoop: Set<ClientMethod> = [
            .watch, .transfer, .administer, .syncRelay, .forwardAcknowledgement, .diagnose,
        ]
        #expect(Set(ClientMethod.allCases.filter { methods[$0] == nil }) == onTheLoop)
    }

    @Test func aCallerWhoLeavesReturnsTheirShareOfALimit() throws {
        let admin = try Acme.start()
        try admin.createFlag("checkout")
        // Reads of the history wait while the recording is held.
        try admin.call(StateHashRequest.hold)
        try admin.run("flag rollout checkout 25")
        let path = "\(Acme.flags)/checkout/history"
        let waiting = try (0..<ServiceLimits.waitingCallsPerOrganizationMax).map { _ in
            try admin.open("GET", path)
        }
        #expect(try admin.request("GET", path).status == 503)
        for connection in waiting { connection.close() }
        // The reads are still queued, so leaving is no way around the limit.
        #expect(try admin.request("GET", path).status == 503)
        admin.cluster.advance(by: NodeLimits.recordHoldTimeout + .seconds(1))
        #expect(try admin.request("GET", path).status == 200)
    }

    @Test func writesAreCountedOnceWhicheverWayTheyTake() throws {
        let admin = try Acme.start()
        func counts() throws -> [Int] {
            try admin.request("GET", "/metrics").text.split(separator: "\n")
                .filter { $0.hasPrefix("bandera_writes_total") }
                .compactMap { $0.split(separator: " ").last.flatMap { Int($0) } }
        }
        let before = try counts()
        for (key, headers) in [
            ("a", [:]), ("a", [:]), ("b", ["idempotency-key": "1"]),
            ("b", ["idempotency-key": "2"]),
        ] {
            _ = try admin.request("POST", Acme.flags, ["key": "\(key)"], headers: headers)
        }
        #expect(zip(try counts(), before).map(-) == [2, 2, 0])
    }
}
