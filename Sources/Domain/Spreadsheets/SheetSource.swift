package import Flags
internal import Workbooks

/// The table that the author of a file saw, as separated text.
package struct SheetSource: Equatable, Sendable {
    /// Where a table is in its file.
    package struct Origin: Equatable, Sendable {
        /// The name of the sheet; `nil` for a text file.
        package var sheet: String?
        /// The warnings about the parts of the file that are left out.
        package fileprivate(set) var warnings: [Phrase] = []
        /// The columns of a workbook with numbers that were typed as texts.
        var typedColumns: Set<Int> = []
    }

    /// UTF-8.
    let text: [UInt8]
    private(set) var origin = Origin()
    /// Whether the first row is certainly the header, as in the output of a database client.
    var startsWithHeader = false
    private(set) var hiddenColumns: [Range<Int>] = []
    private(set) var merges: [Workbook.Merge] = []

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
            let printed = try PrintedTable(SheetText.utf8(bytes))
            self.text = printed.text
            self.startsWithHeader = printed.isFramed
            if let (stated, found) = printed.missingRows {
                self.origin.warnings = [.rowsMissing(stated, found)]
            }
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
            if tables == 1 {
                self.origin.warnings.append(.openSheetLeftOut(TextRules.abridged(open.name)))
            }
        } else {
            // A sheet that cannot be read is none that its author has sent.
            while let other = try? next() {
                guard hasHeader(other.csv) else { continue }
                self.origin.warnings.append(.otherSheetLeftOut(TextRules.abridged(other.name)))
                break
            }
        }
        self.text = chosen?.csv ?? []
        self.hiddenColumns = chosen?.hiddenColumns ?? []
        self.merges = chosen?.merges ?? []
        self.origin.typedColumns = chosen?.typedColumns ?? []
        self.origin.sheet = chosen?.name ?? ""
        if let count = chosen?.hiddenRows, count > 0 {
            self.origin.warnings.append(.hiddenRowsLeftOut(count))
        }
        if let rows = chosen?.totalRows, !rows.isEmpty {
            let names = rows.prefix(10).map(String.init) + (rows.count > 10 ? ["…"] : [])
            self.origin.warnings.append(.totalsLeftOut(names.joined(separator: ", ")))
        }
        if let total = chosen?.totalRows.last, let last = chosen?.lastRow, last > total {
            self.origin.warnings.append(.rowsBelowTotalCount(total, last))
        }
        if let row = chosen?.struckRow { self.origin.warnings.append(.struckRowsCount(row)) }
    }

    /// Refuses a row below a header whose cell of IDs is merged with that of another heading, as a heading of a section is.
    func checkSections(in column: Int, of header: SheetRow) throws(SheetProblem) {
        for merge in self.merges
        where merge.rows.lowerBound > header.number && merge.columns.lowerBound == column
            && header.cells.dropFirst(column + 1).prefix(merge.columns.count - 1).contains(where: {
                !$0.isEmpty
            })
        {
            throw SheetProblem(.mergedAcross, row: merge.rows.lowerBound)
        }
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
