internal import BanderaTransport
package import Doors
package import Gateway
package import Logging
internal import Measurement
package import NIOCore
internal import Replica
internal import Service
internal import Synchronization

/// A node without its listeners: consensus, storage, features and doors.
///
/// ``Node`` connects it to sockets. A test calls its doors directly.
package final class NodeCore: Sendable {
    /// A client loop, its doors and its mailbox.
    struct Client: Sendable {
        let loop: NIOLoopBound<ClientLoop>
        let doors: NIOLoopBound<MountedDoors>
        let host: NodeHost
        let port: ClientPort

        init(_ loop: ClientLoop, _ doors: DoorServices) {
            self.loop = NIOLoopBound(loop, eventLoop: loop.eventLoop)
            self.doors = NIOLoopBound(MountedDoors(on: loop, doors), eventLoop: loop.eventLoop)
            self.host = NodeHost(loop)
            self.port = loop.start()
        }
    }

    package let consensus: NIOLoopBound<ConsensusLoop>
    let services: NodeServices
    let threads: NodeThreads
    let clients: [Client]
    private let network: any PeerNetwork
    /// The background work of each feature.
    private let tasks = Mutex<[Task<Void, Never>]>([])

    init(
        _ services: NodeServices,
        _ threads: NodeThreads,
        _ consensus: NIOLoopBound<ConsensusLoop>,
        _ clients: [Client],
        _ network: any PeerNetwork
    ) {
        self.services = services
        self.threads = threads
        self.consensus = consensus
        self.clients = clients
        self.network = network
    }

    /// Recovers the data folder, or initializes an empty one, and assembles a node that has not started.
    package static func open(
        _ configuration: NodeConfiguration,
        in environment: NodeEnvironment,
        logger: Logger
    ) async throws -> NodeCore {
        try await NodeStart.prepare(
            configuration,
            mayInitialize: true,
            in: environment,
            logger: logger
        ).makeCore()
    }

    /// The first client loop; use it on its event loop.
    package var host: any DoorHost { self.clients[0].loop.value }

    /// The doors of a client loop; call it on that loop.
    package func doors(on eventLoop: any EventLoop) -> MountedDoors {
        guard let client = self.clients.first(where: { $0.loop.eventLoop === eventLoop }) else {
            preconditionFailure("a connection came on a foreign event loop")
        }
        return client.doors.value
    }

    /// The HTTP server of a client loop, for connections that no listener has accepted.
    package func gateway(on eventLoop: any EventLoop) -> GatewayLoop {
        let proxy = self.services.configuration.web?.reverseProxy(logger: self.services.logger)
        return GatewayLoop(
            eventLoop: eventLoop,
            service: self.doors(on: eventLoop).web,
            proxy: proxy ?? ReverseProxy()
        )
    }

    /// The server of the binary protocol, for connections that no listener has accepted.
    package func acceptor(on eventLoop: any EventLoop) -> (any Channel) throws -> Void {
        TransportServer.acceptor(
            on: eventLoop,
            tls: self.services.certificates.clientServer,
            hello: self.services.configuration.hello(TransportLimits()),
            service: self.doors(on: eventLoop).binary
        )
    }

    /// Starts consensus and the background work of the features.
    ///
    /// - Parameter fail: called once if the node cannot go on.
    package func start(fail: @escaping @Sendable (NodeError) -> Void) async throws {
        let first = self.clients[0]
        let uptimeFile = UptimeFile(
            in: self.services.configuration.data,
            thread: self.threads.marks
        )
        try await self.consensus.eventLoop.submit { [services, threads] in
            let ports = ConsensusLoop.Ports(
                configuration: services.configuration,
                log: threads.log,
                ledger: threads.ledger,
                applier: threads.applier,
                source: threads.source,
                sink: threads.sink,
                backups: threads.backups,
                clients: self.clients.map(\.port),
                metrics: services.metrics,
                clientLevels: services.profile.clientLevels,
                admission: services.profile.admission,
                uptimeFile: uptimeFile,
                marks: threads.marks,
                events: threads.events.keeper,
                write: { write in first.loop.eventLoop.execute { first.loop.value.post(write) } },
                certificates: services.certificates,
                network: self.network,
                fail: fail
            )
            self.consensus.value.start(ports)
        }.get()
        let tasks = self.services.features.all.map { feature in
            first.host.spawn { await feature.run(on: first.host) }
        }
        self.tasks.withLock { $0 = tasks }
    }

    /// Lets another node lead before this one stops, so that no write waits for an election.
    package func handOver() async {
        let future = self.consensus.eventLoop.flatSubmit { self.consensus.value.prepareToStop() }
        guard case .impossible(let reason)? = try? await future.get() else { return }
        self.services.logger.warning(
            "leadership could not be handed over: the others have to elect",
            metadata: ["reason": "\(reason)"]
        )
    }

    /// Ends the background work that the last calls do not need, so that no notification starts and is then repeated.
    package func windDown() {
        let tasks = zip(self.services.features.all, self.tasks.withLock { $0 })
        for (feature, task) in tasks where !(feature is MeasurementFeature) { task.cancel() }
    }

    /// Commits what the features hold in memory, while the log still takes it.
    package func flush() async {
        let first = self.clients[0]
        try? await first.loop.eventLoop.submit { first.loop.value.reportDeliveries() }.get()
        await first.host.spawn {
            for feature in self.services.features.all { await feature.flush(to: first.host) }
        }.value
    }

    /// Stops all work, finishes what the log and the record store were given, and ends the threads.
    ///
    /// - Parameter closePeers: runs after consensus has stopped, and before its event loop does.
    package func stop(closePeers: () async -> Void = {}) async {
        // Not awaited: a call to a silent node or engine would delay the stop.
        for task in self.tasks.withLock({ exchange(&$0, with: []) }) { task.cancel() }
        for loop in self.clients.map(\.loop) {
            try? await loop.eventLoop.submit { loop.value.stop() }.get()
        }
        try? await self.consensus.eventLoop.submit { self.consensus.value.stop() }.get()
        await closePeers()
        await self.threads.stop(on: self.services.runtime)
    }
}
