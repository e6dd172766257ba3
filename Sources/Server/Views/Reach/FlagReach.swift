internal import Advice
internal import BanderaReleases
package import FlagStore
package import Flags

/// The users of a plan or a company who get a flag, apart from individually targeted users.
package enum FlagReach: Equatable {
    /// An override decides.
    case overridden(Override)
    case nobody
    case everybody
    /// The flag's percentage or roles select among the users.
    case share(RolloutPercentage, isRestricted: Bool)
    /// Rules or prerequisites read attributes of each user.
    case dependsOnUser

    /// Evaluates a flag for a context without a user; its empty fields count as unknown.
    package init(
        _ compiled: CompiledFlag,
        for known: EvaluationContext,
        in view: EnvironmentView,
        now: Timestamp
    ) {
        // Only direct prerequisites are examined, which bounds the work for each cell.
        let isBlocked = compiled.flag.targeting.prerequisites.contains { prerequisite in
            guard let other = view.compiledFlag(prerequisite.flag) else { return true }
            return !prerequisite.variations.contains(other.flag.offVariation)
                && !Self(evaluating: other, known, view, now).isAvailable(other.flag)
        }
        self = isBlocked ? .nobody : Self(evaluating: compiled, known, view, now)
    }

    private init(
        evaluating compiled: CompiledFlag,
        _ known: EvaluationContext,
        _ view: EnvironmentView,
        _ now: Timestamp
    ) {
        let flag = compiled.flag
        let audience = compiled.flag.audience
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
            self =
                Self.share(of: flag, for: known).map { .share($0, isRestricted: isRestricted) }
                ?? .dependsOnUser
        } else if !flag.givesFeature(variation: result.variation) {
            self = .nobody
        } else {
            self = isRestricted ? .share(.all, isRestricted: true) : .everybody
        }
    }

    /// The largest share of the groups that list a context; `nil` if other percentages or conditions take part.
    private static func share(of flag: Flag, for known: EvaluationContext) -> RolloutPercentage? {
        let groups = FlagGroups(flag)
        let all = [groups.main] + groups.others
        guard flag.targeting.weights.isEmpty, !flag.definition.hasPercentageInRules, groups.isExact,
            all.flatMap(\.condition).allSatisfy({ $0.listedField != nil })
        else { return nil }
        return all.filter {
            $0.condition.allSatisfy { $0.values.contains(known[$0.attribute] ?? .null) }
        }.map(\.share).max()
    }

    /// The highest locked override that applies, or else the nearest.
    private static func override(of flag: Flag, for context: EvaluationContext) -> Override? {
        let places: [(OverrideLevel, String)] = [
            (.platform, ""), (.organization, ""), (.plan, context.plan),
            (.company, context.company),
        ]
        let applying = places.compactMap { flag.storedOverride(at: $0, subject: $1) }
        return applying.first(where: \.isLocked) ?? applying.last
    }

    /// Whether any user can get the feature.
    package func isAvailable(_ flag: Flag) -> Bool {
        if case .overridden(let override) = self {
            flag.givesFeature(variation: override.variation)
        } else {
            self != .nobody
        }
    }
}

extension Flag {
    /// The override of one subject, also if it is stored as a rule.
    package func override(at level: OverrideLevel, subject: String) -> Override? {
        self.storedOverride(at: level, subject: subject)
            ?? self.movedOverrides.first { $0.level == level && $0.subject == subject }
    }

    /// A binary search: a flag keeps its overrides sorted.
    fileprivate func storedOverride(at level: OverrideLevel, subject: String) -> Override? {
        var rest = self.targeting.overrides[...]
        while !rest.isEmpty {
            let middle = rest.startIndex + rest.count / 2
            let place = (rest[middle].level, rest[middle].subject)
            if place == (level, subject) { return rest[middle] }
            rest = place < (level, subject) ? rest[(middle + 1)...] : rest[..<middle]
        }
        return nil
    }
}
