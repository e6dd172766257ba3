internal import Accounts
internal import BanderaClientProtocol
package import BanderaReleases
package import FlagStore
package import Flags
internal import Service

/// The members who could approve a change, by the rule that decides on approvals.
package struct Approvers {
    /// The members whose approval would count, sorted.
    package private(set) var names: [String] = []
    /// The members who have the right, but only tokens that can be in the hands of the author or of an earlier reviewer.
    package private(set) var excluded: [String] = []
    /// The number of approvals that the change still needs.
    package let missing: Int
    /// Whether the author is an administrator, and so can add a member and act as that member.
    package let canAuthorAddMembers: Bool

    /// - Parameter places: the environments that the change affects; at least one.
    package init(
        of author: Principal,
        after approvals: [Release.Approval] = [],
        in places: [EnvironmentID],
        _ store: FlagStore,
        providers: [String: String],
        now: Timestamp
    ) {
        let organization = places.first?.organization ?? ""
        let mayRelease = { (authority: Authority) in
            places.allSatisfy { authority.permits(.release, in: $0) }
        }
        let given = approvals.count {
            store.isValid($0, in: places)
        }
        self.missing = max(0, store.approvalsNeeded(in: places) - given)
        self.canAuthorAddMembers =
            store.authority(ofMember: store.person(behind: author.actor))?
            .permits(.manageAccess, organization: organization) ?? true
        let earlier = [author] + approvals.map(\.principal)
        let tokens = Dictionary(
            grouping: store.tokens(of: organization).filter {
                store.authority(of: $0, now: now) != nil
            },
            by: \.member
        )
        let members = store.members(of: organization)
        let hasProvider = providers[organization] != nil
        var independent = Set(
            store.accounts(of: members).filter { $0.admits(at: now, hasProvider: hasProvider) }.map(
                \.actor
            )
        )
        if hasProvider {
            independent.formUnion(
                store.signIns(of: organization).filter(\.isByProvider).map(\.actor)
            )
        }
        for member in members {
            let actor = ActorID.member(organization: organization, name: member.name).name
            guard store.authority(ofMember: actor).map(mayRelease) == true,
                !earlier.contains(where: { store.person(behind: $0.actor) == actor })
            else {
                continue
            }
            // A member without tokens can only come through the identity provider.
            let isIndependent =
                independent.contains(actor) || (hasProvider && tokens[member.name] == nil)
            let usable = (tokens[member.name] ?? []).filter {
                store.authority(of: $0, now: now).map(mayRelease) == true
            }
            let ids = isIndependent ? [SignIn.passkeyToken] : usable.map(\.id)
            let counts = ids.contains { id in
                !earlier.contains { store.canBeOne(Principal(actor: actor, token: id), $0) }
            }
            if counts {
                self.names.append(member.name)
            } else if !ids.isEmpty {
                self.excluded.append(member.name)
            }
        }
    }

    /// The warning that too few members can approve; `nil` if there are enough.
    package var warning: Phrase? {
        guard self.names.count < self.missing else { return nil }
        let lack: Phrase =
            self.names.isEmpty ? .noApprover : .tooFewApprovers(self.missing, self.names.count)
        return self.excluded.isEmpty
            ? .inviteApprover(lack)
            : .approversShareTokens(lack, self.excluded.prefix(3).joined(separator: ", "))
    }
}

extension Account {
    /// Whether its member has a credential, can still make one, or has accepted by single sign-on.
    fileprivate func admits(at now: Timestamp, hasProvider: Bool) -> Bool {
        let state = self.invitation?.state(at: now)
        return !self.credentials.isEmpty || state == .open || (state == .used && hasProvider)
    }
}

/// The reason why a caller's approval would not count.
package enum ApprovalObstacle {
    case ownChange
    case approvedAlready
    /// One of the two created the token of the other, who is named.
    case sharedToken(with: String)
    case noRight(in: EnvironmentID)
}

extension Caller {
    /// The caller, as the rule of approvals sees them.
    package var principal: Principal {
        Principal(actor: self.actor, token: self.isMember ? self.token ?? "" : "")
    }
}

extension FlagStore {
    /// The warning that too few members could approve a caller's proposal.
    func approverWarnings(
        for caller: Caller,
        in places: [EnvironmentID],
        providers: [String: String],
        now: Timestamp
    ) -> [Phrase] {
        guard caller.mayReadNames, !places.isEmpty,
            places.allSatisfy({ caller.authority.permits(.readReleases, in: $0) })
        else { return [] }
        let approvers = Approvers(
            of: caller.principal,
            in: places,
            self,
            providers: providers,
            now: now
        )
        return approvers.warning.map { [$0] } ?? []
    }
}
