/// A regular expression as a nondeterministic automaton, which every SDK runs in the same way.
///
/// The section "Patterns" of the SDK specification defines it.
package struct PatternProgram: Hashable, Sendable {
    /// A step of a thread.
    package enum Instruction: Hashable, Sendable {
        /// Consumes a code point of the class with this index.
        case consume(Int16)
        case split(Int16, Int16)
        case jump(Int16)
        /// Continues if the assertion holds at the position.
        case require(Assertion)
        case match
    }

    /// A condition on a position in the text.
    package enum Assertion: String, Sendable {
        case textStart = "text_start"
        case textEnd = "text_end"
        case lastLineEnd = "last_line_end"
        case lineStart = "line_start"
        case lineEnd = "line_end"
        case wordBoundary = "word_boundary"
        case notWordBoundary = "not_word_boundary"
    }

    package let classes: [CodePointSet]
    /// The instructions, of which only the last is `match`.
    package let code: [Instruction]
}

extension PatternProgram.Assertion {
    private static var newline: UInt8 { UInt8(ascii: "\n") }

    /// Whether it holds before the byte at `index` of a text in UTF-8.
    @inline(always) func holds(at index: Int, in text: Span<UInt8>) -> Bool {
        switch self {
        case .textStart: index == 0
        case .textEnd: index == text.count
        case .lastLineEnd:
            index == text.count || index == text.count - 1 && text[index] == Self.newline
        case .lineStart: index == 0 || index < text.count && text[index - 1] == Self.newline
        case .lineEnd: index == text.count || text[index] == Self.newline
        case .wordBoundary: Self.isWord(at: index - 1, text) != Self.isWord(at: index, text)
        case .notWordBoundary: Self.isWord(at: index - 1, text) == Self.isWord(at: index, text)
        }
    }

    private static func isWord(at index: Int, _ text: Span<UInt8>) -> Bool {
        guard index >= 0, index < text.count else { return false }
        let byte = text[index]
        return (byte | 0x20) &- UInt8(ascii: "a") < 26 || byte &- UInt8(ascii: "0") < 10
            || byte == UInt8(ascii: "_")
    }
}
