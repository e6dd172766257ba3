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

    /// The symbol of a clause's operator, if it would be read as that operator; else its name.
    static func word(forOperatorOf clause: Clause) -> String {
        let first = clause.values.first.map { value -> String in
            if case .string(let text) = value { text } else { value.json }
        }
        guard let first, !clause.isNegated, !Self.looksLikeVersion(first, in: clause) else {
            return clause.comparison.rawValue
        }
        return Self.orders.keys.first { Self.comparison($0, before: first) == clause.comparison }
            ?? clause.comparison.rawValue
    }

    /// As numbers, version 2.10 would come before 2.9.
    static func looksLikeVersion(_ value: String, in clause: Clause) -> Bool {
        clause.comparison.rawValue.hasPrefix("number_")
            && clause.attribute.lowercased().hasSuffix("version") && value.contains(".")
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
