package import BanderaSDKProtocol

extension ConnectionPlan {
    /// A node told the topology to a client of `region`.
    package mutating func learned(_ topology: TopologyResponse, in region: String) {
        self.mapped(to: topology.regionMap.region(serving: region))
        let homes = topology.nodes.filter { $0.region.isSameRegion(as: self.home) }.map(\.id)
        let neighbours = topology.nodes.compactMap { node -> Neighbour? in
            guard let endpoint = Endpoint(node) else { return nil }
            let measured = topology.roundTrips.filter {
                homes.contains($0.from) && $0.to == node.id
            }
            return Neighbour(
                endpoint: endpoint,
                isHealthy: node.health != .unreachable,
                isLagging: node.health == .lagging,
                roundTripFromHome: measured.map { Int64($0.microseconds) }.min(),
                isRelay: node.isRelay
            )
        }
        self.learned(neighbours)
    }
}

extension Endpoint {
    /// The address that a node advertises; `nil` if it is not valid.
    package init?(_ node: TopologyNode) {
        self.init(node.clientAddress, region: node.region)
        self.node = node.id
    }
}
