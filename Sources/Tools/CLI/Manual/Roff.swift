/// Converts help texts to the markup of man pages.
enum Roff {
    /// Text that is printed literally, so that users can copy commands from the page.
    static func escaped(_ text: some StringProtocol) -> String {
        var result = text.hasPrefix(".") ? "\\&" : ""
        for scalar in text.unicodeScalars {
            switch scalar {
            case "\\": result += "\\e"
            case "-": result += "\\-"
            case "'": result += "\\(aq"
            case "`": result += "\\(ga"
            case "~": result += "\\(ti"
            case "^": result += "\\(ha"
            case "…": result += "\\&..."
            case "\n": result += " "
            case _ where scalar.isASCII: result.unicodeScalars.append(scalar)
            default:
                let digits = String(scalar.value, radix: 16, uppercase: true)
                result += "\\[u\(String(repeating: "0", count: max(0, 4 - digits.count)))\(digits)]"
            }
        }
        return result
    }

    static func bold(_ text: String) -> String { "\\fB\(self.escaped(text))\\fR" }

    static func italic(_ text: String) -> String { "\\fI\(self.escaped(text))\\fR" }

    /// Filled paragraphs; indented lines, such as examples and lists, keep their layout.
    static func paragraphs(_ text: String) -> [String] {
        var lines: [String] = []
        var isVerbatim = false
        for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
            if line.hasPrefix(" ") != isVerbatim {
                isVerbatim.toggle()
                lines.append(isVerbatim ? ".nf" : ".fi")
            }
            lines.append(line.isEmpty ? ".PP" : self.escaped(line))
        }
        return lines + (isVerbatim ? [".fi"] : [])
    }
}
