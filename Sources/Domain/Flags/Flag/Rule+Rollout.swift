/// The rules that store the groups of a rollout; the end of an ID says their purpose.
extension Rule {
    /// The end of the ID of a rule that keeps users out of the flag's rollout.
    package static let rolloutConditionSuffix = "-outside-rollout"
    /// The end of the ID of a rule that serves the share of a group.
    package static let groupSuffix = "-rollout-group"
    /// The end of the ID of a rule that serves a group's share where it overlaps with the next rule.
    package static let overlapSuffix = "-rollout-overlap"
    /// The end of the ID of a rule for the contexts that a percentage cannot place.
    package static let withoutUnitSuffix = "-without-unit"
    /// The fields of a flag that the rules of its groups repeat.
    static let groupFields: FieldSet<Flag.Field> = [
        .rollout, .onVariation, .offVariation, .hashing,
    ]

    /// Whether it says of which users the flag's rollout is a percentage.
    package var isRolloutCondition: Bool { self.id.hasSuffix(Self.rolloutConditionSuffix) }

    /// Whether it serves a share that can move with the flag's rollout.
    package var followsRollout: Bool {
        self.id.hasSuffix(Self.groupSuffix) || self.id.hasSuffix(Self.overlapSuffix)
    }

    /// Whether it stores a share or a condition of the rollout's groups.
    package var isGenerated: Bool { self.followsRollout || self.isRolloutCondition }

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

extension Targeting {
    /// Whether its rules store shares of groups.
    package var storesGroups: Bool { self.rules.contains(where: \.followsRollout) }

    /// Whether its generated rules repeat the value of one of some fields.
    package func repeats(_ fields: FieldSet<Flag.Field>) -> Bool {
        !fields.isDisjoint(with: Rule.groupFields) && self.storesGroups
            || fields.contains(.offVariation) && self.rules.contains(where: \.isRolloutCondition)
    }

    /// Whether a patch of some fields changes the groups that its rules store, unless it states those.
    package func hasGroups(following fields: FieldSet<Flag.Field>) -> Bool {
        self.repeats(fields)
            || !fields.isDisjoint(with: Flag.audienceFields)
                && self.rules.contains(where: \.isGenerated)
    }
}

extension Flag {
    /// The fields of its audience.
    package static let audienceFields: FieldSet<Field> = [.plans, .roles, .companies, .regions]
}
