package import Flags

/// The rules that store a target or an override behind an exception; the end of an ID says which.
extension Rule {
    private static let targetSuffix = "-moved-target"
    private static let overrideSuffix = "-moved-override"

    /// `targets` or `overrides`; `nil` for other rules.
    package var movedFrom: Flag.Field? {
        if self.id.hasSuffix(Self.targetSuffix) { return .targets }
        return self.id.hasSuffix(Self.overrideSuffix) ? .overrides : nil
    }

    /// Whether it was a target or an override.
    package var isMovedList: Bool { self.movedFrom != nil }

    /// The list that it stores; `nil` for other rules, and if an edit has made it something else.
    package var movedList: Target? {
        guard self.isMovedList, let field = self.clauses.listedField,
            case .variation(let name) = self.serve
        else { return nil }
        return Target(
            variation: name,
            attribute: field == Flag.targetingKeyName ? "" : field,
            values: self.clauses[0].texts
        )
    }

    /// The rules for a list of `targets` or `overrides`, each within the limit of a clause.
    package static func moving(_ list: Target, from field: Flag.Field) -> [Rule] {
        stride(from: 0, to: list.values.count, by: FlagsLimits.valuesPerClauseMax).map {
            let ids = list.values[$0...].prefix(FlagsLimits.valuesPerClauseMax)
            let clauses = [Clause(attribute: list.field, .isIn, ids.map(Value.string))]
            return Rule(
                id: clauses.stem + (field == .targets ? Self.targetSuffix : Self.overrideSuffix),
                clauses: clauses,
                serve: .variation(list.variation)
            )
        }
    }
}

extension Flag {
    /// The overrides that are stored as rules.
    package var movedOverrides: [Override] {
        self.targeting.rules.filter { $0.movedFrom == .overrides }.compactMap(\.movedList)
            .flatMap { list in list.values.compactMap(list.override) }
    }

    /// Its overrides, however they are stored.
    package var allOverrides: [Override] {
        let moved = self.movedOverrides
        guard !moved.isEmpty else { return self.targeting.overrides }
        return (self.targeting.overrides + moved).sorted { $0.precedes($1) }
    }

    /// Whether rules store some of its targets or overrides.
    package var hasMovedLists: Bool { self.targeting.rules.contains(where: \.isMovedList) }

    /// The flag with such lists back in their own fields, for comparisons: there they pass the exceptions.
    package func withListsInPlace() -> Flag {
        var flag = self
        flag.targeting.overrides = self.allOverrides
        for rule in self.targeting.rules where rule.movedFrom == .targets {
            guard let list = rule.movedList else { continue }
            let same = flag.targeting.targets.firstIndex {
                $0.field == list.field && $0.variation == list.variation
            }
            if let same {
                flag.targeting.targets[same].values += list.values
            } else {
                flag.targeting.targets.append(list)
            }
        }
        flag.removeFromMovedLists { _, _, _ in true }
        return flag
    }

    /// Removes overrides that are stored as rules.
    package mutating func removeMovedOverrides(where isRemoved: (Override) -> Bool) {
        self.removeFromMovedLists { list, origin, id in
            origin == .overrides && list.override(for: id).map(isRemoved) == true
        }
    }

    /// Removes IDs from the lists that are stored as rules.
    package mutating func removeFromMovedLists(
        where isRemoved: (_ list: Target, _ origin: Field, _ id: String) -> Bool
    ) {
        guard self.hasMovedLists else { return }
        let rules = FlagGroups(self).ownRules.compactMap { rule -> Rule? in
            guard let list = rule.movedList, let origin = rule.movedFrom else { return rule }
            var rest = rule
            rest.clauses[0].values = list.values.filter { !isRemoved(list, origin, $0) }.map(
                Value.string
            )
            return rest.clauses[0].values.isEmpty ? nil : rest
        }
        self.targeting.rules = self.rules(withOwn: rules)
    }
}

extension Target {
    /// The override for one of its IDs; `nil` if its attribute is no level.
    package func override(for id: String) -> Override? {
        OverrideLevel.allCases.first { $0.attribute == self.field }.map {
            Override(level: $0, subject: id, variation: self.variation)
        }
    }
}
