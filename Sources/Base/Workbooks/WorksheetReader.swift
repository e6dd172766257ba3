/// Writes the visible rows of a sheet as CSV; a formula counts as its last result.
final class WorksheetReader {
    private(set) var csv: [UInt8] = []
    /// The number of hidden rows that are not empty.
    private(set) var hiddenRows = 0
    /// They count from 0.
    private(set) var hiddenColumns: [Range<Int>] = []
    private(set) var merges: [Workbook.Merge] = []
    /// The rows that sum up others, and are left out.
    private(set) var totalRows: [Int] = []
    /// The first row with a cell that is struck through.
    private(set) var struckRow: Int?
    /// The columns with numbers that were typed as texts; they count from 0.
    private(set) var typedColumns: Set<Int> = []
    /// The last row if it may be a total, and where it starts in `csv`.
    private var lastTotal: (row: Int, start: Int)?
    /// Whether the row that is being read sums up the cells above it.
    private var isTotal = false
    /// Where the last written row starts in `csv`, and the cell before it.
    private var rowStart = (index: 0, after: (row: 1, column: 1))
    /// The last row with a formula, by column.
    private var formulaRows: [Int: Int] = [:]
    private var isHidden = false
    private var lastHiddenRow = 0
    private let contents: WorkbookContents
    private let bytesMax: Int
    /// The place of the cell that is being read, and that of the last one written; both count from 1.
    private var (row, column) = (0, 0)
    private(set) var written = (row: 1, column: 1)
    private var (type, style, value, formula) = ("", 0, "", "")
    private var inline = RichText()

    private static let aggregates = [
        "SUBTOTAL", "AGGREGATE", "SUM", "COUNT", "COUNTA", "ROWS", "AVERAGE", "MEDIAN", "MIN",
        "MAX",
    ].map { "=\($0)(" }

    init(_ contents: WorkbookContents, bytesMax: Int) {
        (self.contents, self.bytesMax) = (contents, bytesMax)
    }

    func take(_ event: XMLEvent) throws(Workbook.Failure) {
        switch event {
        case .start("row", let attributes):
            (self.row, self.column) = (Int(attributes["r"] ?? "") ?? self.row + 1, 0)
            self.isHidden = ["1", "true"].contains(attributes["hidden"])
            guard self.row <= Workbook.rowsMax else { throw .damaged }
        case .end("row", _) where self.isTotal:
            self.isTotal = false
            self.totalRows.append(self.row)
            self.csv.removeSubrange(self.rowStart.index...)
            (self.written, self.lastTotal) = (self.rowStart.after, nil)
        case .end("sheetData", _):
            guard let (row, start) = self.lastTotal else { return }
            self.totalRows.append(row)
            self.csv.removeSubrange(start...)
            self.written = self.rowStart.after
        case .start("col", let attributes) where ["1", "true"].contains(attributes["hidden"]):
            guard let first = Int(attributes["min"] ?? ""), let last = Int(attributes["max"] ?? ""),
                first > 0, first <= last, self.hiddenColumns.count < Workbook.columnsMax
            else { throw .damaged }
            self.hiddenColumns.append(first - 1..<last)
        case .start("mergeCell", let attributes):
            let corners = (attributes["ref"] ?? "").split(separator: ":")
            let rows = corners.compactMap { Int($0.drop(while: \.isLetter)) }
            let columns = corners.map { Self.column(of: $0) - 1 }
            guard rows.count == 2, rows[0] <= rows[1], columns[0] >= 0, columns[0] <= columns[1]
            else { return }
            guard self.merges.count < Workbook.rowsMax else { throw .damaged }
            self.merges.append(
                Workbook.Merge(rows: rows[0]...rows[1], columns: columns[0]...columns[1])
            )
        case .start("c", let attributes):
            self.column = attributes["r"].map(Self.column) ?? self.column + 1
            (self.type, self.style) = (attributes["t"] ?? "n", Int(attributes["s"] ?? "") ?? 0)
            (self.value, self.formula) = ("", "")
        case .end("v", let text): self.value = text
        case .end("f", let text): self.formula = "=\(text)"
        case .end("c", _):
            var text = try self.text()
            if case .prefixed(let prefix) = self.format, !text.isEmpty { text = prefix + text }
            try self.write(text)
            self.noteFormula()
            self.noteStyle(of: text)
        default: self.inline.take(event)
        }
    }

