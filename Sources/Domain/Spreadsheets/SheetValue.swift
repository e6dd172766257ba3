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
        switch SheetColumn.folded(text) {
        case "true", "verdadero": return .bool(true)
        case "false", "falso": return .bool(false)
        default: break
        }
        guard !self.isScientific(text) else { throw self.shortened(text) }
        return try self.number(text, decimalSign).map { .number($0) } ?? .string(text)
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
        if cell.first == "'", let second = cell.dropFirst().first, "=+-@".contains(second) {
            return String(cell.dropFirst())
        }
        return cell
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
        return !exponent.isEmpty && exponent.allSatisfy(self.isDigit) && !mantissa.isEmpty
            && mantissa.allSatisfy { self.isDigit($0) || $0 == "," || $0 == "." }
    }

    /// Whether a spreadsheet made an id a number: `1.001` for 1001, or `1001.0`.
    package static func isFormattedNumber(_ id: String) -> Bool {
        let parts = id.split(omittingEmptySubsequences: false) { $0 == "." || $0 == "," }
        guard parts.count > 1, parts.allSatisfy({ !$0.isEmpty && $0.allSatisfy(self.isDigit) })
        else { return false }
        return self.areGroups(parts) || (parts.count == 2 && parts[1].allSatisfy { $0 == "0" })
    }

    private static func number(
        _ text: String,
        _ decimalSign: DecimalSign?
    ) throws(SheetProblem) -> Double? {
        let digits = text.first == "-" ? text.dropFirst() : text[...]
        guard digits.first.map(self.isDigit) == true, digits.last.map(self.isDigit) == true,
            digits.allSatisfy({ self.isDigit($0) || $0 == "," || $0 == "." }),
            digits.count(where: self.isDigit) <= 15
        else { return nil }
        let signs = digits.filter { !self.isDigit($0) }
        var decimal: Character?
        if let last = signs.last {
            switch (decimalSign, Set(signs).count) {
            case (.point?, _): decimal = "."
            case (.comma?, _): decimal = ","
            case (nil, 1):
                let parts = digits.split(separator: last, omittingEmptySubsequences: false)
                let isGrouped = self.areGroups(parts)
                guard !isGrouped || parts.count > 2 else {
                    throw SheetProblem(.ambiguousNumber(text))
                }
                decimal = isGrouped ? nil : last
            default: decimal = last
            }
        }
        let parts =
            decimal.map { digits.split(separator: $0, omittingEmptySubsequences: false) }
            ?? [digits]
        let groups = parts[0].split(omittingEmptySubsequences: false) { !self.isDigit($0) }
        guard parts.count <= 2, parts.count == 1 || parts[1].allSatisfy(self.isDigit),
            groups.count == 1 ? groups[0] == "0" || groups[0].first != "0" : self.areGroups(groups)
        else { return nil }
        let fraction = parts.count == 2 ? "." + parts[1] : ""
        return Double((text.first == "-" ? "-" : "") + groups.joined() + fraction)
    }

    /// Whether parts of a number are thousands, such as `1`, `234` and `567`.
    private static func areGroups(_ parts: [Substring]) -> Bool {
        parts.count > 1 && (1...3).contains(parts[0].count) && parts[0].first != "0"
            && parts.dropFirst().allSatisfy { $0.count == 3 }
    }

    private static func isDigit(_ character: Character) -> Bool {
        character.isASCII && character.isNumber
    }
}
