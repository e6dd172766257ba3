internal import CBanderaOpenSSL

/// Whether a peer's certificate chain is trusted and its identity acceptable.
///
/// Runs inside the handshake, so that a refused peer gets an alert and no byte of data.
enum PeerVerification {
    /// Verifies the chain (authority, validity, purpose), then the leaf's identity.
    ///
    /// The argument is set for a public server, which ignores a certificate of another authority, such as a proxy's.
    static let callback: @convention(c) (OpaquePointer?, UnsafeMutableRawPointer?) -> CInt = {
        store,
        publicServer in
        guard X509_verify_cert(store) == 1 else {
            guard publicServer != nil, Self.unknownIssuer.contains(X509_STORE_CTX_get_error(store))
            else { return 0 }
            X509_STORE_CTX_set_error(store, X509_V_OK)
            return 1
        }
        let ssl = X509_STORE_CTX_get_ex_data(store, SSL_get_ex_data_X509_STORE_CTX_idx())
        guard let ssl, let leaf = X509_STORE_CTX_get0_cert(store),
            let io = LoopBIO.io(of: SSL_get_rbio(OpaquePointer(ssl)))
        else {
            X509_STORE_CTX_set_error(store, X509_V_ERR_UNSPECIFIED)
            return 0
        }
        do throws(TLSError) {
            io.pointee.certificate = try Self.certificate(
                leaf,
                anchor: copenssl_chain_anchor(store),
                accepting: io.pointee.peers,
                judge: io.pointee.judge
            )
            return 1
        } catch {
            io.pointee.refusal = error
            // Becomes the alert certificate_revoked or bad_certificate.
            let isRevoked = error.code == .revoked
            X509_STORE_CTX_set_error(
                store,
                isRevoked ? X509_V_ERR_CERT_REVOKED : X509_V_ERR_CERT_REJECTED
            )
            return 0
        }
    }

    private static let unknownIssuer = [
        X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY, X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT,
        X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN, X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE,
    ]

    /// A verified leaf, if its identity is well formed (X509-SVID, sections 2 to 5), `peers` accepts
    /// it, and it was not revoked.
    private static func certificate(
        _ leaf: OpaquePointer,
        anchor: OpaquePointer?,
        accepting peers: PeerPolicy,
        judge: CertificateJudge?
    ) throws(TLSError) -> PeerCertificate {
        let certificate = try PeerCertificate.read(leaf, anchor: anchor)
        let identity = certificate.identity
        guard peers.accepts(identity) else {
            throw TLSError(
                .identity,
                "the peer is \(identity), expected \(peers); check the address, and that both "
                    + "sides belong to the same cluster"
            )
        }
        guard judge?.judgement(on: certificate) != .revoked else {
            throw TLSError(
                .revoked,
                "the certificate \(certificate.serial) of \(identity.path) was revoked; issue a new "
                    + "one with 'bandera certificates issue'"
            )
        }
        return certificate
    }

    /// The identity in a leaf certificate: its only URI name.
    static func identity(of leaf: OpaquePointer) throws(TLSError) -> PeerIdentity {
        let usage = X509_get_key_usage(leaf)
        let isAuthority = X509_check_ca(leaf) != 0
        let signs = usage & UInt32(KU_KEY_CERT_SIGN | KU_CRL_SIGN) != 0
        guard !isAuthority, !signs, usage & UInt32(KU_DIGITAL_SIGNATURE) != 0 else {
            throw TLSError(
                .identity,
                "the certificate is a CA certificate or cannot sign a handshake; use a certificate "
                    + "from 'bandera certificates issue'"
            )
        }
        let names = AlternativeNames.read(leaf).filter { $0.kind == .uri }
        guard names.count == 1, let uri = names.first else {
            throw TLSError(
                .identity,
                "the certificate has \(names.count) URI names instead of exactly one; issue a new "
                    + "one with 'bandera certificates issue'"
            )
        }
        return try PeerIdentity(uri: uri.text)
    }
}

extension TLSContext {
    /// Demands and verifies the peer's certificate as the configuration says.
    func verifyPeers() {
        var mode = SSL_VERIFY_PEER
        if self.configuration.role == .server {
            switch self.configuration.clientVerification {
            case .required: mode = SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT
            case .optional: mode = SSL_VERIFY_PEER
            case .none: mode = SSL_VERIFY_NONE
            }
        }
        SSL_CTX_set_verify(self.handle, mode, nil)
        SSL_CTX_set_verify_depth(self.handle, CInt(TLSLimits.chainDepthMax))
        let publicServer = self.configuration.isPublic ? UnsafeMutableRawPointer(self.handle) : nil
        SSL_CTX_set_cert_verify_callback(self.handle, PeerVerification.callback, publicServer)
    }
}
