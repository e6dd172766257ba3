internal import BanderaClientProtocol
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
