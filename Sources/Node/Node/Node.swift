internal import BanderaTLS
internal import BanderaTransport
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Gateway
internal import Ledger
package import Logging
internal import NIOCore
internal import NIOPosix
internal import Raft
internal import RaftStorage
internal import Replica
internal import ServiceLifecycle
internal import Synchronization

/// One node of the cluster: the shell that performs on threads, sockets and files what its
/// `Replica` decides.
///
/// ```swift
/// let node = try await Node.start(configuration, logger: logger)
/// try await node.run()  // until shut down gracefully
/// ```
package final class Node: Sendable {
    /// The configuration it runs by.
    package let configuration: NodeConfiguration
    /// Which node of its cluster it is.
    package var id: UInt64 { self.configuration.node.rawValue }
    /// The port that clients are served on.
    package var clientPort: Int { self.clientServer.port }
    /// The port that other nodes are served on.
    package var peerPort: Int { self.peerServer.port }
    /// The port that HTTP clients are served on; `nil` when there is none.
    package var webPort: Int? { self.webServer?.port }

    private let logger: Logger
    private let certificates: NodeCertificates
    private let consensus: NIOLoopBound<ConsensusLoop>
    private let clients: [NIOLoopBound<ClientLoop>]
    private let notifier: Notifier
    private let notifying: Task<Void, Never>
    private let signals: SignalCollector
    private let steering: Task<Void, Never>
    private let groupWatch: Task<Void, Never>
    private let eventUpkeep: Task<Void, Never>
    private let clientServer: TransportServer
    private let peerServer: TransportServer
    private let webServer: GatewayServer?
    private let threads: NodeThreads
    private let backupSchedule: BackupSchedule?
    private let failure: FailureSignal
    private let isStopping = Atomic(false)

    /// Opens the data folder, recovers what it holds, listens on both ports and joins the others.
    ///
    /// An empty folder is refused unless `mayInitialize`, or the node waits to be added: whoever
    /// lost a disk must not found the cluster anew by a restart.
    ///
    /// - Throws: `NodeError`, naming what is wrong and what to do next.
    package static func start(
        _ configuration: NodeConfiguration,
        mayInitialize: Bool = false,
        in environment: NodeEnvironment = NodeEnvironment(),
        logger: Logger
    ) async throws -> Node {
        try await NodeStart.prepare(
            configuration.validated(),
            mayInitialize: mayInitialize,
            in: environment,
            logger: logger
        ).run()
    }

    init(
        start: NodeStart,
        certificates: NodeCertificates,
        consensus: NIOLoopBound<ConsensusLoop>,
        clients: [NIOLoopBound<ClientLoop>],
        notifications: NotificationHost,
        clientServer: TransportServer,
        peerServer: TransportServer,
        webServer: GatewayServer?,
        threads: NodeThreads,
        failure: FailureSignal
    ) {
        self.configuration = start.configuration
        self.logger = start.logger
        self.certificates = certificates
        self.consensus = consensus
        self.clients = clients
        self.notifier = notifications.node.notifier
        self.notifying = Task { await notifications.node.notifier.run(on: notifications) }
        self.signals = notifications.node.signals
        let worker = SteeringWorker(
            consensus: consensus,
            client: clients[0],
            node: notifications.node
        )
        self.steering = Task { await worker.run() }
        self.groupWatch = Task { await notifications.node.group?.run(on: clients[0], consensus) }
        self.eventUpkeep = Task { await EventUpkeep.run(on: notifications) }
        self.clientServer = clientServer
        self.peerServer = peerServer
        self.webServer = webServer
        self.threads = threads
        self.backupSchedule = start.configuration.backup.map { settings in
            BackupSchedule(settings, start: start, copier: threads.backups) {
                try? consensus.eventLoop.submit { consensus.value.revisionsWhileLeading }.wait()
            }
        }
        self.failure = failure
    }

    /// Serves until the service group shuts down gracefully or the task is cancelled, then stops.
    ///
    /// - Throws: `NodeError` when the node cannot go on: its log or its record store failed.
    package func run() async throws {
        let error = await cancelWhenGracefulShutdown { [failure] in
            await failure.wait()
        }
        self.isStopping.store(true, ordering: .relaxed)
        if error == nil { await self.handOver() }
        await self.stop()
        guard let error else { return }
        guard error.code != .removed else {
            self.logger.notice("the node ends as it should", metadata: ["reason": "\(error)"])
            return
        }
        throw error
    }

    /// Answers a request to the probe port, on another thread; false if the node stops instead.
    func probe(_ path: MonitoringPath, respond: @escaping @Sendable (WebResponse) -> Void) -> Bool {
        guard !self.isStopping.load(ordering: .relaxed) else { return false }
        let client = self.clients[0]
        client.eventLoop.execute {
            MonitoringDoor(loop: client.value).probe(path, for: nil, respond: respond)
        }
        return true
    }

    /// Loads changed certificate files now and logs the result; connections stay open.
    package func reloadCertificates() { self.certificates.reload() }

    /// Reads the notification channels and Prometheus servers again; keeps the old ones if that fails.
    package func reloadSettings(from path: String?) {
        do {
            let settings = try NodeConfiguration.load(path: path)
            self.notifier.settings.withLock { $0 = settings.notifications }
            self.signals.servers.withLock { $0 = settings.prometheus }
            self.logger.notice(
                "notification channels reloaded",
                metadata: [
                    "note": "settings other than notifications and prometheus need a restart"
                ]
            )
        } catch {
            self.logger.error(
                "notification channels not reloaded",
                metadata: ["error": "\(error.message)"]
            )
        }
    }

    /// Lets another node lead before this one stops, so that no write waits for an election.
    private func handOver() async {
        let future = self.consensus.eventLoop.flatSubmit { self.consensus.value.prepareToStop() }
        guard case .impossible(let reason)? = try? await future.get() else { return }
        self.logger.warning(
            "leadership could not be handed over: the others have to elect",
            metadata: ["reason": "\(reason)"]
        )
    }

    /// Stops serving, finishes what the log and the record store were given, and ends all threads.
    package func stop() async {
        self.logger.notice("node stops", metadata: ["node": "\(self.configuration.node.rawValue)"])
        self.notifying.cancel()
        self.steering.cancel()
        // Not awaited: a call to a silent node or engine would delay the stop.
        self.groupWatch.cancel()
        self.eventUpkeep.cancel()
        await self.notifying.value
        await self.steering.value
        async let web: Void? = self.webServer?.shutdown(grace: NodeLimits.drainTimeout)
        await self.clientServer.shutdown(grace: NodeLimits.drainTimeout)
        await web
        await self.backupSchedule?.stop()
        // While the log still takes it.
        if let first = self.clients.first {
            try? await first.eventLoop.flatSubmit { first.value.postLastUsage() }.get()
        }
        for client in self.clients {
            try? await client.eventLoop.submit { client.value.stop() }.get()
        }
        try? await self.consensus.eventLoop.submit { self.consensus.value.stop() }.get()
        await self.peerServer.shutdown(grace: .zero)
        await self.threads.stop()
    }
}

