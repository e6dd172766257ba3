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

    /// The beginning of a value, to stand beside the name of its variation.
    static func short(_ value: Value) -> String { self.cut(value.json, to: 40) }

    static func cut(_ text: String, to letters: Int) -> String {
        text.dropFirst(letters).isEmpty ? text : text.prefix(letters) + "…"
    }

    /// The short value of a variation; `nil` if its name says it all, as `on` does for `true`.
    static func value(of name: String, among variations: [Variation]) -> String? {
        guard let value = variations.first(where: { $0.name == name })?.value else { return nil }
        let isObvious = value == .bool(name == "on") && ["on", "off"].contains(name)
        return isObvious || self.text(value) == name ? nil : self.short(value)
    }

    /// A variation in a sentence: `on`, or `large (1000)`.
    static func variation(_ name: String, among variations: [Variation]) -> String {
        self.value(of: name, among: variations).map { "\(name) (\($0))" } ?? name
    }

    /// JSON with one member or element on each line.
    static func indented(_ value: Value, by margin: String = "") -> String {
        let inner = margin + "  "
        func block(_ open: String, _ lines: [String], _ close: String) -> String {
            "\(open)\n\(inner)\(lines.joined(separator: ",\n" + inner))\n\(margin)\(close)"
        }
        switch value {
        case .array(let elements) where !elements.isEmpty:
            return block("[", elements.map { self.indented($0, by: inner) }, "]")
        case .object(let fields) where !fields.isEmpty:
            let lines = fields.map {
                "\(Value.string($0.name).json): \(self.indented($0.value, by: inner))"
            }
            return block("{", lines, "}")
        default: return value.json
        }
    }

    /// A line for each simple value, such as `on/limits/0 = 5`, so that a difference names only those that change.
    static func leaves(_ value: Value, path: String) -> [String] {
        // Every leaf repeats its path.
        let path = path.utf8.count > 200 ? "…" + String(path.suffix(100)) : path
        switch value {
        case .array(let elements) where !elements.isEmpty:
            return elements.enumerated().flatMap { self.leaves($1, path: "\(path)/\($0)") }
        case .object(let fields) where !fields.isEmpty:
            return fields.flatMap { self.leaves($0.value, path: "\(path)/\($0.name)") }
        default: return [path.isEmpty ? value.json : "\(path) = \(value.json)"]
        }
    }

    /// Whether the text survives as a line of a form.
    private static func isPlain(_ text: String) -> Bool {
        !text.isEmpty && text.utf8.first != UInt8(ascii: "\"") && text == text.trimmed
            && text.utf8.allSatisfy { $0 >= 0x20 }
    }
}
