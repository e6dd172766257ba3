package import Flags

/// The rules and the rollout of a flag as people mean them: their own rules, and groups with a share each.
///
/// SDKs evaluate ordered rules, whose first match decides. All shares use the bucket of the rollout, so rules in the order
/// of falling shares serve the union of their groups. `stored()` writes that form, and `init` reads it back.
///
/// The state machine uses both from format level 5 on, so a change of their results needs a new level.
package struct FlagGroups: Sendable {
    /// A rule that people see: an exception, a whole group, or one that they have written.
    package struct OwnRule: Sendable {
        package var rule: Rule
        /// The conditions of the groups that get their share although this rule matches first.
        package var yieldsTo: [[Clause]] = []

        package init(_ rule: Rule) { self.rule = rule }
    }

    /// Bounds the readings that are tried; an audience has eight limits.
    private static let ownLimitsMax = 16

    /// The other fields of the flag; its audience limits all rules and groups.
    package var flag: Flag
    package var rules: [OwnRule] = []
    /// The group whose share is the flag's rollout; only its users are measured, and divided by the weights.
    package var main: UserGroup
    package var others: [UserGroup] = []
    /// Whether the stored rules were those of these groups, in their order.
    package private(set) var isExact = true
    /// The rules for contexts without a targeting key, which imports write.
    package var fallbacks: [Rule] = []
    /// The last rules as they were stored, which stay while they mean the condition of `main`.
    var ending: (rules: [Rule], condition: [Clause])?

    /// Reads a flag without changing any value; generated rules that somebody has rearranged become their own.
    package init(_ flag: Flag) {
        if let exact = Self.exactReading(of: flag) {
            self = exact
        } else {
            self.init(flag, limits: flag.lastLimits, readsShares: false)
            self.isExact = false
        }
    }

    /// The groups whose stored form a flag has.
    ///
    /// Its own rules can end with limits of an earlier rollout; only the overlaps tell those from the main group's.
    private static func exactReading(of flag: Flag) -> FlagGroups? {
        let (limits, rearranged) = (
            flag.lastLimits, flag.targeting.rules.count(where: \.isRearranged)
        )
        for own in 0...min(limits.count, Self.ownLimitsMax) {
            let groups = FlagGroups(flag, limits: Array(limits[own...]), readsShares: true)
            guard flag.targeting.storesGroups else { return groups }
            // With all limits as its own, any order of rules would pass.
            guard own == 0 || groups.ownRules.count(where: \.isRearranged) == rearranged else {
                continue
            }
            let isExact = groups.storedRules(isMeasured: false).elementsEqual(flag.targeting.rules)
            {
                $0.clauses == $1.clauses && $0.serve == $1.serve
            }
            if isExact { return groups }
        }
        return nil
    }

    /// - Parameter last: the last rules that limit the main group.
    private init(_ flag: Flag, limits last: [Rule], readsShares: Bool) {
        (self.flag, self.main) = (flag, UserGroup([], at: flag.rollout))
        var rules = flag.targeting.rules
        // A main group that no rules can limit has a rule of its own, before one for all others.
        let isClosed =
            readsShares && last.count == 1 && last[0].clauses.isEmpty
            && rules.dropLast().last?.id.hasSuffix(Rule.groupSuffix) == true
        if isClosed {
            rules.removeLast()
        } else if let condition = Self.condition(limitedBy: last.filter(\.isRolloutCondition)) {
            rules.removeLast(last.count)
            (self.main.condition, self.ending) = (condition, (last, condition))
            self.fallbacks = last.filter(\.isRolloutFallback)
        }
        while readsShares, let rule = rules.last, rule.followsRollout {
            rules.removeLast()
            guard rule.id.hasSuffix(Rule.groupSuffix) else { continue }
            self.others.insert(UserGroup(rule.clauses, at: flag.share(of: rule.serve)), at: 0)
        }
        if !self.others.isEmpty, let rule = rules.last, rule.isRolloutFallback,
            rule.serve == .variation(flag.offVariation)
        {
            self.fallbacks.append(rules.removeLast())
        }
        if isClosed, let group = self.others.popLast() { self.main = group }
        self.readOwnRules(rules, readsOverlaps: readsShares)
    }

    private mutating func readOwnRules(_ rules: [Rule], readsOverlaps: Bool) {
        var overlaps: [Rule] = []
        var taken = rules.contains(where: \.followsRollout) ? Set(rules.map(\.id)) : []
        for rule in rules {
            guard !readsOverlaps || !rule.id.hasSuffix(Rule.overlapSuffix) else {
                overlaps.append(rule)
                continue
            }
            var own = OwnRule(rule)
            if rule.followsRollout { own.rule.id = taken.claim(rule.id + Rule.editedSuffix) }
            own.yieldsTo = overlaps.map { overlap in
                let added = overlap.clauses.dropFirst(rule.clauses.count)
                return Array(added.last?.comparison == .position ? added.dropLast() : added)
            }
            overlaps = []
            self.rules.append(own)
        }
    }

    /// The condition of the users who pass some rules; `nil` if no list of clauses says that.
    package static func condition(limitedBy limits: [Rule]) -> [Clause]? {
        guard limits.allSatisfy({ $0.clauses.count == 1 }) else { return nil }
        let clauses = limits.map { $0.clauses[0].negated }
        return clauses.compactMap(\.presence).allSatisfy(clauses.contains)
            ? clauses.simplified : nil
    }

    /// Whether the users of the main group reached the rollout in the flag that was read, and no rule of its own.
    package var reachesRollout: Bool { self.main.condition.isEmpty || self.ending != nil }

    /// All groups, with the flag's audience in their conditions.
    package var groups: [UserGroup] {
        ([self.main] + self.others).map {
            UserGroup(self.flag.audience.clauses + $0.condition, at: $0.share)
        }
    }

    /// The rules that people see and edit; a rule that keeps its result yields to the same groups.
    package var ownRules: [Rule] {
        get { self.rules.map(\.rule) }
        set {
            let known = Dictionary(self.rules.map { ($0.rule.id, $0) }) { first, _ in first }
            self.rules = newValue.map { rule in
                var own = OwnRule(rule)
                if let old = known[rule.id], old.rule.serve == rule.serve {
                    own.yieldsTo = old.yieldsTo
                }
                return own
            }
        }
    }
}

