import BanderaClientProtocol
import BanderaWire
import ClusterTestKit
import FlagStore
import Flags
import Operations
import PeerProtocol
import Raft
import Replica
import Service
import Testing
import VirtualCluster

struct StatusTests {
    @Test func onlyOperatorsSeeAddressesAndLoad() throws {
        let admin = try Acme.start()
        let status = try admin.call(StatusRequest())
        #expect(status.cluster == "virtual" && status.answeredBy == 1 && status.logAppends > 0)
        #expect(status.nodes.map(\.clientAddress) == ["node-1.invalid:2"])
        let seen = try admin.addMember("ana", role: "viewer").call(StatusRequest())
        #expect(seen.logAppends == 0 && seen.nodes.map(\.clientAddress) == [""])
    }

    @Test func onlyOperatorsSeeTheSizeOfASnapshot() throws {
        var vitals = Vitals(role: .learner, term: .zero, leader: nil, commit: .zero, applied: .zero)
        vitals.snapshot = Vitals.SnapshotProgress(bytes: 900, receivedBytes: 300)
        let member = Member(
            id: NodeID(2),
            name: "",
            region: "",
            zone: "",
            peerAddress: "",
            clientAddress: ""
        )
        let view = NodeView(
            member: member,
            isVoter: false,
            vitals: vitals,
            isReachable: true,
            lastHeardMilliseconds: 0,
            roundTripMicroseconds: nil,
            clockAheadMilliseconds: nil
        )
        let node = try #require(
            NodesReport(nodes: [view], log: LogWork()).statuses(seenFrom: member).first
        )
        #expect(node.health == .lagging && node.seenByTenants.health == .lagging)
        #expect([node.snapshotBytes, node.snapshotReceivedBytes] == [900, 300])
        #expect(
            [node.seenByTenants.snapshotBytes, node.seenByTenants.snapshotReceivedBytes] == [0, 0]
        )
    }

    @Test func aNodeThatIsCutOffSaysSo() throws {
        var admin = try Acme.start(on: VirtualCluster(nodes: 3))
        admin.node = 3
        admin.cluster.isolated = [3]
        try admin.cluster.wait(for: "a refusal") {
            try admin.failure(TopologyRequest())?.code == .unavailable
        }
        let request = EvaluateRequest(
            environment: Acme.environment,
            key: FlagKey("checkout"),
            context: EvaluationContext(targetingKey: "ana")
        )
        #expect(try admin.call(request).isStale)
        var subscriber = try admin.cluster.endpoint(at: 3)
        subscriber.isWatching = true
        let topology = try admin.cluster.run { [subscriber] in
            try await subscriber.call(TopologyRequest())
        }
        #expect(topology.nodes.count == 3)
    }
}
