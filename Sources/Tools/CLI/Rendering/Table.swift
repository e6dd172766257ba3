internal import Declarative

/// Rows under headings, as wide as their widest cell, or as the terminal.
struct Table: Equatable, Sendable {
    /// One column.
    struct Column: Equatable, Sendable {
        let heading: String
        let isNumeric: Bool

        /// A column of words, aligned left.
        static func words(_ heading: String) -> Column {
            Column(heading: heading, isNumeric: false)
        }

        /// A column of numbers, aligned right.
        static func numbers(_ heading: String) -> Column {
            Column(heading: heading, isNumeric: true)
        }
    }

    let columns: [Column]
    private(set) var rows: [[String]] = []

    init(_ columns: [Column], rows: [[String]] = []) {
        precondition(rows.allSatisfy { $0.count == columns.count }, "a cell for every column")
        self.columns = columns
        self.rows = rows
    }

    /// A last column is wrapped down to this width.
    private static let wrappedWidthMin = 30
    /// Other columns are cut down to this one.
    private static let cutWidthMin = 10

    /// The table, a line per row, headings first; without spaces at the ends of lines.
    var text: String { self.text(within: StandardStreams.width) }

    /// The table within a width: its last column is wrapped if that is enough, and else the widest ones are cut.
    ///
    /// The first column and numbers stay whole, because commands take them as arguments.
    func text(within limit: Int?) -> String {
        let lines = [self.columns.map(\.heading)] + self.rows.map { $0.map(Self.printable) }
        var widths = self.columns.indices.map { column in
            lines.map { $0[column].count }.max() ?? 0
        }
        let start = widths.dropLast().reduce(0) { $0 + $1 + 2 }
        var excess = limit.map { start + (widths.last ?? 0) - $0 } ?? 0
        if let limit, excess > 0,
            limit - start >= Self.wrappedWidthMin || widths.count <= 2 && limit > start
        {
            let indentation = "\n" + String(repeating: " ", count: start)
            return lines.map { cells in
                let last = Self.wrapped(cells[cells.count - 1], to: limit - start).joined(
                    separator: indentation
                )
                return Self.padded(cells.dropLast() + [last], widths, self.columns)
            }.joined(separator: "\n")
        }
        let flexible = self.columns.indices.dropFirst().filter { !self.columns[$0].isNumeric }
        while excess > 0, let widest = flexible.max(by: { widths[$0] < widths[$1] }),
            widths[widest] > Self.cutWidthMin
        {
            (widths[widest], excess) = (widths[widest] - 1, excess - 1)
        }
        return lines.map { Self.padded(zip($0, widths).map(Self.cut), widths, self.columns) }
            .joined(separator: "\n")
    }

    /// One row with fixed widths, for streams; in a narrow terminal, its last cell goes below the others.
    static func line(_ cells: [String], widths: [Int], columns: [Column]) -> String {
        let start = widths.dropLast().reduce(0) { $0 + $1 + 2 }
        guard let limit = StandardStreams.width else { return Self.padded(cells, widths, columns) }
        guard limit - start < Self.wrappedWidthMin else {
            return Self.cut(Self.padded(cells, widths, columns), to: limit)
        }
        let first = cells.dropLast().filter { !$0.isEmpty }.joined(separator: "  ")
        let last = cells.last.flatMap { $0.isEmpty ? nil : "    " + $0 }
        return ([first] + (last.map { [$0] } ?? [])).map { Self.cut($0, to: limit) }.joined(
            separator: "\n"
        )
    }

    /// A line of text that fits the terminal.
    static func fitted(_ line: String) -> String {
        StandardStreams.width.map { Self.cut(line, to: $0) } ?? line
    }

    private static func cut(_ text: String, to width: Int) -> String {
        text.count > width ? text.prefix(max(0, width - 1)) + "…" : text
    }

    /// The lines of a text, broken at spaces where it has some.
    private static func wrapped(_ text: String, to width: Int) -> [String] {
        var (rest, lines) = (text[...], [String]())
        while let end = rest.index(rest.startIndex, offsetBy: width, limitedBy: rest.endIndex),
            end < rest.endIndex
        {
            let space = rest[...end].dropFirst().lastIndex(of: " ")
            lines.append(String(rest[..<(space ?? end)]))
            rest = rest[(space ?? end)...].drop { $0 == " " }
        }
        return lines + [String(rest)]
    }

    private static func padded(_ cells: [String], _ widths: [Int], _ columns: [Column]) -> String {
        var line = ""
        let last = cells.lastIndex { !$0.isEmpty } ?? 0
        for (index, cell) in cells.enumerated().prefix(last + 1) {
            let isOpen = index == last && !columns[index].isNumeric
            let padding = String(
                repeating: " ",
                count: isOpen ? 0 : max(0, widths[index] - cell.count)
            )
            line += index == 0 ? "" : "  "
            line += columns[index].isNumeric ? padding + cell : cell + padding
        }
        while line.last == " " { line.removeLast() }
        return line
    }

    /// Names of flags can contain control characters, which could move the terminal's cursor.
    ///
    /// Characters that reorder a line or hide a text in it are replaced, too.
    static func printable(_ cell: String) -> String {
        FileTexts.printable(cell)
    }
}
