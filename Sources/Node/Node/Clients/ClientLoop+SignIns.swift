internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Service

/// The panel's one-time links.
extension ClientLoop {
    /// Commits an invitation, or its withdrawal, in the caller's name.
    func changeAccount(
        _ write: WriteRequest,
        for call: any ServiceCall,
        _ caller: Caller,
        answer: @escaping @Sendable (Revision, String) -> any WireMessage & Sendable
    ) {
        let origin = self.surroundings.web?.origin(of: self.surroundings.local) ?? ""
        let pending = PendingCall.signIn(call) { self.reply(answer($0, origin), to: call) }
        let claim = KeyClaim(of: call, answer: answer(.zero, origin))
        self.submitOwn(write, pending, as: caller, claim: claim)
    }

    /// Stores a link for the caller, and answers with its secret.
    func createSignInLink(for call: any ServiceCall, _ caller: Caller) throws(Status) {
        var secret = SignInSecret()
        let link = try SignIn.link(secret, for: call, of: caller, now: self.now)
        let origin = self.surroundings.web?.origin(of: self.surroundings.local) ?? ""
        self.submit(SignInChange(begins: link), for: call) { revision in
            secret.revision = revision
            call.answer(
                SignInLinkResponse(
                    origin: origin,
                    path: "/panel/sign-in/link?code=\(secret.text)",
                    actor: link.actor,
                    expiresAt: link.expiresAt
                )
            )
        }
    }
}
