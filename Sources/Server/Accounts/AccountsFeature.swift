internal import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
package import Flags
package import Service

/// Invitations, passkeys, passwords and the panel's sessions.
package struct AccountsFeature: Feature {
    /// The origin of links to the panel.
    let origin: String
    package let guesses = GuessLimit()
    private let signInRate = SignInRateLimit()

    package init(origin: String) {
        self.origin = origin
    }

    package func addMethods(to methods: inout MethodTable) {
        methods.add(AccountsRequest.self)
        methods.add(WithdrawInvitationRequest.self)
        methods.add(InviteRequest.self) { try await $0.answer(in: $1, origin: self.origin) }
        methods.add(SignInLinkRequest.self, readsState: false) { try await self.signInLink(in: $1) }
    }

    /// Commits a change of the panel's sessions.
    package func commit(
        _ change: SignInChange,
        on host: any FeatureHost
    ) async throws(Status) -> Revision {
        let write = WriteRequest(command: .cluster(ClusterCommand(.signIn(change))))
        try write.checkFormat(try await host.state().cluster.format)
        try self.signInRate.admit(change, now: host.now)
        return try await host.commit(write).get()
    }

    /// Commits a change of an account; without a caller, in the node's name.
    package func commit(
        _ change: ResourceChange,
        as caller: Caller?,
        on host: any FeatureHost
    ) async throws(Status) {
        let write = WriteRequest(change)
        try write.checkFormat(try await host.state().cluster.format)
        try await host.commit(write, as: caller).get()
    }

    /// Derives the key of a password, which is slow on purpose.
    package func key(
        from password: Password,
        salt: String,
        on host: any FeatureHost
    ) async throws(Status) -> String {
        try self.guesses.beginCheck()
        defer { self.guesses.endCheck() }

        // No organization has this name, and all its jobs take turns on one thread.
        let key = try await host.compute(.plan(of: "@passwords")) { password.key(salt: salt) }
        guard let key else { throw Status(code: .unavailable) }
        return key
    }

    /// Stores a one-time link that signs the caller in to the panel.
    private func signInLink(in context: ServiceContext) async throws(Status) -> SignInLinkResponse {
        var secret = SignInSecret()
        let link = try SignIn.link(secret, for: context)
        secret.revision = try await self.commit(SignInChange(begins: link), on: context.host)
        return SignInLinkResponse(
            origin: self.origin,
            path: "/panel/sign-in/link?code=\(secret.text)",
            actor: link.actor,
            expiresAt: link.expiresAt
        )
    }
}
