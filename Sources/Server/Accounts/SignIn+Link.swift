internal import BanderaCrypto
internal import BanderaTLS
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Service

extension SignIn {
    /// A one-time link that is bound to the token or certificate of a call.
    static func link(_ secret: SignInSecret, for call: ServiceContext) throws(Status) -> SignIn {
        var link = SignIn(secret, of: call.caller, tokenHash: "", now: call.now)
        link.isLink = true
        link.expiresAt = call.now.advanced(by: Self.linkMilliseconds)
        if let certificate = call.certificate, case .operator = certificate.identity.name {
            link.certificate = SignInCertificate(
                serial: certificate.serial.description,
                issuedAt: Timestamp(milliseconds: certificate.issuedAt * 1_000),
                expiresAt: Timestamp(milliseconds: certificate.expiresAt * 1_000)
            )
        } else if call.certificate == nil, !call.credentials.token.isEmpty {
            link.tokenHash = SHA256.hex(call.credentials.token)
            if let terminal = call.store.signIn(sha256: Self.terminalPrefix + link.tokenHash) {
                // The person has presented no credential since.
                (link.tokenHash, link.certificate) = (terminal.tokenHash, terminal.certificate)
                link.authenticatedAt = terminal.authenticatedAt
            }
        } else {
            throw Status(
                code: .permissionDenied,
                message: .signInLinkNeedsPerson,
                detail: ErrorDetail(reason: .permissionDenied)
            )
        }
        return link
    }
}
