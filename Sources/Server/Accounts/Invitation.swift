package import BanderaClientProtocol
internal import BanderaCrypto
package import BanderaWire
internal import FlagStore
package import Flags
package import Service

/// A one-time link with which a member makes a credential.
package struct Invitation: Sendable {
    package enum State: String, Sendable, CaseIterable {
        case open, expired, used, withdrawn
    }

    package static let milliseconds: Int64 = 7 * 86_400_000

    /// The hash of the link's code: the actor in base64url, a period, and 256 random bits.
    package let sha256: String
    let expiresAt: Timestamp
    /// Never `expired`, which depends on the time.
    var state = State.open
    var inviter: Inviter?

    package init(code: String, now: Timestamp) {
        self.sha256 = SHA256.hex(Array(code.utf8))
        self.expiresAt = now.advanced(by: Self.milliseconds)
    }

    package func state(at now: Timestamp) -> State {
        // One that was made while the cluster's clock was ahead must not last until that time.
        let isCurrent =
            now < self.expiresAt
            && self.expiresAt <= now.advanced(by: Self.milliseconds + SignIn.linkMilliseconds)
        return self.state == .open && !isCurrent ? .expired : self.state
    }
}

extension Invitation: Documented {
    package var document: Value {
        .document([
            "sha256": .string(self.sha256), "expires_at": .moment(self.expiresAt),
            "state": .string(self.state.rawValue), "inviter": self.inviter?.document ?? .null,
        ])
    }

    package init(document: Value) throws(FlagsError) {
        let reader = try DocumentReader(opening: document, "an invitation")
        self.sha256 = try reader.text("sha256")
        self.expiresAt = try reader.moment("expires_at")
        self.state = try reader.choice("state")
        self.inviter = try reader.itemIfAny("inviter")
    }
}

extension InviteRequest {
    func answer(in context: ServiceContext, origin: String) async throws(Status) -> InviteResponse {
        var account = try context.account(of: self.name, in: self.organization)
        let code = "\(Base64Address.encode(Array(account.actor.utf8))).\(Base64Address.random())"
        let invitation = Invitation(code: code, now: context.now)
        account.invitation = invitation
        account.invitation?.inviter = Inviter(context)
        let path = self.isDryRun ? "" : "/panel/sign-in/setup?code=\(code)"
        return try await context.commit(account, .invited, self.reason, isDryRun: self.isDryRun) {
            InviteResponse(
                revision: $0,
                origin: self.isDryRun ? "" : origin,
                path: path,
                expiresAt: invitation.expiresAt
            )
        }
    }
}

extension WithdrawInvitationRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) async throws(Status) -> WithdrawInvitationResponse {
        var account = try context.account(of: self.name, in: self.organization)
        guard account.invitation?.state == .open else {
            throw Status(code: .notFound, message: .noOpenInvitation(self.name))
        }
        account.invitation?.state = .withdrawn
        return try await context.commit(account, .withdrawn, self.reason, isDryRun: self.isDryRun) {
            WithdrawInvitationResponse(revision: $0)
        }
    }
}

extension AccountsRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> AccountsResponse {
        let store = context.store
        let now = context.now
        return try await context.compute(for: self.organization) {
            let accounts = store.accounts(of: store.members(of: self.organization)).map {
                $0.summary(at: now)
            }
            return AccountsResponse(revision: store.applied, accounts: accounts)
        }
    }
}

extension ServiceContext {
    /// The account of a member who has no role that the caller could not grant.
    fileprivate func account(of name: String, in organization: String) throws(Status) -> Account {
        guard let member = self.store.member(named: name, of: organization),
            let account = self.store.account(of: member.actor)
        else { throw Status(code: .notFound, message: .noMemberToInvite(name, organization)) }
        let roles = [member.role] + member.environmentRoles.map(\.role)
        let authority = self.caller.authority
        guard roles.allSatisfy({ authority.permits(granting: $0, organization: organization) })
        else {
            throw Status(
                code: .permissionDenied,
                message: .memberOutranksInviter(name),
                detail: ErrorDetail(reason: .permissionDenied)
            )
        }
        return account
    }

    fileprivate func commit<Answer: WireMessage & Sendable>(
        _ account: Account,
        _ event: Account.Event,
        _ reason: String,
        isDryRun: Bool,
        answer: (Revision) -> Answer
    ) async throws(Status) -> Answer {
        let write = WriteRequest(account.change(event, needs: .manageAccess), reason: reason)
        let checked = try self.check(write, isDryRun: isDryRun)
        guard !isDryRun else { return answer(checked.revision) }
        let revision = try await self.commit(write, answer: answer(.zero))
        return answer(revision)
    }
}
