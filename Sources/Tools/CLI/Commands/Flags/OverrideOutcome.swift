internal import BanderaClient
internal import Flags

/// The override at one level, and whether it decided an evaluation.
struct OverrideOutcome: Equatable, Sendable {
    let level: OverrideLevel
    /// The override that applies at this level; `nil` when there is none.
    let override: Override?
    /// Whether it decided the evaluation.
    let decides: Bool

    /// Every level, from the platform down to the user.
    static func all(
        of flag: Flags.Flag,
        for context: EvaluationContext,
        in explanation: Explanation?
    ) -> [OverrideOutcome] {
        let applying = OverrideLevel.allCases.map { level in
            let subject = Self.subject(at: level, of: context)
            return flag.targeting.overrides.first { override in
                override.level == level && override.subject == subject
                    && (level <= .organization || !subject.isEmpty)
            }
        }
        // The explanation says whether an override decided; the hierarchy says which one.
        let isDecisive = explanation?.steps.contains { $0.isDecisive && $0.name == "override" }
        let present = applying.compactMap(\.self)
        let winner = present.first(where: \.isLocked) ?? present.last
        return zip(OverrideLevel.allCases, applying).map { level, override in
            OverrideOutcome(
                level: level,
                override: override,
                decides: isDecisive == true && override != nil && override == winner
            )
        }
    }

    private static func subject(at level: OverrideLevel, of context: EvaluationContext) -> String {
        switch level {
        case .platform, .organization: ""
        case .plan: context.plan
        case .company: context.company
        case .user: context.targetingKey
        }
    }
}
