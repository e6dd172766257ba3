package import BanderaTLS
package import BanderaWire

extension Status {
    /// What the holder of a certificate is told when its connection ends for it.
    ///
    /// Waiting does not help against a revocation. In the other cases a client connects again, with the
    /// renewed certificate if there is one.
    package init(_ lapse: CertificateJudge.Lapse, of identity: PeerIdentity?) {
        let holder = identity.map { " of \($0.path)" } ?? ""
        switch lapse {
        case .revoked:
            self.init(
                code: .unauthenticated,
                message: "the certificate\(holder) was revoked; ask an administrator for a new one",
                detail: ErrorDetail(reason: .certificateRevoked)
            )
        case .expired:
            self.init(
                code: .unavailable,
                message: "the certificate\(holder) has expired; connect again with a new one",
                detail: ErrorDetail(reason: .certificateExpired)
            )
        case .untrusted:
            self.init(
                code: .unavailable,
                message: "the certificate\(holder) is from a CA that is no longer trusted; connect "
                    + "again with a new one",
                detail: ErrorDetail(reason: .certificateUntrusted)
            )
        }
    }
}
