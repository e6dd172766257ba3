package import Administration
package import BanderaClient
package import BanderaClientProtocol
package import Drills
internal import Flags
package import LocalCluster

/// The cluster that a drill is for: its voters, and an operator's way to each.
package struct DrillSite: Sendable {
    package let access: ClusterAccess
    /// The voters, by ascending id.
    package let nodes: [DrillNode]
    /// Where each of them serves clients.
    package let endpoints: [Endpoint]
    package let cluster: String

    /// Asks the cluster who belongs to it.
    package init(_ access: ClusterAccess) async throws(BanderaError) {
        let client = try access.client()
        defer { client.shutdown() }
        self.init(access, try await client.status())
    }

    /// The cluster as one of its nodes sees it.
    package init(_ access: ClusterAccess, _ status: StatusResponse) {
        let voters = status.nodes.filter { $0.role != .learner }.compactMap { node in
            Endpoint(node.clientAddress, region: node.region).map { (node, $0) }
        }
        self.nodes = voters.map { (node, _) in
            DrillNode(
                id: node.id,
                name: node.name,
                region: node.region,
                isLeader: node.id == status.leader
            )
        }
        self.endpoints = voters.map { (node, endpoint) in
            var endpoint = endpoint
            endpoint.node = node.id
            return endpoint
        }
        self.cluster = status.cluster
        self.access = access
    }

    /// The regions, each once.
    package var regions: [String] { Set(self.nodes.map(\.region)).sorted() }

    /// Whether all nodes are on this machine.
    package var isLocal: Bool {
        self.endpoints.allSatisfy { endpoint in
            endpoint.host.hasPrefix("127.") || endpoint.host == "localhost"
                || endpoint.host == "::1"
        }
    }

    /// A client of one node only.
    package func client(
        of id: UInt64,
        timeout: Duration
    ) throws(BanderaError) -> AdministrationClient {
        var access = self.access
        access.endpoints = self.endpoints.filter { $0.node == id }
        return try access.client(timeout: timeout)
    }

    /// The nodes by their index, those of a region first, and then in a circle from there.
    func order(from region: String, turn: Int) -> [Int] {
        let home = self.nodes.indices.filter { self.nodes[$0].region == region }
        let away = self.nodes.indices.filter { self.nodes[$0].region != region }
        func turned(_ indices: [Int]) -> [Int] {
            guard !indices.isEmpty else { return [] }
            let start = turn % indices.count
            return Array(indices[start...] + indices[..<start])
        }
        return turned(home) + turned(away)
    }
}
