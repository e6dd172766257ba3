package import BanderaWire
package import Flags

/// Who makes a call, and in whose name.
package struct Caller: Hashable, Sendable {
    /// How it is written into the history.
    package let actor: String
    /// What it may do, and where.
    package let authority: Authority
    /// The id of the organization's token that was shown; `nil` for all others.
    package let token: String?
    /// The key by which the contexts of its calls must be signed; empty when they need not be.
    package let contextKey: String
    /// When the token expires; `nil` when it does not, and without a token.
    package let expiresAt: Timestamp?

    package init(
        actor: String,
        authority: Authority,
        token: String? = nil,
        contextKey: String = "",
        expiresAt: Timestamp? = nil
    ) {
        self.actor = actor
        self.authority = authority
        self.token = token
        self.contextKey = contextKey
        self.expiresAt = expiresAt
    }

    /// A node of the cluster.
    package init(node: UInt64) {
        self.init(actor: ActorID.node(node).name, authority: .platform)
    }

    /// Whom a token of the replicated state stands for.
    ///
    /// - Parameter authority: what it is worth now.
    package init(_ token: AccessToken, _ authority: Authority) {
        // One person is one actor, whichever of their tokens they use: nobody approves their own.
        let name =
            token.member.isEmpty
            ? ActorID.token(organization: token.organization, id: token.id).name
            : ActorID.member(organization: token.organization, name: token.member).name
        self.init(
            actor: name,
            authority: authority,
            token: token.id,
            contextKey: token.contextKey,
            expiresAt: token.expiresAt
        )
    }
}

extension Caller {
    /// Whether it may know who owns and changes flags: applications may not, for their users read what they do.
    package var mayReadNames: Bool { self.authority.role.isHuman }

    /// Whether it is a person, whichever token they use.
    package var isMember: Bool { ActorID.isMember(self.actor) }

    /// The only organization that a request is about; `nil` when it is about all.
    ///
    /// A request that names none is about all that the caller may see.
    package func scope(_ named: String) -> String? {
        if !named.isEmpty { return named }
        return self.authority.organization.isEmpty ? nil : self.authority.organization
    }

    /// The only environment that a request is about; empty when it is about all.
    package func environment(_ named: String) -> String {
        named.isEmpty ? self.authority.environment : named
    }
}

extension Caller {
    /// Refuses a caller who cannot be a relay.
    package func checkRelaying() throws(Status) {
        guard self.authority.role != .serverSDK else { return }
        throw Status(
            code: .permissionDenied,
            message:
                "a relay needs a server_sdk token; \(self.actor) is a \(self.authority.role.rawValue)",
            detail: ErrorDetail(reason: .permissionDenied)
        )
    }
}

extension TeamMember {
    /// The member's name in the history.
    package var actor: String {
        ActorID.member(organization: self.organization, name: self.name).name
    }
}
