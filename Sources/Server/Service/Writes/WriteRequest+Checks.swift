package import BanderaClientProtocol
package import BanderaWire
package import FlagStore
package import Flags

extension WriteRequest {
    /// The write of resources.
    package init(_ change: ResourceChange, reason: String = "") {
        self.init(command: .tenancy(TenancyCommand(kind: .changeResources(change))), reason: reason)
    }

    /// The stamp that the write would get as the next entry of the log.
    package func stamp(after store: FlagStore, by caller: Caller, at now: Timestamp) -> CommandStamp
    {
        let reserved = store.revisionsToReserve(for: self.command, isProposal: self.isProposal)
        return CommandStamp(
            revision: Revision(store.applied.rawValue + UInt64(reserved) + 1),
            time: now,
            actor: caller.actor,
            authority: caller.authority,
            token: caller.token,
            reason: self.reason,
            basedOn: self.basedOn,
            isProposal: self.isProposal
        )
    }

    /// Refuses what nodes of an earlier release would pass over.
    package func checkFormat(_ format: UInt32) throws(Status) {
        guard self.format <= format else { throw .formatTooLow }
    }

    /// Refuses what a guard of the newest format level refuses, while an upgrade is not finalized.
    package func checkGuards(
        in store: FlagStore,
        by caller: Caller,
        at now: Timestamp
    ) throws(Status) {
        switch store.earlyVerdict(on: self.command, self.stamp(after: store, by: caller, at: now)) {
        case .guarded(let refusal)?:
            throw Status(refusal, of: self.command, to: caller.authority, in: store)
        case .needsNewestFormat?: throw .formatTooLow
        case nil: break
        }
    }

    /// Refuses the write if this node's state shows that its organization has no writes left.
    package func checkQuota(in store: FlagStore, now: Timestamp) throws(Status) {
        do throws(Refusal) {
            try store.checkWriteQuota(
                of: self.command,
                session: self.session,
                sequence: self.sequence,
                now: now
            )
        } catch {
            throw Status(error)
        }
    }

    /// Applies the write to a copy of the state, and returns the changed objects.
    package func previews(
        on store: FlagStore,
        by caller: Caller,
        at now: Timestamp
    ) throws(Status) -> [WritePreview] {
        var copy = store
        let applied = copy.apply(self.command, stamp: self.stamp(after: store, by: caller, at: now))
        if case .refused(let refusal) = applied.outcome {
            throw Status(refusal, of: self.command, to: caller.authority, in: store)
        }
        // The parts of a change set are listed by its plan, which has a limit.
        let isSet = applied.effects.appliedChangeSet != nil
        return applied.effects.suffix(isSet ? ServiceLimits.listedChanges : .max)
            .compactMap { WritePreview($0) }
    }
}
