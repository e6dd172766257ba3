internal import BanderaClient
internal import BanderaReleases
internal import Flags

/// The override of a flag for a plan.
struct PlanGrant: Equatable, Sendable {
    let environment: EnvironmentID
    let flag: FlagKey
    let override: Override

    /// The overrides at a plan's level.
    static func all(
        of plan: String,
        among flags: [Flags.Flag],
        in environment: EnvironmentID
    ) -> [PlanGrant] {
        flags.compactMap { flag in
            flag.allOverrides.first { $0.level == .plan && $0.subject == plan }
                .map { PlanGrant(environment: environment, flag: flag.key, override: $0) }
        }
    }
}
