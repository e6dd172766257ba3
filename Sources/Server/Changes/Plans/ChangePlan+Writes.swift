internal import Advice
package import BanderaClientProtocol
internal import BanderaReleases
package import BanderaWire
internal import FlagStore
internal import Flags
internal import Service

extension ChangePlan {
    /// Plans writes that are made one by one; throws the refusal of the first that would fail.
    ///
    /// The writes must be completed.
    package init(writes: [WriteRequest], in context: PlanningContext) throws(Status) {
        self.init(of: writes.first?.command.organization ?? "", from: Outlook(context.shared))
        var store = context.store
        if writes.count == 1 {
            self.intent = RepeatedStop(writes[0], by: context.caller, in: store)?.intent
        }
        for var write in writes {
            let rights = self.inspect(write, on: store, isOneOfMany: false, in: context)
            let command = write.command
            self.conflicts += store.dependentWarnings(about: command, to: context.caller.authority)
            {
                context.scheduledTime($0, of: command.organization)
            }
            let stamp = write.stamp(after: store, by: context.caller, at: context.now)
            let (effects, environmentToAsk) = try context.advising { () throws(Refusal) in
                try store.dryRun(command, stamp)
            }
            guard !effects.isEmpty else { continue }
            for case .release(let release) in effects where release.id <= context.store.applied {
                if case .controlRelease = command, let cause = store.obstacle(to: release) {
                    let hasLapsed = store.lapse(of: release) != nil
                    self.warn([hasLapsed ? .releaseStaysBlocked(cause) : .releaseStaysHeld(cause)])
                }
            }
            if let proposal = context.store.proposal(approvedBy: command),
                context.caller.authority.mayRead(proposal, in: context.store),
                write.isDryRun || effects.contains(where: \.isServed)
            {
                self.warn(
                    ChangePlan(proposal, partsMax: ServiceLimits.listedChanges, in: context).advice
                )
            }
            if let set = context.store.changeSet(approvedBy: command), set.at != nil,
                let obstacle = store.obstacles(in: set.organization, at: context.now)[set.id]
            {
                self.warn([
                    .scheduleStaysBlocked(set.id, obstacle.cause(for: context.caller.authority))
                ])
            }
            if write.isProposal,
                let id = context.store.proposal(repeatedBy: command, effects, stamp)
            {
                self.warn([.alreadyProposed(id)])
            }
            self.environmentToAsk = self.environmentToAsk ?? environmentToAsk
            write.isProposal = write.isProposal || environmentToAsk != nil
            // The approval of one proposal would outdate the other.
            if write.isProposal, self.objects.containsAny(of: effects) {
                throw .invalid(.proposeOneAtATime(command.summary.name))
            }
            self.add(write, effects, needing: rights)
        }
        let isProposed = writes.contains(where: \.isProposal)
        self.conclude(
            writes.map(\.part),
            leaving: store,
            proposer: isProposed ? context.caller.actor : nil,
            in: context
        )
        self.budgetWarnings = context.node.admission.warnings(
            about: self.growth(isProposal: isProposed),
            in: context.store
        )
        if isProposed { self.checkApprovers(in: context) }
    }
}

extension Effect {
    /// Whether it changes a flag or a segment.
    fileprivate var isServed: Bool {
        switch self {
        case .flag, .segment: true
        default: false
        }
    }
}
