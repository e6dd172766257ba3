/// Every bound of this module, in one place.
package enum SheetLimits {
    /// Bytes of a file.
    package static let bytesMax = 64 << 20
    /// Rows below the header that are not empty.
    package static let rowsMax = 100_000
    /// Columns of a row.
    package static let columnsMax = 256
    /// Empty cells that rows may leave out at their ends, in all: each takes memory.
    package static let omittedCellsMax = 2_000_000
    /// Cells of a file from which one column is read.
    static let listCellsMax = 4_000_000
    /// Bytes of a cell: as many characters as a spreadsheet allows, with room for accents.
    package static let cellBytesMax = 65_536
    /// Rows among which the header is searched for.
    package static let headerRowsMax = 50
    /// Problems that are reported.
    package static let problemsMax = 1_000
}
