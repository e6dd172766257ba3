package import BanderaClientProtocol
package import FlagStore
internal import Flags

extension RevokedCertificates {
    package init(_ revocation: CertificateRevocation) {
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

extension CertificateRevocation {
    /// The revocation as a node has reported it.
    package init(_ told: RevokedCertificates) {
        self.init(
            certificates: told.serial.isEmpty ? .holder(told.holder) : .serial(told.serial),
            revokedAt: told.revokedAt,
            revokedBy: told.revokedBy,
            expiresAt: told.expiresAt,
            revision: told.revision
        )
    }
}
