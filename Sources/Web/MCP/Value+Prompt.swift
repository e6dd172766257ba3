package import Flags

extension Value {
    /// JSON with escapes for characters that people cannot see, or that could end a prompt's tag or code block.
    package var promptJSON: String {
        var text = ""
        for scalar in self.json.unicodeScalars {
            guard Self.needsEscape(scalar) else {
                text.unicodeScalars.append(scalar)
                continue
            }
            for unit in scalar.utf16 {
                let digits = String(unit, radix: 16)
                text += "\\u" + String(repeating: "0", count: 4 - digits.count) + digits
            }
        }
        return text
    }

    private static func needsEscape(_ scalar: Unicode.Scalar) -> Bool {
        if scalar.value < 0x7F { return scalar == "<" || scalar == ">" || scalar == "`" }
        return switch scalar.properties.generalCategory {
        case .control, .format, .lineSeparator, .paragraphSeparator, .privateUse: true
        default: scalar.properties.isDefaultIgnorableCodePoint
        }
    }
}
