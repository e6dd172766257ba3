internal import Flags

/// A row of a table, with the texts of its cells.
package struct SheetRow: Hashable, Sendable {
    /// The number of the row as a spreadsheet shows it.
    package let number: Int
    /// Without blanks at their ends.
    package let cells: [String]

    package init(number: Int, cells: [String]) {
        self.number = number
        self.cells = cells
    }

    /// Whether it has no text.
    var isEmpty: Bool { self.cells.allSatisfy(\.isEmpty) }

    /// Whether the next row can only be a note: it follows a gap, or it alone has one text.
    func endsTable(before next: SheetRow?) -> Bool {
        guard let next else { return true }
        let texts = [self, next].map { $0.cells.count { !$0.isEmpty } }
        return next.number > self.number + 1 || texts[0] > 1 && texts[1] == 1
    }
}

/// Reads rows of cells between separators; quotes protect separators, quotes and line ends.
struct SheetRowReader {
    private let text: [UInt8]
    private let separator: UInt8
    private let columnsMax: Int
    private var position: Int
    private var number = 0

    /// Reads UTF-8 from `start`.
    init(
        _ text: [UInt8],
        separator: UInt8,
        from start: Int = 0,
        columnsMax: Int = SheetLimits.columnsMax
    ) {
        self.columnsMax = columnsMax
        self.text = text
        self.separator = separator
        self.position = start
    }

    /// The next row; `nil` at the end.
    mutating func next() throws(SheetProblem) -> SheetRow? {
        guard self.position < self.text.count else { return nil }
        self.number += 1
        var cells: [String] = []
        while true {
            guard cells.count < self.columnsMax else {
                throw self.problem(.tooManyColumns(self.columnsMax))
            }
            cells.append(try self.cell())
            guard self.position < self.text.count else { break }
            let end = self.text[self.position]
            self.position += 1
            if end == self.separator { continue }
            let isPair = end == Self.carriageReturn && self.position < self.text.count
            if isPair, self.text[self.position] == Self.lineFeed { self.position += 1 }
            break
        }
        return SheetRow(number: self.number, cells: cells)
    }

    /// Reads a cell; stops before the separator or the line end behind it.
    private mutating func cell() throws(SheetProblem) -> String {
        var start = self.position
        while start < self.text.count, self.text[start] == Self.space { start += 1 }
        if start < self.text.count, self.text[start] == Self.quote {
            self.position = start + 1
            return try self.quoted()
        }
        start = self.position
        while self.position < self.text.count, !self.isEnd(self.text[self.position]) {
            self.position += 1
        }
        return try self.string(self.text[start..<self.position])
    }

    private mutating func quoted() throws(SheetProblem) -> String {
        var bytes: [UInt8] = []
        while true {
            guard self.position < self.text.count else {
                throw self.problem(.unclosedQuote)
            }
            let byte = self.text[self.position]
            self.position += 1
            if byte != Self.quote {
                bytes.append(byte)
            } else if self.position < self.text.count, self.text[self.position] == Self.quote {
                bytes.append(Self.quote)
                self.position += 1
            } else {
                break
            }
        }
        while self.position < self.text.count, self.text[self.position] == Self.space {
            self.position += 1
        }
        guard self.position == self.text.count || self.isEnd(self.text[self.position]) else {
            throw self.problem(.textAfterQuote)
        }
        // Database clients quote nothing, so the quotes in two of their rows would hide those between them.
        if "\t|".utf8.contains(self.separator),
            bytes.drop(while: { $0 != Self.lineFeed }).contains(self.separator)
        {
            throw self.problem(.unclosedQuote)
        }
        return try self.string(bytes[...])
    }

    private func string(_ bytes: ArraySlice<UInt8>) throws(SheetProblem) -> String {
        guard bytes.count <= SheetLimits.cellBytesMax else {
            throw self.problem(.cellTooLarge(SheetLimits.cellBytesMax))
        }
        return String(decoding: bytes, as: UTF8.self).asCell
    }

    private func isEnd(_ byte: UInt8) -> Bool {
        byte == self.separator || byte == Self.lineFeed || byte == Self.carriageReturn
    }

    private func problem(_ phrase: Phrase) -> SheetProblem {
        SheetProblem(phrase, row: self.number)
    }

    private static let quote = UInt8(ascii: "\"")
    private static let space = UInt8(ascii: " ")
    private static let lineFeed = UInt8(ascii: "\n")
    private static let carriageReturn = UInt8(ascii: "\r")
}

extension String {
    /// The text as a cell is read: trimmed, and with plain spaces.
    var asCell: String {
        let text = self.trimmingBlanks
        // Texts that were copied from a page have blanks that only look like others.
        return text.utf8.contains(0xC2) ? text.replacing("\u{A0}", with: " ") : text
    }

    /// Without blanks, line ends and invisible characters at either end.
    var trimmingBlanks: String {
        func isBlank(_ scalar: Unicode.Scalar) -> Bool {
            scalar.properties.isWhitespace || scalar == "\u{200B}" || scalar == "\u{FEFF}"
        }
        let scalars = self.unicodeScalars
        guard let first = scalars.first, let last = scalars.last, isBlank(first) || isBlank(last)
        else { return self }
        let start = scalars.drop(while: isBlank)
        let end = start.reversed().drop(while: isBlank)
        return String(String.UnicodeScalarView(end.reversed()))
    }
}
