/// Percentages outside the rollout.
extension FlagDefinition {
    /// Whether a rule has a percentage, which does not follow the rollout.
    package var hasPercentageInRules: Bool {
        self.targeting.rules.contains { rule in
            if rule.followsRollout { return false }
            if case .split = rule.serve { return true }
            return rule.clauses.contains { $0.comparison == .position }
        }
    }

    /// The share of the rollout to which imported weights give the off variation; `nil` if there is none.
    ///
    /// A rollout admits the first positions of a hashing, so "80 % off, then 20 % on" can only be weights.
    package var importedOffWeight: RolloutPercentage? {
        guard !self.targeting.weightsHashing.isEmpty else { return nil }
        return self.targeting.weights.first { $0.variation == self.offVariation && $0.weight > 0 }
            .flatMap { RolloutPercentage(thousandths: $0.weight) }
    }
}
