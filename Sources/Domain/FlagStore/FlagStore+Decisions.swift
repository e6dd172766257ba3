package import BanderaReleases
package import Flags

/// Proposals that are approved, made or rejected.
extension FlagStore {
    /// Approves or rejects a proposal; the last approval that it needs makes the change.
    mutating func decide(
        _ id: Revision,
        in environment: EnvironmentID,
        isApproved: Bool,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let before = try self.proposal(id, in: environment)
        try Self.checkBase(stamp.basedOn, .proposal(id), changedAt: before.revision)
        switch before.state {
        case .open: break
        case .applied:
            let message: Phrase =
                switch self.changeSet(of: before)?.set.state {
                case .scheduled: .approvedAndScheduled(id, id)
                case .cancelled: .changeSetCancelled(id)
                case .failed: .changeSetEnded(id)
                default: .proposalApplied(id)
                }
            throw Refusal(code: .illegalTransition, message: message)
        case .rejected:
            let isLate = self.changeSet(of: before)?.set.state == .failed
            throw Refusal(
                code: .illegalTransition,
                message: isLate ? .changeSetEnded(id) : .proposalRejected(id)
            )
        case .outdated: throw Refusal(code: .illegalTransition, message: .proposalOutdated(id))
        }
        var after = before
        after.revision = stamp.revision
        guard isApproved else {
            guard
                before.proposedBy == stamp.actor
                    || stamp.authority.permits(.release, in: environment)
            else {
                throw Refusal(
                    code: .permissionDenied,
                    message: .notOwnProposal(stamp.actor),
                    needed: AccessQuestion(.release, environment)
                )
            }
            if let set = self.changeSet(of: before)?.set {
                for place in set.author == stamp.actor ? [] : self.places(of: before) {
                    try stamp.authority.demand(.release, in: place)
                }
                return self.end(set, as: .cancelled, stamp)
            }
            after.finish(.rejected, by: stamp.principal, at: self.time, reason: stamp.reason)
            return self.keep(after, since: before, .revoke, stamp)
        }
        if let change = self.change(since: before) {
            throw Refusal(code: .stale, message: .proposalStale(change, id))
        }
        for place in self.places(of: before) { try stamp.authority.demand(.release, in: place) }
        let needed = self.approvalsNeeded(for: before)
        after = self.recounted(after)
        if !self.canConfirm(after, stamp) {
            try Refusal.releasing { () throws(ReleasesError) in
                try after.approve(by: stamp.principal, at: self.time, identities: self)
            }
        }
        guard self.approvals(of: after) >= needed else {
            return self.keep(after, since: before, .releaseApprove, stamp)
        }
        let made = try self.make(after, stamp)
        after.finish(.applied, by: stamp.principal, at: self.time, reason: stamp.reason)
        return made.followed(by: self.keep(after, since: before, .complete, stamp))
    }

    /// A proposal that changes an environment.
    func proposal(_ id: Revision, in environment: EnvironmentID) throws(Refusal) -> Proposal {
        guard let proposal = self.tenants[environment.organization]?.proposals[id],
            self.places(of: proposal).contains(environment)
        else { throw .missing(.proposal(id), in: environment) }
        return proposal
    }

    /// The revision at which the proposal of a single change was applied; `nil` for any other ID.
    package func revision(applying id: Revision, of organization: String) -> Revision? {
        guard let proposal = self.tenants[organization]?.proposals[id],
            proposal.state == .applied, proposal.kind != ChangeSet.kind
        else { return nil }
        return proposal.revision
    }

    /// The open proposals of an organization that the stamp's actor can approve, oldest first.
    package func proposals(of organization: String, awaiting stamp: CommandStamp) -> [Proposal] {
        let stamp = self.current(stamp, stamp.authority)
        let obstacles = self.obstacles(in: organization, at: stamp.time)
        return (self.tenants[organization]?.proposals.sorted ?? []).map(self.current).filter {
            proposal in
            guard proposal.state == .open, obstacles[proposal.id] == nil,
                self.places(of: proposal).allSatisfy({ stamp.authority.permits(.release, in: $0) })
            else { return false }
            var trial = proposal
            return self.canConfirm(proposal, stamp)
                || (try? trial.approve(by: stamp.principal, at: self.time, identities: self)) != nil
        }
    }

    /// When fewer approvals are needed than before, one of those who approved can have it made.
    private func canConfirm(_ proposal: Proposal, _ stamp: CommandStamp) -> Bool {
        self.approvals(of: proposal) >= self.approvalsNeeded(for: proposal)
            && proposal.approvals.contains { $0.actor == stamp.actor }
    }

    /// How many approved who may still do so.
    private func approvals(of proposal: Proposal) -> Int {
        let places = self.places(of: proposal)
        return proposal.approvals.count { self.isValid($0, in: places) }
    }

    /// An open proposal without the approvals that no longer count, so that their reviewers can give them again.
    func recounted(_ proposal: Proposal) -> Proposal {
        guard self.rules.checksMandates, proposal.state == .open else { return proposal }
        let places = self.places(of: proposal)
        var recounted = proposal
        recounted.approvals.removeAll { !self.isValid($0, in: places) }
        return recounted
    }

