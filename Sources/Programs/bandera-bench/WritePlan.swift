internal import ArgumentParser
internal import BanderaClient
internal import BanderaTransport
internal import DrillRunner
internal import Flags
internal import LocalCluster
internal import NIOCore

/// Who writes what, and to which nodes.
struct WritePlan {
    enum Target: String, ExpressibleByArgument, CaseIterable {
        case leader
        case any
    }

    enum Change: String, ExpressibleByArgument, CaseIterable {
        /// The write of `bandera flag rollout`, whose effect on users the node plans.
        case rollout
        /// A new text for a variation, which needs no plan.
        case value
    }

    var clients: Int
    var change = Change.value
    var valueBytes = 256
    var connections: Int?
    var target = Target.leader
    /// The flags of `LoadTenant.fill` that all clients change in turn; with 0, each changes its own flag.
    var sharedFlags = 0

    /// A connection takes about a thousand calls at once.
    var connectionCount: Int {
        min(self.clients, max(self.connections ?? 8, (self.clients + 999) / 1_000))
    }

    /// Connects the clients, and opens their sessions.
    func load(
        _ cluster: LocalCluster,
        _ environment: EnvironmentID,
        on eventLoop: any EventLoop
    ) async throws -> WriteLoad {
        let leader = try await cluster.leader(within: LocalClusterLimits.electionTimeout)
        let endpoints =
            switch self.target {
            case .leader: cluster.nodes.filter { $0.id == leader }.map(\.client)
            case .any: cluster.nodes.map(\.client)
            }
        guard !endpoints.isEmpty else {
            throw BenchError(
                "no endpoint is known to be that of node \(leader), which leads: "
                    + "use --target any"
            )
        }
        let dialer = try LoadDialer(cluster.access, on: eventLoop)
        var connections: [TransportConnection] = []
        for index in 0..<self.connectionCount {
            connections.append(try await dialer.dial(endpoints[index % endpoints.count]).get())
        }
        let load = try await WriteLoad.make(
            connections: connections,
            clients: self.clients,
            environment: environment,
            change: self.change,
            valueBytes: self.valueBytes,
            sharedFlags: self.sharedFlags,
            on: eventLoop
        )
        try await load.prepare()
        return load
    }
}
