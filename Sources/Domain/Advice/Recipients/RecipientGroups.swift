internal import FlagStore
internal import Flags

/// The groups to which a flag gives the feature while it is on, and those that it excludes before.
struct RecipientGroups {
    /// More rules are only counted.
    private static let rulesMax = 2
    private static let namesMax = 3

    private(set) var granted: [Phrase] = []
    private(set) var excepted: [Phrase] = []
    /// The listed users, if rules make exceptions: lists come before rules.
    private(set) var exempt: [Phrase] = []

    init(of flag: Flag, names: Recipients.Naming) {
        let broad = flag.targeting.overrides.filter { $0.level < .plan }
        let general = broad.first(where: \.isLocked) ?? broad.last
        var lists = flag.targeting.overrides.filter { $0.level >= .plan }.map {
            Target(variation: $0.variation, attribute: $0.level.rawValue, values: [$0.subject])
        }
        if general?.isLocked == true { lists = [] }
        if general == nil { lists += flag.targeting.targets }
        var isForAll = general.map { flag.givesFeature(variation: $0.variation) } ?? false
        var rules: (granted: [Phrase], excepted: [Phrase]) = ([], [])
        if general == nil {
            let (earlier, share, condition) = flag.steps
            isForAll = share == .all && condition.isEmpty
            if share > .none { self.granted = [Self.users(share, where: condition)] }
            for rule in earlier {
                let own = flag.share(of: rule.serve)
                if own > .none, !isForAll {
                    rules.granted.append(
                        Self.users(own, where: flag.audience.clauses + rule.clauses)
                    )
                } else if own < .all {
                    let rest = RolloutPercentage(
                        thousandths: WeightedVariation.total - own.thousandths
                    )
                    rules.excepted.append(Self.users(rest ?? .all, where: rule.clauses))
                }
            }
        }
        let listed = Self.groups(lists.filter { flag.givesFeature(variation: $0.variation) }, names)
        if self.granted.isEmpty, rules.granted.isEmpty { rules.excepted = [] }
        if !rules.excepted.isEmpty { self.exempt = listed }
        if isForAll {
            self.granted = [.everybodyGets]
        } else {
            self.granted += (self.exempt.isEmpty ? listed : []) + Self.counting(rules.granted)
        }
        self.excepted = Self.groups(
            lists.filter { !flag.givesFeature(variation: $0.variation) },
            names
        )
        self.excepted += Self.counting(rules.excepted)
    }

    private static func users(_ share: RolloutPercentage, where clauses: [Clause]) -> Phrase {
        guard !clauses.isEmpty else {
            return share == .all ? .everybodyGets : .percentOfUsers(share)
        }
        if clauses.count == 1, clauses[0].comparison == .segment, !clauses[0].isNegated {
            let keys = clauses.segmentKeys.shortList { $0 }
            return share == .all ? .usersInSegment(keys) : .shareInSegment(share, keys)
        }
        let condition = Phrase.condition(clauses)
        return share == .all ? .usersWhere(condition) : .shareWhere(share, condition)
    }

    private static func counting(_ rules: [Phrase]) -> [Phrase] {
        rules.count > Self.rulesMax ? [.usersOfRules(rules.count)] : rules
    }

    /// One phrase for each attribute of some lists.
    private static func groups(_ lists: [Target], _ names: Recipients.Naming) -> [Phrase] {
        let byAttribute = Dictionary(grouping: lists.filter { !$0.values.isEmpty }) {
            ["", Flag.targetingKeyName].contains($0.attribute) ? RuleSyntax.user : $0.attribute
        }
        return byAttribute.sorted { $0.key < $1.key }.map { attribute, lists in
            let count = lists.reduce(0) { $0 + $1.values.count }
            let first = Array(lists.lazy.flatMap(\.values).prefix(Self.namesMax))
            let shown = names(attribute, first).joined(separator: ", ")
            let group = Phrase.namedGroup(Phrase.noun(attribute), shown)
            return count > first.count ? .andMoreNames(group, count - first.count) : group
        }
    }
}

extension Flag {
    /// The rules that users can reach, and the share of the remaining users who get the feature, with their condition.
    fileprivate var steps: (rules: [Rule], share: RolloutPercentage, condition: [Clause]) {
        let rules = Array(self.targeting.rules.prefix { !$0.clauses.isEmpty })
        if let last = self.targeting.rules.dropFirst(rules.count).first {
            return (rules, self.share(of: last.serve), self.audience.clauses)
        }
        let (earlier, condition) = self.rulesAndRolloutCondition
        let weights = self.targeting.weights
        let inside = self.share(
            of: weights.isEmpty ? .variation(self.onVariation) : .split(Split(weights: weights))
        )
        let (rollout, total) = (UInt64(self.rollout.thousandths), UInt64(WeightedVariation.total))
        let share = (rollout * UInt64(inside.thousandths) + total - 1) / total
        return (
            earlier, RolloutPercentage(thousandths: UInt32(share)) ?? .all,
            self.audience.clauses + condition
        )
    }
}
