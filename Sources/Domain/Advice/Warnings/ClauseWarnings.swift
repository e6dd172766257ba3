package import Flags

/// Clauses whose attribute or values have another form than contexts may have.
package enum ClauseWarnings {
    /// The warnings about the rules that a command sets.
    package static func all(about command: Command) -> [Phrase] {
        switch command {
        case .createFlag(_, let flag): self.all(about: flag.targeting.rules, of: flag.key)
        case .updateFlag(_, let key, let patch): self.all(about: patch.rules ?? [], of: key)
        case .putSegment(_, let segment):
            segment.rules.enumerated().flatMap { index, clauses in
                self.warnings(about: clauses, of: .ruleOfSegment(index + 1, segment.key))
            }
        default: []
        }
    }

    private static func all(about rules: [Rule], of flag: FlagKey) -> [Phrase] {
        rules.flatMap { self.warnings(about: $0.clauses, of: .ruleOfFlag($0.phrase, flag)) }
    }

    /// The parts of a context that are always strings.
    private static let strings = EvaluationContext.fieldNames.union([""])

    private static func warnings(about clauses: [Clause], of place: Phrase) -> [Phrase] {
        clauses.compactMap { clause in
            if let field = Phrase.field(resembling: clause.attribute) {
                let warning = Phrase.readsOtherAttribute(place, clause.attribute, field)
                return field == clause.attribute.lowercased() ? .becauseOfCase(warning) : warning
            }
            guard clause.comparison == .isIn, !clause.isLenient, clause.withoutTwins == clause,
                !self.strings.contains(clause.attribute)
            else {
                return nil
            }
            let number = clause.values.lazy.compactMap(self.number).first
            let hasNumbers = clause.values.contains { $0.kind == .number }
            let hasStrings = clause.values.contains { $0.kind == .string }
            if hasNumbers, hasStrings {
                return Phrase.comparesMixedTypes(place, clause.attribute)
            }
            if hasNumbers, 2 * clause.values.count > FlagsLimits.valuesPerClauseMax {
                return Phrase.comparesOnlyNumbers(place, clause.attribute)
            }
            return number.map { Phrase.comparesQuotedNumber(place, clause.attribute, $0, $0, $0) }
        }
    }

    /// A string that could be a number; `nil` for others, and for those that no number can hold.
    private static func number(_ value: Value) -> String? {
        guard case .string(let text) = value, let number = Int64(text), String(number) == text,
            !Value.isRounded(text)
        else { return nil }
        return text
    }
}
