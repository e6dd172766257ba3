internal import Flags

/// The meaning of the words in a rule, on which its reader and its writer agree.
enum RuleSyntax {
    /// The name of the targeting key.
    static let user = "user"
    /// The words that need quotes as names and values.
    private static let keywords: Set = [
        "and", "or", "not", "in", "is", "with", "segment", "everybody", Self.user,
    ]
    private static let synonyms: [String: ClauseOperator] = [
        "=": .isIn, "==": .isIn, "equals": .isIn, "startswith": .startsWith, "endswith": .endsWith,
    ]
    private static let orders = [
        "<": "less", "<=": "less_or_equal", ">": "greater", ">=": "greater_or_equal",
    ]

    /// The operator of a word; `<` and `>` compare numbers, versions or times, as their first value suggests.
    static func comparison(_ word: String, before value: String) -> ClauseOperator? {
        guard let order = Self.orders[word] else {
            let named = Self.synonyms[word] ?? ClauseOperator(word)
            return named.isKnown ? named : nil
        }
        if (try? Timestamp(parsing: value)) != nil, Double(value) == nil {
            return word == "<" ? .before : word == ">" ? .after : nil
        }
        return ClauseOperator((value.count { $0 == "." } > 1 ? "semver_" : "number_") + order)
    }

    /// The value of a word without quotes: a number or a Boolean where the clause can compare those, and else a text.
    static func value(_ word: String, in clause: Clause) -> Value {
        let isList = clause.comparison == .isIn
        let takesNumbers =
            isList
            ? !EvaluationContext.fieldNames.contains(clause.attribute)
            : clause.comparison.rawValue.hasPrefix("number_")
                || [.before, .after].contains(clause.comparison)
        guard takesNumbers, let value = try? JSONReader.typed(Array(word.utf8)) else {
            return .string(word)
        }
        switch value {
        // In a list, 1.10 is a name, which its number would not match.
        case .number where !isList || value.json == word, .bool: return value
        default: return .string(word)
        }
    }

    /// A name, in quotes unless it is a plain word.
    static func quoting(_ text: String) -> String {
        let isPlain = text.unicodeScalars.enumerated().allSatisfy { index, scalar in
            scalar.properties.isAlphabetic || ("0"..."9").contains(scalar) || scalar == "/"
                || index > 0 && "_.-@".unicodeScalars.contains(scalar)
        }
        return isPlain && !text.isEmpty && !Self.keywords.contains(text.lowercased())
            ? text : Value.string(text).json
    }
}
