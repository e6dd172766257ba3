package import Flags

extension Proposal {
    /// Where it stands.
    package enum State: String, Hashable, Sendable, CaseIterable {
        /// It waits for approvals.
        case open
        /// It was approved and made. Final.
        case applied
        /// Somebody said no, or took it back. Final.
        case rejected
        /// What it changes is no longer as it was, so that it can only be rejected; no stored proposal has this state.
        case outdated
    }

    /// Who proposed it.
    package var proposer: Principal { Principal(actor: self.proposedBy, token: self.proposedWith) }

    /// Approves it in somebody's name.
    ///
    /// - Throws: when one person can have both proposed and approved it, or approved it twice.
    package mutating func approve(
        by principal: Principal,
        at now: Timestamp,
        identities: some Identities
    ) throws(ReleasesError) {
        try identities.demandAnother(
            than: self.proposer,
            for: principal,
            who: .proposedThisChange,
            to: .toApprove
        )
        guard !self.approvals.contains(where: { identities.canBeOne(principal, $0.principal) })
        else {
            throw ReleasesError(
                .approvedAlready,
                .proposalApprovedBefore(identities.naming(principal), self.id)
            )
        }
        self.approvals.append(
            Release.Approval(step: 0, actor: principal.actor, time: now, token: principal.token)
        )
    }

    /// Ends it.
    package mutating func finish(
        _ state: State,
        by principal: Principal,
        at now: Timestamp,
        reason: String
    ) {
        self.finishedReason = reason
        self.state = state
        self.finishedAt = now
        self.finishedBy = principal.actor
    }
}
