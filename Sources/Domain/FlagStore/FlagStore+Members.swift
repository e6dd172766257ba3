package import Flags

extension FlagStore {
    mutating func put(_ member: TeamMember, _ stamp: CommandStamp) throws(Refusal) -> [Effect] {
        try Refusal.checking { () throws(FlagsError) in
            try member.validate(allowsSigns: self.rules.completesRemovals)
        }
        let organization = member.organization
        guard let count = self.tenants[organization]?.members.count else {
            throw .noOrganization(organization)
        }
        let before = self.member(named: member.name, of: organization)
        try Self.checkBase(stamp.basedOn, .member(member.name), changedAt: before?.revision)
        var after = member
        after.name = before?.name ?? member.name
        after.displayName =
            member.displayName == "" ? nil : member.displayName ?? before?.displayName
        after.environmentRoles = member.exceptions(since: before)
        after.revision = before?.revision ?? .zero
        guard !self.equality.holds(after, before) else { return [] }
        guard before != nil || count < FlagsLimits.membersPerOrganizationMax else {
            throw .tooMany(.membersOf(organization), FlagsLimits.membersPerOrganizationMax)
        }
        after.revision = stamp.revision
        self.tenants[organization]?.members[after.name] = after
        let row = self.history(
            .member,
            after.name,
            of: organization,
            from: before,
            to: after,
            stamp
        )
        return [.member(after), row]
    }

    /// The member with a name that somebody has entered, in any letter case; the exact spelling comes first.
    package func member(named name: String, of organization: String) -> TeamMember? {
        self.member(name, of: organization) ?? self.members(named: name, of: organization).first
    }

    package func members(named name: String, of organization: String) -> [TeamMember] {
        self.tenants[organization]?.members.values.filter { self.isSameName($0.name, name) }.sorted
        { $0.name < $1.name } ?? []
    }

    /// Whether two names of members, or two actors, are one person.
    func isSameName(_ name: String, _ other: String) -> Bool {
        self.rules.completesRemovals ? MemberName.isSame(name, other) : name == other
    }

    /// Ends the member's holdings, so that none comes back with another member of that name.
    ///
    /// One row of history stands for all of it.
    mutating func removeMember(
        _ name: String,
        of organization: String,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard let before = self.member(named: name, of: organization) else {
            throw .missing(.member(name), in: organization)
        }
        try Self.checkBase(stamp.basedOn, .member(name), changedAt: before.revision)
        let used = stamp.authority.organization == organization ? stamp.token : nil
        let held = self.holdings(of: before.name, in: organization, sparing: used)
        // Released levels record the name as it was entered.
        let names = self.rules.completesRemovals ? held.members.map(\.name) : [name]
        for name in names { self.tenants[organization]?.members[name] = nil }
        var effects = names.map { Effect.memberRemoved(organization, $0) }
        effects += self.end(held.signIns)
        effects += self.removeResources(of: organization) { names.contains($0.member) }
        effects += self.removeRecipient(before.name, from: held.channels, stamp)
        effects += held.endingTokens.map { .token(self.revoked($0, stamp)) }
        let subject = self.rules.completesRemovals ? before.name : name
        return effects + [
            self.history(.member, subject, of: organization, from: before, to: nil, stamp)
        ]
    }

    /// Ends a member's sessions and sign-in links; their credentials stay valid.
    mutating func signOut(
        _ name: String,
        of organization: String,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard let member = self.member(named: name, of: organization) else {
            throw .missing(.member(name), in: organization)
        }
        try Self.checkBase(stamp.basedOn, .member(name), changedAt: member.revision)
        let signIns = self.holdings(of: member.name, in: organization).signIns
        guard !signIns.isEmpty else { return [] }
        let row = self.history(
            .member,
            member.name,
            of: organization,
            .update,
            before: .document(["sessions": .number(Double(signIns.count))]),
            after: .document(["sessions": .number(0)]),
            stamp
        )
        return self.end(signIns) + [row]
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
