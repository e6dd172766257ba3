package import Flags

/// The changes that a new rollout and the steps of a release make to groups.
extension FlagGroups {
    /// Gives the main group a share, and with it the groups that have its old share, or that it passes.
    package mutating func moveRollout(to share: RolloutPercentage) {
        let reached = self.main.share...max(self.main.share, share)
        for (index, group) in self.others.enumerated()
        where reached.contains(group.share) && !group.condition.implies(self.main.condition) {
            self.others[index].share = share
        }
        self.main.share = share
    }

    /// Gives a group its share also where a rule with a percentage matches first.
    ///
    /// - Parameter passesLimits: whether rules that end the list or limit the rollout yield too.
    package mutating func putAboveRules(_ condition: [Clause], passesLimits: Bool) {
        let key = condition.key
        for (index, own) in self.rules.enumerated() {
            let (rule, share) = (own.rule, self.flag.share(of: own.rule.serve))
            if share == .all, rule.clauses.key == key { return }
            let isLimit = rule.clauses.isEmpty || rule.isRolloutCondition
            guard share == .none ? passesLimits && isLimit : share < .all,
                !rule.clauses.excludes(condition),
                !own.yieldsTo.contains(where: { $0.key == key })
            else { continue }
            self.rules[index].yieldsTo.append(condition)
        }
    }

    /// The lists that the steps of a release replace: those of the main group, or else those of the flag's audience.
    var rolloutAudience: Audience {
        get {
            var audience = self.main.condition.audienceAndRest.audience
            for (_, list) in Audience.fields where !self.flag.audience[keyPath: list].isEmpty {
                audience[keyPath: list] = self.flag.audience[keyPath: list]
            }
            return audience
        }
        set {
            let (old, (listed, rest)) = (self.main.condition, self.main.condition.audienceAndRest)
            var own = listed
            for (_, list) in Audience.fields {
                if self.flag.audience[keyPath: list].isEmpty, !listed[keyPath: list].isEmpty {
                    own[keyPath: list] = newValue[keyPath: list]
                } else {
                    self.flag.audience[keyPath: list] = newValue[keyPath: list]
                }
            }
            guard own != listed else { return }
            let (key, condition) = (old.key, own.clauses + rest)
            self.main.condition = condition
            for index in self.rules.indices {
                self.rules[index].yieldsTo = self.rules[index].yieldsTo.map {
                    $0.key == key ? condition : $0
                }
            }
        }
    }

    /// Makes other groups a part of the main one where no value changes, so that their users are measured.
    mutating func absorbOthers(joinsLists: Bool) {
        guard self.flag.targeting.weights.isEmpty, self.rules.allSatisfy(\.yieldsTo.isEmpty) else {
            return
        }
        for group in self.others where joinsLists {
            self.main = self.main.joined(with: group) ?? self.main
        }
        self.others.removeAll(where: self.main.covers)
    }
}

extension Flag {
    /// The plans, roles, companies and regions of which its rollout is a percentage.
    package var rolloutAudience: Audience {
        self.targeting.rules.isEmpty ? self.audience : FlagGroups(self).rolloutAudience
    }

    /// Sets the rollout, and the shares of the groups that move with it.
    package mutating func moveRollout(to share: RolloutPercentage) {
        if self.targeting.rules.contains(where: \.followsRollout) {
            self.editGroups { $0.moveRollout(to: share) }
        }
        self.rollout = share
    }

    /// Makes its groups follow an edit of the `Rule.groupFields`.
    package mutating func carryGroups(from before: Flag) {
        guard self.targeting.rules.contains(where: \.followsRollout) else { return }
        var (old, edited) = (before, self)
        old.targeting.rules = self.targeting.rules
        edited.editGroups { groups in
            groups = FlagGroups(old)
            groups.flag = self
            groups.moveRollout(to: self.rollout)
        }
        self = edited
    }

    /// Lets as many users of its groups as possible reach the rollout, where SDKs report them.
    ///
    /// - Parameter joinsLists: whether the main group may take the plans or regions of groups with its share.
    package mutating func prepareMeasurement(joinsLists: Bool) {
        guard self.targeting.rules.contains(where: \.followsRollout) else { return }
        self.editGroups(isMeasured: true) { $0.absorbOthers(joinsLists: joinsLists) }
    }

    /// Changes its groups, unless the result would exceed the limits of a flag; returns whether it did.
    @discardableResult
    mutating func editGroups(isMeasured: Bool = false, _ edit: (inout FlagGroups) -> Void) -> Bool {
        var groups = FlagGroups(self)
        edit(&groups)
        let flag = groups.stored(isMeasured: isMeasured)
        guard
            flag.targeting.rules == self.targeting.rules && flag.audience == self.audience
                || (try? flag.definition.validatedInAnyStatus()) != nil
        else { return false }
        self = flag
        return true
    }
}
