internal import BanderaClientProtocol
internal import BanderaTLS
internal import Flags
internal import Operations

/// Prints certificates.
enum CertificateRendering {
    /// The contents of a certificate.
    static func document(
        _ certificate: CertificateDescription,
        now: Timestamp = SystemClock.now
    ) -> Document {
        let answer = CertificateAnswer(certificate: certificate)
        let table = Table(
            [.words("FIELD"), .words("VALUE")],
            rows: [
                ["SUBJECT", certificate.subject],
                ["ISSUER", certificate.issuer],
                ["SERIAL", certificate.serial],
                ["NAMES", certificate.alternativeNames.joined(separator: ", ")],
                ["NOT BEFORE", answer.start.rfc3339],
                [
                    "NOT AFTER",
                    "\(answer.end.rfc3339) (\(RemainingTime.text(until: answer.end, now: now)))",
                ],
                ["CA", FlagRendering.yesNo(certificate.isAuthority)],
                ["SHA-256", certificate.fingerprint],
            ]
        )
        return Document(table: table, json: answer)
    }

    /// The revocations of a cluster, a row each.
    static func document(_ answer: RevocationsResponse) -> Document {
        let table = Table(
            [
                .words("CERTIFICATES"), .words("REVOKED"), .words("BY"), .words("EXPIRE"),
                .numbers("REVISION"),
            ],
            rows: answer.revocations.map { revocation in
                [
                    revocation.serial.isEmpty
                        ? "all of \(revocation.holder)" : "serial \(revocation.serial)",
                    revocation.revokedAt.rfc3339, revocation.revokedBy,
                    revocation.expiresAt.rfc3339, revocation.revision.description,
                ]
            }
        )
        return Document(table: table, json: answer)
    }
}
