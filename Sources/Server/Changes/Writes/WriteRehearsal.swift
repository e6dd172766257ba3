internal import Advice
package import BanderaClientProtocol
package import BanderaWire
package import FlagStore
package import Flags
package import Service

/// The effects that a write would have.
package struct WriteRehearsal {
    package let previews: [WritePreview]
    package let warnings: [Phrase]
    /// Whether its environment takes it only as a proposal.
    package let needsApproval: Bool
}

extension WriteRequest {
    /// Applies a completed write to a copy of the state, on which further writes can follow.
    ///
    /// Unlike a dry run of the API, it waits for neither approvals nor the write quota.
    package func rehearse(
        on store: inout FlagStore,
        by caller: Caller,
        at now: Timestamp,
        clients: ClientLevels?,
        show: (Timestamp) -> String
    ) throws(Status) -> WriteRehearsal {
        var warnings = self.warnings(in: store, at: now, clients: clients)
        if self.command.endsWaitingChange {
            let stamp = self.stamp(after: store, by: caller, at: now)
            warnings += store.waitingWarnings(about: self.command, stamp: stamp, show: show)
        }
        let canConflict =
            store.cluster.format >= FormatLevel.events && ChangePart(self.command).isAllowed
        let before = canConflict ? store : nil
        var applied = self.apply(to: &store, by: caller, at: now) {
            $0.apply(self.command, stamp: $1)
        }
        var needsApproval = false
        if case .refused(let refusal) = applied.outcome, refusal.code == .illegalTransition {
            var proposal = self
            var copy = store
            proposal.isProposal = true
            let proposed = proposal.apply(to: &copy, by: caller, at: now) {
                $0.apply(self.command, stamp: $1)
            }
            if case .done = proposed.outcome {
                needsApproval = true
                applied = self.apply(to: &store, by: caller, at: now) {
                    $0.applyAsApproved(self.command, stamp: $1)
                }
            }
        }
        if case .refused(let refusal) = applied.outcome {
            throw Status(refusal, to: caller.authority, in: store)
        }
        let conflicts = before?.warnings(
            about: IntendedChange([ChangePart(self.command)], effects: applied.effects),
            in: self.command.organization,
            show: show
        )
        return WriteRehearsal(
            previews: applied.effects.compactMap { WritePreview($0) },
            warnings: warnings + (conflicts ?? []),
            needsApproval: needsApproval
        )
    }

    /// Applies the write, a moment later if the quota of this second is used up.
    private func apply(
        to store: inout FlagStore,
        by caller: Caller,
        at now: Timestamp,
        _ apply: (inout FlagStore, CommandStamp) -> Applied
    ) -> Applied {
        let applied = apply(&store, self.stamp(after: store, by: caller, at: now))
        guard case .refused(let refusal) = applied.outcome, refusal.retryAfterMilliseconds > 0
        else { return applied }
        let later = store.time.advanced(by: Int64(refusal.retryAfterMilliseconds))
        return apply(&store, self.stamp(after: store, by: caller, at: later))
    }
}

extension Command {
    /// Whether it cancels a change set or rejects a proposal.
    fileprivate var endsWaitingChange: Bool {
        guard case .tenancy(let command) = self else { return false }
        switch command.kind {
        case .cancelChangeSet, .decideProposal(_, _, isApproved: false): return true
        default: return false
        }
    }
}
