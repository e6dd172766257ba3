package import Flags

/// The meaning of the words in a rule, on which its reader and its writer agree.
enum RuleSyntax {
    /// The name of the targeting key.
    static let user = "user"
    /// The words that need quotes as names and values.
    private static let keywords: Set = [
        "and", "or", "not", "in", "is", "with", "segment", "everybody", Self.user,
    ]
    /// The words that can mean a missing attribute; as values, they need quotes.
    static let absences: Set = ["null", "nil", "undefined"]
    /// The same, after `is`.
    static let states: Set = ["empty", "blank", "present", "missing", "defined", "unset", "none"]
    private static let synonyms: [String: ClauseOperator] = [
        "=": .isIn, "==": .isIn, "equals": .isIn, "startswith": .startsWith, "endswith": .endsWith,
    ]
    private static let orders = [
        "<": "less", "<=": "less_or_equal", ">": "greater", ">=": "greater_or_equal",
    ]

    /// The operator of a word; `<` and `>` compare numbers, versions or times, as their first value suggests.
    static func comparison(
        _ word: String,
        before value: String,
        of attribute: String
    ) -> ClauseOperator? {
        guard let order = Self.orders[word] else {
            let named = Self.synonyms[word] ?? ClauseOperator(word)
            return named.isKnown ? named : nil
        }
        if (try? Timestamp(parsing: value)) != nil, Double(value) == nil {
            return word == "<" ? .before : word == ">" ? .after : nil
        }
        let isVersion = value.count { $0 == "." } > 1 || Self.namesVersion(attribute)
        return ClauseOperator((isVersion ? "semver_" : "number_") + order)
    }

    /// The symbol of a clause's operator, if it would be read as that clause.
    static func symbol(of clause: Clause) -> String? {
        let first = clause.values.first.map { value -> String in
            if case .string(let text) = value { text } else { value.json }
        }
        guard let first, clause.values.count == 1, !clause.isNegated,
            clause.isLenient || !Self.hasShortVersion(clause)
        else { return nil }
        return Self.orders.keys.first {
            Self.comparison($0, before: first, of: clause.attribute) == clause.comparison
        }
    }

    private static func namesVersion(_ attribute: String) -> Bool {
        let name = attribute.lowercased()
        return name.hasSuffix("version")
            && !["conversion", "inversion"].contains(where: name.hasSuffix)
            || attribute.hasSuffix("Version")
    }

    /// Whether it has a version such as `17` or `v2.10`, which a symbol compares leniently.
    static func hasShortVersion(_ clause: Clause) -> Bool {
        clause.comparison.rawValue.hasPrefix("semver_")
            && clause.texts.contains { text in text.count { $0 == "." } < 2 || text.hasPrefix("v") }
    }

    /// The value of a word without quotes: a number or a Boolean where the clause can compare those, and else a text.
    static func value(_ word: String, in clause: Clause) -> Value {
        let takesNumbers =
            clause.comparison == .isIn
            ? !EvaluationContext.fieldNames.contains(clause.attribute)
            : clause.comparison.rawValue.hasPrefix("number_")
                || [.before, .after].contains(clause.comparison)
        guard takesNumbers, let value = try? JSONReader.typed(Array(word.utf8)),
            [.number, .bool].contains(value.kind)
        else { return .string(word) }
        return value
    }

    /// The reason why a word without quotes is no clear value of a clause.
    static func doubt(about word: String, in clause: Clause) -> Phrase? {
        guard clause.comparison == .isIn else { return nil }
        let lower = word.lowercased()
        if word.contains("*") { return .meantPattern }
        if Self.absences.contains(lower) { return .meantExists }
        return lower != word && Self.value(lower, in: clause).kind == .bool
            ? .meantBoolean(lower) : nil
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

/// Applications send `2.9` as a number or as a text, so a number in a typed list is followed by its *twin*: its text.
extension Clause {
    /// Whether the value at a position is a number with its twin.
    func hasTwin(at index: Int) -> Bool {
        guard self.comparison == .isIn, index >= 0, index + 1 < self.values.count,
            self.values[index].kind == .number,
            case .string(let text) = self.values[index + 1], !text.contains(where: \.isWhitespace)
        else { return false }
        return RuleSyntax.value(text, in: self) == self.values[index]
    }

    /// The clause with each number and its twin as one value.
    package var withoutTwins: Clause {
        var clause = self
        clause.values = self.values.indices.filter { !self.hasTwin(at: $0 - 1) }.map {
            self.values[$0]
        }
        return clause
    }
}
