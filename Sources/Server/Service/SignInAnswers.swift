package import BanderaClientProtocol
internal import BanderaCrypto
internal import BanderaTLS
package import BanderaWire
package import Flags

/// A one-time link that signs the caller in to the panel.
extension SignInLinkRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<SignInLinkResponse> {
        .node(.createSignInLink)
    }
}

extension SignIn {
    /// A one-time link that is bound to the token or certificate of a call.
    package static func link(
        _ secret: SignInSecret,
        for call: any ServiceCall,
        of caller: Caller,
        now: Timestamp
    ) throws(Status) -> SignIn {
        var link = SignIn(secret, of: caller, tokenHash: "", now: now)
        link.isLink = true
        link.expiresAt = now.advanced(by: Self.linkMilliseconds)
        if let certificate = call.certificate, case .operator = certificate.identity.name {
            link.certificate = SignInCertificate(
                serial: certificate.serial.description,
                issuedAt: Timestamp(milliseconds: certificate.issuedAt * 1_000),
                expiresAt: Timestamp(milliseconds: certificate.expiresAt * 1_000)
            )
        } else if call.certificate == nil, !call.credentials.token.isEmpty {
            link.tokenHash = SHA256.hex(call.credentials.token)
        } else {
            throw Status(
                code: .permissionDenied,
                message: .signInLinkNeedsPerson,
                detail: ErrorDetail(reason: "permission_denied")
            )
        }
        return link
    }
}
