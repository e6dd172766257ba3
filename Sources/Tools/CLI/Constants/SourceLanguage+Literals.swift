internal import Flags

extension SourceLanguage {
    /// The source text of a value.
    func literal(_ value: Value) -> String {
        switch value {
        case .null: return [.python: "None", .go: "nil", .swift: ".null"][self] ?? "null"
        case .bool(let isTrue): return self == .python ? (isTrue ? "True" : "False") : "\(isTrue)"
        // Go would make a whole number an int, where the SDK has a float64.
        case .number(let number): return self == .go ? number.description : value.json
        case .string(let text): return self.quoted(text)
        case .array(let elements):
            let list = elements.map(self.literal).joined(separator: ", ")
            return self == .go ? "[]any{\(list)}" : "[\(list)]"
        case .object(let fields):
            let list = fields.map { "\(self.member($0.name)): \(self.literal($0.value))" }
                .joined(separator: ", ")
            switch self {
            case .typescript, .python: return "{\(list)}"
            case .go: return "map[string]any{\(list)}"
            case .swift: return fields.isEmpty ? "[:]" : "[\(list)]"
            }
        }
    }

    /// A string literal, with invisible characters as escapes.
    func quoted(_ text: String) -> String {
        var literal = "\""
        for scalar in text.unicodeScalars {
            if scalar == "\"" || scalar == "\\" { literal += "\\" }
            literal += scalar.isVisible ? String(scalar) : self.escape(scalar)
        }
        return literal + "\""
    }

    /// A documentation comment of one line, which the text cannot end.
    func documentation(_ text: String) -> String {
        let line = String(
            String.UnicodeScalarView(text.unicodeScalars.map { $0.isVisible ? $0 : " " })
        )
        .split(separator: " ").joined(separator: " ")
        switch self {
        case .typescript:
            let end = /\*[\/]/.matchingSemantics(.unicodeScalar)
            return "/** " + line.replacing(end, with: "* /") + " */"
        case .python, .go: return "\(self.comment) \(line)"
        case .swift: return "/// \(line)"
        }
    }

    /// In JavaScript, a plain `"__proto__"` would set the object's prototype.
    private func member(_ name: String) -> String {
        self == .typescript && name == "__proto__" ? "[\(self.quoted(name))]" : self.quoted(name)
    }

    private func escape(_ scalar: Unicode.Scalar) -> String {
        let digits = String(scalar.value, radix: 16)
        switch self {
        case .typescript, .swift: return "\\u{\(digits)}"
        case .python, .go: return "\\U\(String(repeating: "0", count: 8 - digits.count))\(digits)"
        }
    }
}

extension Unicode.Scalar {
    fileprivate var isVisible: Bool {
        switch self.properties.generalCategory {
        case .control, .format, .lineSeparator, .paragraphSeparator, .unassigned: false
        default: true
        }
    }
}
