internal import Advice
internal import BanderaReleases
internal import Declarative
internal import Flags

/// Imported or rearranged percentages outside the field `rollout`, which stay in their environment like that field.
extension FlagDefinition {
    /// The fields that would change such a percentage of `target` if they replaced its own.
    func fieldsWithPercentages(over target: FlagDefinition) -> [Flag.Field] {
        let hasHashedWeights = [self, target].contains { !$0.targeting.weightsHashing.isEmpty }
        let movesWeights = hasHashedWeights && self.targeting.weights != target.targeting.weights
        var fields: [Flag.Field] = self.keepsPercentages(of: target) ? [] : [.rules]
        if movesWeights { fields.append(.weights) }
        // If rules or weights serve the percentage, the on variation of an import is arbitrary.
        if !fields.isEmpty, self.onVariation != target.onVariation { fields.append(.onVariation) }
        return fields
    }

    /// Takes the rule for contexts without a targeting key, which only a partial rollout has.
    mutating func takeRolloutFallback(from target: FlagDefinition) {
        let place = self.targeting.rules.firstIndex(where: \.isRolloutFallback)
        self.targeting.rules.removeAll(where: \.isRolloutFallback)
        self.targeting.rules.insert(
            contentsOf: target.targeting.rules.filter(\.isRolloutFallback),
            at: place ?? self.targeting.rules.count
        )
    }

    /// The same flag after the switch has moved its audience into its rules.
    private var withOpenAudience: FlagDefinition {
        var groups = FlagGroups(Flag(unstored: self))
        groups.openAudience()
        return groups.stored().definition
    }

    private func keepsPercentages(of target: FlagDefinition) -> Bool {
        // Any rule can decide who gets a share that belongs to no group.
        if [self, target].contains(where: { Flag(unstored: $0).hasRearrangedShares }) {
            return self.targeting.rules == target.targeting.rules
                && self.audience == target.audience
        }
        return self.rulesKeepPercentages(of: target)
            || self.audience != target.audience
                && self.withOpenAudience.rulesKeepPercentages(of: target.withOpenAudience)
    }

    private func rulesKeepPercentages(of target: FlagDefinition) -> Bool {
        let new = self.targeting.rules.filter { !$0.isRolloutFallback }
        let old = target.targeting.rules.filter { !$0.isRolloutFallback }
        if self.mayDifferByWholeRule(from: target) { return false }
        return new.filter(\.hasOwnHashing) == old.filter(\.hasOwnHashing)
            && new.filter(\.followsRollout) == old.filter(\.followsRollout)
            && new.filter(\.isRolloutCondition).elementsEqual(old.filter(\.isRolloutCondition)) {
                $0.id == $1.id || $0.clauses == $1.clauses
            }
    }
}
