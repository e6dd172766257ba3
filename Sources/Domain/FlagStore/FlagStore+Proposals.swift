internal import BanderaReleases
package import Flags

/// Changes of what users get that others must approve first.
extension FlagStore {
    /// Does the command, or keeps what would come of it as a proposal.
    ///
    /// Refused where it must be approved and is not proposed.
    ///
    /// - Parameter answer: becomes the ID of an equal proposal that is open already.
    mutating func approvedEffects(
        of command: Command,
        _ stamp: CommandStamp,
        answer: inout Revision
    ) throws(Refusal) -> [Effect] {
        if case .tenancy(let command) = command, case .submitChanges(let submission) = command.kind
        {
            return try self.submit(submission, stamp, answer: &answer)
        }
        guard stamp.isProposal || self.mayNeedApproval(command) else {
            return try self.effects(of: command, stamp)
        }
        var trial = self
        let effects = try trial.effects(of: command, stamp)
        if stamp.isProposal { return try self.propose(command, effects, stamp, answer: &answer) }
        guard let environment = self.environmentToAsk(before: effects, stamp) else {
            self = trial
            return effects
        }
        throw self.approvalRefusal(of: command, in: environment)
    }

    /// The refusal of a command that needs approvals.
    func approvalRefusal(of command: Command, in environment: EnvironmentID) -> Refusal {
        if case .controlRelease = command {
            return Refusal(code: .illegalTransition, message: .skipNeedsApproval(environment))
        }
        if case .tenancy(let command) = command, case .removeEnvironment = command.kind {
            return Refusal(code: .illegalTransition, message: .removalNeedsOperator(environment))
        }
        return self.approvalRefusal(in: environment)
    }

    /// The refusal of a change that must be proposed.
    package func approvalRefusal(in environment: EnvironmentID) -> Refusal {
        let count = self.approvals(of: environment)
        let approvals: Phrase = count == 1 ? .oneApproval : .approvalCount(count)
        // Sessions store refusals, so nodes of earlier releases must get the same words.
        let phrase: Phrase =
            self.rules.hasLevel3Refusals ? .changeMustBeProposed : .changeNeedsApproval
        return Refusal(code: .illegalTransition, message: phrase(environment, approvals))
    }

    /// How many must approve a change of what users get.
    package func approvals(of environment: EnvironmentID) -> Int {
        Int(self.states[environment]?.environment.approvals ?? 0)
    }

    /// Refuses a higher number of approvals that the caller could not lower again, for lack of reviewers.
    func checkTeam(canApprove environment: Environment, _ stamp: CommandStamp) throws(Refusal) {
        let id = environment.id
        let count = Int(environment.approvals ?? 0)
        guard self.rules.limitsApprovalsToTeam, count > self.approvals(of: id),
            !stamp.authority.permits(.managePlatform)
        else { return }
        let caller = self.person(behind: stamp.actor)
        let reviewers = self.members(of: id.organization).count {
            $0.authority.permits(.release, in: id)
                && ActorID.member(organization: id.organization, name: $0.name).name != caller
        }
        guard count <= reviewers else {
            throw Refusal(code: .invalid, message: .tooFewReviewers(id, count, reviewers))
        }
    }

    /// Whether a command is to be tried first, because its environment asks for approvals.
    ///
    /// An emergency rollback never waits, nor does what the cluster itself does.
    func mayNeedApproval(_ command: Command) -> Bool {
        guard self.guardedCount > 0 else { return false }
        let place: EnvironmentID?
        switch command {
        case .emergencyRollback, .recordSchedule, .advanceRelease: return false
        case .putEnvironment(let environment): place = environment.id
        case .tenancy(let command):
            switch command.kind {
            case .decideProposal, .commentOnProposal, .steer: return false
            case .stopExperiment(_, _, winner: "") where !self.rules.guardsExperimentStops:
                return false
            default: place = command.place
            }
        default: place = command.place
        }
        return place.map { self.approvals(of: $0) > 0 } ?? false
    }

    /// The environment whose approvals effects need; `nil` when they change nothing of what users get.
    func environmentToAsk(
        before effects: [Effect],
        _ stamp: CommandStamp
    ) -> EnvironmentID? {
        for effect in effects {
            switch effect {
            case .flag(let row)
            where row.action == .releaseStart || self.changesGuardrails(row)
                || self.changesServedValues(row):
                return row.environment
            case .segment(let environment, let segment)
            where self.isServed(segment: segment.key, in: environment):
                return environment
            // Otherwise whoever may not change flags alone would first lift the rule.
            case .environment(let environment)
            where Int(environment.approvals ?? 0) < self.approvals(of: environment.id)
                && !stamp.authority.permits(.managePlatform):
                return environment.id
            case .environmentRemoved(let environment)
            where !stamp.authority.permits(.managePlatform):
                return environment
            default: continue
            }
        }
        return nil
    }
}

extension FlagStore {
    private mutating func propose(
        _ command: Command,
        _ effects: [Effect],
        _ stamp: CommandStamp,
        answer: inout Revision
    ) throws(Refusal) -> [Effect] {
        guard let proposal = self.proposal(of: command, effects, stamp) else {
            throw Refusal(
                code: .invalid,
                message: effects.isEmpty
                    ? .nothingToPropose
                    : .notProposable
            )
        }
        guard let equal = self.openProposal(equalTo: proposal) else {
            return try self.open(proposal, stamp)
        }
        answer = equal
        return []
    }

