internal import BanderaReleases
package import Flags

/// Everything that a person holds, created or waits for in an organization.
///
/// A removal, an erasure and the warnings of both read this list. All parts are sorted.
package struct Holdings: Sendable {
    /// The person's memberships; several if an earlier release accepted the name in several letter cases.
    package var members: [TeamMember] = []
    /// Sessions of the panel, and unused sign-in links.
    package var signIns: [SignIn] = []
    /// The tokens that a removal revokes: the person's own, and those with which they could add themselves again.
    package var endingTokens: [AccessToken] = []
    /// The other valid tokens that the person created, also with another token; programs may depend on them.
    package var knownTokens: [AccessToken] = []
    /// The valid tokens created by the members as whom the person could act, with an administrator's token made for them.
    package var derivedTokens: [AccessToken] = []
    /// The e-mail channels that send to the person.
    package var channels: [Resource] = []
    /// The person's open proposals.
    package var proposals: [Revision] = []
    /// The person's scheduled change sets.
    package var schedules: [Revision] = []
    /// The proposals and scheduled change sets that wait with the person's approval.
    package var approvals: [Revision] = []
    /// The flags with an unfinished release that the person started or approved, as `environment/key`.
    package var releases: [String] = []
    /// The flags that the person owns, as `environment/key`, without archived ones.
    package var flags: [String] = []
}

extension FlagStore {
    /// The holdings of a member or a former member.
    ///
    /// - Parameter used: the ID of the caller's token. It ends only if it is the person's own, so that nobody is
    ///   locked out by removing its creator.
    package func holdings(
        of name: String,
        in organization: String,
        sparing used: String? = nil
    ) -> Holdings {
        guard let tenant = self.tenants[organization] else { return Holdings() }
        let own = ActorID.member(organization: organization, name: name).name
        let isOwn = { (actor: String) in self.isSameName(actor, own) }
        var held = Holdings()
        held.members = self.members(named: name, of: organization)
        held.signIns = self.signIns(of: organization).filter { isOwn($0.actor) }
        for token in self.tokens.all(of: organization) where token.revokedAt == nil {
            if !token.member.isEmpty, self.isSameName(token.member, name) {
                held.endingTokens.append(token)
            } else if token.isValid(at: self.time), isOwn(self.person(behind: token.createdBy)) {
                if self.rules.completesRemovals, token.managesAccess, token.id != used {
                    held.endingTokens.append(token)
                } else {
                    held.knownTokens.append(token)
                }
            }
        }
        let listed = Set((held.endingTokens + held.knownTokens).map(\.id))
        held.derivedTokens = self.tokens(derivedFrom: own, in: organization).filter {
            !listed.contains($0.id)
        }
        if self.rules.completesRemovals {
            held.channels = self.channels(sendingTo: name, of: organization)
        }
        let scheduled = self.changeSets.unfinished(of: organization).map(\.set).filter {
            $0.state == .scheduled
        }
        held.schedules = scheduled.filter { isOwn($0.author) }.map(\.id).sorted()
        let open = tenant.proposals.sorted.filter { $0.state == .open }
        held.proposals = open.filter { isOwn($0.proposedBy) }.map(\.id)
        // A token without a member approves as the person who created it.
        let include = { (actors: [String]) in
            actors.map(self.person(behind:)).contains(where: isOwn)
        }
        held.approvals = open.filter { include($0.approvals.map(\.actor)) }.map(\.id)
        held.approvals += scheduled.filter { include($0.approvals.map(\.actor)) }.map(\.id)
        held.approvals.sort()
        for release in tenant.releases.sorted.map(\.release) where release.isUnfinished {
            guard
                isOwn(release.startedBy)
                    || include((release.startApprovals + release.approvals).map(\.actor))
            else { continue }
            held.releases.append("\(release.environment.environment)/\(release.flag)")
        }
        for id in self.environments(of: organization).map(\.id) {
            guard let view = self.view(of: id) else { continue }
            held.flags += view.unsortedFlags.lazy.map(\.compiled.flag)
                .filter { !$0.isArchived && self.isSameName($0.labels.owner, name) }
                .map { "\(id.environment)/\($0.key)" }.sorted()
        }
        return held
    }

    /// The valid tokens that an actor can have created, in their own name or in that of other members.
    private func tokens(derivedFrom actor: String, in organization: String) -> [AccessToken] {
        var byCreator = Dictionary(grouping: self.tokens.all(of: organization)) {
            self.person(behind: $0.createdBy).lowercased()
        }
        var found: [AccessToken] = []
        var open = [actor]
        while let creator = open.popLast() {
            let made = byCreator.removeValue(forKey: creator.lowercased()) ?? []
            found += made.filter { $0.isValid(at: self.time) }
            open += made.filter { $0.managesAccess && !$0.member.isEmpty }.map {
                ActorID.member(organization: organization, name: $0.member).name
            }
        }
        return found.sorted { $0.id < $1.id }
    }
}

extension AccessToken {
    /// Whether its holder can add members and tokens.
    fileprivate var managesAccess: Bool {
        self.role == .organizationAdmin && self.environment.isEmpty
    }
}
