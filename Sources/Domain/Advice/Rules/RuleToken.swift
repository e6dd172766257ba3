internal import Flags

/// A word, a quoted text, a JSON object or a symbol in the text of a rule.
struct RuleToken {
    enum Kind { case word, quoted, object, symbol }

    /// The longest text of a rule or a condition.
    static let textBytesMax = 256 << 10
    /// Longer symbols come before their beginnings.
    private static let symbols = [
        "->", "=>", "==", "!=", "<=", ">=", "&&", "||", "→", "=", "<", ">", ",", "(", ")", "[", "]",
    ].map { (word: String) in Array(word.unicodeScalars) }
    private static let symbolStarts = Set(Self.symbols.map { $0[0] })
    /// Editors and chats replace straight quotes.
    private static let quotes: [Unicode.Scalar: Unicode.Scalar] = [
        "\"": "\"", "'": "'", "“": "”", "‘": "’",
    ]

    let kind: Kind
    /// Without quotes and escapes.
    let text: String
    /// The position of its first character, from 1.
    let column: Int

    /// The text of a symbol, or of a word in lower case; empty for other tokens.
    var keyword: String { [.word, .symbol].contains(self.kind) ? self.text.lowercased() : "" }

    /// The tokens of a text.
    static func all(in text: String) throws(FlagsError) -> [RuleToken] {
        guard text.utf8.count <= Self.textBytesMax else {
            throw FlagsError(.invalidTargeting, .ruleTooLong(Self.textBytesMax >> 10))
        }
        var rest = Array(text.unicodeScalars)[...]
        var tokens: [RuleToken] = []
        while true {
            rest = rest.drop(while: \.properties.isWhitespace)
            guard !rest.isEmpty else { return tokens }
            let (token, end) = try Self.first(in: rest)
            tokens.append(token)
            rest = rest[end...]
        }
    }

    /// The token at the start of a text, and the position after it.
    private static func first(
        in rest: ArraySlice<Unicode.Scalar>
    ) throws(FlagsError) -> (RuleToken, Int) {
        let start = rest.startIndex
        func token(_ kind: Kind, _ text: some Sequence<Unicode.Scalar>) -> RuleToken {
            RuleToken(kind: kind, text: String(String.UnicodeScalarView(text)), column: start + 1)
        }
        if let symbol = Self.symbols.first(where: { rest.starts(with: $0) }) {
            return (token(.symbol, symbol), start + symbol.count)
        }
        guard rest[start] == "{" || Self.quotes[rest[start]] != nil else {
            let end = rest.indices.first { index in
                rest[index].properties.isWhitespace
                    || Self.symbolStarts.contains(rest[index])
                        && Self.symbols.contains { rest[index...].starts(with: $0) }
            }
            return (token(.word, rest[..<(end ?? rest.endIndex)]), end ?? rest.endIndex)
        }
        guard let end = rest[start] == "{" ? Self.endOfObject(rest) : Self.endOfQuote(rest) else {
            throw token(.word, rest).failure(.notClosed)
        }
        guard rest[start] != "{" else { return (token(.object, rest[..<end]), end) }
        guard rest[start] == "\"" else {
            return (token(.quoted, rest[(start + 1)..<(end - 1)]), end)
        }
        let written = token(.word, rest[..<end])
        guard case .string(let text)? = try? JSONReader.value(written.text) else {
            throw written.failure(.badEscape)
        }
        return (token(.quoted, text.unicodeScalars), end)
    }

    private static func endOfQuote(_ rest: ArraySlice<Unicode.Scalar>) -> Int? {
        let open = rest[rest.startIndex]
        var index = rest.startIndex + 1
        while index < rest.endIndex {
            if rest[index] == Self.quotes[open] { return index + 1 }
            index += open == "\"" && rest[index] == "\\" ? 2 : 1
        }
        return nil
    }

    private static func endOfObject(_ rest: ArraySlice<Unicode.Scalar>) -> Int? {
        var (index, depth) = (rest.startIndex, 0)
        while index < rest.endIndex {
            guard rest[index] != "\"" else {
                guard let end = Self.endOfQuote(rest[index...]) else { return nil }
                index = end
                continue
            }
            depth += rest[index] == "{" ? 1 : rest[index] == "}" ? -1 : 0
            index += 1
            if depth == 0 { return index }
        }
        return nil
    }

    /// An error that points at this token.
    func failure(_ problem: Phrase) -> FlagsError {
        FlagsError(.invalidTargeting, .atWord(problem, TextRules.abridged(self.text), self.column))
    }
}