/// Says once that the node cannot go on.
final class FailureSignal: Sendable {
    private let stream: AsyncStream<NodeError>
    private let continuation: AsyncStream<NodeError>.Continuation

    init() {
        (self.stream, self.continuation) = AsyncStream.makeStream(
            bufferingPolicy: .bufferingOldest(1)
        )
    }

    func fail(_ error: NodeError) { self.continuation.yield(error) }

    /// The first failure, or `nil` when the waiting task was cancelled.
    func wait() async -> NodeError? {
        for await error in self.stream { return error }
        return nil
    }
}

/// The threads that a node owns.
struct NodeThreads: Sendable {
    let consensusGroup: MultiThreadedEventLoopGroup
    let clientGroup: MultiThreadedEventLoopGroup
    let log: LogThread
    let ledger: LedgerThread
    let answers: AnswerThread
    let events: EventThreads
    let planners = PlanningThreads()
    /// Applies large change sets.
    let applier = JobThread()
    /// Writes the `UptimeFile`.
    let marks = JobThread()
    let source: SnapshotSource
    let sink: SnapshotSink
    let backups: BackupCopier

    /// The order matters: nobody may be left who gives work to a thread that has ended.
    func stop() async {
        await self.stopWork()
        try? await self.clientGroup.shutdownGracefully()
        try? await self.consensusGroup.shutdownGracefully()
    }

    /// Ends the threads that no event loop runs on.
    func stopWork() async {
        await self.answers.stop()
        await self.events.stop()
        await self.planners.stop()
        await self.applier.stop()
        await self.marks.stop()
        await self.sink.stop()
        await self.log.stop()
        await self.backups.stop()
        // Gives work to the record store's thread.
        await self.source.stop()
        await self.ledger.stop()
    }
}
