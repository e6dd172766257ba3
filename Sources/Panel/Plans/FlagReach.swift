internal import FlagStore
internal import Flags

/// What a flag gives to the users of a plan or a company, apart from individually targeted users.
enum FlagReach: Equatable {
    /// An override decides.
    case overridden(Override)
    case nobody
    case everybody
    /// The flag's percentage or roles select among the users.
    case share(RolloutPercentage, isRestricted: Bool)
    /// Rules or prerequisites read attributes of each user.
    case dependsOnUser

    /// Evaluates a flag for a context without a user; its empty fields count as unknown.
    init(
        _ stored: FlagStore.StoredFlag,
        for known: EvaluationContext,
        in view: EnvironmentView,
        now: Timestamp
    ) {
        // Only direct prerequisites are examined, which bounds the work for each cell.
        let isBlocked = stored.flag.targeting.prerequisites.contains { prerequisite in
            guard let other = view.compiledFlag(prerequisite.flag) else { return true }
            return !prerequisite.variations.contains(other.flag.offVariation)
                && !Self(evaluating: other, known, view, now).isAvailable(other.flag)
        }
        self = isBlocked ? .nobody : Self(evaluating: stored.compiled, known, view, now)
    }

    private init(
        evaluating compiled: CompiledFlag,
        _ known: EvaluationContext,
        _ view: EnvironmentView,
        _ now: Timestamp
    ) {
        let (flag, audience) = (compiled.flag, compiled.flag.audience)
        // The most favourable user: one who is in the audience wherever the context is silent.
        var context = known
        context.role = audience.roles.first ?? ""
        if known.region.isEmpty { context.region = audience.regions.first ?? "" }
        let result = compiled.evaluate(context, now: now, in: view)
        let isRestricted = !context.role.isEmpty || context.region != known.region
        let admitsPlan = audience.plans.isEmpty || audience.plans.contains(known.plan)
        if result.reason == .disabled {
            self = .nobody
        } else if let override = Self.override(of: flag, for: known) {
            self = .overridden(override)
        } else if result.reason == .prerequisiteFailed {
            self = admitsPlan ? .dependsOnUser : .nobody
        } else if result.reason == .default {
            self = known.company.isEmpty && admitsPlan ? .dependsOnUser : .nobody
        } else if flag.targeting.rules.contains(where: {
            $0.clauses.contains { known[$0.attribute] == nil }
        }) {
            self = .dependsOnUser
        } else if result.variation == nil {
            let isSplit = !flag.targeting.rules.isEmpty || !flag.targeting.weights.isEmpty
            self = isSplit ? .dependsOnUser : .share(flag.rollout, isRestricted: isRestricted)
        } else if result.variation == flag.offVariation {
            self = .nobody
        } else {
            self = isRestricted ? .share(.all, isRestricted: true) : .everybody
        }
    }

    /// The highest locked override that applies, or else the nearest.
    private static func override(of flag: Flag, for context: EvaluationContext) -> Override? {
        let applying = flag.targeting.overrides.filter { override in
            switch override.level {
            case .platform, .organization: true
            case .plan: override.subject == context.plan
            case .company: override.subject == context.company
            case .user: false
            }
        }
        return applying.first(where: \.isLocked) ?? applying.last
    }

    /// Whether any user can get something other than the off variation.
    func isAvailable(_ flag: Flag) -> Bool {
        if case .overridden(let override) = self {
            override.variation != flag.offVariation
        } else {
            self != .nobody
        }
    }
}
