internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

extension ClusterSession {
    /// The status of the cluster, with the certificate expiry and disk use of its reachable nodes.
    func document(_ status: StatusResponse) async -> Document {
        let (client, nodes) = (self.client, status.nodes.filter { $0.health != .unreachable })
        let outcome = await Concurrently.run(Array(nodes.indices), limit: nodes.count) {
            let (node, timeout) = (nodes[$0], ProgramLimits.certificateTimeout)
            async let disk = client.diskUse(of: node, within: timeout)
            return await (client.certificateExpiry(of: node, within: timeout), disk)
        }
        var expiries: [UInt64: Timestamp] = [:]
        var disks: [UInt64: DiskUseResponse] = [:]
        for (index, (end, disk)) in outcome.results {
            expiries[nodes[index].id] = end
            disks[nodes[index].id] = disk
        }
        return ClusterRendering.document(status, expiries: expiries, disks: disks)
    }
}
