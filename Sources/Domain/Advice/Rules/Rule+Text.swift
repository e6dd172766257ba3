internal import BanderaReleases
package import Flags

/// Rules as people read and type them. `text` can be read back; `formula` shortens long lists and hashings.
extension Rule {
    /// Such as `staff: email ends_with "@acme.com" → on`.
    package var text: String { "\(self.id): \(self.clauses.text) → \(self.serve.text)" }

    /// The same with its name for people.
    package var line: String { Self.name(of: self.id) + self.text.dropFirst(self.id.count) }

    /// The same, shortened.
    package var formula: String {
        "\(Self.name(of: self.id)): \(self.clauses.formula) → \(self.serve.formula)"
    }

    /// Whether a person chose its ID; others end in a hash of the condition, or in the purpose of a group's rule.
    package var isNamed: Bool {
        let start = self.clauses.stem + "-"
        // A second rule with one ID gets a number before it.
        let id = self.id.hasPrefix(start) ? self.id[...] : self.id.drop { $0.isNumber || $0 == "-" }
        let hash = id.dropFirst(start.count)
        guard id.hasPrefix(start), UInt32(hash, radix: 16) != nil else {
            return Self.name(of: self.id) == self.id && !self.isMovedList
        }
        // An edit of the condition keeps the ID. Dates and words can be hexadecimal too, but not both at once.
        let isMixed =
            hash.count > 6 && hash.contains(where: \.isNumber) && hash.contains(where: \.isLetter)
        return !isMixed && id != Rule(if: self.clauses, serve: self.serve).id
    }

    /// Replaces its condition; a rule without a name stays one.
    package mutating func setClauses(_ clauses: [Clause]) {
        let wasNamed = self.isNamed
        self.clauses = clauses
        if !wasNamed, !self.isGenerated, self.isNamed {
            self.id = Rule(if: clauses, serve: self.serve).id
        }
    }

    /// `rule staff`, or `a rule` if it has no name.
    var phrase: Phrase { self.isNamed ? .namedRule(self.id) : .unnamedRule }

    /// An ID for people: the purpose of a rule that stores groups, and else the ID itself.
    package static func name(of id: String) -> String {
        if id.hasSuffix(Self.rolloutConditionSuffix) { return "outside the rollout" }
        return [Self.groupSuffix, Self.overlapSuffix].contains(where: id.hasSuffix) ? "group" : id
    }
}

extension [Clause] {
    /// Such as `plan in PREMIUM, ENTERPRISE and age > 17`.
    package var text: String { self.joining(\.text) }

    /// The same, shortened.
    package var formula: String { self.joining(\.formula) }

    private func joining(_ text: (Clause) -> String) -> String {
        self.isEmpty ? "everybody" : self.map(text).joined(separator: " and ")
    }
}

extension Clause {
    /// The clause in words, or its JSON if words would be read as another one.
    var text: String {
        let isUsual =
            self.comparison.isKnown && self.attribute.isEmpty == (self.comparison == .segment)
            && self.values.isEmpty == (self.comparison == .exists)
            && self.values.allSatisfy { value in
                switch value {
                case .string, .object: true
                default: RuleSyntax.value(value.json, in: self) == value
                }
            }
        guard isUsual else { return self.document.json }
        let typed = self.typed
        let isStrict =
            self.comparison == .isIn && !self.isLenient
            && typed.contains { $0.value.kind == .number && $0.text == nil }
        let words =
            isStrict || self.isLenient
            ? self.values.map(self.word) : typed.map { $0.text ?? self.word($0.value) }
        return self.words(around: words.joined(separator: ", "), isStrict: isStrict)
    }

    /// The clause in one short line.
    package var formula: String {
        self.words(
            around: self.typed.shortList {
                PositionRange($0.value)?.formula ?? $0.text ?? self.word($0.value)
            }
        )
    }

    private func word(_ value: Value) -> String {
        guard case .string(let text) = value, RuleSyntax.value(text, in: self) == value,
            RuleSyntax.doubt(about: text, in: self) == nil
        else { return value.json }
        return RuleSyntax.quoting(text)
    }

    private func words(around values: String, isStrict: Bool = false) -> String {
        let symbol = RuleSyntax.symbol(of: self)
        let saysLenient = self.isLenient && (symbol == nil || !self.hasShortVersion)
        let subject =
            self.attribute == Flag.targetingKeyName
            ? RuleSyntax.user : self.attribute.isEmpty ? "" : RuleSyntax.quoting(self.attribute)
        let options =
            (self.ignoresCase ? ["ignore_case"] : [])
            + (saysLenient ? ["lenient"] : isStrict ? ["strict"] : [])
        return [
            subject, self.isNegated ? "not" : "", symbol ?? self.comparison.rawValue, values,
            options.isEmpty ? "" : "(\(options.joined(separator: ", ")))",
        ].filter { !$0.isEmpty }.joined(separator: " ")
    }
}

extension Serve {
    fileprivate var text: String { self.words { $0.document.json } }

    /// The variation, or the weights with their unit and their hashing.
    package var formula: String { self.words(\.formula) }

    private func words(_ hashing: (Hashing) -> String) -> String {
        switch self {
        case .variation(let name): RuleSyntax.quoting(name)
        case .split(let split):
            split.weights.formula
                + (split.bucketBy.isEmpty ? "" : " by \(RuleSyntax.quoting(split.bucketBy))")
                + (split.hashing.isEmpty ? "" : " hashing \(hashing(split.hashing))")
        }
    }
}

extension [WeightedVariation] {
    /// The weights in one line, such as `on 20 %, off 80 %`.
    package var formula: String {
        self.map { part in
            let share = RolloutPercentage(thousandths: part.weight).map { "\($0) %" }
            return "\(RuleSyntax.quoting(part.variation)) \(share ?? String(part.weight))"
        }.joined(separator: ", ")
    }
}