    /// The ID of the open proposal that a command with these effects repeats.
    package func proposal(
        repeatedBy command: Command,
        _ effects: [Effect],
        _ stamp: CommandStamp
    ) -> Revision? {
        self.proposal(of: command, effects, stamp).flatMap(self.openProposal(equalTo:))
    }

    /// The ID of an open proposal by the same author with the same change; earlier releases open another.
    private func openProposal(equalTo new: Proposal) -> Revision? {
        guard self.rules.reusesEqualProposals else { return nil }
        return self.tenants[new.environment.organization]?.proposals.values.filter { old in
            old.subject == new.subject && old.kind == new.kind && old.action == new.action
                && old.environment == new.environment && old.proposedBy == new.proposedBy
                && old.flag == new.flag && old.segment == new.segment && old.plan == new.plan
                && old.setting == new.setting && old.experiment == new.experiment
                && self.current(old).state == .open && self.canStandIn(Mandate(of: old))
        }.map(\.id).min()
    }

    /// Keeps a new proposal.
    mutating func open(_ proposal: Proposal, _ stamp: CommandStamp) throws(Refusal) -> [Effect] {
        let organization = proposal.environment.organization
        let proposals = self.tenants[organization]?.proposals ?? RecentItems()
        guard proposals.count - proposals.endedCount < self.limits.openProposalsMax else {
            throw .tooMany(.openProposalsOf(organization), self.limits.openProposalsMax)
        }
        return self.keep(proposal, since: nil, .create, stamp)
    }

    /// What is to be approved: the thing as the command would leave it.
    func proposal(
        of command: Command,
        _ effects: [Effect],
        _ stamp: CommandStamp
    ) -> Proposal? {
        func make(
            _ environment: EnvironmentID,
            _ kind: ObjectHistoryRow.Kind?,
            _ subject: String,
            _ action: HistoryAction,
            base: Revision?
        ) -> Proposal {
            Proposal(
                id: stamp.revision,
                environment: environment,
                kind: kind?.rawValue ?? "flag",
                subject: subject,
                action: action.rawValue,
                basedOn: base ?? .zero,
                state: .open,
                reason: stamp.reason,
                proposedBy: stamp.actor,
                proposedWith: stamp.memberToken,
                proposedAt: self.time,
                revision: stamp.revision
            )
        }
        // Its step would begin without its release.
        if case .controlRelease = command { return nil }
        guard effects.appliedChangeSet == nil else { return nil }
        for effect in effects {
            switch effect {
            case .flag(let row):
                let (key, base) = (row.after.key.rawValue, row.before?.revision)
                if case .startRelease(_, _, let plan) = command {
                    var proposal = make(row.environment, .release, key, row.action, base: base)
                    proposal.plan = plan
                    return proposal
                }
                if self.changesGuardrails(row) {
                    var proposal = make(row.environment, .release, key, row.action, base: base)
                    for case .release(let release) in effects { proposal.plan = release.plan }
                    return proposal
                }
                if case .tenancy(let command) = command, row.before?.phase != row.after.phase {
                    let action: HistoryAction = row.after.phase == nil ? .complete : .create
                    return make(row.environment, .experiment, key, action, base: base).with(
                        command,
                        leaving: row.after,
                        under: self.rules
                    )
                }
                var proposal = make(row.environment, nil, key, row.action, base: base)
                proposal.flag = row.after.isArchived ? nil : row.after.definition
                return proposal
            case .segment(let environment, let segment):
                let before = self.segment(environment, segment.key)?.revision
                let action: HistoryAction = before == nil ? .create : .update
                var proposal = make(environment, .segment, segment.key, action, base: before)
                proposal.segment = segment.definition
                return proposal
            case .environment(let setting):
                let before = self.states[setting.id]?.environment.revision
                let (id, action) = (setting.id.environment, HistoryAction.update)
                var proposal = make(setting.id, .environment, id, action, base: before)
                proposal.setting = setting
                // None is what it becomes, not what is left out.
                proposal.setting?.approvals = setting.approvals ?? 0
                return before == nil ? nil : proposal
            default: continue
            }
        }
        return nil
    }

    /// Keeps a proposal as it is now, and forgets the oldest of too many that have ended.
    mutating func keep(
        _ after: Proposal,
        since before: Proposal?,
        _ action: HistoryAction,
        _ stamp: CommandStamp
    ) -> [Effect] {
        let forgotten = self.store(after)
        let row = self.history(
            .proposal,
            after.id.description,
            of: after.environment.organization,
            in: after.environment,
            action,
            before: before?.document ?? .null,
            after: after.document,
            stamp
        )
        return [.proposal(after)] + (forgotten.map { [.proposalForgotten($0)] } ?? []) + [row]
    }

    /// Stores a proposal; gives the ended one that had to go for it.
    mutating func store(_ proposal: Proposal) -> Revision? {
        let organization = proposal.environment.organization
        self.tenants[organization]?.proposals.set(proposal, for: proposal.id)
        guard proposal.state != .open else { return nil }
        return self.tenants[organization]?.proposals.end(
            proposal.id,
            keeping: self.limits.endedProposalsMax
        )
    }
}
