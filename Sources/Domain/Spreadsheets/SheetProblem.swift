/// What is wrong with a table, or with one of its rows.
package struct SheetProblem: Error, Hashable, Sendable, CustomStringConvertible {
    /// The number of the row as a spreadsheet shows it; `nil` for the whole file.
    package let row: Int?
    /// What is wrong, and what to do.
    package let message: String
    /// The message in Spanish.
    package let spanish: String

    /// A problem of a row, or of the whole file.
    package init(_ message: String, spanish: String, row: Int? = nil) {
        self.row = row
        self.message = message
        self.spanish = spanish
    }

    /// The same problem in a row.
    func at(row: Int) -> SheetProblem {
        SheetProblem(self.message, spanish: self.spanish, row: row)
    }

    package var description: String {
        self.row.map { "row \($0): \(self.message)" } ?? self.message
    }
}
