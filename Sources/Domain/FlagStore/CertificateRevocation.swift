package import Flags

/// Certificates that the cluster no longer accepts, although they are valid by themselves.
package struct CertificateRevocation: Documented, Hashable {
    package let certificates: CertificateSelection
    /// Of a holder's certificates, those that were issued before it are revoked.
    package let revokedAt: Timestamp
    /// Who revoked them, as in the history.
    package let revokedBy: String
    /// When the last of them expires: the revocation is then forgotten.
    package let expiresAt: Timestamp
    package let revision: Revision

    package init(
        certificates: CertificateSelection,
        revokedAt: Timestamp,
        revokedBy: String,
        expiresAt: Timestamp,
        revision: Revision
    ) {
        self.certificates = certificates
        self.revokedAt = revokedAt
        self.revokedBy = revokedBy
        self.expiresAt = expiresAt
        self.revision = revision
    }
}

extension CertificateRevocation {
    /// `serial` or `holder`, `revoked_at`, `revoked_by`, `expires_at` and `revision`.
    package var document: Value {
        var serial = ""
        var holder = ""
        switch self.certificates {
        case .serial(let name): serial = name
        case .holder(let name): holder = name
        }
        return .document([
            "serial": .text(serial),
            "holder": .text(holder),
            "revoked_at": .moment(self.revokedAt),
            "revoked_by": .text(self.revokedBy),
            "expires_at": .moment(self.expiresAt),
            "revision": .revision(self.revision),
        ])
    }

    /// Reads `document`.
    package init(document: Value) throws(FlagsError) {
        let names = ["serial", "holder", "revoked_at", "revoked_by", "expires_at", "revision"]
        let reader = try DocumentReader(document, "a revocation", names)
        let serial = try reader.text("serial", default: "")
        self.init(
            certificates: serial.isEmpty ? .holder(try reader.text("holder")) : .serial(serial),
            revokedAt: try reader.moment("revoked_at"),
            revokedBy: try reader.text("revoked_by", default: ""),
            expiresAt: try reader.moment("expires_at"),
            revision: Revision(try reader.whole("revision"))
        )
    }
}

/// The revocations of a cluster, by what they are about: finds out whether a certificate was revoked.
package struct RevocationTable: Sendable {
    private var revocations: [CertificateSelection: CertificateRevocation] = [:]

    package init(_ revocations: [CertificateRevocation]) {
        for revocation in revocations { self.revocations[revocation.certificates] = revocation }
    }

    package var isEmpty: Bool { self.revocations.isEmpty }

    /// The revocation of a certificate; `nil` when it was not revoked.
    ///
    /// - Parameters:
    ///   - serial: its serial number, as in ``CertificateSelection``.
    ///   - holder: who it was issued for, as in ``CertificateSelection``.
    ///   - issuedAtSeconds: when, since 1970. One that was issued in the second of the revocation is
    ///     taken for the new one that follows it.
    package func revocation(
        ofSerial serial: String,
        holder: String,
        issuedAtSeconds: Int64
    ) -> CertificateRevocation? {
        if let revocation = self.revocations[.serial(serial)] { return revocation }
        guard let revocation = self.revocations[.holder(holder)],
            issuedAtSeconds < revocation.revokedAt.milliseconds / 1_000
        else { return nil }
        return revocation
    }
}
