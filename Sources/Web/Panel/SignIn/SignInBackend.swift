package import Accounts
package import BanderaWire
package import Flags
package import OpenID
package import Service
package import Views

/// The services of a node that need no caller.
package protocol SignInBackend: Sendable {
    var settings: SignInSettings { get }

    /// The state that the node has applied.
    func state() async -> PanelState

    /// Waits until the node has applied everything that the cluster has committed.
    func catchUp() async throws(Status)

    /// Replicates a change of the sessions, and returns its revision.
    func commit(_ change: SignInChange) async throws(Status) -> Revision

    /// Replicates a change of an account in its owner's name, or else in the node's.
    func commit(_ change: ResourceChange, as caller: Caller?) async throws(Status)

    /// The failed password attempts on this node.
    var guesses: GuessLimit { get }

    /// The IP address of the visitor, also behind trusted proxies.
    func clientAddress() async -> String

    /// Derives the key of a password on another thread, one at a time.
    func key(from password: Password, salt: String) async throws(Status) -> String

    /// Counts a failed sign-in for the audit log.
    func countDenied(_ actor: String, in organization: String)

    /// Logs why single sign-on has failed; visitors do not learn the cause.
    func log(_ error: OpenIDError, of organization: String)
}

/// A node's state at one moment.
package struct PanelState: Sendable {
    let view: AnonymousView
    /// Whether the node is cut off from the cluster, or behind it.
    let isBehind: Bool

    package init(view: AnonymousView, isBehind: Bool) {
        self.view = view
        self.isBehind = isBehind
    }
}

/// The sign-in settings of the node's configuration.
package struct SignInSettings: Sendable {
    /// Where the node listens, as `host:port`.
    let address: String
    /// Where browsers reach it, such as `https://flags.example.com`.
    let origin: String
    /// By organization.
    let providers: [String: IdentityProvider]
    /// Reads the certificates by which clients know the nodes, in PEM.
    let authority: @Sendable () -> String

    package init(
        address: String,
        origin: String,
        providers: [String: ProviderSettings],
        authority: @escaping @Sendable () -> String
    ) {
        self.authority = authority
        self.address = address
        self.origin = origin
        self.providers = providers.mapValues(IdentityProvider.init)
    }
}
