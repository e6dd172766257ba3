internal import BanderaTLS
internal import BanderaTransport
internal import BanderaWire
internal import Flags
internal import Gateway
internal import Glibc
internal import Logging
internal import NIOCore
internal import NIOPosix
internal import PeerProtocol
internal import Raft

/// The two listeners, and what each allows.
extension NodeStart {
    func listen(for core: NodeCore) async throws -> (peer: TransportServer, client: TransportServer)
    {
        let certificates = core.services.certificates
        let consensus = core.consensus
        let local = self.configuration.local
        let logger = self.logger
        let listen = self.configuration.listen
        let peer = try await self.bind(
            listen.peer ?? local.peerAddress,
            certificates.peerServer,
            consensus.eventLoop,
            self.peerLimits
        ) { _ in
            PeerService(
                consensus: consensus.value,
                local: local.id,
                sharesCertificates: self.configuration.group != nil,
                logger: logger,
                reached: { consensus.value.reached($0, format: $1) }
            )
        }
        do {
            let client = try await self.bind(
                listen.client ?? local.clientAddress,
                certificates.clientServer,
                core.threads.clientGroup,
                self.clientLimits
            ) { core.doors(on: $0).binary }
            self.warn(ifTrapped: listen.peer ?? local.peerAddress, peer)
            self.warn(ifTrapped: listen.client ?? local.clientAddress, client)
            return (peer, client)
        } catch {
            await peer.shutdown(grace: .zero)
            throw error
        }
    }

    /// Opens the port for HTTP, if there is one.
    func listenForWeb(
        _ certificates: NodeCertificates,
        _ group: any EventLoopGroup,
        service: @escaping @Sendable (any EventLoop) -> any GatewayService
    ) async throws -> GatewayServer? {
        guard let web = self.configuration.web, let endpoint = SocketEndpoint(web.address) else {
            return nil
        }
        let proxy = web.reverseProxy(logger: self.logger)
        do {
            return try await self.patiently {
                try await GatewayServer.bind(
                    host: endpoint.host,
                    port: endpoint.port,
                    tls: certificates.webServer,
                    proxy: proxy,
                    group: group,
                    service: service
                )
            } isTaken: {
                ($0 as? IOError)?.errnoCode == EADDRINUSE
            }
        } catch  where !(error is CancellationError) {
            throw NodeError(
                .listener,
                "cannot listen for HTTP on \(web.address): \(error); end what listens there, or "
                    + "change \"web.address\" in the configuration"
            )
        }
    }

    private func warn(ifTrapped address: String, _ server: TransportServer) {
        guard LoopbackCheck.isTrap(address, boundTo: server.ipAddress) else { return }
        self.logger.error(
            "other machines cannot connect: this host name is a loopback address; set \"listen\"",
            metadata: [
                "address": "\(address)", "listens_on": "\(server.ipAddress):\(server.port)",
                "listen": "0.0.0.0:\(server.port)",
            ]
        )
    }

    func bind(
        _ address: String,
        _ tls: any TLSContextSource,
        _ group: any EventLoopGroup,
        _ limits: TransportLimits,
        service: @escaping @Sendable (any EventLoop) -> any TransportService
    ) async throws -> TransportServer {
        guard let endpoint = SocketEndpoint(address) else {
            throw NodeError(.configuration, "\"\(address)\" is not an address")
        }
        do {
            return try await self.patiently {
                try await TransportServer.bind(
                    host: endpoint.host,
                    port: endpoint.port,
                    tls: tls,
                    group: group,
                    limits: limits,
                    hello: self.configuration.hello(limits),
                    service: service
                )
            } isTaken: {
                ($0 as? TransportError)?.code == .addressInUse
            }
        } catch let error as TransportError {
            let hint =
                "; if a proxy or a router has the address, set \"listen\" in the "
                + "configuration, with 0.0.0.0:\(endpoint.port) for this port"
            throw NodeError(.listener, "\(error)" + (error.code == .bindFailed ? hint : ""))
        }
    }

    /// Opens a port; tries again while its host name does not resolve.
    ///
    /// It also waits while another process still has the port, if this start may wait for that.
    private func patiently<Server>(
        _ open: () async throws -> Server,
        isTaken: (any Error) -> Bool
    ) async throws -> Server {
        var attempts = self.listensPatiently ? NodeLimits.listenAttemptsMax : 1
        var isReported = false
        while true {
            do {
                return try await open()
            } catch {
                let cause = (error as? TransportError)?.cause ?? error
                if cause is SocketAddressError || cause is SocketAddressError.UnknownHost {
                    self.logger.log(
                        level: isReported ? .debug : .warning,
                        "the name of this node does not resolve: waiting for it; \"listen\" avoids this",
                        metadata: ["error": "\(cause)"]
                    )
                    isReported = true
                    try await Task.sleep(for: FirstSteps.pause)
                    continue
                }
                attempts -= 1
                guard isTaken(error), attempts > 0 else { throw error }
                try await Task.sleep(for: .milliseconds(NodeLimits.listenRetryMilliseconds))
            }
        }
    }

    var clientLimits: TransportLimits {
        var limits = TransportLimits()
        limits.connectionsMax = NodeLimits.clientConnectionsMax
        return limits
    }

    /// Raft bounds what is in flight between nodes by itself, by messages and bytes.
    var peerLimits: TransportLimits {
        var limits = TransportLimits(wire: .peer)
        limits.connectionsMax = NodeLimits.peerConnectionsMax
        limits.connectTimeout = NodeLimits.peerConnectTimeout
        limits.keepAliveInterval = .seconds(2)
        limits.keepAliveTimeout = .seconds(2)
        return limits
    }
}

extension NodeConfiguration {
    func hello(_ limits: TransportLimits) -> Settings {
        Settings(
            limits: limits.wire,
            cluster: self.cluster,
            nodeID: self.node.rawValue,
            region: self.local.region,
            format: FormatLevel.newest
        )
    }
}
