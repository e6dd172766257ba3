package import Flags

/// Values as YAML that people read and change, and that reads back the same.
package enum YAMLText {
    /// One document, in block style, with its line end.
    package static func text(_ value: Value) -> String {
        var text = ""
        self.write(value, indent: 0, isInline: false, to: &text)
        return text
    }

    /// Writes a value from where the line stands: behind a name or a dash when `isInline`.
    private static func write(
        _ value: Value,
        indent: Int,
        isInline: Bool,
        to text: inout String
    ) {
        switch value {
        case .object(let fields) where !fields.isEmpty:
            for (index, field) in fields.enumerated() {
                if index > 0 || !isInline { text += self.spaces(indent) }
                let name = self.scalar(field.name)
                // Longer names need a mark in front of them to be read as names.
                text +=
                    name.utf8.count <= self.nameBytesMax
                    ? "\(name):" : "? \(name)\n\(self.spaces(indent)):"
                self.writeMember(field.value, indent: indent, to: &text)
            }
        case .array(let elements) where !elements.isEmpty:
            for (index, element) in elements.enumerated() {
                if index > 0 || !isInline { text += self.spaces(indent) }
                text += "- "
                self.write(element, indent: indent + 2, isInline: true, to: &text)
            }
        default:
            text += self.flat(value) + "\n"
        }
    }

    private static func writeMember(_ value: Value, indent: Int, to text: inout String) {
        switch value {
        case .object(let fields) where !fields.isEmpty:
            text += "\n"
            self.write(value, indent: indent + 2, isInline: false, to: &text)
        case .array(let elements) where !elements.isEmpty:
            if elements.allSatisfy(\.isScalar), elements.count <= 8 {
                text += " [" + elements.map(self.flat).joined(separator: ", ") + "]\n"
            } else {
                text += "\n"
                self.write(value, indent: indent + 2, isInline: false, to: &text)
            }
        default:
            text += " " + self.flat(value) + "\n"
        }
    }

    private static let nameBytesMax = 1_000

    private static func spaces(_ count: Int) -> String { String(repeating: " ", count: count) }

    /// A scalar, or an empty list or object, on one line.
    private static func flat(_ value: Value) -> String {
        if case .string(let text) = value { return self.scalar(text) }
        var json = JSONWriter()
        json.value(value)
        return json.text
    }

    /// A string, in double quotes unless it is certainly read as a string without them.
    private static func scalar(_ text: String) -> String {
        let isPlain =
            text.utf8.first.map(\.isLetter) == true
            && text.utf8.allSatisfy { $0.isLetter || $0.isDigit || "_-./@ ".utf8.contains($0) }
            && text.utf8.last != UInt8(ascii: " ") && !self.reserved.contains(text.lowercased())
        guard !isPlain else { return text }
        var json = JSONWriter()
        json.string(text)
        guard json.text.unicodeScalars.contains(where: self.mustEscape) else { return json.text }
        var escaped = ""
        for scalar in json.text.unicodeScalars {
            if self.mustEscape(scalar) {
                let code = String(scalar.value, radix: 16, uppercase: true)
                escaped += "\\u" + String(repeating: "0", count: 4 - code.count) + code
            } else {
                escaped.unicodeScalars.append(scalar)
            }
        }
        return escaped
    }

    /// Whether YAML does not allow a character in a text, or takes it for a line break or a byte-order
    /// mark.
    ///
    /// JSON has escaped the others already.
    private static func mustEscape(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar {
        case "\u{7F}"..."\u{9F}", "\u{2028}", "\u{2029}", "\u{FEFF}", "\u{FFFE}", "\u{FFFF}": true
        default: false
        }
    }

    /// Words that some YAML parsers do not read as strings.
    private static let reserved: Set<String> = [
        "null", "true", "false", "yes", "no", "on", "off", "y", "n",
    ]
}

extension UInt8 {
    fileprivate var isLetter: Bool {
        (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(self | 0x20)
    }

    fileprivate var isDigit: Bool { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(self) }
}

extension Value {
    fileprivate var isScalar: Bool {
        switch self {
        case .array, .object: false
        default: true
        }
    }
}
