package import Flags

/// Lists of rules whose values have another type than contexts may have.
package enum ClauseWarnings {
    /// The warnings about the rules that a command sets.
    package static func all(about command: Command) -> [String] {
        switch command {
        case .createFlag(_, let flag): self.all(about: flag.targeting.rules, of: flag.key)
        case .updateFlag(_, let key, let patch): self.all(about: patch.rules ?? [], of: key)
        case .putSegment(_, let segment):
            segment.rules.enumerated().flatMap { index, clauses in
                self.warnings(about: clauses, of: "rule \(index + 1) of segment \(segment.key)")
            }
        default: []
        }
    }

    private static func all(about rules: [Rule], of flag: FlagKey) -> [String] {
        rules.flatMap { self.warnings(about: $0.clauses, of: "rule \($0.id) of flag \(flag)") }
    }

    /// The parts of a context that are always strings.
    private static let strings = EvaluationContext.fieldNames.union([""])

    private static func warnings(about clauses: [Clause], of place: String) -> [String] {
        clauses.compactMap { clause in
            guard clause.comparison == .isIn, !clause.isLenient,
                !self.strings.contains(clause.attribute)
            else {
                return nil
            }
            let number = clause.values.lazy.compactMap(self.number).first
            let hasNumbers = clause.values.contains { $0.kind == .number }
            let hasStrings = clause.values.contains { $0.kind == .string }
            if hasNumbers, hasStrings {
                return
                    "\(place) compares \(clause.attribute) with numbers and strings: a number in "
                    + "a context never equals a string, such as 5 and \"5\""
            }
            return number.map { number in
                "\(place) compares \(clause.attribute) with strings such as \"\(number)\": the "
                    + "number \(number) in a context does not equal it. If your programs send "
                    + "numbers, write \(number) without quotes"
            }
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
