internal import BanderaReleases
internal import FlagStore
package import Flags

extension ReleasePlan {
    /// Warns of steps and settings that keep the guardrails from protecting a release of `flag`.
    package func guardrailWarnings(for flag: Flag) -> [Phrase] {
        guard !self.guardrails.isEmpty else { return [] }
        let previews = self.preview(from: flag, startingAt: Timestamp(milliseconds: 0))
        let causes = [
            self.comparisonWarnings(previews.map(\.rollout)), self.audienceWarnings(previews),
            self.lastStepWarnings(previews),
        ]
        return (causes.first { !$0.isEmpty } ?? []) + self.holdWarnings
            + self.guardrails.capWarnings
            + flag.targeting.weights.poolingWarnings(for: flag.key)
    }

    /// The steps before the last that end as soon as they begin, counted from 0.
    package var stepsWithoutWait: [Int] {
        guard self.guardrails.isEmpty else { return [] }
        return self.steps.indices.dropLast().filter {
            let step = self.steps[$0]
            return step.holdMilliseconds == 0 && step.evaluationsMin == 0
                && step.approvalsNeeded == 0
        }
    }

    /// Names the step at which each run of such steps ends.
    func waitWarnings(for flag: Flag) -> [Phrase] {
        let previews = self.preview(from: flag, startingAt: Timestamp(milliseconds: 0))
        let brief = Set(self.stepsWithoutWait)
        return brief.sorted().filter { !brief.contains($0 - 1) }.compactMap { first in
            previews[first...].first { !brief.contains(Int($0.step)) }.map {
                .stepWaitsForNothing(first + 1, $0.step + 1, $0.rollout)
            }
        }
    }

    private var comparisons: [Int] {
        self.guardrails.indices.filter { self.guardrails[$0].threshold == nil }
    }

    /// Warns of users who join after the last control group, or just before the release ends.
    private func audienceWarnings(_ previews: [ReleasePreview]) -> [Phrase] {
        let step = previews.indices.dropFirst().last {
            previews[$0].audience.extends(previews[$0 - 1].audience)
        }
        guard let step else { return [] }
        let rest = previews[step...]
        if !self.comparisons.isEmpty, rest.allSatisfy({ $0.rollout == .all }) {
            return self.comparisons.map { .guardrailMissesNewUsers($0 + 1, step + 1) }
        }
        return rest.allSatisfy(\.isBrief) ? [.newUsersUnwatched(step + 1)] : []
    }

    /// Warns of a last step at 100 % that ends before a comparison has data.
    private func lastStepWarnings(_ previews: [ReleasePreview]) -> [Phrase] {
        guard let last = previews.last, last.rollout == .all, last.isBrief else { return [] }
        return self.comparisons.map { .guardrailLacksTime($0 + 1, previews.count) }
    }

    private func comparisonWarnings(_ rollouts: [RolloutPercentage]) -> [Phrase] {
        guard rollouts.contains(where: { $0.thousandths > 0 && $0 != .all }) else {
            return self.comparisons.map { .guardrailNeverChecked($0 + 1) }
        }
        let unwatched = zip(rollouts, self.steps).enumerated().first {
            $1.0 == .all && $1.1.holdMilliseconds > 0
        }
        return unwatched.map { step in
            self.comparisons.map { .guardrailLacksControl($0 + 1, step.offset + 1) }
        } ?? []
    }

    private var holdWarnings: [Phrase] {
        let step = self.steps.dropLast().firstIndex {
            $0.holdMilliseconds < 60_000 && $0.approvalsNeeded == 0
        }
        guard let step else { return [] }
        return [.holdTooShort(step + 1)]
    }
}

extension ReleasePreview {
    /// Whether the step waits for nothing but its guardrails.
    fileprivate var isBrief: Bool {
        self.earliestEnd == self.earliestStart && self.approvals == 0 && !self.isManual
            && self.evaluationsMin == 0
    }
}

extension Audience {
    /// Whether it admits a plan, role, company or region that `other` excludes.
    func extends(_ other: Audience) -> Bool {
        let lists = [
            (self.plans, other.plans), (self.roles, other.roles),
            (self.companies, other.companies), (self.regions, other.regions),
        ]
        return lists.contains { new, old in
            !old.isEmpty && (new.isEmpty || !Set(new).isSubset(of: old))
        }
    }
}

extension [Guardrail] {
    /// Warns of caps that keep a guardrail from ever passing.
    var capWarnings: [Phrase] {
        self.indices.filter { self[$0].isDisabledByCap }.map { .guardrailDisabledByCap($0 + 1) }
    }
}

extension [WeightedVariation] {
    /// Warns that a guarded release measures several variations as one arm.
    func poolingWarnings(for key: FlagKey) -> [Phrase] {
        self.count { $0.weight > 0 } > 1 ? [.variationsPooled(key)] : []
    }
}
