internal import Advice
internal import BanderaReleases
internal import Declarative
internal import Flags

/// A share belongs to its group and its environment, so a copy of a flag takes none.
extension FlagDefinition {
    /// Sets the shares of all groups that it has from `original` to 0.
    mutating func clearShares(of original: Flag) {
        guard original.targeting.storesGroups,
            self.targeting.rules == original.targeting.rules
        else { return }
        var groups = FlagGroups(original)
        groups.flag.definition = self
        groups.main.share = .none
        groups.others = groups.others.map { UserGroup($0.condition, at: .none) }
        self = groups.stored().definition
    }

    /// Keeps the groups of `target` with their shares, beside the own rules of `original`.
    ///
    /// - Parameters:
    ///   - keepsAudience: whether the target's audience also limits those rules.
    ///   - replacesRules: whether they replace the target's groups at 100 %, which are rules.
    mutating func keepGroups(
        of target: Flag,
        withRulesOf original: Flag,
        keepsAudience: Bool,
        replacesRules: Bool
    ) {
        var (kept, given) = (FlagGroups(target), FlagGroups(original))
        if !keepsAudience { kept.openAudience() }
        if original.audience != kept.flag.audience { given.openAudience() }
        let shared = Set(kept.groups.filter { $0.share > .none }.map(\.condition.key))
        let rules = given.ownRules.filter {
            !given.isWholeGroup($0)
                || !shared.contains((given.flag.audience.clauses + $0.clauses).key)
        }
        let known = Set(rules.filter { !$0.isMovedList }.map(\.clauses.key))
        let whole = kept.ownRules.filter {
            !replacesRules && kept.isWholeGroup($0) && !known.contains($0.clauses.key)
        }
        self.audience = kept.flag.audience
        kept.flag.definition = self
        let taken = Set(rules.map(\.id))
        kept.ownRules =
            rules
            + whole.map {
                var rule = Rule(if: $0.clauses, serve: kept.serve(.all))
                if !taken.contains($0.id) { rule.id = $0.id }
                return rule
            }
        if !keepsAudience, !target.audience.isEverybody { kept.closeAudience() }
        self = kept.stored().definition
    }

    /// Removes the limits of the rollout that both flags have brought, unless its groups need them.
    mutating func removeRepeatedLimits() {
        var seen: Set<[Clause]> = []
        var shorter = self
        shorter.targeting.rules = self.targeting.rules.filter { rule in
            if !rule.isRolloutCondition { seen = [] }
            return !rule.isRolloutCondition || seen.insert(rule.clauses).inserted
        }
        if !Flag(unstored: shorter).hasRearrangedShares { self = shorter }
    }

    /// Removes the overrides that are stored as rules, which a new flag leaves behind like the others.
    mutating func removeMovedOverrides() {
        var flag = Flag(unstored: self)
        flag.removeMovedOverrides { _ in true }
        self.targeting = flag.targeting
    }
}

extension Flag {
    /// The fields that say of which users the rollout is a share.
    static let conditionFields = Self.audienceFields.union([.rules])

    /// Whether a promotion to `target` cannot simply replace the audience and the rules, and keep the rollout.
    ///
    /// - Parameters:
    ///   - isDecided: whether somebody has chosen the target's groups against its own.
    ///   - isPaused: whether the target's share is at 0 % only for a while.
    func needsGroups(of target: Flag, isDecided: Bool, isPaused: Bool) -> Bool {
        let rules = self.targeting.rules + target.targeting.rules
        let isImported =
            rules.contains(where: \.hasOwnHashing)
            || [self, target].contains {
                !$0.targeting.hashing.isEmpty || !$0.targeting.weightsHashing.isEmpty
            }
            || self.definition.mayDifferByWholeRule(from: target.definition)
        // The target's share would go to users whom the source does not name, or has at a smaller share.
        let widens =
            Audience.fields.contains {
                self.audience[keyPath: $0.list].isEmpty
                    && !target.audience[keyPath: $0.list].isEmpty
            }
            || !self.audience.clauses.implies(target.audience.clauses)
                && (self.rollout < target.rollout || isPaused)
        // The overlaps of a rule end with it.
        let hasGroups =
            self.hasGroupRules
            || target.rules(withOwn: self.targeting.rules).contains(where: \.isGenerated)
        return !isImported && (widens || hasGroups || isDecided)
    }
}
