package import BanderaWire
package import FlagStore
package import Flags

/// The queries that signing in needs before a caller is known.
///
/// Everything else requires a ``CallerView``, which only a valid session opens.
package struct AnonymousView: Sendable {
    /// The cluster's time.
    package let now: Timestamp
    let store: FlagStore
    let access: AccessPolicy
    private let clientLevels: ClientLevels?

    package init(
        of store: FlagStore,
        access: AccessPolicy,
        clientLevels: ClientLevels? = nil,
        now: Timestamp
    ) {
        self.clientLevels = clientLevels
        self.store = store
        self.access = access
        self.now = now
    }

    /// The revision of the state.
    package var applied: Revision { self.store.applied }

    /// The view of the person with a session cookie.
    package func view(session: String?) throws(Status) -> CallerView {
        let caller = try self.caller(with: Credentials(session: session))
        var view = CallerView(of: self.store, for: caller, access: self.access, now: self.now)
        view.clientLevels = self.clientLevels
        return view
    }

    package func caller(with credentials: Credentials) throws(Status) -> Caller {
        try self.access.caller(with: credentials, in: self.store, now: self.now)
    }

    /// The member whom an identity provider has authenticated; `nil` if there is no such member.
    package func caller(providerMember name: String, of organization: String) -> Caller? {
        self.store.member(name, of: organization).flatMap {
            Caller(providerMember: $0.actor, in: self.store)
        }
    }

    /// The organization with its own host, whose sign-in page shows its name and branding.
    package func organization(atHost host: String) -> Organization? {
        var organization = self.store.organization(atHost: host)
        organization?.quotas = Quotas()
        return organization
    }

    /// The session or link with a secret, even if it is no longer valid.
    package func signIn(secret: String) -> SignIn? { self.store.signIn(secret: secret) }

    /// The one-time link with a secret, if it is still valid.
    package func link(secret: String) -> SignIn? {
        guard let link = self.signIn(secret: secret), link.isLink,
            self.access.caller(of: link, in: self.store, now: self.now) != nil
        else { return nil }
        return link
    }
}

extension TeamMember {
    /// The member's name in the history.
    package var actor: String { "member/\(self.organization)/\(self.name)" }
}
