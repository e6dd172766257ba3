import Administration
import BanderaClient
import BanderaTLS
import LocalCluster
import Node
import PeerProtocol
import Raft
import VirtualCluster

/// Three nodes in this process, each in an environment of its own.
enum ProcessCluster {
    /// Starts nodes whose wall clocks are ahead by milliseconds: see below.
    static func run(
        clocksAhead: [Int64],
        log: LogBook,
        _ body: (AdministrationClient) async throws -> Void
    ) async throws {
        let system = NodeClock.system
        let environments = clocksAhead.map { ahead in
            NodeEnvironment(
                clock: NodeClock(
                    monotonicNanoseconds: system.monotonicNanoseconds,
                    wallMilliseconds: { system.wallMilliseconds() + ahead }
                )
            )
        }
        try await Self.run(in: environments, log: log, body)
    }

    /// Starts them, runs `body` with a client of the first one, and stops them.
    ///
    /// - Parameter adjust: changes a node's configuration before it starts.
    static func run(
        in environments: [NodeEnvironment],
        log: LogBook,
        adjust: (inout NodeConfiguration) throws -> Void = { _ in },
        _ body: (AdministrationClient) async throws -> Void
    ) async throws {
        let folder = try ScratchFolder(under: "/tmp")
        defer { folder.remove() }
        let certificates = try ClusterCertificates(cluster: "test", folder: folder.path)
        try certificates.issue(.operator("test"), file: "operator")
        let ports = try LoopbackPorts.draw(environments.count * 2)
        let members = environments.indices.map { index in
            Member(
                id: NodeID(UInt64(index) + 1),
                name: "node-\(index + 1)",
                region: "R\(index + 1)",
                zone: "",
                peerAddress: "127.0.0.1:\(ports[index * 2])",
                clientAddress: "127.0.0.1:\(ports[index * 2 + 1])"
            )
        }
        var nodes: [Node] = []
        for (member, environment) in zip(members, environments) {
            let name = member.name
            try certificates.issue(.node(member.id.rawValue), file: name)
            var configuration = NodeConfiguration(
                cluster: "test",
                node: member.id,
                data: "\(folder.path)/\(name)",
                members: members,
                credentials: NodeConfiguration.Credentials(
                    authority: certificates.authorityPath,
                    certificate: certificates.certificatePath(name),
                    key: certificates.keyPath(name)
                )
            )
            try adjust(&configuration)
            nodes.append(
                try await Node.start(
                    configuration,
                    mayInitialize: true,
                    in: environment,
                    logger: log.logger
                )
            )
        }
        let access = ClusterAccess(
            endpoints: [Endpoint(members[0].clientAddress)].compactMap { $0 },
            credentials: certificates.credentials("operator"),
            cluster: "test"
        )
        let client = try access.client()
        var failure: (any Error)?
        do { try await body(client) } catch { failure = error }
        client.shutdown()
        for node in nodes { await node.stop() }
        if let failure { throw failure }
    }
}
