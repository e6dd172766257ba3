internal import BanderaReleases
internal import FlagStore
package import Flags

extension ReleasePlan {
    /// Warns of steps and settings that keep the guardrails from protecting a release of `flag`.
    package func guardrailWarnings(for flag: Flag) -> [Phrase] {
        guard !self.guardrails.isEmpty else { return [] }
        let previews = self.preview(from: flag, startingAt: Timestamp(milliseconds: 0))
        let causes = [
            self.comparisonWarnings(previews), self.audienceWarnings(previews),
            self.controlWarnings(previews),
        ]
        return (causes.first { !$0.isEmpty } ?? []) + self.holdWarnings
            + self.guardrails.capWarnings
    }

    /// The steps before the last that end as soon as they begin, counted from 0.
    package var stepsWithoutWait: [Int] {
        guard self.guardrails.isEmpty else { return [] }
        return self.steps.indices.dropLast().filter { self.steps[$0].isBrief }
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
        return self.steps[step...].allSatisfy(\.isBrief) ? [.newUsersUnwatched(step + 1)] : []
    }

    /// Warns of a step that waits at 100 %; a last step that ends at once needs no control group.
    private func controlWarnings(_ previews: [ReleasePreview]) -> [Phrase] {
        guard self.guardrails.contains(where: { $0.metric != nil }) else { return [] }
        let step = previews.indices.first {
            previews[$0].rollout == .all && !self.steps[$0].isBrief
        }
        return step.map { [.stepLacksControl($0 + 1)] } ?? []
    }

    private func comparisonWarnings(_ previews: [ReleasePreview]) -> [Phrase] {
        previews.contains { $0.rollout.thousandths > 0 && $0.rollout != .all }
            ? [] : self.comparisons.map { .guardrailNeverChecked($0 + 1) }
    }

    private var holdWarnings: [Phrase] {
        let step = self.steps.dropLast().firstIndex {
            $0.holdMilliseconds < 60_000 && $0.approvalsNeeded == 0
        }
        guard let step else { return [] }
        return [.holdTooShort(step + 1)]
    }
}

extension ReleaseStep {
    /// Whether it waits for nothing but its guardrails.
    fileprivate var isBrief: Bool {
        self.holdMilliseconds == 0 && self.evaluationsMin == 0 && self.approvalsNeeded == 0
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
