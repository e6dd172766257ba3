package import Flags

/// The changes that a new rollout and the steps of a release make to groups.
extension FlagGroups {
    /// Gives the main group a share, and with it the groups that have its old share, or that it rises above.
    ///
    /// - Parameter isAlone: whether the other groups keep their shares.
    package mutating func moveRollout(to share: RolloutPercentage, isAlone: Bool = false) {
        for (index, group) in self.others.enumerated() where !isAlone {
            let isInside = group.condition.implies(self.main.condition)
            let isLevel = group.share == self.main.share && (!isInside || group.share < .all)
            let isPassed = !isInside && max(group.share, self.main.share) < share
            if isLevel || isPassed { self.others[index].share = share }
        }
        self.main.share = share
    }

    /// Gives the other groups at least the share of the main one.
    mutating func raiseOthers() {
        for index in self.others.indices {
            self.others[index].share = max(self.others[index].share, self.main.share)
        }
    }

    /// Whether a group is a part of a list of the main group, such as one of its plans.
    package func lists(_ group: UserGroup) -> Bool {
        let main = self.groups[0]
        return !main.condition.isSame(as: group.condition)
            && main.joined(with: UserGroup(group.condition, at: main.share)) == main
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

    /// The lists of the users who reach the rollout, whether the main group has them, the flag's audience, or both.
    package var rolloutAudience: Audience {
        get {
            var audience = self.main.condition.audienceAndRest.audience
            for (_, list) in Audience.fields where !self.flag.audience[keyPath: list].isEmpty {
                let (outer, inner) = (
                    self.flag.audience[keyPath: list], Set(audience[keyPath: list])
                )
                // No list stands for nobody.
                let both = outer.filter(inner.contains)
                audience[keyPath: list] = both.isEmpty ? outer : both
            }
            return audience
        }
        set {
            let (old, (listed, rest)) = (self.main.condition, self.main.condition.audienceAndRest)
            var own = listed
            // An audience would limit the lists that an exception has turned into rules.
            let hasLists = self.ownRules.contains(where: \.isMovedList)
            let hasGroups = !old.isEmpty || !self.others.isEmpty || hasLists
            let present = self.rolloutAudience
            for (_, list) in Audience.fields where newValue[keyPath: list] != present[keyPath: list]
            {
                if self.flag.audience[keyPath: list].isEmpty, hasGroups {
                    own[keyPath: list] = newValue[keyPath: list]
                } else {
                    self.flag.audience[keyPath: list] = newValue[keyPath: list]
                    own[keyPath: list] = []
                }
            }
            if own != listed { self.setMainCondition(own.clauses + rest) }
        }
    }

    /// Gives the main group other users; the rules that yield to it go on doing so.
    mutating func setMainCondition(_ condition: [Clause]) {
        let key = self.main.condition.key
        self.main.condition = condition
        for index in self.rules.indices {
            self.rules[index].yieldsTo = self.rules[index].yieldsTo.map {
                $0.key == key ? condition : $0
            }
        }
    }

    /// Chooses among the groups with the rollout's share the one that a plan changes, whichever was added first.
    ///
    /// Only a plan that names users tells them apart. A group at 0 % was named for that plan.
    package mutating func chooseMain(for plan: ReleasePlan) {
        guard plan.namesUsers, self.flag.release == nil, self.flag.targeting.weights.isEmpty,
            self.main.share > .none
        else { return }
        let level = ([self.main] + self.others).filter { $0.share == self.main.share }
        let isByRegion = plan.steps.contains { $0.regions.contains { $0 != ReleasePlan.everybody } }
        let rank = { (group: UserGroup) in
            let hasRegions = group.condition.contains { $0.listedField == "region" }
            return [group.isInside(level), hasRegions != isByRegion].map { $0 ? "1" : "0" }
                + group.condition.map(\.attribute).sorted()
                + group.condition.flatMap(\.values).map(\.json).sorted()
        }
        guard level.count > 1,
            let chosen = level.min(by: { rank($0).lexicographicallyPrecedes(rank($1)) })
        else { return }
        if let index = self.others.firstIndex(of: chosen) { swap(&self.main, &self.others[index]) }
        self.absorbOthers(joinsLists: true)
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

    /// The same for the start of a release.
    package func rolloutAudience(for plan: ReleasePlan) -> Audience {
        guard !self.targeting.rules.isEmpty else { return self.audience }
        var groups = FlagGroups(self)
        groups.chooseMain(for: plan)
        return groups.rolloutAudience
    }

    /// Its audience, with the lists that all its groups and rules have if rules store its groups.
    package var overallAudience: Audience {
        guard self.targeting.rules.contains(where: \.isRolloutCondition) else {
            return self.audience
        }
        let groups = FlagGroups(self)
        let rules = groups.ownRules.filter { self.share(of: $0.serve) > .none }
        let all =
            (groups.groups.map(\.condition) + rules.map { self.audience.clauses + $0.clauses }).map(
                \.audienceAndRest.audience
            )
        var audience = Audience()
        for (_, list) in Audience.fields where all.allSatisfy({ !$0[keyPath: list].isEmpty }) {
            audience[keyPath: list] = all.flatMap { $0[keyPath: list] }
        }
        if !audience.plans.isEmpty {
            audience.plans += self.targeting.overrides.filter {
                $0.level == .plan && self.isOn($0.variation)
            }.map(\.subject)
        }
        return audience
    }

    /// Sets the rollout, and the shares of the groups that move with it.
    package mutating func moveRollout(to share: RolloutPercentage) {
        if self.targeting.storesGroups {
            self.editGroups { $0.moveRollout(to: share) }
        }
        self.rollout = share
    }

    /// Makes its groups follow an edit of the audience or of a field that they repeat; `false` if that would exceed the limits of a flag.
    @discardableResult
    package mutating func carryGroups(from before: Flag) -> Bool {
        var old = before
        old.targeting.rules = self.targeting.rules
        let fields = self.definition.changes(since: before.definition)
        let fits =
            !self.targeting.repeats(fields)
            || self.editGroups { [edited = self] groups in
                groups = FlagGroups(old)
                groups.flag = edited
                groups.moveRollout(to: edited.rollout)
            }
        self.replaceMovedAudience(since: before.audience)
        return fits
    }

    /// Lets the new lists of its audience replace those of the rollout's group, as if a second group had never moved them to the rules.
    package mutating func replaceMovedAudience(since earlier: Audience) {
        let replaced = Audience.fields.filter { [audience = self.audience] _, list in
            !audience[keyPath: list].isEmpty && audience[keyPath: list] != earlier[keyPath: list]
        }.map(\.attribute)
        guard !replaced.isEmpty, self.hasGroupRules, self.release == nil,
            case let read = FlagGroups(self), read.isExact
        else { return }
        let rest = read.main.condition.filter { $0.listedField.map(replaced.contains) != true }
        if rest != read.main.condition { self.editGroups { $0.setMainCondition(rest) } }
    }

    /// An edited definition, in which the groups follow the rollout and the audience.
    package func carryingGroups(into definition: FlagDefinition) -> FlagDefinition {
        guard definition.targeting.hasGroups(following: definition.changes(since: self.definition))
        else { return definition }
        var edited = self
        edited.definition = definition
        edited.carryGroups(from: self)
        return edited.definition
    }

    /// Lets as many users of its groups as possible reach the rollout, where SDKs report them.
    ///
    /// - Parameter joinsLists: whether the main group may take the plans or regions of groups with its share.
    package mutating func prepareMeasurement(joinsLists: Bool) {
        guard self.targeting.storesGroups else { return }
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
