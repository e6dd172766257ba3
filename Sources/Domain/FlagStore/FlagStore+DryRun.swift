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
        return try self.perform(proposal, as: stamp)
    }

    /// The state after the waiting changes have followed a trial's effects.
    package func following(_ effects: [Effect], of organization: String) -> FlagStore {
        var store = self
        _ = store.followWaitingChanges(of: organization, after: effects, self.nextStamp)
        return store
    }

    /// The state with one more schedule, which is not checked.
    package func scheduling(
        _ parts: [ChangePart],
        at time: Timestamp,
        source: String,
        _ stamp: CommandStamp
    ) -> FlagStore {
        guard let organization = parts.first?.command.organization,
            var stored = try? self.appending(
                ChangeSetPortion(organization: organization, parts: parts),
                stamp
            )
        else { return self }
        stored.set.state = stamp.isProposal ? .proposed : .scheduled
        stored.set.at = time
        stored.set.createdAt = stamp.time
        stored.set.source = source
        var store = self
        _ = store.keep(stored)
        return store
    }

    /// The state without a proposal or a schedule, so that its plan does not conflict with itself.
    package func without(_ id: Revision, of organization: String) -> FlagStore {
        var store = self
        store.changeSets.remove(of: organization) { $0.id == id }
        store.tenants[organization]?.proposals.removeAll { $0.id == id }
        return store
    }
}
