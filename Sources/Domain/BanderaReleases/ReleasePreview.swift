package import Flags

/// What a step of a plan will do to a flag, and when.
package struct ReleasePreview: Hashable, Sendable {
    /// Counts from 0.
    package let step: UInt32
    /// The flag's share once the step has begun.
    package let rollout: RolloutPercentage
    /// Who the flag is for once the step has begun.
    package let audience: Audience
    /// When it begins if nothing takes longer than it must.
    package let earliestStart: Timestamp
    /// When the next step begins, or the release ends, if nothing takes longer than it must.
    package let earliestEnd: Timestamp
    /// How many people must approve before the next step.
    package let approvals: UInt32
    /// How many evaluations must be reported before the next step.
    package let evaluationsMin: UInt64
    /// Whether a person must approve before the next step, who can be the starter.
    package let isManual: Bool
}

extension ReleasePlan {
    /// Stands for everybody in a list of a step that was typed.
    package static let everybody = "*"

    /// Whether some step names regions or an audience.
    package var namesUsers: Bool {
        self.steps.contains { $0.audience != nil || !$0.regions.isEmpty }
    }

    /// Whether no step replaces the audience.
    package var keepsAudience: Bool { self.steps.allSatisfy { $0.audience == nil } }

    /// What each step will do to `flag`, when the first begins at `start`.
    package func preview(from flag: Flag, startingAt start: Timestamp) -> [ReleasePreview] {
        var flag = flag
        flag.audience = flag.rolloutAudience(for: self)
        var time = start
        var previews: [ReleasePreview] = []
        for (index, step) in self.steps.enumerated() {
            StepEffect(step, of: self).apply(to: &flag, movesGroups: false)
            let held = time.advanced(by: max(0, step.holdMilliseconds))
            let end = self.hours(after: index)?.opening(from: held) ?? held
            previews.append(
                ReleasePreview(
                    step: UInt32(index),
                    rollout: flag.rollout,
                    audience: flag.audience,
                    earliestStart: time,
                    earliestEnd: end,
                    approvals: step.approvals,
                    evaluationsMin: step.evaluationsMin,
                    isManual: step.isManual
                )
            )
            time = end
        }
        return previews
    }
}
