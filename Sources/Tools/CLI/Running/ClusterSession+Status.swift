internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

extension ClusterSession {
    /// The status of the cluster, with the certificate expiry and disk use of its reachable nodes.
    func document(_ status: StatusResponse) async -> Document {
        let client = self.client
        async let disks = Self.askNodes(of: status) {
            await client.diskUse(of: $0, within: ProgramLimits.certificateTimeout)
        }
        let expiries = await self.certificateExpiries(status)
        // Older nodes know no relays.
        let relays = try? await client.call(RelaysRequest())
        return ClusterRendering.document(
            status,
            expiries: expiries,
            disks: await disks,
            relays: relays
        )
    }

    /// When the certificates of the reachable nodes expire, by node ID.
    func certificateExpiries(_ status: StatusResponse) async -> [UInt64: Timestamp] {
        let client = self.client
        return await Self.askNodes(of: status) {
            await client.certificateExpiry(of: $0, within: ProgramLimits.certificateTimeout)
        }
    }

    /// Asks all reachable nodes at once, and returns the answers by node ID.
    private static func askNodes<Answer: Sendable>(
        of status: StatusResponse,
        _ ask: @escaping @Sendable (NodeStatus) async -> Answer?
    ) async -> [UInt64: Answer] {
        let nodes = status.nodes.filter { $0.health != .unreachable }
        let outcome = await Concurrently.run(Array(nodes.indices), limit: nodes.count) {
            await ask(nodes[$0])
        }
        var answers: [UInt64: Answer] = [:]
        for (index, answer) in outcome.results { answers[nodes[index].id] = answer }
        return answers
    }
}
