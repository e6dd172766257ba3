package import FlagStore
package import Flags

extension AccessPolicy {
    /// The person behind a session or link, with their current permissions.
    ///
    /// - Returns: `nil` if it has expired, or if its credential, provider or member is no longer valid.
    package func caller(of signIn: SignIn, in store: FlagStore, now: Timestamp) -> Caller? {
        // One that was opened while the cluster's clock was ahead must not last until that time.
        guard now < signIn.expiresAt,
            signIn.authenticatedAt <= now.advanced(by: SignIn.linkMilliseconds)
        else { return nil }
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
        let caller = try? self.caller(
            with: Credentials(tokenHash: signIn.tokenHash),
            in: store,
            now: now
        )
        return caller?.actor == signIn.actor ? caller : nil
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
