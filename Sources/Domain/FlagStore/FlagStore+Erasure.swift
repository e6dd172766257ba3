internal import BanderaReleases
internal import Flags

/// People whose names are taken out of the records.
extension FlagStore {
    /// Puts an alias in the place of a former member's name wherever it says who did something.
    ///
    /// Flags and segments keep their revision: what they give stays the same. What people wrote into targets and
    /// segments they change themselves.
    mutating func erase(
        _ name: String,
        of organization: String,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard self.tenants[organization] != nil else {
            throw .noOrganization(organization)
        }
        try Refusal.checking { () throws(FlagsError) in
            try TeamMember(organization: organization, name: name, role: .viewer).validate(
                allowsSigns: self.rules.completesRemovals
            )
        }
        let held = self.holdings(of: name, in: organization)
        guard held.members.isEmpty else {
            throw Refusal(
                code: .illegalTransition,
                message: "\(name) is still a member of \(organization): remove the member first"
            )
        }
        let person = ErasedPerson(
            name,
            of: organization,
            at: stamp.revision,
            ignoresCase: self.rules.completesRemovals
        )
        var effects: [Effect] = [.personErased(person, at: stamp.revision)]
        for environment in self.environments(of: organization) {
            effects += self.erase(person, in: environment.id)
        }
        effects += self.eraseDecisions(of: person) + self.eraseChangeSets(of: person)
        effects += self.removeRecipient(name, from: held.channels, stamp)
        for var token in self.tokens.all(of: organization) {
            let before = token
            if person.isNamed(token.member) { token.member = person.alias }
            person.erase(&token.createdBy)
            guard token != before else { continue }
            self.tokens.set(token)
            effects.append(.token(token))
        }
        var own = stamp
        own.reason = stamp.reason.replacing(name, with: person.alias)
        if self.rules.completesRemovals { person.erase(&own.reason) }
        let row = self.history(.member, person.alias, of: organization, .remove, own)
        return effects + [row]
    }

    private mutating func erase(_ person: ErasedPerson, in environment: EnvironmentID) -> [Effect] {
        var effects: [Effect] = []
        let isActor = { (actor: String) in
            person.ignoresCase ? MemberName.isSame(actor, person.actor) : actor == person.actor
        }
        for stored in self.flags(in: environment, includeArchived: true) ?? [] {
            var flag = stored.flag
            guard
                person.isNamed(flag.labels.owner) || isActor(flag.createdBy)
                    || isActor(flag.updatedBy)
            else { continue }
            person.erase(&flag.createdBy)
            person.erase(&flag.updatedBy)
            person.erase(owner: &flag.labels.owner)
            let compiled = CompiledFlag(flag, previous: stored.compiled)
            self.states[environment]?.flags[flag.key] = StoredFlag(compiled: compiled)
            effects.append(.flagErased(environment, flag))
        }
        for var segment in self.segments(in: environment) ?? [] {
            guard isActor(segment.createdBy) || isActor(segment.updatedBy) else {
                continue
            }
            person.erase(&segment.createdBy)
            person.erase(&segment.updatedBy)
            let compiled = CompiledSegment(segment)
            self.states[environment]?.setSegment(segment.key, StoredSegment(compiled: compiled))
            effects.append(.segmentErased(environment, segment))
        }
        return effects
    }

    /// A waiting change would write the owner of its flag back.
    private mutating func eraseParts(
        of stored: inout StoredChangeSet,
        _ person: ErasedPerson
    ) -> [Effect] {
        var effects: [Effect] = []
        var offset = 0
        for (index, parts) in stored.portions.enumerated() {
            var portion = ChangeSetPortion(
                organization: person.organization,
                offset: UInt32(offset)
            )
            offset += parts.count
            portion.parts = parts
            for index in parts.indices { person.erase(&portion.parts[index].command) }
            guard portion.parts != parts else { continue }
            stored.replacePortion(at: index, with: portion.parts)
            effects.append(.changeSetPortion(portion, of: stored.set.id))
        }
        if !effects.isEmpty { self.changeSets.replaceParts(of: stored) }
        return effects
    }

