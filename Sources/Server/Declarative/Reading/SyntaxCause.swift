/// Finds the usual causes of a text that is neither YAML nor JSON.
///
/// A parser reports where it gives up, which people often cannot see: a tab, or a no-break space.
enum SyntaxCause {
    /// The cause near the line where a parser gave up; `nil` when it is not a usual one.
    static func find(in text: String, line: Int, isJSON: Bool) -> (line: Int, reason: String)? {
        let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        if lines.first?.hasPrefix("```") == true {
            return (1, "the file begins with ``` as in Markdown: remove the lines with ```")
        }
        let near = (max(1, line - 1)...max(1, line)).filter { $0 <= lines.count }
        return isJSON ? self.inJSON(lines, near) : self.inYAML(lines, near)
    }

    private static func inYAML(
        _ lines: [Substring],
        _ near: [Int]
    ) -> (line: Int, reason: String)? {
        for number in near {
            let line = lines[number - 1].unicodeScalars
            let indentation = line.prefix { " \t\u{A0}-".unicodeScalars.contains($0) }
            if indentation.contains("\t") {
                return (number, "the line is indented with a tab: YAML needs spaces")
            }
            let isBehindColon = zip(line, line.dropFirst()).contains { $0 == ":" && $1 == "\u{A0}" }
            if indentation.contains("\u{A0}") || isBehindColon {
                return (
                    number,
                    "the line has a no-break space (U+00A0), as in text from a web page: type an "
                        + "ordinary space"
                )
            }
        }
        return nil
    }

    private static func inJSON(
        _ lines: [Substring],
        _ near: [Int]
    ) -> (line: Int, reason: String)? {
        for number in near {
            let start = lines[number - 1].drop { $0 == " " || $0 == "\t" }
            if ["//", "/*", "#"].contains(where: { start.hasPrefix($0) }) {
                return (number, "JSON has no comments: remove them, or use YAML")
            }
        }
        let code = near.flatMap { lines[$0 - 1] }.filter { !$0.isWhitespace }
        let isTrailing = zip(code, code.dropFirst()).contains { comma, bracket in
            comma == "," && (bracket == "}" || bracket == "]")
        }
        guard isTrailing, let last = near.last else { return nil }
        return (last, "JSON allows no comma before a closing bracket: remove it")
    }
}
