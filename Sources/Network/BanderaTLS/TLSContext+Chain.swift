internal import BanderaCrypto
internal import CBanderaOpenSSL

extension TLSContext {
    /// Checks that a peer with the same trusted authorities accepts the configured certificate now.
    package static func verifyChain(_ configuration: TLSConfiguration) throws(TLSError) {
        // Building a chain changes the context, so connections must not share this one.
        let context = try Self.make(configuration)
        defer { withExtendedLifetime(context) {} }
        let flags = Int(SSL_BUILD_CHAIN_FLAG_UNTRUSTED)
        guard SSL_CTX_ctrl(context.handle, SSL_CTRL_BUILD_CERT_CHAIN, flags, nil) == 1 else {
            throw TLSError(
                .certificate,
                "cannot verify \(configuration.certificate.map(PEMReader.name) ?? "") with "
                    + "\(PEMReader.name(configuration.authority)); check that this CA issued the "
                    + "certificate, and that both are valid now",
                cause: OpenSSLFailure.take().text
            )
        }
        // A node dials its peers with the certificate that it serves with.
        let certificate = SSL_CTX_get0_certificate(context.handle)
        let usages = [
            ("serverAuth", X509_PURPOSE_SSL_SERVER), ("clientAuth", X509_PURPOSE_SSL_CLIENT),
        ]
        for (usage, purpose) in usages where X509_check_purpose(certificate, purpose, 0) != 1 {
            throw TLSError(
                .certificate,
                "the key usages of \(configuration.certificate.map(PEMReader.name) ?? "") do not allow "
                    + "\(usage); a node needs digitalSignature, serverAuth and clientAuth"
            )
        }
    }
}
