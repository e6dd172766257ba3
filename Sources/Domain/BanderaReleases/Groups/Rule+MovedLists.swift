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
