internal import BanderaClient
internal import BanderaTLS
internal import BanderaTransport
internal import BanderaWire
internal import Flags
internal import FoundationEssentials
internal import Gateway
package import Logging
internal import Measurement
internal import NIOCore
internal import NIOPosix
package import Node
internal import Service
internal import ServiceLifecycle

/// A process that serves the applications of some environments as a node does, and is no member of the cluster.
package final class Relay: Sendable {
    /// What the relay's event loop shares with other threads.
    struct Parts: Sendable {
        let configuration: RelayConfiguration
        let time = NodeTime(.system)
        let runtime = SystemRuntime()
        let workers = Workers(on: SystemRuntime())
        /// Writes the credentials, in order.
        let files = JobThread(on: SystemRuntime())
        let logger: Logger
        var certificates: NodeCertificates?
        var webTLS: RenewableTLSContext?
    }

    private let parts: Parts
    private let group: MultiThreadedEventLoopGroup
    private let loop: NIOLoopBound<RelayLoop>
    private let client: TransportServer?
    private let web: GatewayServer?

    /// Reads the certificates and the data folder, listens, and connects in the background.
    package init(
        _ configuration: RelayConfiguration,
        slowMilliseconds: Int64,
        logger: Logger
    ) async throws {
        let parts = try Self.prepare(configuration, logger: logger)
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let eventLoop = group.next()
        let (loop, doors): (NIOLoopBound<RelayLoop>, NIOLoopBound<MountedDoors>)
        do {
            (loop, doors) = try await eventLoop.submit {
                let loop = try RelayLoop(parts, on: eventLoop)
                let log = RequestLog(logger: logger, slowMilliseconds: slowMilliseconds)
                let doors = MountedDoors(on: loop, requestLog: log)
                return (
                    NIOLoopBound(loop, eventLoop: eventLoop),
                    NIOLoopBound(doors, eventLoop: eventLoop)
                )
            }.get()
        } catch let error as BanderaError {
            throw NodeError(.configuration, error.message)
        }
        self.parts = parts
        self.group = group
        self.loop = loop
        self.client = try await Self.listenForClients(parts, on: eventLoop) { _ in
            doors.value.binary
        }
        self.web = try await Self.listenForWeb(parts, on: group) { _ in doors.value.web }
        try await eventLoop.submit { loop.value.start() }.get()
        logger.notice(
            "relay serves",
            metadata: [
                "relay": "\(configuration.name)",
                "client": "\(configuration.client?.address ?? "none")",
                "web": "\(configuration.web?.address ?? "none")",
            ]
        )
    }

    /// Checks the certificates; changes nothing.
    package static func check(_ configuration: RelayConfiguration, logger: Logger) throws(NodeError)
    {
        _ = try self.certificates(of: configuration, time: NodeTime(.system), logger: logger)
    }

    private static func prepare(
        _ configuration: RelayConfiguration,
        logger: Logger
    ) throws(NodeError) -> Parts {
        do {
            try FileManager.default.createDirectory(
                atPath: configuration.data,
                withIntermediateDirectories: true,
                attributes: [.posixPermissions: 0o700]
            )
            try SmallFile.checkReplaceable("\(configuration.data)/flags")
        } catch {
            throw NodeError(
                .configuration,
                "cannot write to the folder \(configuration.data): set \"data\" or BANDERA__DATA to one that lasts"
            )
        }
        var parts = Parts(configuration: configuration, logger: logger)
        (parts.certificates, parts.webTLS) = try self.certificates(
            of: configuration,
            time: parts.time,
            logger: logger
        )
        return parts
    }

    private static func certificates(
        of configuration: RelayConfiguration,
        time: NodeTime,
        logger: Logger
    ) throws(NodeError) -> (NodeCertificates?, web: RenewableTLSContext?) {
        do throws(TLSError) {
            if let (credentials, cluster) = configuration.identity {
                let certificates = try NodeCertificates(
                    credentials,
                    naming: .anyRelay(cluster: cluster),
                    of: cluster,
                    web: configuration.web,
                    time: time,
                    logger: logger
                )
                return (certificates, certificates.webServer)
            }
            _ = try TrustedAuthorities.read(.file(configuration.authority))
            guard let files = configuration.web?.certificate else { return (nil, nil) }
            let tls = TLSConfiguration.publicServer(
                certificate: .file(files.path),
                key: .file(files.key),
                protocols: NodeLimits.webProtocols
            )
            return (nil, try RenewableTLSContext(tls))
        } catch {
            throw NodeError(.identity, "\(error)")
        }
    }

    private static func listenForClients(
        _ parts: Parts,
        on eventLoop: any EventLoop,
        service: @escaping @Sendable (any EventLoop) -> any TransportService
    ) async throws(NodeError) -> TransportServer? {
        let configuration = parts.configuration
        guard let tls = parts.certificates?.clientServer,
            let address = configuration.client?.listen,
            let endpoint = SocketEndpoint(address)
        else { return nil }
        var limits = TransportLimits()
        limits.connectionsMax = NodeLimits.clientConnectionsMax
        let hello = Settings(
            limits: limits.wire,
            cluster: configuration.identity?.cluster ?? "",
            nodeID: configuration.id,
            region: configuration.region,
            format: FormatLevel.newest
        )
        do {
            return try await TransportServer.bind(
                host: endpoint.host,
                port: endpoint.port,
                tls: tls,
                group: eventLoop,
                limits: limits,
                hello: hello,
                service: service
            )
        } catch {
            throw NodeError(.listener, "\(error); end what listens there, or set \"listen.client\"")
        }
    }

    private static func listenForWeb(
        _ parts: Parts,
        on group: MultiThreadedEventLoopGroup,
        service: @escaping @Sendable (any EventLoop) -> any GatewayService
    ) async throws(NodeError) -> GatewayServer? {
        guard let web = parts.configuration.web, let endpoint = SocketEndpoint(web.address) else {
            return nil
        }
        do {
            return try await GatewayServer.bind(
                host: endpoint.host,
                port: endpoint.port,
                tls: parts.webTLS,
                proxy: web.reverseProxy(logger: parts.logger),
                group: group,
                service: service
            )
        } catch {
            throw NodeError(
                .listener,
                "cannot listen for HTTP on \(web.address): \(error); end what listens there, or change "
                    + "\"web.address\" (BANDERA__WEB__ADDRESS)"
            )
        }
    }

    /// Serves, and follows renewed certificates, until the service group shuts down.
    package func run() async {
        await cancelWhenGracefulShutdown { [parts] in
            let pause = Duration.nanoseconds(NodeLimits.certificateInterval.nanoseconds)
            while (try? await Task.sleep(for: pause)) != nil {
                if let certificates = parts.certificates {
                    certificates.lookSoon()
                } else if case .renewed? = parts.webTLS?.refresh() {
                    parts.logger.notice("certificate for HTTPS renewed: new connections use it")
                }
            }
        }
        await self.stop()
    }

    private func stop() async {
        self.parts.logger.notice("relay stops")
        let loop = self.loop
        try? await loop.eventLoop.flatSubmit { loop.value.leave() }.get()
        async let web: Void? = self.web?.shutdown(grace: NodeLimits.drainTimeout)
        await self.client?.shutdown(grace: NodeLimits.drainTimeout)
        await web
        let end = NIODeadline.now() + TimeAmount(MeasurementLimits.flushTimeout)
        while (try? await loop.eventLoop.submit({ loop.value.flushUsage() }).get()) == false,
            .now() < end
        {
            try? await Task.sleep(for: .milliseconds(10))
        }
        try? await loop.eventLoop.flatSubmit { loop.value.stop() }.get()
        await self.parts.workers.stop()
        await self.parts.files.stop()
        try? await self.group.shutdownGracefully()
    }
}
