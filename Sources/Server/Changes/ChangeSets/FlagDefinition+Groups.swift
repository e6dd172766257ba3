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

    /// Leaves out the new companies that a running release keeps from going behind the exceptions of `target`.
    mutating func holdBackCompanies(from target: Flag) {
        guard target.isControlled else { return }
        var flag = target
        flag.definition = self
        let ids = flag.companiesPassingExceptions(since: target)
        guard !ids.isEmpty else { return }
        flag.unlist(ids, of: "company") { _ in true }
        self = flag.definition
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
        let lists =
            replaced.contains(.rules)
            ? [] : groups.lists(keptFrom: own, withCompanies: keepsTargets)
        if !lists.isEmpty {
            if target.isControlled { groups.flag.audience = target.audience }
            groups.addBehindExceptions(lists)
        }
        if !rules.isEmpty || !lists.isEmpty { flag = groups.stored() }
        if !exceptions.isEmpty { flag.putCompaniesBehindExceptions(since: target) }
        if !replaced.contains(.overrides) { flag.settleOverrides(since: target) }
        if flag.targeting.targets != target.targeting.targets
            || flag.targeting.overrides != target.targeting.overrides
        {
            flag.keepExceptions(despite: flag.targeting.overrides)
        }
        self = flag.definition
        return (kept + rules.map(Decider.rule)).compactMap { RecipientRow($0, of: target) }
    }
}

extension FlagGroups {
    /// The `listsBehindExceptions` of a promotion's target, with this flag's variations, unless it has made them exceptions.
    fileprivate func lists(keptFrom target: FlagGroups, withCompanies: Bool) -> [Rule] {
        let exceptions = Dictionary(
            grouping: self.ownRules.filter(self.isException),
            by: \.clauses.key
        )
        let others = self.flag.variations.map(\.name).filter {
            $0 != target.flag.onVariation && self.flag.isOn($0)
        }
        var lists: [Rule] = []
        for var rule in target.listsBehindExceptions {
            let exception = exceptions[rule.clauses.key] ?? []
            if target.isException(rule) {
                if !lists.isEmpty { lists += exception }
            } else if exception.isEmpty, withCompanies || rule.clauses.listedField == "plan" {
                if !others.contains(where: { rule.serve == .variation($0) }) {
                    rule.serve = self.serve(.all)
                }
                lists.append(rule)
            }
        }
        return lists
    }
}

extension Flag {
    /// Ends the overrides that repeated a target which is gone, and ranks new exceptions as the switch would.
    fileprivate mutating func settleOverrides(since before: Flag) {
        func listed(_ flag: Flag, isOn: Bool) -> Set<[String]> {
            let targets = flag.targeting.targets.filter { flag.isOn($0.variation) == isOn }
            return Set(targets.flatMap { list in list.values.map { [list.field, $0] } })
        }
        guard self.targeting.overrides.contains(where: { !$0.isLocked && self.isOn($0.variation) })
        else { return }
        let ended = listed(before, isOn: true).subtracting(listed(self, isOn: true))
            .union(listed(self, isOn: false).subtracting(listed(before, isOn: false)))
        self.targeting.overrides.removeAll { [flag = self] in
            !$0.isLocked && flag.isOn($0.variation)
                && ended.contains([$0.level.attribute, $0.subject])
        }
        guard !self.isControlled || self.audience.isEverybody else { return }
        let (groups, known) = (FlagGroups(self), Set(before.targeting.rules.map(\.clauses.key)))
        for rule in groups.ownRules.prefix(while: groups.isException).reversed()
        where !rule.isNamed && !known.contains(rule.clauses.key) {
            self = FlagSwitch(isOn: false, group: UserGroup(rule.clauses, at: .all))
                .editing(self, reordersLists: false)
        }
    }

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
