internal import Advice
internal import BanderaReleases
internal import Flags

/// The edits of the switch to overrides and targets, which come before all rules. Locks are never edited.
extension Flag {
    /// Turns it on or off for users or companies: as targets, and also as overrides if a wider override would win.
    ///
    /// - Parameter keepsUsers: whether listed users get overrides too, so that they still go before their company.
    mutating func name(_ ids: [String], at level: OverrideLevel, isOn: Bool, keepsUsers: Bool) {
        let (flag, variation) = (self, isOn ? self.onVariation : self.offVariation)
        self.unlist(ids, of: level.attribute) { flag.isOn($0) != isOn }
        self.list(self.withoutOverride(ids, at: level), of: level.attribute, as: variation)
        let isOutranked = self.targeting.overrides.contains {
            $0.level < level && !$0.isLocked && flag.isOn($0.variation) != isOn
        }
        guard isOutranked,
            self.targeting.overrides.count + ids.count <= FlagsLimits.overridesPerFlagMax
        else { return }
        self.override(ids, at: level, with: variation)
        for target in flag.targeting.targets
        where keepsUsers && level == .company && target.level == .user
            && flag.isOn(target.variation) != isOn
        {
            self.override(target.values, at: .user, with: target.variation)
        }
    }

    /// The companies that its targets turn on.
    var listedCompanies: [String] {
        self.targeting.targets.filter { $0.level == .company && $0.variation == self.onVariation }
            .flatMap(\.values)
    }

    /// The companies that its targets have gained since an earlier state, if they go before the exception of another group.
    func companiesPassingExceptions(since before: Flag) -> [String] {
        let known = Set(before.listedCompanies)
        let ids = self.withoutOverride(
            self.listedCompanies.filter { !known.contains($0) },
            at: .company
        )
        return ids.isEmpty || self.exceptionRules(within: ids).isEmpty ? [] : ids
    }

    /// Moves those companies behind the exceptions; a company goes only before its plan.
    mutating func putCompaniesBehindExceptions(since before: Flag) {
        let ids = self.companiesPassingExceptions(since: before)
        guard !ids.isEmpty,
            !self.isControlled || self.audience.isEverybody
        else { return }
        self.unlist(ids, of: "company") { _ in true }
        var groups = FlagGroups(self)
        let placed = groups.ownRules.drop { groups.isException($0) && !$0.yieldsToCompanies }
            .prefix { $0.yieldsToCompanies && $0.serve == groups.serve(.all) }
            .filter { $0.clauses.listedField == "company" }
        let present = Set(self.audience.isEverybody ? placed.flatMap { $0.clauses[0].texts } : [])
        groups.addBehindExceptions(
            Rule.listing(
                ids.filter { !present.contains($0) },
                of: "company",
                serve: groups.serve(.all)
            )
        )
        self = groups.stored()
    }

    /// The first rules, if they are exceptions for other groups than plans that can have users of some companies.
    func exceptionRules(within companies: [String]) -> [Rule] {
        let groups = FlagGroups(self)
        let condition = [Clause(attribute: "company", .isIn, companies.map(Value.string))]
        return groups.ownRules.prefix(while: groups.isException).filter {
            !$0.yieldsToCompanies && !$0.clauses.excludes(condition)
        }
    }

    /// Removes IDs from the overrides and targets of some variations.
    mutating func unlist(
        _ ids: [String],
        of attribute: String,
        where isRemoved: (String) -> Bool
    ) {
        let named = Set(ids)
        self.targeting.overrides.removeAll {
            !$0.isLocked && $0.level >= .plan && $0.level.attribute == attribute
                && named.contains($0.subject) && isRemoved($0.variation)
        }
        for (index, target) in self.targeting.targets.enumerated()
        where target.field == attribute && isRemoved(target.variation) {
            self.targeting.targets[index].values.removeAll(where: named.contains)
        }
        self.targeting.targets.removeAll(where: \.values.isEmpty)
    }

    /// Moves the lists that give the flag to users of a group to the first rules, which its exception can precede.
    ///
    /// - Parameter movesCompanies: whether that includes the targets of companies that the group does not name.
    mutating func turnListsIntoRules(against condition: [Clause], movesCompanies: Bool) {
        let named = Set(condition.filter { $0.listedField == "company" }.flatMap(\.texts))
        let overrides = self.rankedOverrides.filter { !$0[0].isLocked && $0[0].level >= .plan }.map
        {
            Target(
                variation: $0[0].variation,
                attribute: $0[0].level.attribute,
                values: $0.map(\.subject)
            )
        }
        var (rules, moved): ([Rule], [String: Set<String>]) = ([], [:])
        for (index, list) in (overrides + self.targeting.targets).enumerated()
        where self.isOn(list.variation)
            && Audience.fields.contains(where: { $0.attribute == list.attribute })
        {
            // A target can repeat an override.
            var ids = list.values.filter { moved[list.attribute]?.contains($0) != true }
            if list.level == .company {
                ids =
                    movesCompanies && named.isEmpty
                    ? self.withoutOverride(index < overrides.count ? [] : ids, at: .company)
                    : ids.filter(named.contains)
            }
            let own = Rule.listing(ids, of: list.attribute, serve: .variation(list.variation))
            guard !own.allSatisfy({ condition.excludes($0.clauses) }) else { continue }
            self.unlist(ids, of: list.attribute) { $0 == list.variation }
            moved[list.attribute, default: []].formUnion(ids)
            rules += own
        }
        guard !rules.isEmpty else { return }
        var groups = FlagGroups(self)
        groups.openAudience()
        groups.ownRules = rules + groups.ownRules.filter { !rules.contains($0) }
        self = groups.stored()
    }

    /// Puts IDs into the target of a variation: users before all other targets, and companies after the users.
    mutating func list(_ ids: [String], of attribute: String, as variation: String) {
        self.unlist(ids, of: attribute) { $0 != variation }
        let (targets, isUser) = (self.targeting.targets, attribute == Flag.targetingKeyName)
        let start = isUser ? 0 : targets.lastIndex { $0.level == .user }.map { $0 + 1 } ?? 0
        let peers = targets[start...].prefix { $0.field == attribute }
        if let index = peers.firstIndex(where: { $0.variation == variation }) {
            let known = Set(targets[index].values)
            self.targeting.targets[index].values += ids.filter { !known.contains($0) }
        } else if !ids.isEmpty {
            let target = Target(
                variation: variation,
                attribute: isUser ? "" : attribute,
                values: ids
            )
            self.targeting.targets.insert(target, at: isUser ? 0 : peers.endIndex)
        }
    }
}

extension Rule {
    /// The rules for a list of IDs, each within the limit of a clause.
    static func listing(_ ids: [String], of attribute: String, serve: Serve) -> [Rule] {
        stride(from: 0, to: ids.count, by: FlagsLimits.valuesPerClauseMax).map {
            let part = ids[$0...].prefix(FlagsLimits.valuesPerClauseMax)
            return Rule(
                if: [Clause(attribute: attribute, .isIn, part.map(Value.string))],
                serve: serve
            )
        }
    }

    /// Whether a company that is turned on goes before it, if it is an exception.
    var yieldsToCompanies: Bool { ["plan", "company"].contains(self.clauses.listedField) }
}
