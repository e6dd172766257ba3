internal import BanderaReleases
internal import FlagStore
package import Flags

/// Makes the steps for one flag from a plan that does not know the flag.
extension ReleasePlan {
    /// Whether only the flag's own audience completes the plan.
    package var dependsOnAudience: Bool {
        self.steps.contains { $0.regions == [Self.everybody] || $0.audience != nil }
    }

    /// The plan as the cluster takes it: there, a step replaces the whole audience.
    ///
    /// A step that was typed changes only the kinds that it names; one of a file names all.
    package func completed(for flag: Flag, isTyped: Bool) -> ReleasePlan {
        var flag = flag
        flag.audience = flag.rolloutAudience(for: self)
        var plan = self
        for index in plan.steps.indices {
            var step = plan.steps[index]
            let opensRegions = step.regions == [Self.everybody]
            if isTyped, let named = step.audience {
                var whole = flag.audience
                whole.plans = Self.list(named.plans, else: whole.plans)
                whole.roles = Self.list(named.roles, else: whole.roles)
                whole.companies = Self.list(named.companies, else: whole.companies)
                whole.regions = Self.list(named.regions, else: whole.regions)
                step.audience = whole
            }
            if opensRegions {
                step.audience = step.audience ?? flag.audience
                step.audience?.regions = []
                step.regions = []
            }
            StepEffect(step, of: self).apply(to: &flag, movesGroups: false)
            plan.steps[index] = step
        }
        return plan
    }

    /// The plan of a file as if it was typed: its empty lists stand for everybody.
    package var asTyped: ReleasePlan {
        let list = { (names: [String]) in names.isEmpty ? [Self.everybody] : names }
        var plan = self
        for index in plan.steps.indices {
            plan.steps[index].audience = plan.steps[index].audience.map {
                Audience(
                    plans: list($0.plans),
                    roles: list($0.roles),
                    companies: list($0.companies),
                    regions: list($0.regions)
                )
            }
        }
        return plan
    }

    /// The steps of a named plan for a flag; `nil` if the flag has reached the end of the plan.
    ///
    /// First steps that the flag has already passed would take the feature away. They become one step
    /// at the current percentage, with the strictest of their conditions.
    package func fitted(to flag: Flag, at now: Timestamp) -> ReleasePlan? {
        var plan = self.completed(for: flag, isTyped: true)
        guard flag.isServing, flag.start ?? now <= now else { return plan }
        let passed = plan.preview(from: flag, startingAt: now).prefix {
            $0.rollout <= flag.rollout && $0.audience == flag.rolloutAudience(for: self)
        }
        guard passed.count < plan.steps.count else { return nil }
        guard passed.contains(where: { $0.rollout < flag.rollout }) else { return plan }
        var first = ReleaseStep(rollout: flag.rollout)
        for step in plan.steps.prefix(passed.count) {
            first.holdMilliseconds = max(first.holdMilliseconds, step.holdMilliseconds)
            first.approvals = max(first.approvals, step.approvals)
            first.isManual = first.isManual || step.isManual
            first.evaluationsMin = max(first.evaluationsMin, step.evaluationsMin)
        }
        plan.steps.replaceSubrange(..<passed.count, with: [first])
        return plan
    }

    private static func list(_ names: [String], else present: [String]) -> [String] {
        names.isEmpty ? present : names == [Self.everybody] ? [] : names
    }
}
