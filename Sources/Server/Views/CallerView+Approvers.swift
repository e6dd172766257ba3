package import BanderaReleases
package import Changes
internal import FlagStore
package import Flags
internal import Service

extension CallerView {
    /// The members who could approve a change by the caller; `nil` unless the caller is a person who can read releases.
    package func approvers(in places: [EnvironmentID]) -> Approvers? {
        self.approvers(of: self.caller.principal, after: [], in: places)
    }

    /// The members who can still approve a proposal.
    package func approvers(of proposal: Proposal) -> Approvers? {
        self.approvers(
            of: proposal.proposer,
            after: proposal.approvals,
            in: self.places(of: proposal)
        )
    }

    /// The reason why the caller cannot approve a proposal; `nil` if there is none.
    package func obstacle(toApproving proposal: Proposal) -> ApprovalObstacle? {
        let obstacle = self.obstacle(
            toApproving: proposal.proposer,
            after: proposal.approvals,
            in: self.places(of: proposal)
        )
        // When fewer approvals are needed than before, one of those who gave them can have it applied.
        if case .approvedAlready? = obstacle, self.approvers(of: proposal)?.missing == 0 {
            return nil
        }
        return obstacle
    }

    /// The same for the current step of a release.
    package func obstacle(toApproving release: Release) -> ApprovalObstacle? {
        guard !release.isStepManual || self.store(.release, in: release.environment) == nil else {
            return nil
        }
        return self.obstacle(
            toApproving: release.starter,
            after: release.approvals.filter { $0.step == release.step },
            in: [release.environment]
        )
    }

    private func obstacle(
        toApproving author: Principal,
        after approvals: [Release.Approval],
        in places: [EnvironmentID]
    ) -> ApprovalObstacle? {
        if let place = places.first(where: { self.store(.release, in: $0) == nil }) {
            return .noRight(in: place)
        }
        let principal = self.caller.principal
        guard let store = places.first.flatMap({ self.store(.release, in: $0) }),
            let other = ([author] + approvals.map(\.principal)).first(where: {
                store.canBeOne(principal, $0)
            }
            )
        else { return nil }
        guard store.person(behind: other.actor) == store.person(behind: principal.actor) else {
            return .sharedToken(with: other.actor)
        }
        return other == author ? .ownChange : .approvedAlready
    }

    private func places(of proposal: Proposal) -> [EnvironmentID] {
        self.store(.readReleases, in: proposal.environment)?.places(of: proposal)
            ?? [proposal.environment]
    }

    private func approvers(
        of author: Principal,
        after approvals: [Release.Approval],
        in places: [EnvironmentID]
    ) -> Approvers? {
        guard self.caller.mayReadNames,
            let store = places.first.flatMap({ self.store(.readReleases, in: $0) })
        else { return nil }
        return Approvers(
            of: author,
            after: approvals,
            in: places,
            store,
            providers: self.providers,
            now: self.now
        )
    }
}
