internal import BanderaReleases
package import Flags

extension Rule {
    /// Reads `[ID:] CONDITION [→ RESULT]`, as `text` writes it; without a result, the rule serves `on`.
    package init(text: String) throws(FlagsError) {
        var reader = try RuleReader(text)
        let id = reader.id()
        self.init(if: try reader.condition(), serve: try reader.serve() ?? .variation("on"))
        try reader.finish()
        self.id = id ?? self.id
    }

    /// Creates a rule whose ID follows from its condition, so that it replaces a rule with the same one.
    package init(if clauses: [Clause], serve: Serve) {
        let hash = clauses.text.utf8.reduce(UInt32(0x811C_9DC5)) {
            ($0 ^ UInt32($1)) &* 0x0100_0193
        }
        self.init(id: "\(clauses.stem)-\(String(hash, radix: 16))", clauses: clauses, serve: serve)
    }
}

extension [Clause] {
    /// Reads a condition, such as `email ends_with "@acme.com" and plan in PREMIUM, ENTERPRISE`.
    package init(text: String) throws(FlagsError) {
        var reader = try RuleReader(text)
        self = try reader.condition()
        try reader.finish()
    }
}

/// Parses the text of a rule; the cluster validates the result like any other rule.
private struct RuleReader {
    private var tokens: ArraySlice<RuleToken>

    init(_ text: String) throws(FlagsError) { self.tokens = try RuleToken.all(in: text)[...] }

    mutating func id() -> String? {
        guard let first = self.tokens.first, first.kind == .word, first.text.utf8.last == 0x3A
        else {
            return nil
        }
        self.tokens.removeFirst()
        return String(first.text.unicodeScalars.dropLast())
    }

    mutating func condition() throws(FlagsError) -> [Clause] {
        guard !self.skip("everybody") else { return [] }
        var clauses = [try self.clause()]
        while self.skip("and", "&&") { clauses.append(try self.clause()) }
        return clauses
    }

    mutating func serve() throws(FlagsError) -> Serve? {
        guard self.skip("→", "->", "=>") else { return nil }
        var name = try self.name(.expectedVariation)
        guard !self.tokens.isEmpty else { return .variation(name) }
        var split = Split(weights: [WeightedVariation(variation: name, weight: try self.weight())])
        while self.skip(",") {
            name = try self.name(.expectedVariation)
            split.weights.append(WeightedVariation(variation: name, weight: try self.weight()))
        }
        if self.skip("by") { split.bucketBy = try self.name(.expectedAttribute) }
        if self.skip("hashing") { split.hashing = try self.object() }
        return .split(split)
    }

    func finish() throws(FlagsError) {
        guard let next = self.tokens.first else { return }
        throw next.failure(["or", "||"].contains(next.keyword) ? .noAlternatives : .expectedAnd)
    }

    private mutating func clause() throws(FlagsError) -> Clause {
        guard self.tokens.first?.kind != .object else { return try self.object() }
        var clause = Clause(attribute: "", .segment, isNegated: self.skip("not"))
        var spelling = ""
        if self.skip("segment") || self.skip(phrase: "in", "segment") {
            _ = self.skip("in", "is", "=", "==")
        } else {
            let isUser = self.skip(RuleSyntax.user)
            clause.attribute = isUser ? Flag.targetingKeyName : try self.name(.expectedAttribute)
            spelling = try self.readOperator(into: &clause)
            if isUser, clause.comparison == .isIn, self.skip("segment") {
                (clause.attribute, clause.comparison) = ("", .segment)
            }
        }
        let words = clause.comparison == .exists ? [] : try self.values(of: clause, after: spelling)
        let isStrict = try self.readOptions(into: &clause)
        clause.values = isStrict ? words.map(\.value) : clause.twinning(words)
        if Self.isOrder(spelling), clause.hasShortVersion { clause.isLenient = true }
        return clause
    }

    /// Returns whether the clause is `strict`.
    private mutating func readOptions(into clause: inout Clause) throws(FlagsError) -> Bool {
        guard self.skip("(") else { return false }
        var isStrict = false
        repeat {
            if self.skip("lenient") {
                clause.isLenient = true
            } else if self.skip("strict") {
                isStrict = true
            } else {
                try self.expect("ignore_case", .expectedOption)
                clause.ignoresCase = true
            }
        } while self.skip(",")
        try self.expect(")", .expectedBracket)
        return isStrict
    }

