package import FlagStore
package import Flags
package import Service

extension AccessPolicy {
    /// The same policy, which also accepts the panel's sessions.
    package func acceptingSessions() -> AccessPolicy {
        var policy = self
        policy.sessions = { cookie, policy, store, now in
            guard let signIn = store.signIn(secret: cookie), !signIn.isLink else { return nil }
            return policy.caller(of: signIn, in: store, now: now)
        }
        policy.terminals = { signIn, policy, store, now in
            policy.caller(of: signIn, in: store, now: now)
        }
        return policy
    }

    /// The person behind a session or link, with their current permissions.
    ///
    /// - Returns: `nil` if it has expired, or if its credential, provider or member is no longer valid.
    package func caller(of signIn: SignIn, in store: FlagStore, now: Timestamp) -> Caller? {
        // One that was opened while the cluster's clock was ahead must not last until that time.
        guard now < signIn.expiresAt,
            signIn.authenticatedAt <= now.advanced(by: SignIn.linkMilliseconds)
        else { return nil }
        if signIn.isByAccount {
            guard let account = store.account(of: signIn.actor),
                let credential = account.credential(of: signIn)
            else { return nil }
            return self.caller(of: credential, of: account, in: store, now: now)
        }
        if signIn.isByProvider {
            guard self.providers[signIn.organization] == signIn.tokenHash else { return nil }
            return Caller(providerMember: signIn.actor, in: store)
        }
        if let certificate = signIn.certificate {
            let revocation = RevocationTable(store.cluster.revocations).revocation(
                ofSerial: certificate.serial,
                holder: signIn.actor,
                issuedAtSeconds: certificate.issuedAt.milliseconds / 1_000
            )
            guard revocation == nil, now < certificate.expiresAt else { return nil }
            return Caller(actor: signIn.actor, authority: .platform)
        }
        // A session never rests on another one, which could form a circle.
        var tokens = self
        tokens.terminals = nil
        let caller = try? tokens.caller(
            with: Credentials(tokenHash: signIn.tokenHash),
            in: store,
            now: now
        )
        return caller?.actor == signIn.actor ? caller : nil
    }

    /// The owner of a passkey or password; `nil` if the member is gone, or the operator's identity has ended.
    package func caller(
        of credential: AccountCredential,
        of account: Account,
        in store: FlagStore,
        now: Timestamp
    ) -> Caller? {
        guard account.organization.isEmpty else {
            return store.authority(ofMember: account.actor).map {
                Caller(actor: account.actor, authority: $0, token: credential.kind.token)
            }
        }
        let identity = SignIn(
            sha256: "",
            organization: "",
            actor: account.actor,
            tokenHash: credential.tokenHash,
            certificate: credential.certificate,
            authenticatedAt: now,
            expiresAt: now.advanced(by: 1)
        )
        return self.caller(of: identity, in: store, now: now)
    }
}

extension Caller {
    /// A member whom an identity provider has authenticated; `nil` if there is no such member.
    package init?(providerMember actor: String, in store: FlagStore) {
        guard let authority = store.authority(ofMember: actor) else { return nil }
        self.init(actor: actor, authority: authority, token: SignIn.providerToken)
    }
}

extension FlagStore {
    /// The sign-in for the text of a cookie or link, even if it is no longer valid.
    package func signIn(secret text: String) -> SignIn? {
        SignInSecret(text).flatMap { self.signIn(sha256: $0.sha256) }
    }
}
