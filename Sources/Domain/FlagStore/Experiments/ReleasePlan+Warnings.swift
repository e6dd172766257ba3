internal import BanderaReleases
package import Flags

extension ReleasePlan {
    /// Warns of steps and settings that keep the guardrails from protecting a release of `flag`.
    package func guardrailWarnings(for flag: Flag) -> [Phrase] {
        guard !self.guardrails.isEmpty else { return [] }
        let isPooled = flag.targeting.weights.count { $0.weight > 0 } > 1
        return self.comparisonWarnings(for: flag) + self.holdWarnings + self.guardrails.capWarnings
            + (isPooled ? [.variationsPooled(flag.key)] : [])
    }

    private func comparisonWarnings(for flag: Flag) -> [Phrase] {
        let rollouts = self.preview(from: flag, startingAt: Timestamp(milliseconds: 0))
            .map(\.rollout)
        let comparisons = self.guardrails.indices.filter { self.guardrails[$0].threshold == nil }
        guard rollouts.contains(where: { $0.thousandths > 0 && $0 != .all }) else {
            return comparisons.map { .guardrailNeverChecked($0 + 1) }
        }
        let unwatched = zip(rollouts, self.steps).enumerated().first {
            $1.0 == .all && $1.1.holdMilliseconds > 0
        }
        return unwatched.map { step in
            comparisons.map { .guardrailLacksControl($0 + 1, step.offset + 1) }
        } ?? []
    }

    private var holdWarnings: [Phrase] {
        let step = self.steps.dropLast().firstIndex {
            $0.holdMilliseconds < 60_000 && $0.approvals == 0
        }
        guard let step else { return [] }
        return [.holdTooShort(step + 1)]
    }
}

extension [Guardrail] {
    /// Warns of caps that keep a guardrail from ever passing.
    var capWarnings: [Phrase] {
        self.indices.filter { self[$0].isDisabledByCap }.map { .guardrailDisabledByCap($0 + 1) }
    }
}