    /// Returns the operator as it is spelled.
    private mutating func readOperator(into clause: inout Clause) throws(FlagsError) -> String {
        let isStated = self.skip("is")
        let isUnequal = self.skip("!=")
        if isUnequal || self.skip("not") { clause.isNegated.toggle() }
        clause.comparison = .isIn
        guard !isUnequal else { return "!=" }
        guard !isStated else {
            if self.skip("in") { return "in" }
            if RuleSyntax.states.contains(self.tokens.first?.keyword ?? "") {
                throw self.failure(.meantExists)
            }
            if self.skip("set") { clause.comparison = .exists }
            return "is"
        }
        guard let token = self.tokens.popFirst() else { throw self.failure(.expectedOperator) }
        let word = token.keyword + (self.skip("with") ? "_with" : "")
        guard
            let found = RuleSyntax.comparison(
                word,
                before: self.tokens.first?.text ?? "",
                of: clause.attribute
            )
        else {
            var nearest = NearestName(to: word)
            for known in ClauseOperator.known { nearest.consider(known.rawValue) }
            throw token.failure(nearest.found.map { .expectedLike($0) } ?? .expectedOperator)
        }
        clause.comparison = found
        return word
    }

    private static func isOrder(_ spelling: String) -> Bool {
        spelling.hasPrefix("<") || spelling.hasPrefix(">")
    }

    private mutating func values(
        of clause: Clause,
        after spelling: String
    ) throws(FlagsError) -> [(value: Value, text: String)] {
        let closing = self.skip("(") ? ")" : self.skip("[") ? "]" : nil
        var values: [(value: Value, text: String)] = []
        // The column right after the comma that follows a number.
        var groupColumn = 0
        repeat {
            guard let token = self.tokens.first else { throw self.failure(.expectedValue) }
            let isGroup =
                token.column == groupColumn && token.text.prefix(while: \.isNumber).count == 3
                && spelling != "in"
            if isGroup || !values.isEmpty && Self.isOrder(spelling) {
                throw token.failure(.expectedOneValue)
            }
            if token.kind == .word, let doubt = RuleSyntax.doubt(about: token.text, in: clause) {
                throw token.failure(doubt)
            }
            var value =
                token.kind == .object ? try self.json() : .string(try self.name(.expectedValue))
            if token.kind == .word { value = RuleSyntax.value(token.text, in: clause) }
            groupColumn = value.kind == .number ? token.column + token.text.count + 1 : 0
            values.append((value, token.text))
        } while self.skip(",")
        if let closing { try self.expect(closing, .expectedBracket) }
        return values
    }

    private mutating func weight() throws(FlagsError) -> UInt32 {
        let word = self.tokens.first.map { $0.kind == .word ? $0.text : "" } ?? ""
        let number = word.hasSuffix("%") ? String(word.dropLast()) : word
        guard let share = try? RolloutPercentage(parsing: number) else {
            throw self.failure(.expectedWeight)
        }
        self.tokens.removeFirst()
        _ = self.skip("%")
        return share.thousandths
    }

    /// A quoted text, or a word that joins no clauses.
    private mutating func name(_ expected: Phrase) throws(FlagsError) -> String {
        guard let token = self.tokens.first, [.word, .quoted].contains(token.kind),
            token.keyword != "and"
        else { throw self.failure(expected) }
        self.tokens.removeFirst()
        return token.text
    }

    private mutating func json() throws(FlagsError) -> Value {
        guard let token = self.tokens.first, token.kind == .object,
            let value = try? JSONReader.value(token.text)
        else { throw self.failure(.expectedObject) }
        self.tokens.removeFirst()
        return value
    }

    private mutating func object<Item: Documented>() throws(FlagsError) -> Item {
        try Item(document: try self.json())
    }

    private mutating func skip(_ keywords: String...) -> Bool {
        guard let next = self.tokens.first, keywords.contains(next.keyword) else { return false }
        self.tokens.removeFirst()
        return true
    }

    private mutating func skip(phrase keywords: String...) -> Bool {
        guard self.tokens.lazy.map(\.keyword).starts(with: keywords) else { return false }
        self.tokens.removeFirst(keywords.count)
        return true
    }

    private mutating func expect(_ keyword: String, _ expected: Phrase) throws(FlagsError) {
        guard self.skip(keyword) else { throw self.failure(expected) }
    }

    private func failure(_ expected: Phrase) -> FlagsError {
        self.tokens.first?.failure(expected) ?? FlagsError(.invalidTargeting, .atEnd(expected))
    }
}
