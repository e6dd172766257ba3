package import BanderaClient
package import BanderaClientProtocol

/// The nodes that an ``AdministrationClient`` knows, and the order in which it asks them.
///
/// A client stays with the node that answered last, so that it reads its own writes. Performs no I/O.
package struct NodeList: Sendable {
    private let choice: AdministrationConfiguration.NodeChoice
    private let region: String
    /// The region whose nodes come first: the client's own, unless the cluster maps it.
    private var home: String
    private var endpoints: [Endpoint] = []
    /// The address that answered last.
    private var settled: String?
    /// The address that sent this client away, if no other has answered since.
    private var left: String?
    /// The last topology that was learned.
    package private(set) var topology: TopologyResponse?

    package init(_ configuration: AdministrationConfiguration) {
        self.choice = configuration.choice
        self.region = configuration.region
        self.home = configuration.region
        for endpoint in configuration.endpoints where self.index(of: endpoint.address) == nil {
            self.endpoints.append(endpoint)
        }
        guard let topology = configuration.topology else { return }
        self.learned(topology)
        if let used = self.endpoints.firstIndex(where: { $0.node == topology.answeredBy }) {
            self.endpoints.insert(self.endpoints.remove(at: used), at: 0)
        }
    }

    /// The node that answered last.
    package var current: Endpoint? { self.endpoints.first { $0.address == self.settled } }

    /// Every node, best first.
    package var ranking: [Endpoint] {
        let all = self.endpoints.filter(self.isHome) + self.endpoints.filter { !self.isHome($0) }
        guard let last = all.firstIndex(where: { $0.address == self.settled ?? self.left }) else {
            return all
        }
        let first = self.settled == nil ? last + 1 : last
        return Array(all[first...] + all[..<first])
    }

    /// The nodes to dial next, in a race, of those in `untried`, which is not empty.
    package func racers(among untried: [Endpoint]) -> [Endpoint] {
        let first = [untried[0]]
        guard self.choice == .nearest, untried[0].address != self.settled else { return first }
        let others = untried.filter { $0.address != self.left }
        let homes = others.filter(self.isHome)
        let racers = homes.isEmpty ? others : homes
        return racers.isEmpty ? first : Array(racers.prefix(ClientLimits.racersMax))
    }

    package func isHome(_ endpoint: Endpoint) -> Bool {
        !self.home.isEmpty && endpoint.region.isSameRegion(as: self.home)
    }

    /// The node at `address` told who it is; returns it with that.
    package mutating func identified(_ endpoint: Endpoint, node: UInt64, region: String) -> Endpoint
    {
        let known = Endpoint(host: endpoint.host, port: endpoint.port, region: region, node: node)
        if self.choice != .asGiven, let index = self.index(of: endpoint.address) {
            self.endpoints[index] = known
        }
        return known
    }

    /// The cluster told who its nodes are.
    package mutating func learned(_ topology: TopologyResponse) {
        self.topology = topology
        self.home = topology.regionMap.region(serving: self.region)
        for endpoint in topology.nodes.compactMap({ Endpoint($0) }) {
            if let index = self.index(of: endpoint.address) {
                self.endpoints[index] = endpoint
            } else if self.choice == .nearest || self.isHome(endpoint),
                self.endpoints.count < ClientLimits.endpointsMax
            {
                self.endpoints.append(endpoint)
            }
        }
    }

    /// The next calls begin at `endpoint`.
    package mutating func settle(at endpoint: Endpoint) {
        self.settled = endpoint.address
        self.left = nil
    }

    /// The next call asks `endpoint` last, unless the client has moved on already.
    package mutating func leave(_ endpoint: Endpoint) {
        guard self.settled == endpoint.address else { return }
        self.settled = nil
        self.left = endpoint.address
    }

    private func index(of address: String) -> Int? {
        self.endpoints.firstIndex { $0.address == address }
    }
}

extension Endpoint {
    /// The node for people: `node 1 (MX) at host:port`, as far as that is known.
    var name: String {
        guard let node = self.node else { return self.description }
        return "node \(node)\(self.region.isEmpty ? "" : " (\(self.region))") at \(self.address)"
    }
}
