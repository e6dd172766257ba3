package import Flags

/// The form that SDKs evaluate; it raises no flag's evaluation level.
extension FlagGroups {
    /// The comparisons that decide for every string.
    private static let textComparisons: Set<ClauseOperator> = [
        .isIn, .startsWith, .endsWith, .contains,
    ]

    /// The flag that serves these rules and groups.
    ///
    /// - Parameter isMeasured: whether the main group must reach the rollout, even if that means to trust the types of attributes.
    package func stored(isMeasured: Bool = false) -> Flag {
        var flag = self.flag
        flag.rollout = self.main.share
        var taken: Set<String> = []
        flag.targeting.rules = self.storedRules(isMeasured: isMeasured).map { rule in
            var unique = rule
            unique.id = taken.claim(rule.id)
            return unique
        }
        return flag
    }

    func storedRules(isMeasured: Bool) -> [Rule] {
        var stored: [Rule] = []
        let shares = self.rules.allSatisfy(\.yieldsTo.isEmpty) ? [:] : self.shares
        for own in self.rules {
            // Validation refuses the result; this bounds the work until then.
            guard stored.count <= FlagsLimits.rulesPerFlagMax else { return stored }
            let groups = own.yieldsTo.compactMap { condition in
                shares[condition.key].map { UserGroup(condition, at: $0) }
            }.sorted { $0.share > $1.share }
            stored += groups.map { self.overlap(of: own.rule, with: $0) } + [own.rule]
        }
        let kept = self.ending.flatMap {
            $0.condition == self.main.condition
                && $0.rules.allSatisfy { $0.serve == self.serve(.none) } ? $0.rules : nil
        }
        if let kept, self.others.isEmpty, kept.filter(\.isRolloutFallback) == self.fallbacks {
            return stored + kept
        }
        stored += self.fallbacks
        for group in self.others.sorted(by: { $0.share > $1.share }) {
            let rule = self.rule(for: group)
            if group.share < self.main.share, !group.condition.excludes(self.main.condition) {
                stored.append(self.overlap(of: rule, with: self.main))
            }
            stored.append(rule)
        }
        let limits = kept?.filter(\.isRolloutCondition) ?? self.limits(isMeasured: isMeasured)
        return stored + (limits ?? [self.rule(for: self.main), self.limit("others", [])])
    }

    /// The result of a rule that gives the flag to the same users as a rollout of this share.
    package func serve(_ share: RolloutPercentage) -> Serve {
        let flag = self.flag
        guard share > .none, share < .all else {
            return .variation(share == .all ? flag.onVariation : flag.offVariation)
        }
        let weights = [
            WeightedVariation(variation: flag.onVariation, weight: share.thousandths),
            WeightedVariation(
                variation: flag.offVariation,
                weight: WeightedVariation.total - share.thousandths
            ),
        ]
        return .split(Split(weights: weights, hashing: flag.targeting.hashing))
    }

    /// The share of each group and of each rule that is on for all its users, by the key of its condition.
    private var shares: [Set<Clause.Key>: RolloutPercentage] {
        let groups = Dictionary(
            ([self.main] + self.others).map { ($0.condition.key, $0.share) },
            uniquingKeysWith: max
        )
        let whole = self.ownRules.filter { self.flag.share(of: $0.serve) == .all }
        return groups.merging(whole.map { ($0.clauses.key, .all) }) { first, _ in first }
    }

    private func rule(for group: UserGroup) -> Rule {
        Rule(
            id: group.condition.stem + Rule.groupSuffix,
            clauses: group.condition,
            serve: self.serve(group.share)
        )
    }

    /// The rules that let only the main group reach the rollout; `nil` if its condition has no exact opposite.
    ///
    /// A value of the wrong type meets neither a clause nor its negation. Fields are always strings; other attributes
    /// are trusted to be strings only for a measurement or for weights, which concern only the users who reach the rollout.
    private func limits(isMeasured: Bool) -> [Rule]? {
        var limits: [Rule] = []
        for clause in self.main.condition {
            limits.append(self.limit([clause].stem, [clause.negated]))
            guard let presence = clause.presence else { continue }
            let isExact =
                clause.comparison == .isIn
                && EvaluationContext.fieldNames.contains(clause.attribute)
            let wasLimit = self.ending?.condition.contains(clause) == true
            guard
                isExact || wasLimit
                    || isMeasured && Self.textComparisons.contains(clause.comparison)
            else {
                return nil
            }
            limits.append(self.limit("no-\([clause].stem)", [presence.negated]))
        }
        return limits
    }

    private func limit(_ name: String, _ clauses: [Clause]) -> Rule {
        Rule(
            id: name + Rule.rolloutConditionSuffix,
            clauses: clauses,
            serve: .variation(self.flag.offVariation)
        )
    }

    /// The rule for the users of both a rule and a group; nobody who gets a variation from the first gets another.
    private func overlap(of rule: Rule, with group: UserGroup) -> Rule {
        let flag = self.flag
        var overlap = Rule(
            id: group.condition.stem + Rule.overlapSuffix,
            clauses: rule.clauses + group.condition,
            serve: self.serve(group.share)
        )
        guard case .split(let split) = rule.serve, flag.share(of: rule.serve) > .none else {
            return overlap
        }
        let isAligned =
            flag.hashing(of: split) == flag.rolloutHashing
            && ["", flag.bucketBy].contains(split.bucketBy)
            && !split.weights.drop { flag.isOn($0.variation) }.contains { flag.isOn($0.variation) }
        if isAligned || group.share == .all {
            overlap.serve = self.widening(split, to: group.share)
        } else if group.share > .none, rule.hasOwnHashing || !flag.targeting.hashing.isEmpty {
            // The flag needs evaluation level 2 already.
            let range = PositionRange(hashing: flag.rolloutHashing, to: group.share.thousandths)
            overlap.clauses.append(Clause(attribute: flag.bucketBy, .position, [range.document]))
            overlap.serve = self.widening(split, to: .all)
        } else {
            overlap.serve = rule.serve
        }
        return overlap
    }

    /// Gives the buckets below a share that are off to the variation beside them.
    package func widening(_ split: Split, to share: RolloutPercentage) -> Serve {
        var wider = split
        var taker = split.weights.firstIndex { self.flag.isOn($0.variation) } ?? 0
        var rest = share.thousandths
        for (index, part) in split.weights.enumerated() {
            if self.flag.isOn(part.variation) { taker = index }
            let inside = min(rest, part.weight)
            wider.weights[index].weight -= inside
            wider.weights[taker].weight += inside
            rest -= inside
        }
        wider.weights.removeAll { $0.weight == 0 }
        return wider.weights.count == 1 ? .variation(wider.weights[0].variation) : .split(wider)
    }
}

extension [Clause] {
    /// The start of the ID of a rule with this condition.
    package var stem: String {
        let subject = self.first.map { $0.comparison == .segment ? "segment" : $0.attribute }
        let name = (subject ?? "").utf8.filter(TextRules.Alphabet.identifier.has).prefix(32)
        return name.isEmpty ? "rule" : String(decoding: name, as: UTF8.self)
    }
}

extension Set<String> {
    /// Adds the ID of a rule and returns it, with a number before it if it is taken.
    package mutating func claim(_ id: String) -> String {
        var (unique, number) = (id, 1)
        while !self.insert(unique).inserted {
            number += 1
            unique = "\(number)-\(id)"
        }
        return unique
    }
}
