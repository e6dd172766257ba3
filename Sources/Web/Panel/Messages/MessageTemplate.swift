/// An English message with placeholders, and its Spanish translation.
///
/// The English text numbers its placeholders from 0 and gives their kinds: `{0}`, `{1:text}`,
/// `{2:phrase}`. The Spanish text has only the numbers, in any order. A `|` matches nothing: it marks
/// where the source code joins two strings, so that a test can find each of them.
struct MessageTemplate {
    /// What a placeholder accepts.
    enum Kind: Substring {
        /// A key or a number, without spaces. It is copied.
        case word
        /// Text that a user wrote. It is copied.
        case text
        /// Another entry of the catalogue. It is translated.
        case phrase
    }

    let english: String
    let spanish: String
    let kinds: [Kind]
    /// The English text around the placeholders: one element more than `kinds`.
    private let literals: [[UInt8]]

    init(english: String, spanish: String) {
        let parts = Self.parts(of: english.filter { $0 != "|" })
        self.english = english
        self.spanish = spanish
        self.literals = parts.literals.map { Array($0.utf8) }
        self.kinds = parts.placeholders.map { Kind(rawValue: $0.dropFirst(2)) ?? .word }
    }

    /// The number of bytes that must match exactly.
    var specificity: Int { self.literals.reduce(0) { $0 + $1.count } }

    /// Splits a template into the texts outside and inside its braces.
    static func parts(of text: String) -> (literals: [Substring], placeholders: [Substring]) {
        let parts = text.split(omittingEmptySubsequences: false) { $0 == "{" || $0 == "}" }
        return (
            stride(from: 0, to: parts.count, by: 2).map { parts[$0] },
            stride(from: 1, to: parts.count, by: 2).map { parts[$0] }
        )
    }

    /// The values of the placeholders, or nil if the message does not match.
    ///
    /// A value ends at the first occurrence of the next literal. There is no backtracking.
    func values(in message: ArraySlice<UInt8>) -> [ArraySlice<UInt8>]? {
        guard let first = self.literals.first, let last = self.literals.last,
            message.starts(with: first)
        else { return nil }
        var rest = message.dropFirst(first.count)
        guard !self.kinds.isEmpty else { return rest.isEmpty ? [] : nil }
        guard rest.suffix(last.count).elementsEqual(last) else { return nil }
        rest = rest.dropLast(last.count)
        var values: [ArraySlice<UInt8>] = []
        for literal in self.literals.dropFirst().dropLast() {
            guard let start = rest.indices.first(where: { rest[$0...].starts(with: literal) })
            else { return nil }
            values.append(rest[..<start])
            rest = rest[start...].dropFirst(literal.count)
        }
        values.append(rest)
        let fits = zip(self.kinds, values).allSatisfy { kind, value in
            kind != .word || !value.contains(UInt8(ascii: " "))
        }
        return fits ? values : nil
    }

    /// The Spanish text with its placeholders replaced.
    func filled(with values: [String]) -> String {
        let parts = Self.parts(of: self.spanish)
        var text = String(parts.literals.first ?? "")
        for (placeholder, literal) in zip(parts.placeholders, parts.literals.dropFirst()) {
            if let index = Int(placeholder), values.indices.contains(index) {
                text += values[index]
            }
            text += literal
        }
        return text
    }
}
