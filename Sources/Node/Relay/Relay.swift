internal import BanderaTLS
internal import BanderaTransport
internal import Flags
internal import Gateway
package import Logging
internal import NIOCore
package import Node
internal import Service
internal import ServiceLifecycle

/// A process that serves the applications of some environments as a node does, and is no member of the cluster.
package final class Relay: Sendable {

    private let core: RelayCore
    private let client: TransportServer?
    private let web: GatewayServer?

    /// Reads the certificates and the data folder, listens, and connects in the background.
    package init(
        _ configuration: RelayConfiguration,
        slowMilliseconds: Int64,
        logger: Logger
    ) async throws {
        var environment = NodeEnvironment()
        environment.slowMilliseconds = UInt32(clamping: slowMilliseconds)
        let core = try await RelayCore(configuration, in: environment, logger: logger)
        self.core = core
        self.client = try await Self.listenForClients(of: core)
        self.web = try await Self.listenForWeb(of: core)
        try await core.start()
        logger.notice(
            "relay serves",
            metadata: [
                "relay": "\(configuration.name)",
                "version": "\(ProductVersion.text)", "build": "\(BuildKind.current.rawValue)",
                "client": "\(configuration.client?.address ?? "none")",
                "web": "\(configuration.web?.address ?? "none")",
            ]
        )
    }

    /// Checks the certificates; changes nothing.
    package static func check(_ configuration: RelayConfiguration, logger: Logger) throws(NodeError)
    {
        _ = try RelayCore.certificates(of: configuration, time: NodeTime(.system), logger: logger)
    }

    private static func listenForClients(
        of core: RelayCore
    ) async throws(NodeError) -> TransportServer? {
        guard let tls = core.clientTLS, let address = core.parts.configuration.client?.listen,
            let endpoint = SocketEndpoint(address)
        else { return nil }
        var limits = TransportLimits()
        limits.connectionsMax = NodeLimits.clientConnectionsMax

        do {
            return try await TransportServer.bind(
                host: endpoint.host,
                port: endpoint.port,
                tls: tls,
                group: core.group,
                limits: limits,
                hello: core.hello
            ) { _ in core.doors.value.binary }
        } catch {
            throw NodeError(.listener, "\(error); end what listens there, or set \"listen.client\"")
        }
    }

    private static func listenForWeb(of core: RelayCore) async throws(NodeError) -> GatewayServer? {
        let parts = core.parts
        guard let web = parts.configuration.web, let endpoint = SocketEndpoint(web.address) else {
            return nil
        }
        do {
            return try await GatewayServer.bind(
                host: endpoint.host,
                port: endpoint.port,
                tls: parts.webTLS,
                proxy: web.reverseProxy(logger: parts.logger),
                group: core.group
            ) { _ in core.doors.value.web }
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
        await cancelWhenGracefulShutdown { [parts = self.core.parts] in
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
        self.core.parts.logger.notice("relay stops")
        await self.core.leave()
        async let web: Void? = self.web?.shutdown(grace: NodeLimits.drainTimeout)
        await self.client?.shutdown(grace: NodeLimits.drainTimeout)
        await web
        await self.core.stop()
    }
}
