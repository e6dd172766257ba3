internal import Administration
internal import BanderaClient
internal import BanderaTransport
internal import DrillRunner
internal import Flags
internal import LocalCluster
internal import NIOCore

/// The subscribers of one node, and the changes that are pushed to them.
final class PushTurns: Contestant {
    static let environmentName = "pushes"

    let environment: EnvironmentID
    let key = FlagKey("pushes-\(String(UInt64.random(in: .min ... .max), radix: 36))")
    /// The node that has the subscribers.
    let node: UInt64
    private(set) var figures = PushFigures()
    private let cluster: LocalCluster
    /// What the node feeds; the subscribers are spread over them, if there are any.
    let relays: [LocalRelay]
    private let load: PushLoad
    private let changes: Int

    /// A cluster that accepts the subscribers' certificate and token.
    static var configuration: LocalClusterConfiguration {
        let organization = LoadTenant.organization
        var configuration = LocalClusterConfiguration(
            cluster: "bench",
            environment: (organization, Self.environmentName)
        )
        let identity = "spiffe://bench/sdk/\(organization)/\(Self.environmentName)"
        configuration.tokens = [.init(sha256: BenchToken.sha256, identity: identity)]
        return configuration
    }

    /// Creates the flag, and connects the subscribers.
    init(
        _ cluster: LocalCluster,
        _ options: PushOptions,
        changes: Int,
        usesGRPC: Bool = false,
        relays: Int = 0
    ) async throws {
        let client = try cluster.access.client(timeout: .seconds(20))
        defer { client.shutdown() }
        let tenant = LoadTenant(client: client)
        try await tenant.prepare()
        self.cluster = cluster
        self.changes = changes
        self.environment = try await tenant.environment(Self.environmentName)
        try await tenant.fill(self.environment, flags: options.flags)
        let definition = LoadTenant.definition(self.key, value: LoadTenant.value(0, bytes: 32))
        let created = try await client.write(.createFlag(self.environment, definition))

        let leader = try await cluster.leader(within: LocalClusterLimits.electionTimeout)
        let follower = cluster.nodes.map(\.id).first { $0 != leader }
        self.node = options.node == .leader ? leader : follower ?? leader
        if cluster.isOwned { try await cluster.caughtUp(self.node, to: created) }
        self.relays = try await cluster.relays(relays, of: self.environment, fedBy: self.node)
        let eventLoop = BenchProcess.eventLoop
        self.load = try await PushLoad.make(
            PushPlan(
                environment: self.environment,
                key: self.key,
                intervalMilliseconds: Int64(options.intervalMs),
                acknowledgeMilliseconds: options.acknowledgeEach ? 0 : Int64(options.acknowledgeMs),
                acknowledgesEach: options.acknowledgeEach,
                // One change before: a watch that lacks nothing is told nothing.
                basis: options.flags > 0 ? Revision(created.rawValue - 1) : nil
            ),
            writer: LoadDialer(cluster.access, on: eventLoop).dial(cluster.node(leader).client)
                .get(),
            on: eventLoop
        )
        self.figures.usesIOURing = cluster.usesIOURing(self.node)
        let idle = self.usage
        try await self.subscribe(options, usesGRPC: usesGRPC)
        if let idle, let busy = self.usage {
            self.figures.bytes = busy.bytes(over: idle) / Double(options.subscribers)
        }
    }

    deinit { self.close() }

    func close() { self.load.close() }

    /// Makes the changes of one turn.
    func push() async throws -> PushOutcome {
        let before = self.usage
        var outcome = try await self.load.run(changes: self.changes)
        if let before, let after = self.usage {
            outcome.serverMicroseconds = after.processorMicroseconds - before.processorMicroseconds
        }
        return outcome
    }

    func takeTurn() async throws {
        let outcome = try await self.push()
        self.figures.milliseconds.append(outcome.lastSubscriber.milliseconds(50) ?? .nan)
        self.figures.costs.append(outcome.cost ?? .nan)
        // Late acknowledgements must not slow the next contestant down.
        try await self.load.acknowledgeAll()
    }

    /// Of the first relay, or else of the node; `nil` when another program started that.
    var usage: ProcessUsage? {
        self.relays.first?.usage ?? (try? self.cluster.usage(of: self.node))
    }

    private func subscribe(_ options: PushOptions, usesGRPC: Bool) async throws {
        BenchProcess.progress("connecting \(options.subscribers) subscribers")
        var access = self.cluster.access
        if let certificates = self.cluster.certificates {
            if usesGRPC {
                let dialer = try await WebDialer(
                    port: self.cluster.webPort(of: self.node),
                    authority: certificates.authorityPath,
                    alpn: "h2",
                    on: BenchProcess.eventLoop
                )
                return try await self.load.subscribe(options.subscribers, overGRPC: dialer)
            }
            access.credentials = certificates.credentials("sdk")
            if options.token { access = self.cluster.tokenAccess }
        }
        let dialer = try LoadDialer(access, on: BenchProcess.eventLoop)
        let servers =
            try self.relays.isEmpty
            ? [self.cluster.node(self.node).client] : self.relays.map(\.endpoint)
        var connections: [TransportConnection] = []
        for server in servers {
            let count = max(1, options.subscribers / servers.count)
            connections += try await dialer.dial(server, count: count)
        }
        try await self.load.subscribe(connections)
    }
}

extension LocalCluster {
    /// Starts relays in the region of a node, which therefore feeds them.
    fileprivate func relays(
        _ count: Int,
        of environment: EnvironmentID,
        fedBy node: UInt64
    ) async throws -> [LocalRelay] {
        guard count > 0, let certificates = self.certificates else { return [] }
        BenchProcess.progress("starting \(count) relays")
        let source = try await LocalRelay.Source(
            self.access(to: node),
            environment,
            authority: certificates.authority,
            executable: self.executable
        )
        let regions = Array(repeating: try self.node(node).region, count: count)
        return try await LocalRelay.start(
            source,
            regions: regions,
            under: BenchProcess.temporaryFolder
        )
    }
}

extension ProcessUsage {
    /// By how much the resident memory has grown since `earlier`.
    func bytes(over earlier: ProcessUsage) -> Double {
        Double(self.residentBytes) - Double(earlier.residentBytes)
    }
}
