package import Flags

/// The rules with which imports and the switch say of whom a rollout is a percentage.
extension Rule {
    /// The end of the ID of a rule that keeps users out of the flag's rollout.
    package static let rolloutConditionSuffix = "-outside-rollout"
    /// The end of the ID of a rule for the contexts that a percentage cannot place.
    package static let withoutUnitSuffix = "-without-unit"

    /// Whether it says of which users the flag's rollout is a percentage.
    package var isRolloutCondition: Bool { self.id.hasSuffix(Self.rolloutConditionSuffix) }

    /// Whether it serves the contexts that the flag's rollout cannot place.
    package var isRolloutFallback: Bool {
        self.id.hasSuffix(Self.withoutUnitSuffix)
            && self.clauses == [Clause(attribute: Flag.targetingKeyName, .exists, isNegated: true)]
    }

    /// Whether it has a percentage that follows neither the flag's rollout nor its salt.
    package var hasOwnHashing: Bool {
        if case .split(let split) = self.serve, !split.hashing.isEmpty { return true }
        return self.clauses.contains { $0.comparison == .position }
    }
}
