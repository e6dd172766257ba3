package import Flags

/// The type in which the cells of a column are read.
package struct AttributeColumn: Sendable {
    enum Kind: Sendable {
        /// Text that must not look like a number that the spreadsheet shortened.
        case text
        /// Text as it is, because the heading says so.
        case exactText
        case number, boolean, numberOrBoolean, json
    }

    let kind: Kind
    /// The reason to check the type, if the cells suggest another one.
    package private(set) var warning: Phrase?

    init(_ kind: Kind, warning: Phrase? = nil) {
        self.kind = kind
        self.warning = warning
    }

    /// Decides by all cells of the column, so that its values can be compared with each other.
    ///
    /// `wasNumber` says that companies already have the attribute as a number, and `isVersion` that the
    /// heading names a version.
    init(
        _ cells: [String],
        decimalSign: DecimalSign?,
        wasNumber: Bool = false,
        isVersion: Bool = false
    ) {
        let cells = cells.filter { !$0.isEmpty && !SheetValue.isNull($0) }
        // A cell that cannot be read counts as a number, and is reported with its row.
        let values = cells.map {
            (try? SheetValue.value($0, decimalSign: decimalSign)) ?? .number(0)
        }
        let booleans = values.count { $0.kind == .bool }
        let numbers = zip(cells, values).filter { $1.kind == .number }.map(\.0)
        guard (booleans + numbers.count) * 2 > cells.count else {
            self.init(.text)
            return
        }
        let shapes = cells.lazy.compactMap { SheetNumber(SheetValue.unguarded($0)) }
        let currencies = Set(shapes.map(\.currency)).filter { !$0.isEmpty }.sorted()
        if let code = shapes.first(where: \.isCode) {
            self.init(.text, warning: .columnHasCodes(code.digits.prefix(40)))
        } else if currencies.count > 1 {
            self.init(.text, warning: .columnHasCurrencies(currencies[0], currencies[1]))
        } else if let (one, other) = Self.versions(in: numbers, onlyEqual: wasNumber) {
            self.init(.text, warning: .columnHasVersions(one, other))
        } else if isVersion,
            let cell = Self.decimals(in: numbers).first(where: { $0.cell.last == "0" })?.cell
        {
            self.init(.text, warning: .columnHasVersion(cell.prefix(40)))
        } else {
            self.init(booleans == 0 ? .number : numbers.isEmpty ? .boolean : .numberOrBoolean)
            // The cell may be a version, a phone number or a code, and its currency is not stored.
            let doubtful =
                Self.versions(in: numbers, onlyEqual: false)?.0
                ?? numbers.first { cell in
                    !SheetValue.unguarded(cell).allSatisfy { $0.isDigit || ".,-".contains($0) }
                }
            self.warning = doubtful.flatMap { cell in
                (try? SheetValue.value(cell, decimalSign: decimalSign)).map {
                    .columnIsFormatted(cell, $0)
                }
            }
        }
    }

    /// Two cells that show that a last zero has a meaning, such as `2.10` and `2.9`.
    ///
    /// A spreadsheet shows the numbers of a column with equally many decimals, or without last zeros.
    /// With `onlyEqual`, they count only if they would be the same number.
    private static func versions(in cells: [String], onlyEqual: Bool) -> (String, String)? {
        let decimals = self.decimals(in: cells)
        let all = Set(decimals.map(\.cell))
        let padded = decimals.filter { $0.count == 2 && $0.cell.last == "0" }.map(\.cell)
        if let cell = padded.first(where: { all.contains(String($0.dropLast())) }) {
            return (cell, String(cell.dropLast()))
        }
        guard !onlyEqual, let cell = padded.first,
            let short = decimals.first(where: { $0.count == 1 })
        else { return nil }
        return (cell, short.cell)
    }

    /// The cells that are digits around one separator, with their number of decimals.
    private static func decimals(in cells: [String]) -> [(cell: String, count: Int)] {
        cells.compactMap { cell -> (cell: String, count: Int)? in
            let parts = cell.split(omittingEmptySubsequences: false) { $0 == "." || $0 == "," }
            guard parts.count == 2, parts.allSatisfy({ $0.allSatisfy(\.isDigit) }) else {
                return nil
            }
            return (cell, parts[1].count)
        }
    }

    /// The name of the type.
    package var name: Phrase {
        switch self.kind {
        case .text, .exactText: .columnOfTexts
        case .number: .columnOfNumbers
        case .boolean: .columnOfBooleans
        case .numberOrBoolean: .columnOfNumbersAndBooleans
        case .json: .verbatim("JSON")
        }
    }

    /// Reads a cell.
    func value(_ cell: String, _ decimalSign: DecimalSign?) throws(SheetProblem) -> Value {
        switch self.kind {
        case .text:
            let text = try SheetValue.text(cell)
            guard !SheetValue.isScientific(text) else { throw SheetValue.shortened(text) }
            return .string(text)
        case .exactText: return .string(try SheetValue.text(cell))
        case .json:
            do {
                return try JSONReader.typed(Array(SheetValue.unguarded(cell).utf8))
            } catch {
                throw SheetProblem(error.phrase)
            }
        case .number, .boolean, .numberOrBoolean:
            let value = try SheetValue.value(cell, decimalSign: decimalSign)
            guard case .string(let text) = value else { return value }
            throw SheetProblem(.textAmongNumbers(text.prefix(40)))
        }
    }
}
