package import BanderaTLS
package import BanderaWire
package import NIOCore
package import NIOPosix

/// Opens a channel to a host and a port in place of a socket, on the caller's event loop.
package typealias Connector = @Sendable (_ host: String, _ port: Int) throws -> any Channel

/// How a connection comes about.
extension TransportConnection {
    /// Dials, secures and greets.
    ///
    /// The connection can be used once this returns.
    ///
    /// `peers` narrows whom the certificate may name (a dialled node's exact id).
    package static func connect(
        host: String,
        port: Int,
        tls: TLSContext,
        peers: PeerPolicy? = nil,
        settings: Settings,
        limits: TransportLimits = TransportLimits(),
        resolver: (any Resolver & Sendable)? = nil,
        on eventLoop: any EventLoop
    ) async throws(TransportError) -> TransportConnection {
        let dialled = Self.dial(
            host: host,
            port: port,
            tls: tls,
            peers: peers,
            settings: settings,
            limits: limits,
            resolver: resolver,
            on: eventLoop
        )
        do {
            return try await dialled.get()
        } catch {
            throw error as? TransportError
                ?? TransportError(.connectFailed, "cannot connect", cause: error)
        }
    }

    /// Dials like `connect`, for callers that live on an event loop.
    ///
    /// Fails with `TransportError` only. May be called from anywhere. With a `proxy`, that looks up the host and
    /// connects to it. `resolver` replaces the system's lookup of host names. `linkSwitch` can cut or
    /// delay the connection.
    package static func dial(
        host: String,
        port: Int,
        tls: TLSContext,
        peers: PeerPolicy? = nil,
        settings: Settings,
        limits: TransportLimits = TransportLimits(),
        proxy: ProxyTunnel? = nil,
        resolver: (any Resolver & Sendable)? = nil,
        linkSwitch: LinkSwitch? = nil,
        connector: Connector? = nil,
        on eventLoop: any EventLoop
    ) -> EventLoopFuture<TransportConnection> {
        eventLoop.flatSubmit {
            do throws(TransportError) {
                let profile = ConnectionProfile(
                    side: .client,
                    limits: try limits.validated(),
                    settings: settings
                )
                let connection = ClientConnection(
                    loop: TransportLoop.shared(on: eventLoop),
                    profile: profile
                )
                return connection.dial(
                    host: host,
                    port: port,
                    tls: tls,
                    peers: peers,
                    proxy: proxy,
                    resolver: resolver,
                    linkSwitch: linkSwitch,
                    connector: connector
                )
            } catch {
                return eventLoop.makeFailedFuture(error)
            }
        }
    }
}

extension ClientConnection {
    /// Opens the socket and waits for the server's settings.
    ///
    /// The handlers are not added by a channel initializer: a host name with several addresses gets
    /// a channel for each of them, and only the one that connected first is this connection.
    fileprivate func dial(
        host: String,
        port: Int,
        tls: TLSContext,
        peers: PeerPolicy?,
        proxy: ProxyTunnel?,
        resolver: (any Resolver & Sendable)?,
        linkSwitch: LinkSwitch?,
        connector: Connector?
    ) -> EventLoopFuture<TransportConnection> {
        let limits = self.profile.limits
        let eventLoop = self.loop.eventLoop
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        let connected =
            connector.map { connect in eventLoop.makeCompletedFuture { try connect(host, port) } }
            ?? ClientBootstrap(group: eventLoop)
            .resolver(resolver ?? HostResolver(lookup: .system, eventLoop: eventLoop))
            .connectTimeout(limits.connectTimeout)
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .channelOption(.maxMessagesPerRead, value: limits.readsPerWakeupMax)
            .channelOption(.writeBufferWaterMark, value: limits.waterMark)
            .channelOption(.recvAllocator, value: limits.receiveAllocator)
            .connect(host: proxy?.host ?? host, port: proxy?.port ?? port)
        connected
            .flatMapErrorThrowing { error in
                throw TransportError(
                    connecting: proxy?.host ?? host,
                    port: proxy?.port ?? port,
                    isProxy: proxy != nil,
                    failed: error
                )
            }
            .flatMap { channel in
                guard let proxy else { return eventLoop.makeSucceededFuture(channel) }
                let request = proxy.request(to: host, port: port)
                return channel.openTunnel(request, within: limits.connectTimeout)
            }
            .whenComplete { result in
                switch result {
                case .success(let channel):
                    bound.value.secure(channel, tls: tls, peers: peers, linkSwitch)
                case .failure(let error):
                    // Without a socket no handler ever says that the connection is over.
                    bound.value.closed(
                        error as? TransportError
                            ?? TransportError(.connectFailed, "cannot connect", cause: error)
                    )
                }
            }
        return self.opened.futureResult.map { settings in
            TransportConnection(bound.value, peerSettings: settings)
        }
    }

    private func secure(
        _ channel: any Channel,
        tls: TLSContext,
        peers: PeerPolicy?,
        _ linkSwitch: LinkSwitch?
    ) {
        let security = TLSHandler(context: tls, buffers: self.loop.tlsBuffers, peers: peers)
        let frames = self.makeHandler(tls: security)
        do {
            let pipeline = channel.pipeline.syncOperations
            try pipeline.addHandler(frames)
            // Starts the handshake at once; `frames` must be there to hear of a failure.
            guard let linkSwitch else {
                return try pipeline.addHandler(security, position: .first)
            }
            let gate = LinkGate(linkSwitch, before: security)
            try pipeline.addHandler(gate, position: .first)
            try pipeline.addHandler(security, position: .after(gate))
        } catch {
            channel.close(promise: nil)
            self.closed(TransportError(.connectionLost, "the connection broke", cause: error))
        }
    }
}
