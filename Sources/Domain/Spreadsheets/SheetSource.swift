package import Flags
internal import Workbooks

/// The table that the author of a file saw, as separated text.
package struct SheetSource: Equatable, Sendable {
    /// Where a table is in its file.
    package struct Origin: Equatable, Sendable {
        /// The name of the sheet; `nil` for a text file.
        package var sheet: String?
        /// The number of rows that were hidden, and are left out.
        package var hiddenRows = 0

        /// The warning about those rows.
        package var warning: Phrase? {
            self.hiddenRows == 0 ? nil : .hiddenRowsLeftOut(self.hiddenRows)
        }
    }

    /// UTF-8.
    let text: [UInt8]
    let origin: Origin
    /// Whether the first row is certainly the header, as in the output of a database client.
    var startsWithHeader = false
    private(set) var hiddenColumns: [Range<Int>] = []

    /// Reads a text file, or the sheet of a workbook that was open.
    ///
    /// - Parameters:
    ///   - passesCover: whether the only sheet with a header stands in for an open one without.
    ///   - hasHeader: whether a text has the header that is looked for.
    init(_ bytes: [UInt8], passesCover: Bool, hasHeader: ([UInt8]) -> Bool) throws(SheetProblem) {
        guard bytes.count <= SheetLimits.bytesMax else {
            throw SheetProblem(.fileTooLarge(SheetLimits.bytesMax >> 20))
        }
        guard Workbook.marks(bytes) else {
            let printed = PrintedTable(try SheetText.utf8(bytes))
            self.text = printed.text
            self.origin = Origin()
            self.startsWithHeader = printed.isFramed
            return
        }
        var workbook = try Self.reading { () throws(Workbook.Failure) in try Workbook(bytes) }
        func next() throws(SheetProblem) -> Workbook.Worksheet? {
            try Self.reading { () throws(Workbook.Failure) in
                try workbook.nextSheet(bytesMax: SheetLimits.bytesMax)
            }
        }
        var chosen = try next()
        if let open = chosen, !hasHeader(open.csv) {
            var tables = 0
            while tables < 2, let other = try next() {
                guard passesCover else { throw Self.whichSheet(open) }
                guard hasHeader(other.csv) else { continue }
                tables += 1
                chosen = other
            }
            guard tables < 2 else { throw Self.whichSheet(open) }
        }
        self.text = chosen?.csv ?? []
        self.hiddenColumns = chosen?.hiddenColumns ?? []
        self.origin = Origin(sheet: chosen?.name ?? "", hiddenRows: chosen?.hiddenRows ?? 0)
    }

    private static func whichSheet(_ open: Workbook.Worksheet) -> SheetProblem {
        SheetProblem(.whichSheet(TextRules.abridged(open.name)))
    }

    private static func reading<Result>(
        _ read: () throws(Workbook.Failure) -> Result
    ) throws(SheetProblem) -> Result {
        do {
            return try read()
        } catch {
            switch error {
            case .damaged: throw SheetProblem(.workbookDamaged)
            case .otherFormat: throw SheetProblem(.otherWorkbook)
            case .tooLarge:
                throw SheetProblem(
                    .workbookTooLarge(Workbook.unpackedBytesMax >> 20, SheetLimits.bytesMax >> 20)
                )
            }
        }
    }
}
