internal import BanderaTLS
internal import FlagStore
package import Flags
internal import Service

/// The creator of an invitation.
///
/// They have seen the link, so it must end with their access: otherwise they could return as the invited member.
struct Inviter: Sendable {
    /// The revision of a member, which changes with their role; a name would outlast its erasure.
    private let member: Revision
    /// The hash of the token that was shown, if any.
    private let tokenHash: String
    /// The name of an operator, and the serial number of the certificate that was shown, if any.
    private let holder: String
    private let serial: String
    private let invitedAt: Revision

    init(_ context: ServiceContext) {
        let store = context.store
        let caller = context.caller
        let organization = caller.authority.organization
        let name = caller.isMember ? ActorID(caller.actor).shortName : ""
        self.member = store.member(name, of: organization)?.revision ?? .zero
        self.tokenHash = caller.token.flatMap { store.token($0, of: organization) }?.sha256 ?? ""
        self.holder = if case .operator = ActorID(caller.actor) { caller.actor } else { "" }
        self.serial = context.certificate?.serial.description ?? ""
        self.invitedAt = store.applied
    }

    /// Whether they are still an administrator, and their token or certificate was not revoked; it may expire.
    func hasAccess(in store: FlagStore, administrators: Set<Revision>) -> Bool {
        guard self.member == .zero || administrators.contains(self.member) else { return false }
        if !self.tokenHash.isEmpty {
            return store.token(sha256: self.tokenHash).map { $0.revokedAt == nil } ?? false
        }
        return !store.cluster.revocations.contains {
            $0.certificates == .serial(self.serial)
                || ($0.certificates == .holder(self.holder) && $0.revision > self.invitedAt)
        }
    }
}

extension Inviter: Documented {
    var document: Value {
        .document([
            "member": .revision(self.member), "token_hash": .string(self.tokenHash),
            "holder": .string(self.holder), "serial": .string(self.serial),
            "invited_at": .revision(self.invitedAt),
        ])
    }

    init(document: Value) throws(FlagsError) {
        let reader = try DocumentReader(opening: document, "an inviter")
        self.member = try reader.revision("member")
        self.tokenHash = try reader.text("token_hash")
        self.holder = try reader.text("holder")
        self.serial = try reader.text("serial")
        self.invitedAt = try reader.revision("invited_at")
    }
}

extension FlagStore {
    /// The accounts of some members of one organization; an invitation whose creator lost access is withdrawn.
    package func accounts(of members: [TeamMember]) -> [Account] {
        guard let organization = members.first?.organization else { return [] }
        let administrators = Set(
            self.members(of: organization).filter { $0.role == .organizationAdmin }.map(\.revision)
        )
        return members.compactMap { member -> Account? in
            guard var account = self.account(of: member.actor) else { return nil }
            if let invitation = account.invitation, invitation.state == .open,
                invitation.inviter?.hasAccess(in: self, administrators: administrators) == false
            {
                account.invitation?.state = .withdrawn
            }
            return account
        }
    }
}
