internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaTLS
internal import FlagStore
internal import Flags
internal import Service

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
            let used = await self.certificates(of: nodes, in: session)
            let users = used.filter { $1.serial.description == serial }.keys
            try await self.check(without: Set(users), nodes, using: used, in: session)
        case .holder(let holder):
            let parts = holder.split(separator: "/").map(String.init)
            switch CertificateHolder.Kind(rawValue: parts[0]) {
            case .node:
                // In a group, a certificate can serve several nodes, whatever id it names.
                let used = await self.certificates(of: nodes, in: session)
                let users = Set(used.filter { $1.identity.path == holder }.keys)
                    .union(nodes.map(\.id).filter { holder == ActorID.node($0).name })
                if !users.isEmpty {
                    try await self.check(without: users, nodes, using: used, in: session)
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
            case .relay:
                StandardStreams.warn("also revoke the relay's tokens, or it can connect without it")
            case .operator, nil:
                StandardStreams.warn(
                    "the cluster has no list of operators: check that the certificate says "
                        + "'\(parts[1])'"
                )
            }
        }
    }

    /// The certificates that the reachable nodes use now, by ID.
    private static func certificates(
        of nodes: [NodeStatus],
        in session: ClusterSession
    ) async -> [UInt64: PeerCertificate] {
        let outcome = await Concurrently.run(Array(nodes.indices), limit: nodes.count) { index in
            await session.client.certificate(of: nodes[index], within: 3_000)
        }
        return outcome.results.reduce(into: [:]) { $0[nodes[$1.index].id] = $1.output }
    }

    private static func check(
        without users: Set<UInt64>,
        _ nodes: [NodeStatus],
        using certificates: [UInt64: PeerCertificate],
        in session: ClusterSession
    ) async throws {
        guard nodes.count > 1, !users.isEmpty else { return }
        let names = Texts.nodes(users.sorted())
        // A node whose certificate was just revoked can still look healthy.
        let earlier = try await session.client.call(RevocationsRequest()).revocations
        let table = RevocationTable(earlier.map(CertificateRevocation.init))
        let revoked = certificates.compactMapValues {
            table.revocation(
                ofSerial: $0.serial.description,
                holder: $0.identity.path,
                issuedAtSeconds: $0.issuedAt
            )
        }
        let voters = nodes.filter { $0.role != .learner }
        let left = voters.filter {
            !users.contains($0.id) && revoked[$0.id] == nil && $0.health == .healthy
        }
        guard left.count > voters.count / 2 else {
            throw CommandFailure(
                .failed,
                "without \(names), only \(left.count) of \(voters.count) voters would be left, "
                    + "and the cluster could not accept changes",
                next:
                    "issue a new certificate for the node and replace its files; then revoke the old "
                    + "certificate by its file or serial number"
            )
        }
        StandardStreams.warn(
            "the other nodes do not accept \(names) until it has a new certificate"
        )
    }
}
