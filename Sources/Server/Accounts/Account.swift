package import BanderaClientProtocol
internal import FlagStore
package import Flags

/// The passkeys, the password and the last invitation of a member or an operator.
///
/// It is one resource, so that an invitation, a challenge or a code is used by compare-and-set.
package struct Account: Sendable {
    /// The changes that the audit log names.
    package enum Event: String, Sendable {
        case invited, withdrawn, accepted, reset
        case passkeyAdded = "passkey_added"
        case passkeyRemoved = "passkey_removed"
        case passwordSet = "password_set"
        case passwordRemoved = "password_removed"
    }

    package static let kind = "account"
    package static let passkeysMax = 10

    /// The person, as the history names them.
    package let actor: String
    /// Empty for an operator.
    package let organization: String
    package internal(set) var credentials: [AccountCredential] = []
    package internal(set) var invitation: Invitation?
    /// When the last challenge that was answered had been issued; only later ones are accepted.
    var challengedAt = Timestamp(milliseconds: 0)
    private var stored: Resource

    /// An empty account; `nil` for actors that are no person, such as an organization's own tokens.
    init?(actor: String) {
        switch ActorID(actor) {
        case .member(let organization, let name) where !organization.isEmpty:
            self.organization = organization
            self.stored = Resource(kind: Self.kind, name: name, member: name)
        case .operator, .token("", _):
            self.organization = ""
            self.stored = Resource(kind: Self.kind, name: actor)
        default: return nil
        }
        self.actor = actor
    }

    /// The name with which the person signs in.
    package var name: String { ActorID(self.actor).shortName }
    package var passkeys: [AccountCredential] { self.credentials.filter { $0.kind == .passkey } }
    package var password: AccountCredential? { self.credentials.first { $0.kind == .password } }

    /// The credential that opened a session; `nil` if it was removed or replaced.
    package func credential(of session: SignIn) -> AccountCredential? {
        self.credentials.first { $0.sessionHash == session.tokenHash }
    }

    /// Adds a credential, or replaces its earlier state; an account has one password.
    package mutating func keep(_ new: AccountCredential) {
        self.credentials.removeAll {
            $0.id == new.id || ($0.kind == .password && new.kind == .password)
        }
        self.credentials.append(new)
        self.credentials.sort { $0.createdAt < $1.createdAt }
    }

    package mutating func remove(_ credential: AccountCredential) {
        self.credentials.removeAll { $0.id == credential.id }
    }

    /// Uses up the invitation, and removes all credentials.
    package mutating func accept() -> Event {
        defer { self.credentials = [] }
        self.invitation?.state = .used
        return self.credentials.isEmpty ? .accepted : .reset
    }

    /// The change that stores the account, unless somebody else has changed it since it was read.
    ///
    /// - Parameter event: `nil` for counters, which the audit log omits.
    package func change(
        _ event: Event?,
        needs right: AccessAction = .introduceOneself
    ) -> ResourceChange {
        var resource = self.stored
        if let event {
            resource.content = .document([
                "event": .string(event.rawValue), "passkeys": .whole(self.passkeys.count),
                "password": .bool(self.password != nil),
            ])
        }
        resource.unrecorded = .document([
            "credentials": .array(self.credentials.map(\.document)),
            "invitation": self.invitation?.document ?? .null,
            "challenged_at": .moment(self.challengedAt),
        ])
        return ResourceChange(
            organization: self.organization,
            edits: [ResourceEdit(resource: resource)],
            permission: right.rawValue,
            isRecorded: event != nil
        )
    }

    package func summary(at now: Timestamp) -> AccountSummary {
        AccountSummary(
            name: self.name,
            passkeys: UInt32(self.passkeys.count),
            hasPassword: self.password != nil,
            invitation: self.invitation?.state(at: now).rawValue ?? "",
            expiresAt: self.invitation?.state == .open ? self.invitation?.expiresAt : nil
        )
    }

    fileprivate mutating func load(from store: FlagStore) throws(FlagsError) {
        guard let resource = store.resource(Self.kind, self.stored.name, of: self.organization)
        else { return }
        let reader = try DocumentReader(opening: resource.unrecorded, "an account")
        self.stored = resource
        self.credentials = try reader.items("credentials")
        self.invitation = try reader.itemIfAny("invitation")
        self.challengedAt = try reader.moment("challenged_at")
    }
}

extension FlagStore {
    /// A person's account, which is empty until they are invited; `nil` if there is no such person.
    package func account(of actor: String) -> Account? {
        guard var account = Account(actor: actor),
            account.organization.isEmpty || self.authority(ofMember: actor) != nil,
            (try? account.load(from: self)) != nil
        else { return nil }
        return account
    }
}

extension SignIn {
    /// Whether a passkey or a password opened the session.
    package var isByAccount: Bool { self.tokenHash.hasPrefix("@") }

    /// Whether the session may change its person's passkeys and password.
    ///
    /// A member's token may not: its creator knows it, and it may have fewer rights than the member. Nor may single
    /// sign-on, which the organization must be able to end at its provider.
    package var managesAccount: Bool {
        Account(actor: self.actor) != nil && (self.isByAccount || self.organization.isEmpty)
    }
}
