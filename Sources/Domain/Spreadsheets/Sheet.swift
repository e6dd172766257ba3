internal import Flags
internal import Workbooks

/// A table that people saved from a spreadsheet, as text or as a workbook.
///
/// The separator, the encoding and the header are recognised. Empty rows, and rows above the header,
/// are left out.
package struct Sheet: Sendable {
    /// A heading and its column.
    package struct Heading: Hashable, Sendable {
        /// As it is written.
        package let text: String
        /// The name of the ``SheetColumn``; `nil` for another column.
        package let column: String?
        /// The text without its type and quotes.
        package let name: String

        init(text: String, column: String?) {
            self.text = text
            self.column = column
            self.name = ColumnHeading(text).name
        }
    }

    /// One for each column that has a heading or a text.
    package let headings: [Heading]
    /// Each with a cell for every heading.
    package private(set) var rows: [SheetRow]
    package let origin: SheetSource.Origin

    /// The sign before the decimals of a column, if the format of the file settles it.
    func decimalSign(of column: Int) -> DecimalSign? {
        self.origin.sheet == nil || self.origin.typedColumns.contains(column) ? nil : .point
    }

    static let separators = Array(",;\t|".utf8)

    /// Reads a file whose header has the first one of `columns`.
    package init(_ bytes: [UInt8], columns: [SheetColumn]) throws(SheetProblem) {
        try self.init(try Self.source(bytes, columns: columns), columns: columns)
    }

    /// The text of a file, or of its sheet that has the first one of `columns`.
    static func source(_ bytes: [UInt8], columns: [SheetColumn]) throws(SheetProblem) -> SheetSource
    {
        try SheetSource(bytes, passesCover: true) { text in
            var reader = SheetRowReader(text, separator: UInt8(ascii: ","))
            while let row = try? reader.next(), row.number <= SheetLimits.headerRowsMax {
                if row.cells.contains(where: columns[0].isNamed) { return true }
            }
            return false
        }
    }

    init(_ source: SheetSource, columns: [SheetColumn]) throws(SheetProblem) {
        let (separator, start) = Self.separator(of: source.text, columns)
        var reader = SheetRowReader(source.text, separator: separator, from: start)
        var headings: [Heading]?
        var rows: [SheetRow] = []
        var (omitted, headerRow) = (0, 0)
        while let row = try reader.next() {
            guard let found = headings else {
                guard row.number <= SheetLimits.headerRowsMax else { break }
                (headings, headerRow) = (try Self.headings(row, columns), row.number)
                if let index = headings?.firstIndex(where: { $0.column == columns[0].name }) {
                    try source.checkSections(in: index, of: row)
                }
                continue
            }
            guard !row.isEmpty else { continue }
            guard rows.count < SheetLimits.rowsMax else {
                throw SheetProblem(.tooManyRows(SheetLimits.rowsMax))
            }
            omitted += max(0, found.count - row.cells.count)
            guard omitted <= SheetLimits.omittedCellsMax else {
                throw SheetProblem(.tooManyOmittedCells(SheetLimits.omittedCellsMax))
            }
            rows.append(try Self.fitted(row, to: found))
        }
        guard let headings else {
            let names = ([columns[0].name] + columns[0].aliases).joined(separator: ", ")
            throw SheetProblem(.noHeader(columns[0].name, names))
        }
        self.origin = source.origin
        self.headings = headings
        self.rows = rows
        try self.fill(
            source.merges.filter {
                $0.rows.lowerBound > headerRow && $0.rows.count > 1
                    && $0.columns.lowerBound < headings.count
            }
        )
    }

    /// Gives each row of some merged cells their text.
    private mutating func fill(_ merges: [Workbook.Merge]) throws(SheetProblem) {
        guard !merges.isEmpty else { return }
        var cells = self.rows.map(\.cells)
        let numbers = self.rows.map(\.number)
        var (index, ends): (Int, [Int: Int]) = (0, [:])
        for merge in merges.sorted(by: { $0.rows.lowerBound < $1.rows.lowerBound }) {
            guard
                ends.updateValue(merge.rows.upperBound, forKey: merge.columns.lowerBound) ?? 0
                    < merge.rows.lowerBound
            else { throw SheetProblem(.workbookDamaged) }
            while index < numbers.count, numbers[index] < merge.rows.lowerBound { index += 1 }
            let covered = numbers[index...].prefix(while: merge.rows.contains).indices
            guard !covered.isEmpty else { continue }
            guard numbers[index] == merge.rows.lowerBound else {
                throw SheetProblem(
                    .mergedIntoHidden(self.headings[merge.columns.lowerBound].text),
                    row: numbers[index]
                )
            }
            for row in covered {
                cells[row][merge.columns.lowerBound] = cells[index][merge.columns.lowerBound]
            }
        }
        self.rows = zip(numbers, cells).map(SheetRow.init)
    }

    /// Replaces the cells of a column.
    mutating func replace(column index: Int, by replacement: (String) -> String) {
        self.rows = self.rows.map { row in
            var cells = row.cells
            cells[index] = replacement(cells[index])
            return SheetRow(number: row.number, cells: cells)
        }
    }

    /// The headings in a row; `nil` if it is no header.
    private static func headings(
        _ row: SheetRow,
        _ columns: [SheetColumn]
    ) throws(SheetProblem) -> [Heading]? {
        let headings = row.cells.map { text in
            Heading(text: text, column: columns.first { $0.isNamed(text) }?.name)
        }
        guard headings.contains(where: { $0.column == columns[0].name }) else { return nil }
        for (index, heading) in headings.enumerated() where !heading.text.isEmpty {
            let same = headings[..<index].first { other in
                heading.column.map { $0 == other.column }
                    ?? (other.column == nil && other.name == heading.name)
            }
            if let same {
                throw SheetProblem(.duplicateColumns(same.text, heading.text), row: row.number)
            }
        }
        let last = headings.lastIndex { !$0.text.isEmpty } ?? 0
        return Array(headings[...last])
    }

    /// The row with a cell for every heading.
    private static func fitted(
        _ row: SheetRow,
        to headings: [Heading]
    ) throws(SheetProblem) -> SheetRow {
        for (index, cell) in row.cells.enumerated() where !cell.isEmpty {
            guard index < headings.count, !headings[index].text.isEmpty else {
                throw SheetProblem(.cellWithoutHeading(cell.prefix(40), index + 1), row: row.number)
            }
        }
        let missing = max(0, headings.count - row.cells.count)
        let cells = row.cells.prefix(headings.count) + [String](repeating: "", count: missing)
        return SheetRow(number: row.number, cells: Array(cells))
    }

    /// The separator, and where the rows begin.
    ///
    /// It is the one with which the header has the most known columns. Spreadsheets can name it in a
    /// first line such as `sep=;`, which is not a row.
    static func separator(
        of text: [UInt8],
        _ columns: [SheetColumn]
    ) -> (separator: UInt8, start: Int) {
        let line = text.prefix { $0 != UInt8(ascii: "\n") && $0 != UInt8(ascii: "\r") }
        if line.count == 5, line.starts(with: Array("sep=".utf8)), let separator = line.last {
            let isPair = text.dropFirst(5).starts(with: Array("\r\n".utf8))
            return (separator, min(text.count, isPair ? 7 : 6))
        }
        var best = (separator: UInt8(ascii: ","), count: 0)
        for separator in self.separators {
            var reader = SheetRowReader(text, separator: separator)
            while let row = try? reader.next(), row.number <= SheetLimits.headerRowsMax {
                guard row.cells.contains(where: columns[0].isNamed) else { continue }
                // Unknown columns count less than known ones.
                let known = row.cells.count { cell in columns.contains { $0.isNamed(cell) } }
                let count = known * SheetLimits.columnsMax + row.cells.count
                if count > best.count { best = (separator, count) }
                break
            }
        }
        return (best.separator, 0)
    }
}
