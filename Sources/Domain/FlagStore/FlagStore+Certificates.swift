internal import Flags

extension FlagStore {
    /// No longer accepts one certificate, or those of a holder that were issued until now.
    ///
    /// Goes by the time of the command and not by the latest one that there was: after a wrong clock
    /// moved that ahead, the certificates that follow would be revoked too.
    mutating func revoke(
        _ certificates: CertificateSelection,
        _ terms: CertificateRevocationTerms,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        try Refusal.checking { () throws(FlagsError) in try certificates.validate() }
        guard terms.expiresAt > stamp.time else {
            throw Refusal(
                code: .invalid,
                message: "\(certificates.name) has nothing to revoke: the certificates expired at "
                    + terms.expiresAt.rfc3339
            )
        }
        let before = self.cluster.revocations.first { $0.certificates == certificates }
        if case .serial = certificates, before != nil { return [] }
        let after = CertificateRevocation(
            certificates: certificates,
            revokedAt: stamp.time,
            revokedBy: stamp.actor,
            expiresAt: max(terms.expiresAt, before?.expiresAt ?? terms.expiresAt),
            revision: stamp.revision
        )
        var kept = self.cluster.revocations.filter { revocation in
            revocation.certificates != certificates
                && revocation.expiresAt.milliseconds
                    > stamp.time.milliseconds - Self.revocationReserveMilliseconds
        }
        guard kept.count < self.limits.revocationsMax else {
            throw Refusal(
                code: .limitExceeded,
                message: "\(kept.count) revocations are in force, and there may not be more than "
                    + "\(self.limits.revocationsMax): replace the certificate authority instead"
            )
        }
        kept.append(after)
        self.cluster.revocations = kept
        let row = self.history(
            .certificate,
            certificates.name,
            of: "",
            .revoke,
            before: before?.document ?? .null,
            after: after.document,
            stamp
        )
        return [.cluster(self.cluster), row]
    }

    /// For how long a revocation is kept after its certificates have expired: the clock of a node that
    /// checks them may be behind.
    private static let revocationReserveMilliseconds: Int64 = 86_400_000
}
