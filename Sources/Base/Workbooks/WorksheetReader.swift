/// Writes the visible rows of a sheet as CSV; a formula counts as its last result.
final class WorksheetReader {
    private(set) var csv: [UInt8] = []
    /// The number of hidden rows that are not empty.
    private(set) var hiddenRows = 0
    /// They count from 0.
    private(set) var hiddenColumns: [Range<Int>] = []
    private(set) var merges: [Workbook.Merge] = []
    /// The last row, if it sums up those above, and where it starts in `csv`.
    private(set) var total: (row: Int, start: Int)?
    private var rowStart = 0
    /// The last row with a formula, by column.
    private var formulaRows: [Int: Int] = [:]
    private var isHidden = false
    private var lastHiddenRow = 0
    private let contents: WorkbookContents
    private let bytesMax: Int
    /// The place of the cell that is being read, and that of the last one written; both count from 1.
    private var (row, column) = (0, 0)
    private var written = (row: 1, column: 1)
    private var (type, style, value, formula) = ("", 0, "", "")
    private var inline = RichText()

    private static let aggregates = ["=SUBTOTAL(", "=AGGREGATE(", "=SUM(", "=COUNT(", "=COUNTA("]

    init(_ contents: WorkbookContents, bytesMax: Int) {
        (self.contents, self.bytesMax) = (contents, bytesMax)
    }

    func take(_ event: XMLEvent) throws(Workbook.Failure) {
        switch event {
        case .start("row", let attributes):
            (self.row, self.column) = (Int(attributes["r"] ?? "") ?? self.row + 1, 0)
            self.isHidden = ["1", "true"].contains(attributes["hidden"])
            guard self.row <= Workbook.rowsMax else { throw .damaged }
        case .start("col", let attributes) where ["1", "true"].contains(attributes["hidden"]):
            guard let first = Int(attributes["min"] ?? ""), let last = Int(attributes["max"] ?? ""),
                first > 0, first <= last, self.hiddenColumns.count < Workbook.columnsMax
            else { throw .damaged }
            self.hiddenColumns.append(first - 1..<last)
        case .start("mergeCell", let attributes):
            let corners = (attributes["ref"] ?? "").split(separator: ":")
            let rows = corners.compactMap { Int($0.drop(while: \.isLetter)) }
            guard rows.count == 2, rows[0] < rows[1] else { return }
            guard self.merges.count < Workbook.rowsMax else { throw .damaged }
            self.merges.append(
                Workbook.Merge(rows: rows[0]...rows[1], column: Self.column(of: corners[0]) - 1)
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
        // The range of a sum across its own row ends with the number of that row.
        let end = self.formula.dropLast().reversed().prefix(while: \.isNumber).reversed()
        guard isFirst, self.written == (self.row, self.column), Int(String(end)) != self.row,
            Self.aggregates.contains(where: self.formula.uppercased().hasPrefix),
            !self.formula.contains("!")
        else { return }
        self.total = (self.row, self.rowStart)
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
        if self.row != self.written.row { (self.rowStart, self.total) = (self.csv.count, nil) }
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
