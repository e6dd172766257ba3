package import BanderaReleases
package import Flags

/// The people in whose name a proposal, a schedule or the next step of a release will run.
package struct Mandate: Sendable {
    /// A past request, whose credentials are checked again.
    struct Signature {
        let actor: String
        let token: String
        let time: Timestamp
        /// `nil` if only the time is recorded.
        var revision: Revision?
    }

    enum Kind { case changeSet, proposal, release }

    let kind: Kind
    let author: Signature
    /// The environments in which reviewers need the permission to release; the first one lists the change.
    let places: [EnvironmentID]
    /// Whether it runs only after an approval.
    let isReviewed: Bool
    /// The approvals that must still suffice; `nil` if it runs at the moment of the last one, or has none recorded.
    private(set) var approvals: [Release.Approval]?

    package init(of set: ChangeSet) {
        self.kind = .changeSet
        self.author = Signature(
            actor: set.author,
            token: set.authorToken,
            time: set.createdAt,
            revision: set.id
        )
        self.places = [set.homeEnvironment] + set.places.filter { $0 != set.homeEnvironment }
        self.isReviewed = set.isReviewed
        guard !set.approvals.isEmpty else { return }
        self.approvals = set.approvals.map {
            Release.Approval(step: 0, actor: $0.actor, time: $0.time, token: $0.token)
        }
    }

    package init(of proposal: Proposal) {
        self.kind = .proposal
        self.author = Signature(
            actor: proposal.proposedBy,
            token: proposal.proposedWith,
            time: proposal.proposedAt,
            revision: proposal.id
        )
        self.places = [proposal.environment]
        self.isReviewed = true
    }

    init(of release: Release) {
        self.kind = .release
        self.author = Signature(
            actor: release.startedBy,
            token: release.startedWith,
            time: release.startedAt
        )
        self.places = [release.environment]
        self.isReviewed = !release.startApprovals.isEmpty
        if release.countsApprovals { self.approvals = release.startApprovals }
    }
}
