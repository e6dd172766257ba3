package import BanderaClientProtocol
internal import BanderaTLS
package import BanderaWire
internal import FlagStore
internal import Flags

/// Revokes certificates, and tells which are revoked.
extension WriteRequest {
    /// Answers the revocation of certificates, once it is known how long they could be used.
    func answer(
        revoking certificates: CertificateSelection,
        _ terms: CertificateRevocationTerms,
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<WriteResponse> {
        if let own = context.certificate, own.isAmong(certificates), !terms.mayBeOwn {
            throw Status(
                code: .failedPrecondition,
                message:
                    "this would revoke the certificate that you are using; use another one, or "
                    + "confirm with --own",
                detail: ErrorDetail(reason: "OWN_CERTIFICATE")
            )
        }
        guard terms.expiresAt.milliseconds == 0 else {
            return try self.checkedAnswer(in: context)
        }
        var completed = terms
        completed.expiresAt = context.authorityExpiresAt
        var request = self
        request.command = .cluster(.revoke(certificates, completed))
        var context = context
        context.packed = request.encode()
        return try request.checkedAnswer(in: context)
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

extension RevocationsRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<RevocationsResponse> {
        .state(
            RevocationsResponse(
                revision: context.store.applied,
                revocations: context.store.cluster.revocations.map { RevokedCertificates($0) }
            )
        )
    }
}

extension RevokedCertificates {
    init(_ revocation: CertificateRevocation) {
        self.init(
            revokedAt: revocation.revokedAt,
            revokedBy: revocation.revokedBy,
            expiresAt: revocation.expiresAt,
            revision: revocation.revision
        )
        switch revocation.certificates {
        case .serial(let serial): self.serial = serial
        case .holder(let holder): self.holder = holder
        }
    }
}
