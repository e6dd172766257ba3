internal import Advice
internal import BanderaReleases
internal import Declarative
internal import Flags

/// A share belongs to its group and its environment, so a copy of a flag takes none.
extension FlagDefinition {
    /// Sets the shares of all groups that it has from `original` to 0.
    mutating func clearShares(of original: Flag) {
        guard original.targeting.storesGroups,
            self.targeting.rules == original.targeting.rules
        else { return }
        var groups = FlagGroups(original)
        groups.flag.definition = self
        (groups.main.share, groups.dormant) = (.none, [])
        groups.others = groups.others.map { UserGroup($0.condition, at: .none) }
        self = groups.stored().definition
    }

    /// Keeps the groups of `target` with their shares, beside the own rules of `original`.
    ///
    /// - Parameters:
    ///   - keepsAudience: whether the target's audience also limits those rules.
    ///   - replacesRules: whether they replace the target's groups at 100 %, which are rules.
    mutating func keepGroups(
        of target: Flag,
        withRulesOf original: Flag,
        keepsAudience: Bool,
        replacesRules: Bool
    ) {
        var (kept, given) = (FlagGroups(target), FlagGroups(original))
        // These stay or go with the exceptions.
        let lists = kept.listsBehindExceptions
        if !keepsAudience { kept.openAudience() }
        given.openAudience()
        let shared = Set(kept.groups.filter { $0.share > .none }.map(\.condition.key))
        let rules = given.ownRules.filter {
            !given.isWholeGroup($0) || !shared.contains($0.clauses.key)
        }
        let known = Set(rules.map(\.clauses.key))
        let whole = kept.ownRules.filter {
            !replacesRules && kept.isWholeGroup($0) && !known.contains($0.clauses.key)
                && !lists.contains($0)
        }
        self.audience = kept.flag.audience
        kept.flag.definition = self
        kept.ownRules =
            rules + whole.map { Rule(id: $0.id, clauses: $0.clauses, serve: kept.serve(.all)) }
        if !keepsAudience { kept.closeAudience() }
        self = kept.stored().definition
    }

    /// Adds the exceptions of `target` that it lacks, and returns them: IDs that are off, and such rules without a name.
    ///
    /// - Parameters:
    ///   - replaced: the fields whose exceptions end.
    ///   - keepsTargets: whether its companies stay, also where an exception has made them a rule.
    mutating func keepExceptions(
        of target: Flag,
        unlessIn replaced: FieldSet<Flag.Field>,
        keepsTargets: Bool
    ) -> [RecipientRow] {
        var (flag, kept) = (target, [Decider]())
        flag.definition = self
        for var list in target.targeting.targets
        where !replaced.contains(.targets) && !target.isOn(list.variation) {
            let known = Set(
                flag.targeting.targets.filter { $0.field == list.field && !flag.isOn($0.variation) }
                    .flatMap(\.values)
            )
            list.values.removeAll(where: known.contains)
            guard !list.values.isEmpty else { continue }
            flag.list(list.values, of: list.field, as: flag.offVariation)
            kept.append(.target(list))
        }
        flag.targeting.overrides = self.targeting.overrides
        let own = FlagGroups(target)
        var groups = FlagGroups(flag)
        let known = Set(groups.ownRules.filter(groups.isException).map(\.clauses.key))
        let exceptions = own.ownRules.filter {
            !replaced.contains(.rules) && own.isException($0) && !$0.isNamed
        }
        let rules = exceptions.filter { !known.contains($0.clauses.key) }
        for rule in rules.reversed() { groups.except(rule.clauses) }
        var lists: [Rule] = []
        for var rule in own.listsBehindExceptions where !replaced.contains(.rules) {
            let key = rule.clauses.key
            if own.isException(rule) {
                guard !lists.isEmpty else { continue }
                lists += groups.ownRules.filter { groups.isException($0) && $0.clauses.key == key }
            } else if !known.contains(key), keepsTargets || rule.clauses.listedField == "plan" {
                let isKept = flag.variations.contains {
                    rule.serve == .variation($0.name) && $0.name != target.onVariation
                        && flag.isOn($0.name)
                }
                if !isKept { rule.serve = groups.serve(.all) }
                lists.append(rule)
            }
        }
        if !lists.isEmpty {
            if target.isControlled { groups.flag.audience = target.audience }
            groups.addBehindExceptions(lists)
        }
        if !rules.isEmpty || !lists.isEmpty { flag = groups.stored() }
        if !exceptions.isEmpty { flag.putCompaniesBehindExceptions(since: target) }
        if flag.targeting.targets != target.targeting.targets
            || flag.targeting.overrides != target.targeting.overrides
        {
            flag.keepExceptions(despite: flag.targeting.overrides)
        }
        self = flag.definition
        return (kept + rules.map(Decider.rule)).compactMap { RecipientRow($0, of: target) }
    }
}

extension Flag {
    /// The fields that say of which users the rollout is a share.
    static let conditionFields: FieldSet<Field> = [.plans, .roles, .companies, .regions, .rules]

    /// Whether a promotion to `target` cannot simply replace the audience and the rules, and keep the rollout.
    func needsGroups(of target: Flag) -> Bool {
        let rules = self.targeting.rules + target.targeting.rules
        let isImported =
            rules.contains(where: \.hasOwnHashing)
            || [self, target].contains {
                !$0.targeting.hashing.isEmpty || !$0.targeting.weightsHashing.isEmpty
            }
            || self.definition.mayDifferByWholeRule(from: target.definition)
        // Users whom only the source has would get the larger share of the target.
        let widens =
            !self.audience.clauses.implies(target.audience.clauses)
            && (self.rollout < target.rollout || self.rollout == .none && self.audience.isEverybody)
        return !isImported && (widens || rules.contains(where: \.isGenerated))
    }
}
