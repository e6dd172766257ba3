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
            clause.isLenient || !clause.hasShortVersion
        else { return nil }
        return Self.orders.keys.first {
            Self.comparison($0, before: first, of: clause.attribute) == clause.comparison
        }
    }

    /// The texts that applications send for a number: itself, and for a version also with its missing parts.
    static func twins(of word: String, in clause: Clause) -> [Value] {
        let isVersion =
            Self.namesVersion(clause.attribute) && word.allSatisfy { $0 == "." || $0.isNumber }
        let missing = isVersion ? max(0, 2 - word.count { $0 == "." }) : 0
        return (0...missing).map { .string(word + String(repeating: ".0", count: $0)) }
    }

    static func namesVersion(_ attribute: String) -> Bool {
        let name = attribute.lowercased()
        return name.hasSuffix("version")
            && !["conversion", "inversion"].contains(where: name.hasSuffix)
            || attribute.hasSuffix("Version")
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
        guard clause.comparison == .isIn else {
            let isNumeric = clause.comparison.rawValue.hasPrefix("number_")
            let isGrouped =
                (isNumeric
                    || clause.comparison.comparesVersions && !Self.namesVersion(clause.attribute))
                && Self.hasThousands(word, isVersion: !isNumeric)
            return isGrouped || isNumeric && Self.value(word, in: clause).kind == .string
                ? .expectedNumber : nil
        }
        let lower = word.lowercased()
        if word.contains("*") { return .meantPattern }
        if lower.hasSuffix(".x"), Self.namesVersion(clause.attribute) {
            return .meantVersions(String(word.dropLast()))
        }
        if Self.absences.contains(lower) { return .meantExists }
        return lower != word && Self.value(lower, in: clause).kind == .bool
            ? .meantBoolean(lower) : nil
    }

    /// Whether its dots separate thousands, as in `1.500`; a decimal number or a version would not have its zeros.
    private static func hasThousands(_ word: String, isVersion: Bool) -> Bool {
        let parts = word.split(separator: ".", omittingEmptySubsequences: false)
        guard parts.count > 1, parts[0].count <= 3, parts[0].first != "0",
            parts.joined().allSatisfy(\.isNumber), parts.dropFirst().allSatisfy({ $0.count == 3 })
        else { return false }
        return parts.dropFirst().contains { (isVersion ? $0.first : $0.last) == "0" }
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

extension ClauseOperator {
    /// Whether its values are versions.
    package var comparesVersions: Bool { self.rawValue.hasPrefix("semver_") }
}

extension Clause {
    /// Whether it has a version such as `17` or `v2.10`, which only a lenient clause can compare.
    package var hasShortVersion: Bool {
        self.comparison.comparesVersions
            && self.texts.contains { text in text.count { $0 == "." } < 2 || text.hasPrefix("v") }
    }
}

/// Applications send `2.9` as a number or as a text, so a number in a typed list is followed by its *twins*.
extension Clause {
    /// Its values without their twins, each with the text that was typed if it has them.
    package var typed: [(value: Value, text: String?)] {
        var (typed, rest): ([(Value, String?)], _) = ([], self.values[...])
        while let value = rest.popFirst() {
            guard self.comparison == .isIn, value.kind == .number,
                case .string(let text) = rest.first, !text.contains(where: \.isWhitespace),
                RuleSyntax.value(text, in: self) == value,
                case let twins = RuleSyntax.twins(of: text, in: self), rest.starts(with: twins)
            else {
                typed.append((value, nil))
                continue
            }
            typed.append((value, text))
            rest.removeFirst(twins.count)
        }
        return typed
    }

    /// Some typed values with their twins, as far as a clause has room for those.
    package func twinning(_ words: [(value: Value, text: String)]) -> [Value] {
        let values = words.flatMap {
            $0.value.kind == .number
                ? [$0.value] + RuleSyntax.twins(of: $0.text, in: self) : [$0.value]
        }
        let isStrict = self.comparison != .isIn || self.isLenient
        return isStrict || values.count > FlagsLimits.valuesPerClauseMax
            ? words.map(\.value) : values
    }

    /// The clause with each number and its twins as one value.
    package var withoutTwins: Clause {
        var clause = self
        clause.values = self.typed.map(\.value)
        return clause
    }

    /// The same for people, to whom the version 2.10 is not the number 2.1.
    package var asTyped: Clause {
        var clause = self
        clause.values = self.typed.map { value, text in
            text.map { value.keepingVersion($0, of: self.attribute) } ?? value
        }
        return clause
    }
}

extension Value {
    /// The text of a version if its number is another one, such as `2.10`; otherwise the value itself.
    package func keepingVersion(_ text: String, of attribute: String) -> Value {
        self.kind == .number && self.json != text && RuleSyntax.namesVersion(attribute)
            ? .string(text) : self
    }
}
