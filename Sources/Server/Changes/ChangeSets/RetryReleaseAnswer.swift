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
        // Only an edit that narrows its groups stays; the switch has tested the fix.
        let (earlier, groups) = (FlagGroups(first).groups, FlagGroups(flag).groups)
        let edit = try context.ledger?.lastChange(of: flag, in: place) { $1 }
        let hasOtherUsers =
            edit.map { $0.revision > release.id && $0.source == ChangeSet.switchSource } == true
            || !groups[0].condition.implies(earlier[0].condition)
            || groups.contains { own in !earlier.contains { own.condition.implies($0.condition) } }
        if release.plan.namesUsers || hasOtherUsers {
            start.plans = first.audience.plans
            start.roles = first.audience.roles
            start.companies = first.audience.companies
            start.regions = first.audience.regions
            if first.rolloutAudience != first.audience || hasOtherUsers {
                start.rules = first.rules(withOwn: FlagGroups(flag).ownRules)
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
