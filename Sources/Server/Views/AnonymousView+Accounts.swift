package import Accounts
internal import BanderaCrypto
internal import FlagStore
internal import Flags
package import Service

/// Finds the account that a visitor claims; the visitor has proved nothing yet.
extension AnonymousView {
    package func account(of actor: String) -> Account? { self.store.account(of: actor) }

    /// The account with a password; an empty organization stands for the operators.
    package func account(named name: String, of organization: String) -> Account? {
        // Swift takes the kelvin sign for a K; the history would not.
        guard name.utf8.allSatisfy({ $0 < 0x80 }) else { return nil }
        let lowercased = name.lowercased()
        let actors =
            organization.isEmpty
            ? [ActorID.operator(name).name, ActorID.token(organization: "", id: name).name]
            : ([name]
                + self.store.members(of: organization).map(\.name).filter {
                    $0.lowercased() == lowercased
                })
                .map { ActorID.member(organization: organization, name: $0).name }
        return actors.compactMap(self.account(of:)).first { $0.password != nil }
    }

    /// The account whose last invitation has this code, even if that is no longer open.
    package func account(invitedWith code: String) -> Account? {
        guard let actor = Base64Address.decode(String(code.prefix { $0 != "." })),
            let account = self.account(of: String(decoding: actor, as: UTF8.self)),
            account.invitation?.sha256 == SHA256.hex(Array(code.utf8)),
            let member = self.store.member(account.name, of: account.organization)
        else { return nil }
        return self.store.accounts(of: [member]).first
    }

    /// The account with the user handle of a passkey.
    package func account(withHandle handle: String) -> Account? {
        let kind = RelyingParty.handleKind
        let lengths = RelyingParty.handleLengths
        let start = String(handle.dropFirst(lengths.own))
        let candidates =
            start.count < lengths.organization
            ? [start] : self.store.organizations(withResources: kind).filter { $0.hasPrefix(start) }
        for organization in candidates {
            let entry = self.store.resource(kind, handle, of: organization)
            if case .string(let actor)? = entry?.unrecorded { return self.account(of: actor) }
        }
        return nil
    }

    /// The owner of a credential that the visitor has proved to hold; `nil` if it is no longer valid.
    package func caller(of credential: AccountCredential, of account: Account) -> Caller? {
        self.access.caller(of: credential, of: account, in: self.store, now: self.now)
    }

    /// The hashes of the sessions and links of an account.
    package func signIns(of account: Account) -> [String] {
        self.store.signIns(of: account.organization).filter { $0.actor == account.actor }
            .map(\.sha256)
    }

    /// The name of an account's organization.
    package func organizationName(of account: Account) -> String {
        let name = self.store.organization(account.organization)?.name ?? ""
        return name.isEmpty ? account.organization : name
    }

    /// `nil` until `RelyingParty.keyCreation` is applied.
    package func relyingParty(origin: String, host: String) -> RelyingParty? {
        RelyingParty(in: self.store, origin: origin, host: host, now: self.now)
    }
}
