internal import BanderaClientProtocol
internal import BanderaTLS
internal import BanderaWire
internal import Flags

extension WriteRequest {
    /// Gives a revocation of certificates the time until which they could be used; other writes stay as they are.
    ///
    /// - Parameter own: the caller's certificate, which is revoked only after a confirmation.
    func completingRevocation(
        by own: PeerCertificate?,
        authorityExpiresAt: Timestamp
    ) throws(Status) -> WriteRequest {
        guard case .cluster(let command) = self.command,
            case .revokeCertificates(let certificates, var terms) = command.kind
        else { return self }
        if let own, own.isAmong(certificates), !terms.mayBeOwn {
            throw Status(
                code: .failedPrecondition,
                message:
                    "this would revoke the certificate that you are using; use another one, or "
                    + "confirm with --own",
                detail: ErrorDetail(reason: .ownCertificate)
            )
        }
        guard terms.expiresAt.milliseconds == 0 else { return self }
        terms.expiresAt = authorityExpiresAt
        var write = self
        write.command = .cluster(.revoke(certificates, terms))
        return write
    }
}

extension PeerCertificate {
    fileprivate func isAmong(_ certificates: CertificateSelection) -> Bool {
        switch certificates {
        case .serial(let serial): self.serial.description == serial
        case .holder(let holder): self.identity.path == holder
        }
    }
}
