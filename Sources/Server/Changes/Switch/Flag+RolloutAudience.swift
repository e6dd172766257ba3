internal import Advice
internal import Flags

/// The users of whom a rollout is a percentage.
///
/// A flag's audience also limits its rules. If these are for other users, two last rules for each of its lists take its
/// place: they serve the off variation outside the list, and without the attribute.
extension Flag {
    /// `nil` if other conditions limit the rollout too.
    var rolloutAudience: Audience? {
        var flag = self
        let limits = flag.removeLimits()
        guard !flag.targeting.rules.contains(where: { $0.isRolloutCondition || $0.clauses.isEmpty })
        else { return nil }
        if limits.isEverybody { return self.audience }
        return self.audience.isEverybody ? limits : nil
    }

    /// Changes the users of the rollout, and not those of the rules.
    mutating func setRolloutAudience(_ audience: Audience) {
        guard self.rolloutAudience != audience else { return }
        let hasRules = self.targeting.rules.contains { self.share(of: $0.serve) > .none }
        if hasRules { self.freeRulesFromAudience() }
        _ = self.removeLimits()
        if hasRules { self.addLimits(audience) } else { self.audience = audience }
    }

    /// Moves the audience into the rules, without changing anybody's value.
    mutating func freeRulesFromAudience() {
        let audience = self.audience
        guard !audience.isEverybody else { return }
        var limits = self.removeLimits()
        for (index, rule) in self.targeting.rules.enumerated()
        where self.share(of: rule.serve) > .none {
            self.targeting.rules[index].clauses = audience.clauses + rule.clauses
        }
        for (_, list) in Audience.fields where !audience[keyPath: list].isEmpty {
            let earlier = Set(limits[keyPath: list])
            limits[keyPath: list] = audience[keyPath: list].filter {
                earlier.isEmpty || earlier.contains($0)
            }
            // No user is in both lists.
            if limits[keyPath: list].isEmpty { self.rollout = .none }
        }
        self.audience = Audience()
        self.addLimits(limits)
    }

    private func limits(of attribute: String, to values: [String]) -> [Rule] {
        let outside = Clause(attribute: attribute, .isIn, values.map(Value.string), isNegated: true)
        let missing = Clause(attribute: attribute, .exists, isNegated: true)
        return [(attribute, outside), ("no-\(attribute)", missing)].map { name, clause in
            Rule(
                id: name + Rule.rolloutConditionSuffix,
                clauses: [clause],
                serve: .variation(self.offVariation)
            )
        }
    }

    private mutating func addLimits(_ audience: Audience) {
        for (attribute, list) in Audience.fields where !audience[keyPath: list].isEmpty {
            self.targeting.rules += self.limits(of: attribute, to: audience[keyPath: list])
        }
    }

    /// Removes the last rules that `addLimits` has written, unless somebody has edited them.
    private mutating func removeLimits() -> Audience {
        var audience = Audience()
        for (attribute, list) in Audience.fields.reversed() {
            let last = Array(self.targeting.rules.suffix(2))
            let values = last.first?.clauses.first?.texts ?? []
            guard last == self.limits(of: attribute, to: values) else { continue }
            audience[keyPath: list] = values
            self.targeting.rules.removeLast(2)
        }
        return audience
    }
}