extension Rule {
    /// The end of the ID of a generated rule that has become one of the flag's own.
    fileprivate static let editedSuffix = "-edited"

    /// Whether it stored a group until somebody changed the order of the rules.
    package var isRearranged: Bool {
        [Self.groupSuffix, Self.overlapSuffix].contains {
            self.id.hasSuffix($0 + Self.editedSuffix)
        }
    }
}

extension Clause {
    var negated: Clause {
        var clause = self
        clause.isNegated.toggle()
        return clause
    }

    /// The clause that its attribute exists, if neither it nor its negation is met otherwise.
    var presence: Clause? {
        [.exists, .segment].contains(self.comparison)
            ? nil : Clause(attribute: self.attribute, .exists)
    }
}

extension [Clause] {
    /// The condition without `exists` for attributes that it compares, as stored limits are read back.
    package var simplified: [Clause] {
        let needed = Set(self.compactMap(\.presence))
        return self.filter { !needed.contains($0) }
    }
}

extension Flag {
    /// A flag that was never stored, to evaluate a definition or to read its groups.
    package init(unstored definition: FlagDefinition) {
        self.init(
            creating: definition,
            time: Timestamp(milliseconds: 0),
            actor: "",
            revision: .zero
        )
    }

    /// Whether rules store its groups, or the condition of its rollout.
    package var hasGroupRules: Bool { self.targeting.rules.contains(where: \.isGenerated) }

    /// Whether somebody has put rules among those of its groups, so that some shares belong to no group.
    package var hasRearrangedShares: Bool {
        let rules = self.targeting.storesGroups ? FlagGroups(self).ownRules : self.targeting.rules
        return rules.contains(where: \.isRearranged)
    }

    /// The last rules that keep users out of the rollout, and yield to no group.
    fileprivate var lastLimits: [Rule] {
        let rules = self.targeting.rules
        let count = rules.reversed().prefix {
            ($0.isRolloutCondition || $0.isRolloutFallback)
                && $0.serve == .variation(self.offVariation)
        }.count
        let yields = rules.dropLast(count).last?.id.hasSuffix(Rule.overlapSuffix) == true
        return Array(rules.suffix(count).dropFirst(yields ? 1 : 0))
    }

    /// Its stored rules, after those that people see were replaced.
    package func rules(withOwn rules: [Rule]) -> [Rule] {
        var groups = FlagGroups(self)
        guard groups.ownRules != rules else { return self.targeting.rules }
        groups.ownRules = rules
        return groups.stored().targeting.rules
    }
}
