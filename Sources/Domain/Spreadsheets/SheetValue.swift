package import Flags

/// The sign before the decimals of numbers.
package enum DecimalSign: String, CaseIterable, Sendable {
    case point
    case comma
}

/// What a cell says, as spreadsheets write it.
package enum SheetValue {
    /// The value of a cell: a number, true, false or a text.
    ///
    /// Numbers with leading zeros, and those that are too long to be exact, are texts.
    package static func value(
        _ text: String,
        decimalSign: DecimalSign?
    ) throws(SheetProblem) -> Value {
        let text = try self.text(text)
        switch text.lowercased() {
        case "true", "verdadero": return .bool(true)
        case "false", "falso": return .bool(false)
        default: break
        }
        guard !self.isScientific(text) else { throw self.shortened(text) }
        return try SheetNumber(text)?.value(decimalSign).map { .number($0) } ?? .string(text)
    }

    /// The text of a cell, without what only keeps a spreadsheet from computing it.
    package static func text(_ cell: String) throws(SheetProblem) -> String {
        // ="0012" is how spreadsheets are told to keep zeros.
        if cell.hasPrefix("=\""), cell.hasSuffix("\""), cell.utf8.count > 3 {
            return String(cell.dropFirst(2).dropLast())
        }
        guard !cell.hasPrefix("=") else {
            throw SheetProblem(.cellIsFormula(cell.prefix(40)))
        }
        let isError = cell.hasPrefix("#") && (cell.hasSuffix("!") || cell.hasSuffix("?"))
        guard !isError, cell != "#N/A", cell != "#N/D" else {
            throw SheetProblem(.cellIsError(cell.prefix(40)))
        }
        return self.unguarded(cell)
    }

    /// The ID in a cell, without the quotes of a query; refuses one that a spreadsheet has changed.
    ///
    /// - Parameter isExact: whether it can be a number with separators, as a version is.
    static func id(_ cell: String, isExact: Bool = false) throws(SheetProblem) -> String {
        var id = try self.text(cell)
        guard !cell.hasPrefix("=") else { return id }
        if id.count > 2, ["''", "‘’", "“”", "``"].contains("\(id.prefix(1))\(id.suffix(1))") {
            id = String(id.dropFirst().dropLast())
        }
        // As mail programs write a recipient: `Luis <luis@acme.example>`.
        if id.hasSuffix(">"), let start = id.lastIndex(of: "<"), id[start...].contains("@") {
            id = String(id[start...].dropFirst().dropLast())
        }
        guard isExact ? !self.isScientific(id) : !self.isChangedNumber(id) else {
            throw SheetProblem(.idFormatted(id))
        }
        return id
    }

    /// Whether an ID is a number as a spreadsheet writes it, such as `1,001`, `1001.0` or `1E+05`.
    package static func isChangedNumber(_ id: String) -> Bool {
        guard id.utf8.allSatisfy("0123456789.,+-eE".utf8.contains), Int(id) == nil else {
            return false
        }
        let isAddress = id.utf8.count { $0 == UInt8(ascii: ".") } == 3
        return self.isScientific(id) || !isAddress && self.isFormattedNumber(id)
    }

    /// Whether a text is rather a note, markup, a frame, several IDs, or a mark for a missing value.
    ///
    /// - Parameter allowsWords: whether a name or another text can be meant.
    static func isUnlikeID(_ text: String, allowsWords: Bool) -> Bool {
        let scalars = text.unicodeScalars
        let isMarked =
            scalars.first.map { "<(•-".unicodeScalars.contains($0) } == true && Double(text) == nil
        return isMarked || ["NaN", "None", "null", "undefined", "N/A", "ID", "id"].contains(text)
            || ["...", "…", ":"].contains(where: text.hasSuffix) || text.hasPrefix("ObjectId(")
            || text.hasPrefix("{") != text.hasSuffix("}") || text.hasPrefix("{\"")
            || !text.contains { $0.isLetter || $0.isNumber }
            || scalars.contains { !$0.isASCII && $0.properties.generalCategory == .format }
            || !allowsWords
                && (text.utf8.contains(where: " ,;".utf8.contains) || "'.".contains(text.prefix(1)))
    }

    /// Whether a cell is a database's mark for a missing value.
    static func isNull(_ cell: String) -> Bool { cell == "NULL" || cell == "\\N" }

    /// The cell without the apostrophe that keeps a spreadsheet from running it as a formula.
    static func unguarded(_ cell: String) -> String {
        let isGuarded =
            cell.utf8.first == UInt8(ascii: "'")
            && cell.utf8.dropFirst().first.map("=+-@".utf8.contains) == true
        return isGuarded ? String(cell.unicodeScalars.dropFirst()) : cell
    }

    static func shortened(_ text: String) -> SheetProblem {
        SheetProblem(.numberShortened(text))
    }

    /// Whether it is a number such as `1E+05`, of which digits may be lost.
    package static func isScientific(_ text: String) -> Bool {
        let parts = text.uppercased().split(separator: "E", omittingEmptySubsequences: false)
        guard parts.count == 2, let sign = parts[1].first, "+-".contains(sign) else { return false }
        let exponent = parts[1].dropFirst()
        let mantissa = parts[0].drop { $0 == "-" }
        return !exponent.isEmpty && exponent.allSatisfy(\.isDigit) && !mantissa.isEmpty
            && mantissa.allSatisfy { $0.isDigit || $0 == "," || $0 == "." }
    }

    /// Whether a spreadsheet made an id a number: `1.001` for 1001, or `1001.0`.
    package static func isFormattedNumber(_ id: String) -> Bool {
        let parts = id.split(omittingEmptySubsequences: false) { $0 == "." || $0 == "," }
        guard parts.count > 1, parts.allSatisfy({ !$0.isEmpty && $0.allSatisfy(\.isDigit) })
        else { return false }
        return SheetNumber.areGroups(parts)
            || (parts.count == 2 && parts[1].allSatisfy { $0 == "0" })
    }
}
