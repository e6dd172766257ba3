package import BanderaClient
internal import BanderaTLS
package import BanderaTransport
internal import BanderaWire
package import LocalCluster
package import NIOCore

/// Opens the connections of a load, all with the same identity, on one event loop.
package struct LoadDialer {
    private static let applicationProtocol = "bandera/1"

    private let tls: TLSContext
    private let settings: Settings
    private let limits: TransportLimits
    private let eventLoop: any EventLoop

    package init(
        _ access: ClusterAccess,
        acceptsGzip: Bool = false,
        on eventLoop: any EventLoop
    ) throws {
        var certificate: TLSConfiguration.PEM?
        var key: TLSConfiguration.PEM?
        var token: [UInt8] = []
        let authority: String
        switch access.credentials {
        case .certificate(let authorityPath, let certificatePath, let keyPath):
            authority = authorityPath
            certificate = .file(certificatePath)
            key = .file(keyPath)
        case .token(let text, let authorityPath):
            authority = authorityPath
            token = Array(text.utf8)
        }
        self.tls = try TLSContext.make(
            TLSConfiguration(
                role: .client,
                alpn: Self.applicationProtocol,
                certificate: certificate,
                key: key,
                authority: .file(authority),
                peers: access.cluster.isEmpty
                    ? .anyNodeOfAuthority : .server(cluster: access.cluster)
            )
        )
        var settings = Settings(limits: .client, cluster: access.cluster, sessionToken: token)
        settings.acceptsGzip = acceptsGzip
        self.settings = settings
        var limits = TransportLimits()
        // Thousands of handshakes share two cores with the servers that they are with.
        limits.connectTimeout = .seconds(30)
        limits.handshakeTimeout = .seconds(30)
        // A load is never silent for long, and pings are not what is measured.
        limits.keepAliveInterval = .seconds(60)
        self.limits = limits
        self.eventLoop = eventLoop
    }

    /// Dials one connection.
    package func dial(
        _ endpoint: Endpoint,
        isStandby: Bool = false
    ) -> EventLoopFuture<TransportConnection> {
        var settings = self.settings
        settings.standby = isStandby
        return TransportConnection.dial(
            host: endpoint.host,
            port: endpoint.port,
            tls: self.tls,
            settings: settings,
            limits: self.limits,
            on: self.eventLoop
        )
    }

    /// Dials `count` connections, a bounded number at a time.
    package func dial(_ endpoint: Endpoint, count: Int) async throws -> [TransportConnection] {
        var connections: [TransportConnection] = []
        connections.reserveCapacity(count)
        while connections.count < count {
            let batch = min(DrillRunLimits.dialsMax, count - connections.count)
            let dials = (0..<batch).map { _ in self.dial(endpoint) }
            for dial in dials { connections.append(try await dial.get()) }
        }
        return connections
    }
}
