internal import BanderaTransport
internal import Flags
internal import Gateway
package import Logging
internal import Measurement
internal import NIOCore
internal import NIOPosix
internal import Notifications
internal import Raft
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
    private let core: NodeCore
    private let clientServer: TransportServer
    private let peerServer: TransportServer
    private let webServer: GatewayServer?

    private let backupSchedule: BackupSchedule?
    private let failure = FailureSignal()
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
        let start = try await NodeStart.prepare(
            configuration.validated(),
            mayInitialize: mayInitialize,
            in: environment,
            logger: logger
        )
        let core = try await start.makeCore()
        do {
            return try await Node(core, start)
        } catch {
            await core.stop()
            throw error
        }
    }

    /// Opens the ports, and starts the core; if that fails, no port stays open.
    private init(_ core: NodeCore, _ start: NodeStart) async throws {
        let servers = try await start.listen(for: core)
        do {
            self.webServer = try await start.listenForWeb(
                core.services.certificates,
                core.threads.clientGroup
            ) { core.doors(on: $0).web }
        } catch {
            await servers.client.shutdown(grace: .zero)
            await servers.peer.shutdown(grace: .zero)
            throw error
        }
        try await core.start { [failure] in failure.fail($0) }
        self.configuration = start.configuration
        self.logger = start.logger
        self.core = core
        self.clientServer = servers.client
        self.peerServer = servers.peer
        self.backupSchedule = start.configuration.backup.map {
            [consensus = core.consensus] settings in
            BackupSchedule(settings, start: start, copier: core.threads.backups) {
                try? consensus.eventLoop.submit { consensus.value.revisionsWhileLeading }.wait()
            }
        }
    }

    /// Serves until the service group shuts down gracefully or the task is cancelled, then stops.
    ///
    /// - Throws: `NodeError` when the node cannot go on: its log or its record store failed.
    package func run() async throws {
        let error = await cancelWhenGracefulShutdown { [failure] in
            await failure.wait()
        }
        self.isStopping.store(true, ordering: .relaxed)
        if error == nil { await self.core.handOver() }
        await self.stop()
        guard let error else { return }
        guard error.code != .removed else {
            self.logger.notice("the node ends as it should", metadata: ["reason": "\(error)"])
            return
        }
        throw error
    }

    /// Answers a request to the probe port; false if the node stops instead.
    ///
    /// Call it on `eventLoop`, where `respond` runs too.
    func probe(
        _ path: MonitoringPath,
        on eventLoop: any EventLoop,
        respond: @escaping (WebResponse) -> Void
    ) -> Bool {
        guard !self.isStopping.load(ordering: .relaxed) else { return false }
        let client = self.core.clients[0].loop
        guard path == .metrics else {
            let bound = NIOLoopBound(respond, eventLoop: eventLoop)
            client.eventLoop.execute {
                MonitoringDoor(loop: client.value).probe(path, for: nil) { response in
                    eventLoop.execute { bound.value(response) }
                }
            }
            return true
        }
        // This thread has its own timer, because the client loop can be the one that hangs.
        let finish = Scrape.limitingWait(of: self.core.services, on: eventLoop) {
            respond(.metrics($0))
        }
        let bound = NIOLoopBound(finish, eventLoop: eventLoop)
        client.eventLoop.execute {
            client.value.scrape(for: nil) { text in eventLoop.execute { bound.value(text) } }
        }
        return true
    }

    /// Loads changed certificate files now and logs the result; connections stay open.
    package func reloadCertificates() { self.core.services.certificates.reload() }

    /// Reads the notification channels and Prometheus servers again; keeps the old ones if that fails.
    package func reloadSettings(from path: String?) {
        do {
            let settings = try NodeConfiguration.load(path: path)
            let features = self.core.services.features
            features.notifications.settings.withLock { $0 = settings.notifications }
            features.measurement.signals.servers.withLock { $0 = settings.prometheus }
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

    /// Stops serving, finishes what the log and the record store were given, and ends all threads.
    package func stop() async {
        self.logger.notice("node stops", metadata: ["node": "\(self.configuration.node.rawValue)"])
        self.core.windDown()
        async let web: Void? = self.webServer?.shutdown(grace: NodeLimits.drainTimeout)
        await self.clientServer.shutdown(grace: NodeLimits.drainTimeout)
        await web
        await self.backupSchedule?.stop()
        await self.core.flush()
        await self.core.stop { await self.peerServer.shutdown(grace: .zero) }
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
