import Administration
import BanderaClient
import BanderaClientProtocol
import Testing

@Suite struct NodeListTests {
    private static let nodes = [
        ConnectionPlanTests.mexico, ConnectionPlanTests.colombia, ConnectionPlanTests.argentina,
    ]

    /// A client that is configured with the first node, and remembers having used `used`.
    private func list(
        _ choice: AdministrationConfiguration.NodeChoice,
        region: String = "",
        used: UInt64 = 1
    ) -> NodeList {
        var configuration = AdministrationConfiguration(
            endpoints: [Endpoint(host: "mx", port: 1)],
            region: region,
            credentials: .token("", authority: "")
        )
        configuration.choice = choice
        configuration.topology = TopologyResponse(
            nodes: Self.nodes.map { TopologyNode($0) },
            roundTrips: [],
            answeredBy: used,
            regionMap: [RegionMapping(region: "PE", servedBy: "CO")]
        )
        return NodeList(configuration)
    }

    private func racers(_ list: NodeList) -> [UInt64?] {
        list.racers(among: list.ranking).map(\.node)
    }

    @Test func allKnownNodesRaceAndTheLastOneUsedStartsFirst() {
        #expect(self.racers(self.list(.nearest, region: "CL", used: 3)) == [3, 1, 2])
    }

    @Test func theRegionComesFirstInAnyCaseAndByTheMap() {
        #expect(self.racers(self.list(.nearest, region: "ar")) == [3])
        #expect(self.racers(self.list(.nearest, region: "pe")) == [2])
        #expect(self.list(.byRegion, region: "ar").ranking.map(\.node) == [3, 1])
    }

    @Test func staysWithANodeUntilThatSendsItAway() {
        var list = self.list(.nearest, region: "CO")
        list.settle(at: Self.nodes[1])
        list.leave(Self.nodes[0])
        #expect(self.racers(list) == [2])
        list.leave(Self.nodes[1])
        #expect(self.racers(list) == [1, 3])
        #expect(list.racers(among: [Self.nodes[1]]) == [Self.nodes[1]])
    }
}