    private mutating func eraseChangeSets(of person: ErasedPerson) -> [Effect] {
        var effects: [Effect] = []
        for var stored in self.changeSets.sets[person.organization]?.sorted ?? [] {
            if self.rules.completesRemovals { effects += self.eraseParts(of: &stored, person) }
            let before = stored.set
            person.erase(&stored.set.author)
            person.erase(&stored.set.finishedBy)
            person.erase(&stored.set.reason)
            person.erase(&stored.set.problem)
            for index in stored.set.approvals.indices {
                person.erase(&stored.set.approvals[index].actor)
            }
            if var conflict = stored.set.conflict {
                person.erase(&conflict.actor)
                stored.set.conflict = conflict
            }
            if stored.set != before { effects += self.keep(stored) }
        }
        return effects
    }

    /// Releases, proposals, experiments and alerts.
    private mutating func eraseDecisions(of person: ErasedPerson) -> [Effect] {
        let organization = person.organization
        var effects: [Effect] = []
        for var stored in self.tenants[organization]?.releases.sorted ?? [] {
            let before = stored.release
            person.erase(&stored.release.startedBy)
            for index in stored.release.approvals.indices {
                person.erase(&stored.release.approvals[index].actor)
            }
            for index in stored.release.startApprovals.indices {
                person.erase(&stored.release.startApprovals[index].actor)
            }
            guard stored.release != before else { continue }
            self.tenants[organization]?.releases.set(stored, for: before.id)
            effects.append(.release(stored.release))
        }
        for var proposal in self.tenants[organization]?.proposals.sorted ?? [] {
            let before = proposal
            person.erase(&proposal.proposedBy)
            person.erase(&proposal.finishedBy)
            person.erase(&proposal.reason)
            person.erase(&proposal.finishedReason)
            if self.rules.completesRemovals, var flag = proposal.flag {
                person.erase(owner: &flag.labels.owner)
                proposal.flag = flag
            }
            for index in proposal.approvals.indices {
                person.erase(&proposal.approvals[index].actor)
            }
            for index in proposal.comments.indices {
                person.erase(&proposal.comments[index].actor)
                person.erase(&proposal.comments[index].body)
            }
            guard proposal != before else { continue }
            self.tenants[organization]?.proposals.set(proposal, for: proposal.id)
            effects.append(.proposal(proposal))
        }
        for var stored in self.tenants[organization]?.experiments.sorted ?? [] {
            let before = stored.experiment
            person.erase(&stored.experiment.startedBy)
            person.erase(&stored.experiment.stoppedBy)
            guard stored.experiment != before else { continue }
            self.tenants[organization]?.experiments.set(stored, for: before.id)
            effects.append(.experiment(.changed(stored.experiment)))
        }
        for var alert in self.tenants[organization]?.alerts.sorted ?? [] {
            let before = alert
            person.erase(&alert.raisedBy)
            person.erase(&alert.acknowledgedBy)
            person.erase(&alert.message)
            guard alert != before else { continue }
            self.tenants[organization]?.alerts.set(alert, for: alert.id)
            effects.append(.alert(alert))
        }
        return effects
    }
}

extension ErasedPerson {
    fileprivate func erase(_ text: inout String) { text = self.erased(from: text) ?? text }

    fileprivate func erase(owner: inout String) { if self.isNamed(owner) { owner = self.alias } }

    fileprivate func erase(_ command: inout Command) {
        switch command {
        case .createFlag(let environment, var flag):
            self.erase(owner: &flag.labels.owner)
            command = .createFlag(environment, flag)
        case .restoreFlag(let environment, let key, var flag, let revision):
            self.erase(owner: &flag.labels.owner)
            command = .restoreFlag(environment, key, flag, from: revision)
        case .updateFlag(let environment, let key, var patch)
        where patch.owner.map(self.isNamed) == true:
            patch.owner = self.alias
            command = .updateFlag(environment, key, patch)
        default: break
        }
    }
}
