internal import Advice
internal import BanderaReleases
package import Flags

/// The edits of the switch to overrides and targets, which come before all rules. Locks are never edited.
extension Flag {
    /// Turns it on or off for users or companies: as targets, or as overrides if a wider override would win.
    ///
    /// - Parameter keepsUsers: whether listed users become overrides too, so that they still go before their company.
    mutating func name(_ ids: [String], at level: OverrideLevel, isOn: Bool, keepsUsers: Bool) {
        let (flag, variation) = (self, isOn ? self.onVariation : self.offVariation)
        self.unlist(ids, of: level.attribute) { flag.isOn($0) != isOn }
        let isOutranked = self.targeting.overrides.contains {
            $0.level < level && !$0.isLocked && flag.isOn($0.variation) != isOn
        }
        guard isOutranked,
            self.targeting.overrides.count + ids.count <= FlagsLimits.overridesPerFlagMax
        else {
            return self.list(
                self.withoutOverride(ids, at: level),
                of: level.attribute,
                as: variation
            )
        }
        self.override(ids, at: level, with: variation)
        for target in flag.targeting.targets
        where keepsUsers && level == .company && target.isOfUsers
            && flag.isOn(target.variation) != isOn
        {
            self.override(target.values, at: .user, with: target.variation)
        }
    }

    /// The overrides that keep its listed companies and users off despite a wider override.
    package func overrides(keepingExceptionsFrom wider: Override) -> [Override] {
        var flag = self
        flag.targeting.overrides.append(wider)
        let known = Set(flag.targeting.overrides)
        for level in [OverrideLevel.company, .user]
        where level > wider.level && self.isOn(wider.variation) {
            let ids = self.targeting.targets.filter {
                $0.field == level.attribute && !self.isOn($0.variation)
            }.flatMap(\.values)
            let open = self.withoutOverride(ids, at: level)
            if !open.isEmpty { flag.name(open, at: level, isOn: false, keepsUsers: true) }
        }
        return flag.targeting.overrides.filter { !known.contains($0) }
    }

    /// Removes IDs from the overrides and targets of some variations.
    mutating func unlist(_ ids: [String], of attribute: String, where isRemoved: (String) -> Bool) {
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
        var rules: [Rule] = []
        for (index, list) in (overrides + self.targeting.targets).enumerated()
        where self.isOn(list.variation)
            && Audience.fields.contains(where: { $0.attribute == list.attribute })
        {
            let isWhole =
                list.attribute != "company"
                || movesCompanies && named.isEmpty && index >= overrides.count
            let ids = isWhole ? list.values : list.values.filter(named.contains)
            let clauses = stride(from: 0, to: ids.count, by: FlagsLimits.valuesPerClauseMax).map {
                [
                    Clause(
                        attribute: list.attribute,
                        .isIn,
                        ids[$0...].prefix(FlagsLimits.valuesPerClauseMax).map(Value.string)
                    )
                ]
            }
            guard !clauses.allSatisfy(condition.excludes) else { continue }
            self.unlist(ids, of: list.attribute) { $0 == list.variation }
            rules += clauses.map { Rule(if: $0, serve: .variation(list.variation)) }
        }
        guard !rules.isEmpty else { return }
        var groups = FlagGroups(self)
        groups.openAudience()
        groups.ownRules = rules + groups.ownRules.filter { !rules.contains($0) }
        self = groups.stored()
    }

    private func withoutOverride(_ ids: [String], at level: OverrideLevel) -> [String] {
        var taken = Set(self.targeting.overrides.filter { $0.level == level }.map(\.subject))
        return ids.filter { taken.insert($0).inserted }
    }

    private mutating func override(_ ids: [String], at level: OverrideLevel, with variation: String)
    {
        let new = self.withoutOverride(ids, at: level)
        self.unlist(new, of: level.attribute) { _ in true }
        self.targeting.overrides += new.map {
            Override(level: level, subject: $0, variation: variation)
        }
        self.targeting.overrides.sort { $0.precedes($1) }
    }

    /// Puts IDs into the target of a variation: users before all other targets, and companies after the users.
    mutating func list(_ ids: [String], of attribute: String, as variation: String) {
        self.unlist(ids, of: attribute) { $0 != variation }
        let (targets, isUser) = (self.targeting.targets, attribute == Flag.targetingKeyName)
        let start = isUser ? 0 : targets.lastIndex(where: \.isOfUsers).map { $0 + 1 } ?? 0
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

extension Target {
    var field: String {
        self.attribute.isEmpty ? Flag.targetingKeyName : self.attribute
    }
    fileprivate var isOfUsers: Bool { self.field == Flag.targetingKeyName }
}
