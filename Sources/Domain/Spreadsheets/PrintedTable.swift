/// A table as a database client or Markdown prints it, without its frame and its footer.
///
/// Every row keeps its number. Any other text stays as it is.
struct PrintedTable {
    private typealias Line = ArraySlice<UInt8>

    /// The lines at the start that can be a query, a top rule, the header and its rule.
    private static let headLinesMax = 8
    /// The bytes at the end that can be a footer.
    private static let footerBytesMax = 200

    private(set) var text: [UInt8]
    /// Whether a rule has marked the first row as the header.
    private(set) var isFramed = false

    init(_ text: [UInt8]) {
        self.text = Self.withPlainFrame(Array(text[..<Self.footerStart(in: text)]))
        let head = self.text.split(
            separator: Self.lineFeed,
            maxSplits: Self.headLinesMax,
            omittingEmptySubsequences: false
        ).prefix(Self.headLinesMax)
        guard let header = head.firstIndex(where: { !Self.isAboveHeader($0) }),
            let rule = head.dropFirst(header + 1).first, Self.isRule(rule)
        else { return }
        let lines = self.text.split(separator: Self.lineFeed, omittingEmptySubsequences: false)
        let columns = Columns(rule: Self.string(rule))
        var csv = Array("sep=,\n".utf8)
        for (index, line) in lines.enumerated() {
            if index >= header, !Self.isRule(line), !line.starts(with: "```".utf8) {
                let cells = columns.cells(of: Self.string(line))
                csv +=
                    cells.map { "\"\($0.replacing("\"", with: "\"\""))\"" }
                    .joined(separator: ",").utf8
            }
            csv.append(Self.lineFeed)
        }
        self.text = csv
        self.isFramed = true
    }

    /// A table in box-drawing characters, with those of ASCII.
    private static func withPlainFrame(_ text: [UInt8]) -> [UInt8] {
        guard text.starts(with: "┌".utf8) else { return text }
        let scalars = String(decoding: text, as: UTF8.self).unicodeScalars.map {
            scalar -> Unicode.Scalar in
            switch scalar {
            case "─": "-"
            case "│": "|"
            case "┌"..."┼": "+"
            default: scalar
            }
        }
        return Array(String(String.UnicodeScalarView(scalars)).utf8)
    }

    /// The end of the text, or the start of a last line such as `(2 rows)` or `2 rows in set (0.01 sec)`.
    private static func footerStart(in text: [UInt8]) -> Int {
        for line in text.suffix(Self.footerBytesMax).split(separator: Self.lineFeed).reversed() {
            let words = Self.string(line).split(whereSeparator: \.isWhitespace)
            // psql can add the time of the query.
            if words.isEmpty || ["Time:", "Duración:"].contains(words[0]) { continue }
            let count = words[0].drop { $0 == "(" }
            let isCount =
                words.count > 1 && !count.isEmpty && count.allSatisfy(\.isDigit)
                && ["row", "rows", "fila", "filas"].contains(words[1].prefix(while: \.isLetter))
            let isWhole = line.startIndex == 0 || text[line.startIndex - 1] == Self.lineFeed
            let isClosed = words.last?.last.map { ").".contains($0) } == true
            return isCount && isWhole && isClosed ? line.startIndex : text.endIndex
        }
        return text.endIndex
    }

    /// Whether a line is empty, a rule, a code fence, a query, or its confirmation.
    private static func isAboveHeader(_ line: Line) -> Bool {
        let text = Self.string(line).trimmingBlanks
        return ["", "SET", "BEGIN"].contains(text) || text.hasPrefix("```") || Self.isRule(line)
            || text.hasSuffix(";") && text.contains(" ")
    }

    private static func isRule(_ line: Line) -> Bool {
        line.allSatisfy("-+|: \r".utf8.contains) && line.count { $0 == UInt8(ascii: "-") } >= 2
    }

    private static func string(_ line: Line) -> String {
        String(decoding: line.last == UInt8(ascii: "\r") ? line.dropLast() : line, as: UTF8.self)
    }

    private static let lineFeed = UInt8(ascii: "\n")
}

/// The columns that the rule below a header shows.
private struct Columns {
    /// Whether bars separate the cells; otherwise they are aligned with the dashes of the rule.
    private let hasBars: Bool
    private let hasBorder: Bool
    /// The offset of each column in a line.
    private let starts: [Int]

    init(rule: String) {
        let marks = Array(rule.unicodeScalars)
        self.hasBars = rule.contains { "+|".contains($0) }
        self.hasBorder = rule.trimmingBlanks.first.map { "+|".contains($0) } == true
        self.starts = marks.indices.filter { marks[$0] == "-" && ($0 == 0 || marks[$0 - 1] != "-") }
    }

    func cells(of line: String) -> [String] {
        guard self.hasBars else {
            let scalars = Array(line.unicodeScalars)
            let cuts = [0] + self.starts.dropFirst().prefix { $0 < scalars.count } + [scalars.count]
            return zip(cuts, cuts.dropFirst()).map {
                String(String.UnicodeScalarView(scalars[$0..<$1]))
            }
        }
        let trimmed = line.trimmingBlanks
        let inner =
            self.hasBorder ? trimmed.dropFirst().dropLast(trimmed.last == "|" ? 1 : 0) : line[...]
        let cells = inner.split(separator: "|", omittingEmptySubsequences: false)
        // IDs such as auth0|123 contain a bar, but without blanks around it.
        guard cells.count > self.starts.count else { return cells.map(String.init) }
        return "\(inner) ".split(separator: " | ", omittingEmptySubsequences: false).map(
            String.init
        )
    }
}
