internal import Advice
internal import FlagStore
internal import Flags

/// Gives a flag to some users or takes it from them, and leaves all others on their side.
struct FlagSwitch {
    /// Targeting keys, which count by themselves.
    var users: [String] = []
    /// With `clauses`, the condition of one further group.
    var audience = Audience()
    var clauses: [Clause] = []
    /// The share of that group, or else of the rollout's audience.
    var share: RolloutPercentage?

    /// Whether it is about certain users, and not about the flag as a whole.
    var namesUsers: Bool { !self.users.isEmpty || self.namesGroup }

    /// The condition of the group.
    var condition: [Clause] { self.audience.clauses + self.clauses }

    private var namesGroup: Bool { !self.audience.isEverybody || !self.clauses.isEmpty }

    /// Whether the group consists of whole companies, which are listed like users.
    private var listsCompanies: Bool {
        self.share == nil && self.clauses.isEmpty
            && self.audience == Audience(companies: self.audience.companies)
    }

    /// The flag with these users too.
    func adding(to present: Flag) -> Flag {
        var flag = self.listing(in: present, as: present.onVariation)
        guard self.namesGroup, !self.listsCompanies else {
            flag.rollout = self.share ?? flag.rollout
            return flag
        }
        let share = self.share ?? .all
        let condition = self.condition
        // An earlier `off` for the same group ends.
        let id = Rule(if: condition, serve: .variation("")).id
        let precedesRules = share == .all && flag.firstDividingRule != nil
        if self.clauses.isEmpty, !precedesRules,
            let audience = self.rolloutAudience(of: flag, at: share)
        {
            flag.targeting.rules.removeAll { $0.id == id }
            flag.setRolloutAudience(audience)
            flag.rollout = share
            return flag
        }
        let weights = [
            WeightedVariation(variation: flag.onVariation, weight: share.thousandths),
            WeightedVariation(
                variation: flag.offVariation,
                weight: WeightedVariation.total - share.thousandths
            ),
        ]
        let split = Split(weights: weights, hashing: flag.targeting.hashing)
        flag.freeRulesFromAudience()
        flag.targeting.rules.removeAll { $0.id == id }
        let end = flag.targeting.rules.firstIndex {
            $0.isRolloutCondition || $0.isRolloutFallback || $0.clauses.isEmpty
        }
        flag.targeting.rules.insert(
            Rule(
                if: condition,
                serve: share == .all ? .variation(flag.onVariation) : .split(split)
            ),
            at: min(
                end ?? flag.targeting.rules.count,
                (share == .all ? flag.firstDividingRule : nil) ?? .max
            )
        )
        return flag
    }

    /// The flag without these users.
    func removing(from present: Flag) -> Flag {
        var flag = self.listing(in: present, as: present.offVariation)
        guard self.namesGroup, !self.listsCompanies else { return flag }
        flag.turnCompaniesIntoRules()
        let rule = Rule(if: self.condition, serve: .variation(flag.offVariation))
        flag.targeting.rules = [rule] + flag.targeting.rules.filter { $0.id != rule.id }
        return flag
    }

    /// The audience with which the flag's own rollout also serves the group; `nil` if it serves others differently.
    ///
    /// Releases and `flag rollout` move that percentage, and not one in a rule.
    private func rolloutAudience(of flag: Flag, at share: RolloutPercentage) -> Audience? {
        guard let present = flag.rolloutAudience else { return nil }
        if flag.rollout == .none || present == self.audience { return self.audience }
        guard flag.rollout == share else { return nil }
        guard !present.isEverybody else { return present }
        let differing = Audience.fields.map(\.list).filter {
            present[keyPath: $0] != self.audience[keyPath: $0]
        }
        guard differing.count == 1, let list = differing.first, !present[keyPath: list].isEmpty,
            !self.audience[keyPath: list].isEmpty
        else { return nil }
        var both = present
        let known = Set(present[keyPath: list])
        both[keyPath: list] += self.audience[keyPath: list].filter { !known.contains($0) }
        return both
    }

    private func listing(in present: Flag, as variation: String) -> Flag {
        var flag = present
        flag.list(self.users, by: "", as: variation)
        if self.listsCompanies { flag.list(self.audience.companies, by: "company", as: variation) }
        return flag
    }
}

extension Flag {
    /// The flag without the rollout, and without the overrides, targets and rules that give anybody the feature.
    var forNobody: Flag {
        var flag = self
        flag.rollout = .none
        flag.targeting.overrides.removeAll { self.givesFeature(variation: $0.variation) }
        flag.targeting.targets.removeAll { self.givesFeature(variation: $0.variation) }
        flag.targeting.rules.removeAll { self.share(of: $0.serve) > .none }
        return flag
    }

    /// The position of the first rule with a percentage that follows all exclusions.
    fileprivate var firstDividingRule: Int? {
        let shares = self.targeting.rules.prefix {
            !$0.isRolloutCondition && !$0.isRolloutFallback
        }.map { self.share(of: $0.serve) }
        let start = shares.lastIndex(of: .none).map { $0 + 1 } ?? 0
        return shares[start...].firstIndex { $0 < .all }
    }

    /// Moves the companies that get the feature from its targets to its first rules, which an exclusion can precede.
    fileprivate mutating func turnCompaniesIntoRules() {
        var targets = self.targeting.targets
        var rules: [Rule] = []
        // The order of other targets could matter, but not that of companies, which are in one list each.
        for (index, target) in targets.enumerated().reversed() {
            guard target.attribute == "company" else { break }
            guard self.givesFeature(variation: target.variation) else { continue }
            let clauses = Audience(companies: targets.remove(at: index).values).clauses
            rules.append(Rule(if: clauses, serve: .variation(target.variation)))
        }
        guard !rules.isEmpty else { return }
        self.freeRulesFromAudience()
        self.targeting.targets = targets
        self.targeting.rules =
            rules + self.targeting.rules.filter { old in !rules.contains { $0.id == old.id } }
    }

    /// Moves values into the target of a variation; a user's own target comes before that of the company.
    fileprivate mutating func list(_ values: [String], by attribute: String, as variation: String) {
        guard !values.isEmpty else { return }
        let isSame = { (target: Target) in
            attribute == (target.attribute == Flag.targetingKeyName ? "" : target.attribute)
        }
        var targets = self.targeting.targets
        let moved = Set(values)
        for index in targets.indices
        where isSame(targets[index]) && targets[index].variation != variation {
            targets[index].values.removeAll(where: moved.contains)
        }
        if !targets.contains(where: { isSame($0) && $0.variation == variation }) {
            let new = Target(variation: variation, attribute: attribute, values: [])
            targets.insert(new, at: attribute.isEmpty ? 0 : targets.count)
        }
        if let index = targets.firstIndex(where: { isSame($0) && $0.variation == variation }) {
            var known = Set(targets[index].values)
            targets[index].values += values.filter { known.insert($0).inserted }
        }
        self.targeting.targets = targets.filter { !$0.values.isEmpty }
    }
}
