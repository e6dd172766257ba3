internal import BanderaClientProtocol
internal import BanderaReleases
package import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service

extension RetryReleaseRequest: ChangeSetRequest {
    package var readsRecords: Bool { true }

    package func draft(in context: PlanningContext) throws(Status) -> ChangeDraft {
        let place = try context.readable(self.environment, of: self.organization)
        guard let flag = try context.liveFlag(self.key, in: place) else {
            throw .noFlag(self.key, place)
        }
        guard let release = context.store.releases(in: place, flag: self.key)?.first,
            release.canBeRetried(on: flag),
            let first = try context.ledger?.pastFlag(self.key, in: place, asOf: release.id)
        else { throw Status(Refusal(code: .illegalTransition, message: .nothingToRetry(self.key))) }
        // Later steps may have widened what the first step does not set.
        var start = FlagPatch()
        start.enabled = true
        start.status = .active
        start.rollout = first.rollout
        let edit = try context.ledger?.lastChange(of: flag, in: place) { $1 }
        let isTested =
            edit.map { $0.revision > release.id && $0.source == ChangeSet.switchSource } == true
        // An edit can narrow the release's group, but a test of the fix cannot.
        let (own, present) = (
            FlagGroups(first).groups[0].condition, FlagGroups(flag).groups[0].condition
        )
        let hasOtherUsers = !present.isSame(as: own) && (isTested || !present.implies(own))
        if release.plan.namesUsers || hasOtherUsers {
            let restored = flag.restoringRollout(of: first, isTested: isTested)
            start.plans = restored.audience.plans
            start.roles = restored.audience.roles
            start.companies = restored.audience.companies
            start.regions = restored.audience.regions
            if restored.hasGroupRules || flag.hasGroupRules {
                start.rules = restored.targeting.rules
            }
        }
        let patches = flag.reopening + [start]
        let commands =
            patches.map { Command.updateFlag(place, self.key, $0) } + [
                .startRelease(place, self.key, release.plan)
            ]
        return ChangeDraft(
            commands.map { WriteRequest(command: $0, basedOn: flag.revision) },
            source: "retry"
        )
    }
}

extension Flag {
    /// The state in which a release began, with the rules and the other groups that it has now.
    ///
    /// - Parameter isTested: whether the switch has changed its groups since; they stay only beside that of the release.
    fileprivate func restoringRollout(of first: Flag, isTested: Bool) -> Flag {
        var (restored, present) = (FlagGroups(first), FlagGroups(self))
        let (own, groups) = (restored.groups[0].condition, present.groups)
        let shares = Dictionary(
            restored.groups.dropFirst().map { ($0.condition.key, $0.share) },
            uniquingKeysWith: max
        )
        let isBack = groups.contains { $0.condition.isSame(as: own) }
        let others = groups.enumerated().compactMap { index, group -> UserGroup? in
            guard !group.condition.isSame(as: own) else { return nil }
            // A rollback ends the shares that the release had reached.
            guard group.share > .none else {
                return shares[group.condition.key].map { UserGroup(group.condition, at: $0) }
            }
            let stays = isBack || shares[group.condition.key] != nil || index > 0 && !isTested
            return stays ? group : nil
        }
        if !others.isEmpty {
            restored.openAudience()
            present.openAudience()
        }
        (restored.ownRules, restored.others) = (present.ownRules, others)
        return restored.stored()
    }
}
