package import Flags

/// A problem of a table, or of one of its rows.
package struct SheetProblem: Error, Hashable, Sendable, CustomStringConvertible {
    /// The number of the row as a spreadsheet shows it; `nil` for the whole file.
    package let row: Int?
    /// The problem and its remedy.
    package let phrase: Phrase

    /// A problem of a row, or of the whole file.
    package init(_ phrase: Phrase, row: Int? = nil) {
        self.row = row
        self.phrase = phrase
    }

    /// The English text, without the row.
    package var message: String { self.phrase.english }

    /// The same problem in a row.
    func at(row: Int) -> SheetProblem { SheetProblem(self.phrase, row: row) }

    /// The problem with its row.
    package var placed: Phrase { self.row.map { .inRow($0, self.phrase) } ?? self.phrase }

    package var description: String { self.placed.english }
}
