internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import DrillRunner
internal import Flags
internal import LocalCluster
internal import NIOCore

/// A fleet that opens its watches at once, on a node that has just been restarted.
struct StartsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "starts",
        abstract:
            "Measures what clients that start together cost: plain, compressed, and with a file.",
        discussion: "The clients are connected before, so handshakes are not included."
    )

    @Option(help: ClusterOptions.binaryHelp)
    var binary: String?

    @Option(help: "Clients, each with its own connection.")
    var clients = 200

    @Option(help: "Flags of the environment.")
    var flags = 10_000

    @Option(help: "Flags that have changed since the clients' file was written.")
    var changed = 50

    /// What one client has received.
    private struct Start: Sendable {
        var messages: [ByteBuffer] = []
        var revision = Revision.zero
        var epoch: UInt64 = 0
    }

    func validate() throws {
        try self.require("--clients", self.clients, in: 1...BenchLimits.subscribersMax)
        try self.require("--flags", self.flags, in: 1...BenchLimits.flagsMax)
        try self.require("--changed", self.changed, in: 1...self.flags)
    }

    func run() async throws {
        try BenchProcess.requireFiles(connections: self.clients)
        let configuration = LocalClusterConfiguration(cluster: "bench", regions: ["MX"])
        let report = try await ClusterOptions.withCluster(of: self.binary, configuration) {
            try await self.measure($0)
        }
        print(report.json())
    }

    private func measure(_ cluster: LocalCluster) async throws -> Report {
        let client = try cluster.access.client(timeout: .seconds(20))
        defer { client.shutdown() }
        let tenant = LoadTenant(client: client)
        try await tenant.prepare()
        let environment = try await tenant.environment("starts")
        try await tenant.fill(environment, flags: self.flags) { BenchFlag.realistic($0).definition }
        let anew = WatchRequest(environment: environment)
        let file = try await self.rehearse(anew, cluster, acceptsGzip: true)
        for number in 0..<self.changed {
            var patch = FlagPatch()
            patch.description = "changed"
            _ = try await client.write(
                .updateFlag(environment, BenchFlag.realistic(number).key, patch)
            )
        }
        try await cluster.restart(1)
        _ = try await cluster.leader(within: LocalClusterLimits.electionTimeout)
        let resumed = WatchRequest(
            environment: environment,
            from: file.revision,
            hasBasis: true,
            epoch: file.epoch
        )
        var report = Report()
        report.add("bench", "starts")
        for (name, request) in [("plain", anew), ("compressed", anew), ("with_file", resumed)] {
            let part = try await self.start(request, cluster, acceptsGzip: name != "plain")
            report.add(name, .object(part))
        }
        return report
    }

    private func start(
        _ request: WatchRequest,
        _ cluster: LocalCluster,
        acceptsGzip: Bool
    ) async throws -> Report {
        // Only this client decodes; the others count its number of messages.
        let expected = try await self.rehearse(request, cluster, acceptsGzip: acceptsGzip).messages
        let connections = try await self.dial(self.clients, cluster, acceptsGzip: acceptsGzip)
        defer { for connection in connections { connection.close() } }
        let (before, start) = (try cluster.usage(of: 1), BenchProcess.nanoseconds())
        let ends = connections.map { connection in
            Self.watch(request, on: connection, from: 0) { count, _ in
                count += 1
                return count == expected.count
            }
        }
        for end in ends { _ = try await end.get() }
        let cost = try cluster.usage(of: 1).processorMicroseconds - before.processorMicroseconds
        var report = Report()
        report.add("bytes_per_client", expected.reduce(0) { $0 + $1.readableBytes })
        report.add("cpu_us_per_client", Double(cost) / Double(self.clients), digits: 0)
        report.add("last_client_ms", Double(BenchProcess.nanoseconds() - start) / 1e6, digits: 0)
        return report
    }

    /// Lets one client start, until it has all flags.
    private func rehearse(
        _ request: WatchRequest,
        _ cluster: LocalCluster,
        acceptsGzip: Bool
    ) async throws -> Start {
        let connection = try await self.dial(1, cluster, acceptsGzip: acceptsGzip)[0]
        defer { connection.close() }
        return try await Self.watch(request, on: connection, from: Start()) { start, bytes in
            let message = try WatchMessage.decode(received: Array(buffer: bytes))
            start.messages.append(bytes)
            (start.revision, start.epoch) = (message.event.revision ?? .zero, message.epoch)
            switch message.event {
            case .snapshot(let part): return part.isLast
            case .changes(let changes): return !changes.isPartial
            case .bookmark, .resync, .values: return false
            }
        }.get()
    }

    private func dial(
        _ count: Int,
        _ cluster: LocalCluster,
        acceptsGzip: Bool
    ) async throws -> [TransportConnection] {
        try await LoadDialer(cluster.access, acceptsGzip: acceptsGzip, on: BenchProcess.eventLoop)
            .dial(cluster.node(1).client, count: count)
    }

    /// Folds the messages of a watch, until `take` returns true.
    private static func watch<State: Sendable>(
        _ request: WatchRequest,
        on connection: TransportConnection,
        from initial: State,
        take: @escaping @Sendable (inout State, ByteBuffer) throws -> Bool
    ) -> EventLoopFuture<State> {
        let done = connection.eventLoop.makePromise(of: State.self)
        connection.eventLoop.execute {
            var state = initial
            _ = connection.openStream(
                ClientMethod.watch.rawValue,
                body: request.encode(),
                credit: 10_000,
                events: ClientCallEvents(
                    message: { _, bytes in
                        do {
                            if try take(&state, bytes) { done.succeed(state) }
                        } catch {
                            done.fail(error)
                        }
                    },
                    ended: { _, status, _ in done.fail(status) }
                )
            )
        }
        return done.futureResult
    }
}
