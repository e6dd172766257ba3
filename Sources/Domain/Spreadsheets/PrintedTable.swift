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
    /// The number of rows that a footer states and the number above it, if some are missing.
    private(set) var missingRows: (stated: Int, found: Int)?

    init(_ printed: [UInt8]) throws(SheetProblem) {
        let text = Self.withPlainFrame(printed)
        let head = text.split(
            separator: Self.lineFeed,
            maxSplits: Self.headLinesMax,
            omittingEmptySubsequences: false
        ).prefix(Self.headLinesMax)
        guard let (header, rule) = Self.header(in: Array(head)) else {
            self.text = Array(text[..<Self.footerStart(in: text)])
            // sqlcmd underlines the headings of separated values too.
            if let line = head.dropFirst().first, line.starts(with: "--".utf8),
                line.endIndex <= self.text.count,
                line.allSatisfy("-,;\t\r".utf8.contains), line.contains(where: ",;\t".utf8.contains)
            {
                self.text.removeSubrange(line.indices)
            }
            return
        }
        let lines = text.split(separator: Self.lineFeed, omittingEmptySubsequences: false)
        let columns = Columns(rule: Self.string(lines[rule]))
        let headings = columns.cells(of: Self.string(lines[header])).map(\.trimmingBlanks)
        var csv = Array("sep=,\n".utf8)
        var (hasEnded, found) = (false, 0)
        for (index, bytes) in lines.enumerated() {
            defer { csv.append(Self.lineFeed) }
            guard index == header || index > rule, !Self.isRule(bytes),
                !bytes.starts(with: "```".utf8)
            else { continue }
            let line = Self.string(bytes)
            let isFramed = columns.frames(line)
            if hasEnded, isFramed, lines.dropFirst(index + 1).first.map(Self.isRule) == true,
                !line.isEmpty
            {
                guard columns.cells(of: line).map(\.trimmingBlanks) == headings else {
                    throw SheetProblem(.secondTable, row: index + 1)
                }
                hasEnded = false
                continue
            }
            if Self.isCount(line),
                let stated = Int(line.drop { "( ".contains($0) }.prefix(while: \.isNumber))
            {
                if stated > found { self.missingRows = (stated, found) }
                found = 0
            } else if index > rule {
                found += 1
            }
            hasEnded = hasEnded || index > rule && (!isFramed || Self.isCount(line))
            // Somebody can have added IDs below the output.
            guard !hasEnded || !Self.isMessage(line) else { continue }
            let cells = hasEnded ? [line] : columns.cells(of: line)
            csv +=
                cells.map { "\"\($0.replacing("\"", with: "\"\""))\"" }.joined(separator: ",").utf8
        }
        self.text = csv
        self.isFramed = true
    }

    /// The positions of the header and of the rule below it, among the first lines.
    private static func header(in lines: [Line]) -> (header: Int, rule: Int)? {
        guard let first = lines.firstIndex(where: { !Self.isAboveHeader($0) }),
            let rule = lines[first...].firstIndex(where: Self.isRule)
        else { return nil }
        // Below a top border, DuckDB has a second line with the types.
        if first > 0, Self.isRule(lines[first - 1]), lines[first].first == UInt8(ascii: "|"),
            rule <= first + 2
        {
            return (first, rule)
        }
        // Only a rule with several columns tells a title from the first entries of a list.
        return rule == first + 1 || Columns(rule: Self.string(lines[rule])).count > 1
            ? (rule - 1, rule) : nil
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
            let isWhole = line.startIndex == 0 || text[line.startIndex - 1] == Self.lineFeed
            return isWhole && Self.isCount(Self.string(line)) ? line.startIndex : text.endIndex
        }
        return text.endIndex
    }

    /// Whether a line gives the number of rows.
    private static func isCount(_ line: String) -> Bool {
        guard line.last.map({ ").".contains($0) }) == true else { return false }
        let words = line.split(whereSeparator: \.isWhitespace)
        let count = words[0].drop { $0 == "(" }
        return words.count > 1 && !count.isEmpty && count.allSatisfy(\.isDigit)
            && ["row", "rows", "fila", "filas"].contains(words[1].prefix(while: \.isLetter))
    }

    /// Whether a line below a table is from the client: a sentence, a prompt or a confirmation.
    private static func isMessage(_ line: String) -> Bool {
        let text = line.trimmingBlanks
        return text.contains(" ") || ["COMMIT", "ROLLBACK", "GO"].contains(text)
            || text.last.map { "#>$".contains($0) } == true
    }

    /// Whether a line is empty, a rule, a code fence, a query, or its confirmation.
    private static func isAboveHeader(_ line: Line) -> Bool {
        let text = Self.string(line).trimmingBlanks
        return ["", "SET", "BEGIN"].contains(text) || text.hasPrefix("```") || Self.isRule(line)
            || (text.hasSuffix(";") || text.hasSuffix("'.")) && text.contains(" ")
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

    var count: Int { self.starts.count }

    /// Whether a line can be a row.
    func frames(_ line: String) -> Bool { !self.hasBorder || line.trimmingBlanks.first == "|" }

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
