internal import Advice
internal import BanderaReleases
internal import Flags
internal import Merging

/// The edits of the switch to groups.
extension FlagGroups {
    /// Gives a group its share, in place of its earlier one and of an exception.
    ///
    /// - Parameter keepsLists: whether its companies stay in the rules that give the flag to all their users.
    mutating func add(_ asked: UserGroup, endingExceptionFor named: [Clause], keepsLists: Bool) {
        var group = asked
        let isControlled = self.flag.isControlled
        let hasWeights = !self.flag.targeting.weights.isEmpty && self.main.share > .none
        if self.groups[0].condition.isSame(as: asked.condition) {
            group.condition = self.main.condition
        } else if !isControlled || !asked.condition.implies(self.flag.audience.clauses) {
            self.openAudience()
        }
        // A rule that stored a group at 0 % was never an exception.
        for (index, own) in self.rules.enumerated()
        where own.rule.isRearranged && self.isException(own.rule) {
            self.rules[index].rule.id += Rule.rolloutConditionSuffix
        }
        self.removeException(for: named)
        self.removeRules(replacedBy: asked, keepsLists: keepsLists)
        self.readWholeGroups(before: group)
        self.others.removeAll { group.covers($0) || $0.condition.isSame(as: group.condition) }
        let isWhole = self.rules.contains {
            asked.share == .all && self.flag.share(of: $0.rule.serve) == .all
                && $0.rule.clauses.isSame(as: group.condition)
        }
        if self.main.condition.isSame(as: group.condition) {
            self.main.share = group.share
        } else if group.condition.isEmpty || hasWeights && !isControlled && group.covers(self.main)
        {
            if !group.covers(self.main) { self.others.insert(self.main, at: 0) }
            self.main = group
        } else if hasWeights,
            group.share < .all || group.condition.isAudience && self.flag.isDivided,
            self.rules.allSatisfy({ self.isFinal($0.rule) }),
            let both = self.main.covers(group)
                ? self.main : isControlled ? nil : self.main.joined(with: group)
        {
            // A rule cannot divide its users by the flag's weights.
            self.main = both
        } else if !isWhole {
            self.others.append(group)
        }
        // The end of one group must not put another under the weights.
        let isEnd =
            !self.flag.targeting.weights.isEmpty && group.share == .none
            && self.others.contains { $0.share > .none }
        if !isControlled, !hasWeights, !isEnd { self.chooseMain(after: group) }
        self.others.removeAll { $0.share == .none }
        self.writeWholeGroups()
        self.putAboveRules(group.condition, passesLimits: true)
        if asked == UserGroup([], at: .all) {
            self.fallbacks = []
            if self.flag.definition.importedOffWeight != nil { self.removeOffWeight() }
        }
        if !isControlled { self.closeAudience() }
    }

    /// Removes the exception for a condition, or its values from the exceptions that list the same field.
    mutating func removeException(
        for condition: [Clause],
        where mayEnd: (Rule) -> Bool = { _ in true }
    ) {
        self.rules = self.rules.compactMap { own in
            guard self.isException(own.rule), mayEnd(own.rule) else { return own }
            if let field = condition.listedField, field == own.rule.clauses.listedField {
                guard let rule = own.rule.without(condition[0].values) else { return nil }
                var rest = own
                rest.rule = rule
                return rest
            }
            let isSame = own.rule.clauses.simplified.map(\.withoutTwins).isSame(
                as: condition.map(\.withoutTwins)
            )
            return isSame ? nil : own
        }
    }

    /// Takes the shares of an earlier state for the same groups, if they are at 0 %; `false` if its rollout had other users.
    mutating func restoreShares(of past: FlagGroups) -> Bool {
        let (own, earlier) = (self.groups, past.groups)
        guard own[0].condition.isSame(as: earlier[0].condition) else { return false }
        let shares = Dictionary(earlier.map { ($0.condition.key, $0.share) }, uniquingKeysWith: max)
        self.main.share = past.main.share
        for (index, group) in own.dropFirst().enumerated() where group.share == .none {
            self.others[index].share = shares[group.condition.key] ?? .none
        }
        return true
    }

    /// Ends all groups, and keeps the exceptions and the condition of the rollout.
    mutating func removeGroups(andRules removesRules: Bool) {
        self.main.share = .none
        // Groups at 0 % wait for the rollout, as after a promotion.
        self.others.removeAll { removesRules || $0.share > .none }
        if removesRules {
            self.rules = self.rules.filter { self.flag.share(of: $0.rule.serve) == .none }
        }
    }

    /// Moves the flag's audience into the conditions that it limits; a rule without a name stays one.
    mutating func openAudience() { self.openAudience { $0.setClauses($1) } }

    /// A single group of plans, roles, companies or regions needs no rules.
    mutating func closeAudience() {
        let (audience, rest) = self.main.condition.audienceAndRest
        guard self.flag.audience.isEverybody, rest.isEmpty, self.others.isEmpty,
            self.rules.allSatisfy({ self.isException($0.rule) })
        else { return }
        (self.flag.audience, self.main.condition) = (audience, [])
    }

