internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaTLS
internal import Flags

/// What an operator should know before certificates are revoked.
enum RevocationCheck {
    /// Warns of names that the cluster does not know and of nodes that are cut off.
    ///
    /// - Throws: when the majority of the nodes would be cut off.
    static func run(
        _ certificates: CertificateSelection,
        in session: ClusterSession
    ) async throws {
        let nodes = try await session.client.status().nodes
        switch certificates {
        case .serial(let serial):
            for (node, used) in await self.certificates(of: nodes, in: session) where used == serial
            {
                try self.check(without: node, nodes)
            }
        case .holder(let holder):
            let parts = holder.split(separator: "/").map(String.init)
            switch CertificateHolder.Kind(rawValue: parts[0]) {
            case .node:
                if let node = nodes.first(where: { holder == "node/\($0.id)" }) {
                    try self.check(without: node, nodes)
                } else {
                    StandardStreams.warn(
                        "the cluster has no node \(parts[1]): check the ID, unless the node was removed or lost"
                    )
                }
            case .sdk:
                let environments = try await session.client.tenancy(organization: parts[1])
                    .environments
                if !environments.contains(where: { $0.id.environment == parts[2] }) {
                    StandardStreams.warn(
                        "there is no environment \(parts[1])/\(parts[2]): check the name"
                    )
                }
            case .operator, nil:
                StandardStreams.warn(
                    "the cluster has no list of operators: check that the certificate says "
                        + "'\(parts[1])'"
                )
            }
        }
    }

    /// The serial numbers of the certificates that the nodes use now, of those that can be reached.
    private static func certificates(
        of nodes: [NodeStatus],
        in session: ClusterSession
    ) async -> [(node: NodeStatus, serial: String)] {
        let outcome = await Concurrently.run(Array(nodes.indices), limit: nodes.count) { index in
            try? await session.client.certificateSerial(of: nodes[index])
        }
        return outcome.results.compactMap { result in
            result.output.map { (nodes[result.index], $0) }
        }
    }

    private static func check(
        without node: NodeStatus,
        _ nodes: [NodeStatus]
    ) throws(CommandFailure) {
        guard nodes.count > 1 else { return }
        let voters = nodes.filter { $0.role != .learner }
        let left = voters.filter { $0.id != node.id && $0.health == .healthy }
        guard left.count > voters.count / 2 else {
            throw CommandFailure(
                .failed,
                "without node \(node.id), only \(left.count) of \(voters.count) voters would be left, "
                    + "and the cluster could not accept changes",
                next:
                    "issue a new certificate for the node and replace its files; then revoke the old "
                    + "certificate by its file or serial number"
            )
        }
        StandardStreams.warn(
            "the other nodes do not accept node \(node.id) until it has a new certificate"
        )
    }
}
