internal import BanderaReleases
package import Flags

extension ReleasePlan {
    /// Warns of steps that keep the guardrails from protecting a release of `flag`.
    package func guardrailWarnings(for flag: Flag) -> [Phrase] {
        self.guardrails.isEmpty ? [] : self.comparisonWarnings(for: flag) + self.holdWarnings
    }

    private func comparisonWarnings(for flag: Flag) -> [Phrase] {
        let hasBothGroups = self.preview(from: flag, startingAt: Timestamp(milliseconds: 0))
            .contains { $0.rollout.thousandths > 0 && $0.rollout != .all }
        guard !hasBothGroups else { return [] }
        return self.guardrails.indices.filter { self.guardrails[$0].threshold == nil }.map {
            .guardrailNeverChecked($0 + 1)
        }
    }

    private var holdWarnings: [Phrase] {
        let step = self.steps.dropLast().firstIndex {
            $0.holdMilliseconds < 60_000 && $0.approvals == 0
        }
        guard let step else { return [] }
        return [.holdTooShort(step + 1)]
    }
}
