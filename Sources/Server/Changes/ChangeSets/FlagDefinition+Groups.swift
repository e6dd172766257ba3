internal import BanderaReleases
internal import Declarative
internal import Flags

/// A share belongs to its group and its environment, so a copy of a flag takes none.
extension FlagDefinition {
    /// Sets the shares of all groups that it has from `original` to 0.
    mutating func clearShares(of original: Flag) {
        guard original.targeting.rules.contains(where: \.followsRollout),
            self.targeting.rules == original.targeting.rules
        else { return }
        var groups = FlagGroups(original)
        groups.flag.definition = self
        groups.main.share = .none
        groups.others = groups.others.map { UserGroup($0.condition, at: .none) }
        self = groups.stored().definition
    }

    /// Keeps the groups of `target` with their shares, beside the own rules of `original`.
    mutating func keepGroups(of target: Flag, withRulesOf original: Flag) {
        var (kept, given) = (FlagGroups(target), FlagGroups(original))
        kept.openAudience()
        given.openAudience()
        kept.flag.definition = self
        (kept.flag.audience, kept.ownRules) = (Audience(), given.ownRules)
        kept.closeAudience()
        self = kept.stored().definition
    }
}

extension Flag {
    /// The fields that say of which users the rollout is a share.
    static let conditionFields: FieldSet<Field> = [.plans, .roles, .companies, .regions, .rules]

    /// Whether a promotion to `target` cannot simply replace the audience and the rules, and keep the rollout.
    func needsGroups(of target: Flag) -> Bool {
        let rules = self.targeting.rules + target.targeting.rules
        let isImported =
            rules.contains(where: \.hasOwnHashing)
            || [self, target].contains {
                !$0.targeting.hashing.isEmpty || !$0.targeting.weightsHashing.isEmpty
            }
            || self.definition.mayDifferByWholeRule(from: target.definition)
        // Without a group in the source, the share of the target's audience would go to everybody.
        let hasNoGroup =
            self.rollout == .none && self.audience.isEverybody && !target.audience.isEverybody
        return !isImported
            && (hasNoGroup || rules.contains { $0.isRolloutCondition || $0.followsRollout })
    }
}
