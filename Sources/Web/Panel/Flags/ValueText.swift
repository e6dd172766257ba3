internal import Flags

/// Values as people type them on one line: `MX`, `5`, `true`, and `"5"` for a text that looks like JSON.
enum ValueText {
    /// A number that would lose digits, such as a long ID, stays a text.
    static func value(_ text: String) -> Value { (try? self.json(text)) ?? .string(text) }

    /// Reads JSON, and refuses numbers that would lose digits.
    static func json(_ text: String) throws -> Value { try JSONReader.typed(Array(text.utf8)) }

    /// The text that `value` reads back.
    static func text(_ value: Value) -> String {
        guard case .string(let text) = value, self.isPlain(text), self.value(text) == value else {
            return value.json
        }
        return text
    }

    /// Reads a line where only texts are possible, so that `5` needs no quotes.
    static func string(_ line: String) -> String {
        if line.utf8.first == UInt8(ascii: "\""), case .string(let text) = self.value(line) {
            text
        } else {
            line
        }
    }

    /// The line that `string` reads back.
    static func line(_ text: String) -> String {
        self.isPlain(text) ? text : Value.string(text).json
    }

    /// Whether the text survives as a line of a form.
    private static func isPlain(_ text: String) -> Bool {
        !text.isEmpty && text.utf8.first != UInt8(ascii: "\"") && text == text.trimmed
            && text.utf8.allSatisfy { $0 >= 0x20 }
    }
}
