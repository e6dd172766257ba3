internal import Flags

/// How the cells of an attribute are read: all as texts, or as numbers, true and false.
struct AttributeColumn: Sendable {
    let isText: Bool

    /// Decides by all cells of the column, so that its values can be compared with each other.
    ///
    /// A column with codes such as 0012 has texts, and so has one that has no values in most rows.
    init(_ cells: [String]) {
        let cells = cells.filter { !$0.isEmpty }
        let values = cells.count(where: Self.isValue)
        let hasCodes = cells.contains { $0.first == "0" && $0.allSatisfy(\.isNumber) && $0 != "0" }
        self.isText = values * 2 <= cells.count || hasCodes
    }

    /// A column that is read as text.
    static let text = AttributeColumn([])

    /// Reads a cell.
    func value(_ cell: String, _ decimalSign: DecimalSign?) throws(SheetProblem) -> Value {
        guard !self.isText else {
            let text = try SheetValue.text(cell)
            guard !SheetValue.isScientific(text) else { throw SheetValue.shortened(text) }
            return .string(text)
        }
        let value = try SheetValue.value(cell, decimalSign: decimalSign)
        guard case .string(let text) = value else { return value }
        throw SheetProblem(.textAmongNumbers(text.prefix(40)))
    }

    private static func isValue(_ cell: String) -> Bool {
        // What can be a number or is one that was shortened is reported later.
        guard let value = try? SheetValue.value(cell, decimalSign: nil) else { return true }
        if case .string = value { return false }
        return true
    }
}
