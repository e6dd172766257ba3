internal import BanderaTLS
package import BanderaTransport
internal import BanderaWire
package import NIOCore
package import NIOPosix
internal import Synchronization

/// Opens connections to nodes, with the credentials as they are then.
package struct Dialer: Sendable {
    /// The application protocol of the client port.
    private static let applicationProtocol = "bandera/1"

    /// What a dial needs beside credentials.
    package struct Options: Sendable {
        package var cluster = ""
        package var region = ""
        package var timing = ClientTiming()
        var proxy: HTTPProxy?
        package var resolver: (any Resolver & Sendable)?
        var connector: Connector?
        var tokenSource: TokenSource?
        /// Only applications do: a relay must not see the token of a person.
        var acceptsRelays = false

        package init() {}
    }

    private let tls: RenewedCredentials
    private let token: String
    private let settings: Settings
    private let limits: TransportLimits
    private let options: Options
    private let lastToken = LastToken()

    /// The token that was shown last, for connections that are only a look.
    private final class LastToken: Sendable { let text = Mutex("") }

    /// Reads the certificates; refuses what cannot be used, naming it.
    ///
    /// `report` is told when files that change later cannot be used.
    package init(
        credentials: ClientConfiguration.Credentials,
        options: Options,
        report: @escaping @Sendable (BanderaError) -> Void
    ) throws(BanderaError) {
        let authority: String
        var certificate: TLSConfiguration.PEM?
        var key: TLSConfiguration.PEM?
        switch credentials {
        case .certificate(let authorityPath, let certificatePath, let keyPath):
            authority = authorityPath
            certificate = .file(certificatePath)
            key = .file(keyPath)
            self.token = ""
        case .token(let text, let authorityPath):
            authority = authorityPath
            self.token = text
        }
        let timeout = options.timing.connectTimeout.wholeMilliseconds
        let cluster = options.cluster
        let nodes: PeerPolicy = cluster.isEmpty ? .anyNodeOfAuthority : .anyNode(cluster: cluster)
        let configuration = TLSConfiguration(
            role: .client,
            alpn: Self.applicationProtocol,
            certificate: certificate,
            key: key,
            authority: .file(authority),
            peers: options.acceptsRelays ? .server(cluster: cluster) : nodes,
            handshakeTimeoutMilliseconds: timeout
        )
        do throws(TLSError) {
            self.tls = try RenewedCredentials(configuration, report: report)
        } catch {
            throw BanderaError(.invalidConfiguration, error.description)
        }
        self.settings = Settings(limits: .sdk, cluster: cluster, region: options.region)
        self.limits = Self.limits(options.timing)
        self.options = options
    }

    private static func limits(_ timing: ClientTiming) -> TransportLimits {
        var limits = TransportLimits(wire: .sdk)
        limits.connectTimeout = .milliseconds(max(1, timing.connectTimeout.wholeMilliseconds))
        limits.handshakeTimeout = limits.connectTimeout
        let interval = max(1, timing.keepAliveInterval.wholeMilliseconds)
        let timeout = max(1, timing.keepAliveTimeout.wholeMilliseconds)
        limits.keepAliveInterval = .milliseconds(interval)
        limits.keepAliveTimeout = .milliseconds(timeout)
        // A look may come one tick late.
        limits.tickInterval = .milliseconds(min(1_000, max(1, min(interval, timeout) / 4)))
        return limits
    }

    /// When the client's own certificate expires, in seconds since 1970; `nil` without one.
    var certificateExpiresAt: Int64? { self.tls.certificateExpiresAt }

    /// Whether the client shows a bearer token.
    var hasToken: Bool { self.options.tokenSource != nil || !self.token.isEmpty }

    /// The token that a new connection would show; `nil` if it never changes.
    func currentToken(on eventLoop: any EventLoop) -> EventLoopFuture<String>? {
        guard let source = self.options.tokenSource, !source.isFixed else { return nil }
        return source.token(on: eventLoop, within: self.limits.connectTimeout)
    }

    /// Dials `endpoint`; the future fails with `TransportError`, or with `BanderaError` when there is no token.
    ///
    /// A connection that is only a look shows the last token again: there are many, and a vault may count them.
    package func dial(
        _ endpoint: Endpoint,
        on eventLoop: any EventLoop,
        isLook: Bool = false,
        isStandby: Bool = false
    ) -> EventLoopFuture<TransportConnection> {
        let dial = { @Sendable (token: String) in
            self.dial(endpoint, showing: token, isStandby: isStandby, on: eventLoop)
        }
        guard let source = self.options.tokenSource else { return dial(self.token) }
        let last = isLook ? self.lastToken.text.withLock { $0 } : ""
        guard last.isEmpty else { return dial(last) }
        return source.token(on: eventLoop, within: self.limits.connectTimeout).flatMap { token in
            self.lastToken.text.withLock { $0 = token }
            return dial(token)
        }
    }

    private func dial(
        _ endpoint: Endpoint,
        showing token: String,
        isStandby: Bool,
        on eventLoop: any EventLoop
    ) -> EventLoopFuture<TransportConnection> {
        var settings = self.settings
        settings.sessionToken = Array(token.utf8)
        settings.acceptsGzip = true
        settings.standby = isStandby
        return TransportConnection.dial(
            host: endpoint.host,
            port: endpoint.port,
            tls: self.tls.context(),
            settings: settings,
            limits: self.limits,
            proxy: self.options.proxy.flatMap { $0.tunnel(to: endpoint) },
            resolver: self.options.resolver,
            connector: self.options.connector,
            on: eventLoop
        )
    }
}

extension ClientConfiguration {
    /// What opens connections; `nil` when no node is ever dialled.
    func dialer(
        report: @escaping @Sendable (BanderaError) -> Void
    ) throws(BanderaError) -> Dialer? {
        guard self.source == .cluster else { return nil }
        var options = Dialer.Options()
        options.cluster = self.cluster
        options.region = self.region
        options.timing = self.timing
        options.proxy = self.proxy
        options.resolver = self.resolver
        options.connector = self.connector
        options.tokenSource = self.tokenSource
        options.acceptsRelays = true
        return try Dialer(credentials: self.credentials, options: options, report: report)
    }
}

extension HTTPProxy {
    /// The proxy as the transport knows it; `nil` when `node` is reached without.
    fileprivate func tunnel(to node: Endpoint) -> ProxyTunnel? {
        guard !self.passesOver(node.host) else { return nil }
        return ProxyTunnel(
            host: self.endpoint.host,
            port: self.endpoint.port,
            credentials: self.credentials
        )
    }
}

extension BanderaError {
    /// Why a dial failed.
    package init(dialing error: any Error) {
        if let error = error as? BanderaError {
            self = error
            return
        }
        let code: Code =
            switch (error as? TransportError)?.code {
            case .handshake?, .incompatible?: .unauthorized
            default: .unavailable
            }
        self.init(code, "\(error)")
    }
}
