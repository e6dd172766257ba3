internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

extension ClusterSession {
    /// The status of the cluster, with the expiry of the certificates of its reachable nodes.
    func document(_ status: StatusResponse) async -> Document {
        let (client, nodes) = (self.client, status.nodes.filter { $0.health != .unreachable })
        let outcome = await Concurrently.run(Array(nodes.indices), limit: nodes.count) {
            await client.certificateExpiry(of: nodes[$0], within: ProgramLimits.certificateTimeout)
        }
        var expiries: [UInt64: Timestamp] = [:]
        for (index, end) in outcome.results { expiries[nodes[index].id] = end }
        return ClusterRendering.document(status, expiries: expiries)
    }
}
