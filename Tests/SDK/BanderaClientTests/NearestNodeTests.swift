import BanderaClient
import BanderaClientProtocol
import PropertyTestKit
import Testing

/// A client and three nodes at a distance, in simulated time.
private struct DistantClient {
    static let nodes = [
        ConnectionPlanTests.mexico, ConnectionPlanTests.colombia, ConnectionPlanTests.argentina,
    ]

    /// Milliseconds to each node; `nil` while it is down.
    var distances: [Int64?]
    /// The most milliseconds that jitter adds to a round trip.
    var jitter: Int64 = 0
    var regionMap: [RegionMapping] = []
    /// The nodes that the client has been connected to, in order.
    private(set) var visits: [UInt64] = []
    private(set) var handshakes = 0
    private let region: String
    private var plan: ConnectionPlan
    private var generator: SeededGenerator
    private var now = Moment(0)
    private var refresh = Moment(.max)

    /// Only the first node is configured.
    init(_ distances: [Int64?], region: String = "", seed: UInt64 = 1) {
        self.distances = distances
        self.region = region
        self.plan = ConnectionPlanTests.makePlan(region: region, endpoints: [Self.nodes[0]])
        self.generator = SeededGenerator(seed: seed)
    }

    mutating func run(seconds: Int64) {
        let end = self.now + seconds * 1_000
        while self.now < end {
            if let current = self.plan.current, self.roundTrip(to: current) == nil {
                self.plan.closed(current.address, now: self.now, using: &self.generator)
            } else if let current = self.plan.current, self.now >= self.refresh {
                self.measure(current)
                self.refresh = self.now + ClientLimits.topologyIntervalMilliseconds
            }
            switch self.plan.next(self.now, using: &self.generator) {
            case .close: break
            case .wait(let moment):
                self.now = max(self.now + 1, min(moment ?? end, self.refresh, end))
            case .dial(let node): self.dial(node)
            case .probe(let node):
                if node != self.plan.current { self.handshakes += 1 }
                self.measure(node)
            }
        }
    }

    private mutating func dial(_ node: Endpoint) {
        self.handshakes += 1
        guard self.roundTrip(to: node) != nil else {
            return self.plan.failed(node.address, now: self.now, using: &self.generator)
        }
        guard self.plan.connected(node.address, roundTrip: nil, now: self.now) else { return }
        self.visits.append(node.node ?? 0)
        self.refresh = self.now
    }

    private mutating func measure(_ node: Endpoint) {
        let roundTrip = self.roundTrip(to: node)
        self.now = self.now + 4 * (roundTrip ?? 0) / 1_000
        let nodes = Self.nodes.map { TopologyNode($0) }
        let topology = TopologyResponse(
            nodes: nodes,
            roundTrips: [],
            answeredBy: 1,
            regionMap: self.regionMap
        )
        if roundTrip != nil { self.plan.learned(topology, in: self.region) }
        self.plan.probed(node.address, roundTrip: roundTrip, now: self.now)
    }

    private mutating func roundTrip(to node: Endpoint) -> Int64? {
        let noise = Int64.random(in: 0...self.jitter * 1_000, using: &self.generator)
        return self.distances[Int(node.node ?? 1) - 1].map { $0 * 1_000 + noise }
    }
}

extension TopologyNode {
    init(_ endpoint: Endpoint) {
        self.init(
            id: endpoint.node ?? 0,
            name: "",
            region: endpoint.region,
            zone: "",
            health: .healthy,
            clientAddress: endpoint.address
        )
    }
}

@Suite struct NearestNodeTests {
    @Test(arguments: ["", "CL"]) func movesOnceToTheNearestNodeThatItLearnsOf(_ region: String) {
        for seed in 0..<20 as Range<UInt64> {
            var client = DistantClient([80, 60, 10], region: region, seed: seed)
            client.jitter = 8
            client.run(seconds: 3)
            #expect(client.visits == [1, 3], "seed \(seed)")
            client.run(seconds: 1_800)
            #expect(client.visits == [1, 3], "seed \(seed)")
            #expect(client.handshakes <= 20, "seed \(seed)")
        }
    }

    @Test func everyMoveIsToANearerNodeDespiteJitter() {
        for seed in 0..<40 as Range<UInt64> {
            var generator = SeededGenerator(seed: seed)
            let distances = (0..<3).map { _ in Int64.random(in: 20...80, using: &generator) }
            var client = DistantClient(distances, seed: seed)
            client.jitter = 10
            client.run(seconds: 1_800)
            let way = client.visits.map { distances[Int($0) - 1] }
            #expect(zip(way, way.dropFirst()).allSatisfy { $0 > $1 }, "seed \(seed): \(way)")
            #expect(way[way.count - 1] <= (distances.min() ?? 0) + 22, "seed \(seed): \(way)")
        }
    }

    @Test func heavyJitterAmongEqualNodesCausesNoFlapping() {
        for seed in 0..<20 as Range<UInt64> {
            var client = DistantClient([50, 50, 50], seed: seed)
            client.jitter = 100
            client.run(seconds: 1_800)
            #expect(client.visits.count <= 3, "seed \(seed): \(client.visits)")
        }
    }

    @Test func measuresNothingWhereNoNodeCanBeClearlyNearer() {
        var client = DistantClient([2, 0, 1])
        client.run(seconds: 3_600)
        #expect(client.visits == [1] && client.handshakes == 1)
    }

    @Test func returnsToTheNearestNodeWhenThatHasBeenHealthyForAWhile() {
        var client = DistantClient([80, 60, 10])
        client.run(seconds: 10)
        client.distances[2] = nil
        client.run(seconds: 60)
        client.distances[2] = 10
        client.run(seconds: 4)
        #expect(client.visits == [1, 3, 2])
        client.run(seconds: 6)
        #expect(client.visits == [1, 3, 2, 3])
    }

    @Test func theRegionAndTheOperatorsMapOutweighDistance() {
        var home = DistantClient([80, 60, 10], region: "mx")
        home.run(seconds: 600)
        #expect(home.visits == [1])
        var mapped = DistantClient([10, 60, 80], region: "cl")
        mapped.regionMap = [RegionMapping(region: "CL", servedBy: "co")]
        mapped.run(seconds: 600)
        #expect(mapped.visits == [1, 2])
    }
}
