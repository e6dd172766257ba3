package import Flags

/// The replacement of an author or a reviewer who has lost the permission.
extension Release {
    /// Gives it another author, whose approvals of the release and of the current step no longer count.
    package mutating func handOver(to principal: Principal, identities: some Identities) {
        self.startedBy = principal.actor
        self.startedWith = principal.token
        self.startApprovals.removeAll { identities.canBeOne($0.principal, principal) }
        self.approvals.removeAll { [step] in
            $0.step == step && identities.canBeOne($0.principal, principal)
        }
    }

    /// Adds an approval of all its remaining steps; refuses its author and its reviewers.
    package mutating func approveAsWhole(
        by principal: Principal,
        at now: Timestamp,
        identities: some Identities
    ) throws(ReleasesError) {
        try identities.demandAnother(
            than: self.starter,
            for: principal,
            who: .startedRelease(self.flag),
            to: .toApproveByResuming
        )
        for approval in self.startApprovals {
            try identities.demandAnother(
                than: approval.principal,
                for: principal,
                who: .approvedRelease(self.flag),
                to: .toApproveByResuming
            )
        }
        self.startApprovals.append(
            Approval(step: self.step, actor: principal.actor, time: now, token: principal.token)
        )
    }
}

extension Phrase {
    fileprivate static let approvedRelease = Phrase(
        en: "approved the release of {0}",
        es: "aprobó el lanzamiento de {0}"
    )
    fileprivate static let toApproveByResuming = Phrase(
        en: "resume it, because it lacks an approval",
        es: "reanudarlo, porque le falta una aprobación"
    )
}