    /// The column of a cell such as `C7`; it counts from 1.
    private static func column(of cell: some StringProtocol) -> Int {
        cell.utf8.prefix(4).prefix { (65...90).contains($0) }.reduce(0) { $0 * 26 + Int($1) - 64 }
    }

    /// A sum that every row has is a value of that row.
    private func noteFormula() {
        guard !self.formula.isEmpty else { return }
        let isFirst = self.formulaRows.updateValue(self.row, forKey: self.column) == nil
        let range = self.formula.uppercased()
        guard self.written == (self.row, self.column),
            Self.aggregates.contains(where: range.hasPrefix),
            !range.contains("!")
        else { return }
        let last = range.dropLast().split(separator: ":").last?.filter { $0 != "$" } ?? ""
        let end = Int(last.drop(while: \.isLetter))
        if range.hasSuffix(")"), Self.column(of: last) == self.column, end ?? .max < self.row {
            self.isTotal = true
        } else if isFirst, end != self.row {
            // The range of a sum across its own row ends with the number of that row.
            self.lastTotal = (self.row, self.rowStart.index)
        }
    }

    private func noteStyle(of text: String) {
        guard self.written == (self.row, self.column) else { return }
        if self.contents.struckStyles.contains(self.style) {
            self.struckRow = self.struckRow ?? self.row
        }
        if self.type != "n", text.first?.isNumber == true,
            text.utf8.contains(where: ".,".utf8.contains)
        {
            self.typedColumns.insert(self.column - 1)
        }
    }

    private var format: NumberFormat {
        self.contents.formats.indices.contains(self.style)
            ? self.contents.formats[self.style] : .plain
    }

    private func text() throws(Workbook.Failure) -> String {
        if self.type == "inlineStr" { return self.inline.finish() }
        // A program that wrote the file may not have computed the result.
        guard !self.value.isEmpty else { return self.type == "str" ? "" : self.formula }
        switch self.type {
        case "s":
            guard let index = Int(self.value), self.contents.strings.indices.contains(index) else {
                throw .damaged
            }
            return self.contents.strings[index]
        case "b": return self.value == "0" ? "false" : "true"
        case "n": return self.format.text(of: self.value, epoch: self.contents.epoch)
        default: return self.value
        }
    }

    private func write(_ text: String) throws(Workbook.Failure) {
        guard !text.isEmpty else { return }
        guard !self.isHidden else {
            if self.row != self.lastHiddenRow { self.hiddenRows += 1 }
            self.lastHiddenRow = self.row
            return
        }
        let isInOrder =
            self.csv.isEmpty
            ? (self.row, self.column) >= self.written : (self.row, self.column) > self.written
        guard isInOrder, (1...Workbook.columnsMax).contains(self.column) else { throw .damaged }
        if self.row != self.written.row {
            (self.rowStart, self.lastTotal) = ((self.csv.count, self.written), nil)
        }
        self.csv += repeatElement(UInt8(ascii: "\n"), count: self.row - self.written.row)
        let start = self.row == self.written.row ? self.written.column : 1
        self.csv += repeatElement(UInt8(ascii: ","), count: self.column - start)
        let quote = UInt8(ascii: "\"")
        self.csv.append(quote)
        for byte in text.utf8 {
            if byte == quote { self.csv.append(quote) }
            self.csv.append(byte)
        }
        self.csv.append(quote)
        self.written = (self.row, self.column)
        guard self.csv.count <= self.bytesMax else { throw .tooLarge }
    }
}
