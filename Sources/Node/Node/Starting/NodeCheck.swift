internal import Backups
internal import BanderaTLS
package import Flags
package import Logging

/// Checks of a configuration that open no port and no data folder.
package enum NodeCheck {
    /// Checks the settings, certificates and keys, and logs warnings about them.
    package static func run(_ configuration: NodeConfiguration, logger: Logger) throws(NodeError) {
        let start = NodeStart(checking: try configuration.validated(), logger: logger)
        _ = try start.makeAccessPolicy()
        _ = try NodeError.wrapping {
            try configuration.backup?.open(now: { start.time.now }, isCancelled: { true })
        }
        try self.rejectExpiredCertificate(of: configuration, now: start.time.now)
        let certificates = try start.makeCertificates()
        do throws(TLSError) {
            try TLSContext.verifyChain(certificates.peerServer.current.configuration)
            try certificates.webServer?.current.certificate?.rejectIfExpired(
                "for HTTPS",
                now: start.time.now
            )
        } catch {
            throw NodeError(.identity, "\(error)")
        }
    }

    /// Fails if the node's certificate has expired: no other node or client would accept it.
    package static func rejectExpiredCertificate(
        of configuration: NodeConfiguration,
        now: Timestamp
    ) throws(NodeError) {
        let path = configuration.credentials.certificate
        // Loading the credentials reports an unreadable file in more detail.
        guard let certificate = try? CertificateDescription.load(path: path) else { return }
        do throws(TLSError) {
            try certificate.rejectIfExpired(path, now: now)
        } catch {
            throw NodeError(.identity, "\(error)")
        }
    }
}

extension NodeStart {
    /// A start that only reads certificates and opens ports.
    init(checking configuration: NodeConfiguration, logger: Logger) {
        let environment = NodeEnvironment()
        self.init(
            configuration: configuration,
            mayInitialize: false,
            environment: environment,
            time: NodeTime(environment.clock),
            logger: logger
        )
    }
}

extension CertificateDescription {
    /// Fails if the certificate has expired; the error calls it `name`.
    func rejectIfExpired(_ name: String, now: Timestamp) throws(TLSError) {
        let end = Timestamp(milliseconds: self.validity.notAfterSeconds * 1_000)
        guard end < now else { return }
        let how = self.identity == nil ? "" : " with 'bandera certificates renew'"
        throw TLSError(
            .certificate,
            "the certificate \(name) expired at \(end.rfc3339); "
                + "renew it\(how) and replace its files"
        )
    }
}
