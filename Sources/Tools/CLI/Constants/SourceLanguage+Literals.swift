internal import Flags

extension SourceLanguage {
    /// The source text of a value; in Java, a string with its JSON.
    func literal(_ value: Value) -> String {
        guard self != .java else { return self.quoted(value.json) }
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
            case .typescript, .python, .java: return "{\(list)}"
            case .go: return "map[string]any{\(list)}"
            case .swift: return fields.isEmpty ? "[:]" : "[\(list)]"
            }
        }
    }

    /// A string literal, with invisible characters as escapes.
    func quoted(_ text: String) -> String {
        var literal = "\""
        for (index, scalar) in text.unicodeScalars.enumerated() {
            // A constant of Java has at most 65,535 bytes, and up to six for a character.
            if self == .java, index > 0, index.isMultiple(of: 10_000) {
                literal += "\".intern() + \""
            }
            if scalar == "\"" || scalar == "\\" { literal += "\\" }
            // Java 17 reads source files in the system's encoding.
            literal +=
                scalar.isVisible && (self != .java || scalar.isASCII)
                ? String(scalar) : self.escape(scalar)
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
        case .java:
            // Javadoc is HTML, and the compiler reads Unicode escapes even in comments.
            let parts = line.unicodeScalars.map {
                $0.isASCII && !#"\*&<>@"#.unicodeScalars.contains($0)
                    ? String($0) : "&#\($0.value);"
            }
            return "/** \(parts.joined()) */"
        case .python, .go: return "\(self.comment) \(line)"
        case .swift: return "/// \(line)"
        }
    }

    /// In JavaScript, a plain `"__proto__"` would set the object's prototype.
    private func member(_ name: String) -> String {
        self == .typescript && name == "__proto__" ? "[\(self.quoted(name))]" : self.quoted(name)
    }

    private func escape(_ scalar: Unicode.Scalar) -> String {
        func digits(_ number: some BinaryInteger, count: Int, radix: Int = 16) -> String {
            let text = String(number, radix: radix)
            return String(repeating: "0", count: count - text.count) + text
        }
        switch self {
        case .typescript, .swift: return "\\u{\(String(scalar.value, radix: 16))}"
        case .python, .go: return "\\U" + digits(scalar.value, count: 8)
        // The Unicode escape of a line break would end the line.
        case .java where scalar.isASCII: return "\\" + digits(scalar.value, count: 3, radix: 8)
        case .java: return scalar.utf16.map { "\\u" + digits($0, count: 4) }.joined()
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
