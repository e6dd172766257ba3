internal import BanderaReleases
package import Flags

extension ReleasePlan {
    /// Warns of steps that keep the guardrails from protecting a release of `flag`.
    package func guardrailWarnings(for flag: Flag) -> [String] {
        self.guardrails.isEmpty ? [] : self.comparisonWarnings(for: flag) + self.holdWarnings
    }

    private func comparisonWarnings(for flag: Flag) -> [String] {
        let hasBothGroups = self.preview(from: flag, startingAt: Timestamp(milliseconds: 0))
            .contains { $0.rollout.thousandths > 0 && $0.rollout != .all }
        guard !hasBothGroups else { return [] }
        return self.guardrails.indices.filter { self.guardrails[$0].threshold == nil }.map {
            "guardrail \($0 + 1) is never checked: it needs a control group, and no step has a "
                + "rollout between 0 % and 100 %; use a threshold, or add such a step"
        }
    }

    private var holdWarnings: [String] {
        let step = self.steps.dropLast().firstIndex {
            $0.holdMilliseconds < 60_000 && $0.approvals == 0
        }
        guard let step else { return [] }
        return [
            "step \(step + 1) holds for less than a minute: it can end before the guardrails see its effect"
        ]
    }
}
