package import BanderaReleases
package import Flags

/// Changes on a copy of the state, without sessions, quotas and approvals.
extension FlagStore {
    /// Applies a command as if it were approved.
    ///
    /// - Returns: its effects, and the environment that takes it only as a proposal.
    package mutating func dryRun(
        _ command: Command,
        _ stamp: CommandStamp
    ) throws(Refusal) -> (effects: [Effect], environmentToAsk: EnvironmentID?) {
        guard command != .openSession else { return ([], nil) }
        let before = self
        var stamp = stamp
        stamp.isApproved = stamp.isProposal
        stamp.isProposal = false
        stamp.reserved = self.revisionsToReserve(for: command)
        self.applied = stamp.revision
        self.time = max(self.time, stamp.time)
        self.guardedCount = 0
        self.writeQuotaCount = 0
        let judgement = self.perform(command, stamp)
        self.guardedCount += before.guardedCount
        self.writeQuotaCount += before.writeQuotaCount
        if case .refused(let refusal) = judgement.outcome { throw refusal }
        let effects = judgement.effects
        guard before.mayNeedApproval(command),
            let environment = before.environmentToAsk(before: effects, stamp)
        else { return (effects, nil) }
        guard before.proposal(of: command, effects, stamp) != nil else {
            throw before.approvalRefusal(of: command, in: environment)
        }
        return (effects, environment)
    }

    /// Applies the proposal of a single change.
    package mutating func dryRun(
        _ proposal: Proposal,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        self.time = max(self.time, stamp.time)
        let effects = try self.perform(proposal, as: stamp)
        self.follow(
            effects,
            of: proposal.environment.organization,
            from: ChangeOrigin(isApproved: true)
        )
        return effects
    }

    /// Carries the effects of a trial into the changes that wait.
    package mutating func follow(
        _ effects: [Effect],
        of organization: String,
        from origin: ChangeOrigin = ChangeOrigin()
    ) {
        _ = self.followWaitingChanges(
            of: organization,
            after: effects,
            planned: origin,
            self.nextStamp
        )
    }

    /// Whether a release that a trial has written would take its next step.
    ///
    /// One that the trial has started has its approvals by the time that it runs.
    package func canGoOn(_ release: Release, since before: FlagStore) -> Bool {
        let isNew = before.flag(release.environment, release.flag)?.flag.release != release.id
        return isNew || self.obstacle(to: release) == nil
    }

    /// Begins the steps of releases that the leader would begin a moment after a trial's effects.
    package mutating func takeDueSteps(after effects: [Effect], since before: FlagStore) -> [Effect]
    {
        var all: [Effect] = []
        for case .release(let written) in effects where !written.isGuarded {
            let organization = written.environment.organization
            let stamp = self.nextStamp
            guard let release = self.release(written.id, of: organization),
                self.canGoOn(release, since: before), self.closedPrerequisite(of: release) == nil,
                let step = try? self.advance(self.current(release), from: release.step, stamp)
            else { continue }
            self.follow(step, of: organization)
            all += step
        }
        return all
    }

    /// The state with one more schedule, which is not checked.
    package func scheduling(
        _ parts: [ChangePart],
        at time: Timestamp,
        from origin: ChangeOrigin,
        _ stamp: CommandStamp
    ) -> FlagStore {
        guard var stored = self.schedule(of: parts, at: time, stamp) else { return self }
        (stored.set.source, stored.set.succession) = (origin.source, origin.succession)
        stored.set.intent = origin.intent
        var store = self
        _ = store.keep(stored)
        return store
    }

    /// Throws the refusal that the submission of a schedule would meet, which is judged without the earlier ones.
    package func checkSubmission(
        of parts: [ChangePart],
        at time: Timestamp,
        in home: EnvironmentID,
        _ stamp: CommandStamp
    ) throws(Refusal) {
        guard var stored = self.schedule(of: parts, at: time, stamp) else { return }
        stored.set.home = home.environment
        try self.checkPostponing(stored, stamp)
    }

    private func schedule(
        of parts: [ChangePart],
        at time: Timestamp,
        _ stamp: CommandStamp
    ) -> StoredChangeSet? {
        guard let organization = parts.first?.command.organization,
            var stored = try? self.appending(
                ChangeSetPortion(organization: organization, parts: parts),
                stamp
            )
        else { return nil }
        stored.set.state = stamp.isProposal ? .proposed : .scheduled
        stored.set.at = time
        stored.set.createdAt = stamp.time
        return stored
    }

    /// The state without a proposal or a schedule, so that its plan does not conflict with itself.
    package func without(_ id: Revision, of organization: String) -> FlagStore {
        var store = self
        store.changeSets.remove(of: organization) { $0.id == id }
        store.tenants[organization]?.proposals.removeAll { $0.id == id }
        return store
    }
}
