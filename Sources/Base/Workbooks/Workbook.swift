/// Reads an Excel workbook (`.xlsx`, Office Open XML), sheet by sheet.
package struct Workbook {
    /// Why a file cannot be read.
    package enum Failure: Error, Equatable {
        case damaged
        /// A ZIP file of another kind, such as an OpenDocument spreadsheet.
        case otherFormat
        case tooLarge
    }

    /// The bytes of XML that are unpacked.
    package static let unpackedBytesMax = 128 << 20
    /// The last row and column of a sheet.
    static let rowsMax = 1 << 20
    static let columnsMax = 1 << 14

    /// Whether bytes start as a ZIP file does.
    package static func marks(_ bytes: [UInt8]) -> Bool { bytes.starts(with: [0x50, 0x4B, 3, 4]) }

    /// Cells that together show the text of the first.
    package struct Merge: Equatable, Sendable {
        package let rows: ClosedRange<Int>
        /// They count from 0.
        package let columns: ClosedRange<Int>
    }

    /// The visible rows of a sheet.
    package struct Worksheet {
        package let name: String
        /// Its rows keep their numbers.
        package let csv: [UInt8]
        /// The number of filled rows that a filter, an outline or a person has hidden.
        package let hiddenRows: Int
        /// The hidden columns, which `csv` has too; they count from 0.
        package let hiddenColumns: [Range<Int>]
        package let merges: [Merge]
        /// The rows that sum up others, so that `csv` lacks them.
        package let totalRows: [Int]
        /// The last row that `csv` has.
        package let lastRow: Int
        /// The first row with a cell that is struck through.
        package let struckRow: Int?
        /// The columns with numbers that were typed as texts, whose sign before decimals is unknown.
        package let typedColumns: Set<Int>
    }

    private let archive: ZipArchive
    private let contents: WorkbookContents
    private var unread: ArraySlice<WorkbookContents.Tab>

    package init(_ bytes: [UInt8]) throws(Failure) {
        self.archive = try ZipArchive(bytes)
        guard self.archive.contains("xl/workbook.xml") else { throw .otherFormat }
        self.contents = try WorkbookContents(self.archive)
        let tabs = self.contents.tabs
        self.unread = (tabs.filter(\.isOpen) + tabs.filter { !$0.isOpen })[...]
    }

    /// The next visible sheet that is not empty, with at most `bytesMax` bytes; the one that was open comes first.
    package mutating func nextSheet(bytesMax: Int) throws(Failure) -> Worksheet? {
        while let tab = self.unread.popFirst() {
            let reader = WorksheetReader(self.contents, bytesMax: bytesMax)
            try self.archive.parse(tab.entry, reader.take)
            guard !reader.csv.isEmpty || reader.hiddenRows > 0 else { continue }
            return Worksheet(
                name: tab.name,
                csv: reader.csv,
                hiddenRows: reader.hiddenRows,
                hiddenColumns: reader.hiddenColumns,
                merges: reader.merges,
                totalRows: reader.totalRows,
                lastRow: reader.written.row,
                struckRow: reader.struckRow,
                typedColumns: reader.typedColumns
            )
        }
        return nil
    }
}
