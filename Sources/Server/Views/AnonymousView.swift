package import Accounts
package import BanderaWire
package import FlagStore
package import Flags
package import Service

/// The queries that signing in needs before a caller is known.
///
/// Everything else requires a ``CallerView``, which only a valid session opens.
package struct AnonymousView: Sendable {
    /// The cluster's time.
    package let now: Timestamp
    let store: FlagStore
    private let node: NodeProfile

    package init(of store: FlagStore, on node: NodeProfile, now: Timestamp) {
        self.store = store
        self.node = node
        self.now = now
    }

    var access: AccessPolicy { self.node.access }

    /// The revision of the state.
    package var applied: Revision { self.store.applied }

    /// The view of the person with a session cookie.
    package func view(session: String?) throws(Status) -> CallerView {
        try self.view(with: Credentials(session: session))
    }

    /// The view of the caller with any credentials.
    package func view(with credentials: Credentials) throws(Status) -> CallerView {
        let caller = try self.caller(with: credentials)
        return CallerView(of: self.store, for: caller, on: self.node, now: self.now)
    }

    package func caller(with credentials: Credentials) throws(Status) -> Caller {
        try self.access.caller(with: credentials, in: self.store, now: self.now)
    }

    /// The member whom an identity provider has authenticated; `nil` if there is no such member.
    ///
    /// Only an address matches in any letter case: opaque IDs that differ in it are different people.
    package func caller(
        providerMember name: String,
        isAddress: Bool,
        of organization: String
    ) -> Caller? {
        let member =
            self.store.member(name, of: organization)
            ?? (isAddress ? self.store.member(named: name, of: organization) : nil)
        return member.flatMap {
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

    /// Whether a command line has a session, even one that is no longer valid.
    package func hasSession(_ key: TerminalKey) -> Bool {
        self.store.signIn(sha256: key.sessionHash) != nil
    }

    /// The one-time link with a secret, if it is still valid.
    package func link(secret: String) -> SignIn? {
        guard let link = self.signIn(secret: secret), link.isLink,
            self.access.caller(of: link, in: self.store, now: self.now) != nil
        else { return nil }
        return link
    }
}
