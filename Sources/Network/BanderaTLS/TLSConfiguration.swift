/// What a `TLSContext` is made from.
package struct TLSConfiguration: Sendable {
    /// Which side of the handshake the context plays.
    package enum Role: Sendable {
        case server
        case client
    }

    /// Where a PEM text comes from.
    package enum PEM: Sendable {
        /// Read from this path when the context is made.
        case file(String)
        /// The text itself.
        case text(String)
    }

    /// What a server asks of its clients' certificates.
    package enum ClientVerification: Sendable {
        /// No certificate, no connection.
        case required
        /// A certificate is verified when there is one; else the identity is nil (token clients).
        case optional
        /// Certificates are not asked for.
        case none
    }

    package var role: Role
    /// The one application protocol that is offered and accepted, such as `bandera/1`.
    package var alpn: String
    /// The own certificate, followed by its intermediates; MUST be set for a server.
    package var certificate: PEM?
    /// The private key of `certificate`.
    package var key: PEM?
    /// The authorities that a peer's chain must end in; the system's are never trusted.
    package var authority: PEM
    /// Ignored by clients, which always verify the server.
    package var clientVerification: ClientVerification
    /// Whom to accept among those that the authority vouches for.
    package var peers: PeerPolicy
    /// Whom the own certificate must name; `nil` when that does not matter.
    package var own: PeerPolicy?
    /// Knows which certificates no longer suffice; `nil` accepts every valid one for as long as it connects.
    package var judge: CertificateJudge?
    package var handshakeTimeoutMilliseconds: Int64
    /// What a server for the public speaks, best first; empty for the cluster's own ports, which speak
    /// `alpn` alone.
    package private(set) var publicProtocols: [String] = []
    private(set) var acceptsMembers = false

    /// A server for browsers and others that have nothing of the cluster.
    ///
    /// Its certificate may be from any authority and names no node. Clients are not asked for one.
    package static func publicServer(
        certificate: PEM,
        key: PEM,
        protocols: [String]
    ) -> TLSConfiguration {
        var configuration = TLSConfiguration(
            role: .server,
            alpn: protocols[0],
            certificate: certificate,
            key: key,
            authority: certificate,
            clientVerification: .none,
            peers: .anyNodeOfAuthority,
            handshakeTimeoutMilliseconds: TLSLimits.publicHandshakeTimeoutMilliseconds
        )
        configuration.publicProtocols = protocols
        return configuration
    }

    /// Makes a public server accept the certificates of a cluster from clients that speak only HTTP/2.
    ///
    /// Those of gRPC do. Browsers also offer HTTP/1.1, so they are not asked and show no prompt.
    package func acceptingMembers(
        of cluster: String,
        authority: PEM,
        judge: CertificateJudge
    ) -> TLSConfiguration {
        var configuration = self
        configuration.authority = authority
        configuration.peers = .member(cluster: cluster)
        configuration.judge = judge
        configuration.acceptsMembers = true
        return configuration
    }

    var isPublic: Bool { !self.publicProtocols.isEmpty }

    package init(
        role: Role,
        alpn: String,
        certificate: PEM?,
        key: PEM?,
        authority: PEM,
        clientVerification: ClientVerification = .required,
        peers: PeerPolicy,
        handshakeTimeoutMilliseconds: Int64 = TLSLimits.handshakeTimeoutMilliseconds
    ) {
        self.role = role
        self.alpn = alpn
        self.certificate = certificate
        self.key = key
        self.authority = authority
        self.clientVerification = clientVerification
        self.peers = peers
        self.handshakeTimeoutMilliseconds = handshakeTimeoutMilliseconds
    }
}
