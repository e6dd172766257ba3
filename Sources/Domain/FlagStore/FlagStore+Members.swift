package import Flags

extension FlagStore {
    mutating func put(_ member: TeamMember, _ stamp: CommandStamp) throws(Refusal) -> [Effect] {
        try Refusal.checking { () throws(FlagsError) in try member.validate() }
        let organization = member.organization
        guard let count = self.tenants[organization]?.members.count else {
            throw .noOrganization(organization)
        }
        let before = self.tenants[organization]?.members[member.name]
        try Self.checkBase(stamp, .member(member.name), changedAt: before?.revision)
        var after = member
        after.environmentRoles = member.exceptions(since: before)
        after.revision = before?.revision ?? .zero
        guard !self.equality.holds(after, before) else { return [] }
        guard before != nil || count < FlagsLimits.membersPerOrganizationMax else {
            throw .tooMany(.membersOf(organization), FlagsLimits.membersPerOrganizationMax)
        }
        if before == nil { try self.checkHasNoTwin(member) }
        after.revision = stamp.revision
        self.tenants[organization]?.members[member.name] = after
        let row = self.history(
            .member,
            member.name,
            of: organization,
            from: before,
            to: after,
            stamp
        )
        return [.member(after), row]
    }

    /// Signing in ignores letter case, so a twin would keep its access when the person is removed.
    private func checkHasNoTwin(_ member: TeamMember) throws(Refusal) {
        guard self.rules.refusesMemberTwins else { return }
        let name = member.name.utf8
        // Names are ASCII, and only their letters can differ in this bit alone.
        let twins = self.tenants[member.organization]?.members.keys.filter { other in
            other.utf8.count == name.count
                && other.utf8.elementsEqual(name) { $0 | 0x20 == $1 | 0x20 }
        }
        if let twin = twins?.min() {
            throw Refusal(code: .alreadyExists, message: .memberTwin(member.name, twin))
        }
    }

    /// Revokes the member's tokens, so that none comes back with another member of that name.
    ///
    /// One row of history stands for all of it.
    mutating func removeMember(
        _ name: String,
        of organization: String,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard let before = self.tenants[organization]?.members[name] else {
            throw .missing(.member(name), in: organization)
        }
        try Self.checkBase(stamp, .member(name), changedAt: before.revision)
        self.tenants[organization]?.members[name] = nil
        let row = self.history(
            .member,
            name,
            of: organization,
            from: before,
            to: nil,
            stamp
        )
        let ended = self.endSignIns(of: organization) {
            $0.actor == ActorID.member(organization: organization, name: name).name
        }
        let removed = self.removeResources(of: organization) { $0.member == name }
        return [.memberRemoved(organization, name)] + ended + removed
            + self.revokeTokens(of: name, in: organization, stamp) + [row]
    }
}

extension TeamMember {
    /// What a member may do, whichever token is used.
    package var authority: Authority {
        Authority(
            role: self.role,
            organization: self.organization,
            environmentRoles: self.environmentRoles
        )
    }

    /// The environments in which a member has another role.
    ///
    /// Those that are not named stay: a client of release 591e845 names none. One that is named with the role
    /// that the member has elsewhere is none any more. An administrator has none: they could lift it themselves.
    fileprivate func exceptions(since before: TeamMember?) -> [EnvironmentRole] {
        guard self.role != .organizationAdmin else { return [] }
        let named = Set(self.environmentRoles.map(\.environment))
        let kept = (before?.environmentRoles ?? []).filter { !named.contains($0.environment) }
        return (kept + self.environmentRoles.filter { $0.role != self.role })
            .sorted { $0.environment < $1.environment }
    }
}
