internal import CBanderaOpenSSL

/// What is kept of a peer's verified certificate for as long as the connection is open.
package struct PeerCertificate: Hashable, Sendable {
    /// Who its holder is.
    package let identity: PeerIdentity
    package let serial: SerialNumber
    /// In seconds since 1970; see ``SerialNumber``.
    package let issuedAt: Int64
    /// In seconds since 1970.
    package let expiresAt: Int64
    /// The authority that vouched for it; see ``TrustedAuthorities``.
    let authority: UInt64

    /// Reads a leaf whose chain ends in the certificate `anchor`.
    static func read(
        _ certificate: OpaquePointer,
        anchor: OpaquePointer?
    ) throws(TLSError) -> PeerCertificate {
        let serial = try SerialNumber.read(certificate)
        let validity = try CertificateValidity.read(certificate)
        return PeerCertificate(
            identity: try PeerVerification.identity(of: certificate),
            serial: serial,
            issuedAt: serial.issueTime(within: validity),
            expiresAt: validity.notAfterSeconds,
            authority: anchor.map(TrustedAuthorities.mark) ?? 0
        )
    }
}

extension PeerIdentity.Name {
    /// As the history has it: `node/2`, `operator/ana`, `sdk/acme/production`.
    package var path: String {
        switch self {
        case .node(let id): "node/\(id)"
        case .relay(let name): "relay/\(name)"
        case .operator(let name): "operator/\(name)"
        case .sdk(let organization, let environment): "sdk/\(organization)/\(environment)"
        }
    }
}

extension PeerIdentity {
    /// The name without the cluster, as the history has it.
    package var path: String { self.name.path }
}