    /// The rollout is for everybody, if that is a group; else for the smallest share that adds users, or a group named at 0 %.
    private mutating func chooseMain(after added: UserGroup) {
        let old = self.main
        guard !old.condition.isEmpty || old.share == .none else { return }
        let isKept = old.share > .none && (old == added || !added.covers(old))
        let all = (isKept ? [old] : []) + self.others.filter { $0.share > .none }
        let whole = self.ownRules.filter { !$0.isMovedList }.map(self.group)
        let wider = all + whole.filter { $0.share == .all }
        let open = all.filter { !$0.isInside(wider) }
        let candidates = open.filter {
            $0.share < .all
                || added.share > .none && ($0 == old || $0.condition.isAudience)
        }
        let idle =
            added.share == .none
            ? added : UserGroup(old.share == .none ? old.condition : [], at: .none)
        let main = candidates.min { $0.share < $1.share } ?? idle
        // The added group comes last, where a repetition puts it.
        let rest = all.filter { $0 != main }
        (self.main, self.others) = (main, rest.filter { $0 != added } + rest.filter { $0 == added })
    }

    /// Undoes `writeWholeGroups` if a group ends the last percentage, so that it does not matter which reached 100 % first.
    private mutating func readWholeGroups(before added: UserGroup) {
        guard added.share == .all, added.condition.isAudience, !added.condition.isEmpty,
            self.main.share > .none, self.main.share < .all, self.flag.audience.isEverybody,
            self.flag.targeting.weights.isEmpty, !self.flag.isControlled,
            case let whole = self.ownRules.filter(self.isWholeGroup).map(self.group) + [added],
            ([self.main] + self.others).allSatisfy({ group in
                group.share == .all || whole.contains { $0.covers(group) }
            })
        else { return }
        let last = self.rules.reversed().prefix { self.isWholeGroup($0.rule) }.reversed()
        let isPeer = { (own: OwnRule) in own.rule.clauses.isAudience && !own.rule.clauses.isEmpty }
        let peers = last.filter(isPeer).map { UserGroup($0.rule.clauses, at: .all) }
        self.others += peers.filter { !$0.isInside(peers) }
        self.rules = self.rules.dropLast(last.count) + last.filter { !isPeer($0) }
    }

    /// A group at 100 % becomes a rule, which a lower rollout leaves alone, unless it could as well be the rollout's group.
    private mutating func writeWholeGroups() {
        let (main, isMeasured) = (self.main, self.flag.phase != nil)
        let hasPeers = main.share == .all && main.condition.isAudience && !self.flag.isControlled
        let isRule = { (group: UserGroup) in
            let isPeer = hasPeers && group.condition.isAudience && !main.covers(group)
            return group.share == .all && !isPeer && (isMeasured || main.joined(with: group) == nil)
        }
        self.rules += self.others.filter(isRule).map {
            OwnRule(Rule(if: $0.condition, serve: self.serve(.all)))
        }
        self.others.removeAll(where: isRule)
    }

    /// Removes the group's larger share, and the percentages of earlier versions that it covers.
    private mutating func removeRules(replacedBy asked: UserGroup, keepsLists: Bool) {
        var isLast = self.flag.targeting.weights.isEmpty
        for (index, own) in self.rules.enumerated().reversed() {
            let (rule, group) = (own.rule, self.group(of: own.rule))
            let isPlain = group.share > .none && rule.serve == self.serve(group.share)
            let isSame = group.condition.isSame(as: asked.condition)
            let listsCompanies = [asked.condition, rule.clauses].allSatisfy {
                $0.listedField == "company"
            }
            let isReplaced: Bool
            if listsCompanies, !keepsLists, group.share == .all, asked.share < .all {
                let rest = rule.without(asked.condition[0].values)
                self.rules[index].rule = rest ?? rule
                isReplaced = rest == nil
            } else if group.share == .none {
                isReplaced =
                    asked.condition.isEmpty
                    && (rule.isRolloutCondition ? asked.share == .all : rule.clauses.isEmpty)
            } else {
                isReplaced =
                    isSame && group.share > asked.share
                    || isLast && isPlain && group.share < .all && asked.covers(group)
                        && (isSame || !rule.isNamed)
            }
            if isReplaced { self.rules.remove(at: index) } else { isLast = isLast && isPlain }
        }
    }

    /// Imported weights can stand for a percentage; its users keep their variation.
    private mutating func removeOffWeight() {
        switch self.widening(Split(weights: self.flag.targeting.weights), to: .all) {
        case .variation(let name): self.flag.targeting.weights = WeightedVariation.equal([name])
        case .split(let split): self.flag.targeting.weights = split.weights
        }
    }

    private func group(of rule: Rule) -> UserGroup {
        UserGroup(self.flag.audience.clauses + rule.clauses, at: self.flag.share(of: rule.serve))
    }

    func isException(_ rule: Rule) -> Bool {
        self.flag.share(of: rule.serve) == .none && !rule.clauses.isEmpty
            && !rule.isRolloutCondition
    }

    /// Whether it yields to no group.
    private func isFinal(_ rule: Rule) -> Bool {
        self.isException(rule) || self.flag.share(of: rule.serve) == .all
    }
}

extension Rule {
    /// A rule that lists values, without some; `nil` if none is left.
    fileprivate func without(_ values: [Value]) -> Rule? {
        var list = self.clauses[0]
        list.values.removeAll(where: Set(values).contains)
        var rest = self
        rest.setClauses([list])
        return list.values.isEmpty ? nil : rest
    }
}

extension [Clause] {
    /// Whether it only lists plans, roles, companies and regions.
    var isAudience: Bool { self.audienceAndRest.rest.isEmpty }
}