    /// Makes the change that was proposed, in the name of who proposed it.
    ///
    /// What it changes must be as it was then: so nothing else is made than what was approved.
    mutating func make(
        _ proposal: Proposal,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        if let stored = self.changeSet(of: proposal) {
            try self.checkScheduledIDs(against: stored)
            return try self.adopt(stored, approvedAs: proposal, stamp)
        }
        var author = try self.stamp(
            under: Mandate(of: proposal),
            reason: proposal.recordedReason,
            stamp
        )
        author.basedOn = proposal.basedOn
        author.approvals = proposal.approvals
        do {
            return try self.perform(proposal, as: author)
        } catch {
            // The reviewer gets this refusal, and lacks no permission.
            guard error.code == .permissionDenied else { throw error }
            throw Refusal(
                code: .illegalTransition,
                message: .proposerLacksPermission(proposal.proposedBy, error.phrase)
            )
        }
    }

    /// Applies the proposal of a single change with the rights of a stamp.
    mutating func perform(_ proposal: Proposal, as author: CommandStamp) throws(Refusal) -> [Effect]
    {
        switch proposal.change {
        case .command(let command):
            try self.authorize(command, by: author.authority)
            return try self.effects(of: command, author)
        case .definition(let definition): return try self.adopt(definition, of: proposal, author)
        }
    }

    /// Makes a flag what was proposed.
    private mutating func adopt(
        _ definition: FlagDefinition,
        of proposal: Proposal,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let (key, environment) = (definition.key, proposal.environment)
        let action = HistoryAction(rawValue: proposal.action) ?? .update
        // What it names may have gone since.
        try self.checkReferences(definition.targeting, of: key, in: environment)
        try self.checkVariations(definition.variations, of: key, in: environment)
        if self.flag(environment, key)?.flag.isArchived == true {
            try self.checkFlagQuota(of: environment.organization)
        }
        let time = self.time
        let row = try self.change(
            key,
            in: environment,
            stamp,
            reason: stamp.reason,
            namesOthers: true,
            mayBeArchived: true
        ) { (previous) throws(Refusal) in
            var flag = previous
            flag.definition = definition
            try flag.checkOverrides(since: previous, stamp.authority, in: environment)
            try flag.checkForced(since: previous, stamp.authority, in: environment)
            flag.isArchived = false
            try stamp.authority.demand(
                flag.changesWhatUsersGet(since: previous) ? .release : .prepare,
                in: environment
            )
            if action == .rollback || flag.status == .rolledBack { flag.release = nil }
            flag.settleDates(since: previous, at: time)
            return (flag, action)
        }
        guard let row else { return [] }
        return [.flag(row)] + self.followRelease(of: row, ending: .rolledBack, stamp)
    }

    /// What an actor may do now, whichever credentials it has.
    func authority(of actor: String) -> Authority {
        let id = ActorID(actor)
        let nobody = Authority(role: .clientSDK, organization: id.organization)
        switch id {
        case .member(let organization, let name):
            return self.tenants[organization]?.members[name]?.authority ?? nobody
        case .token(let organization, let id):
            guard let token = self.tokens[organization, id] else { return nobody }
            return self.authority(of: token, now: self.time) ?? nobody
        case .operator, .node, .system: return .platform
        case .sdk: return nobody
        case .relay, .unknown:
            let hasThreeParts = actor.utf8.count { $0 == UInt8(ascii: "/") } == 2
            return self.rules.deniesUnknownActors || hasThreeParts ? nobody : .platform
        }
    }
}

extension Proposal {
    /// The change of a proposal that is not a change set.
    package enum SingleChange {
        case command(Command)
        /// The new state of an existing flag, which no command describes.
        case definition(FlagDefinition)
    }

    package var change: SingleChange {
        let key = FlagKey(self.subject)
        if let command = self.experimentCommand { return .command(.tenancy(command)) }
        if let plan = self.plan, self.changesGuardrails {
            let kind = TenancyCommand.Kind.changeGuardrails(
                self.environment,
                key,
                plan.guardrails,
                requireProof: plan.requireProof
            )
            return .command(.tenancy(TenancyCommand(kind: kind)))
        }
        if let plan = self.plan { return .command(.startRelease(self.environment, key, plan)) }
        if let segment = self.segment { return .command(.putSegment(self.environment, segment)) }
        if let setting = self.setting { return .command(.putEnvironment(setting)) }
        guard let flag = self.flag else { return .command(.archiveFlag(self.environment, key)) }
        return self.basedOn > .zero
            ? .definition(flag) : .command(.createFlag(self.environment, flag))
    }

    /// A single proposed change as a part; the new state of a flag is a restore.
    package var part: ChangePart {
        switch self.change {
        case .command(let command): ChangePart(command)
        case .definition(let flag):
            ChangePart(.restoreFlag(self.environment, flag.key, flag, from: self.basedOn))
        }
    }

    /// The reason of the change, and who approved it, if there is room for it.
    var recordedReason: String {
        let names = self.approvals.map { Principal(actor: $0.actor, token: $0.token).words }
        let list = names.joined(separator: ", ")
        let phrase: Phrase =
            self.reason.isEmpty
            ? .approval(self.id, list) : .reasonWithApproval(self.reason, self.id, list)
        let whole = phrase.english
        return whole.utf8.count <= FlagsLimits.reasonBytesMax ? whole : self.reason
    }
}
