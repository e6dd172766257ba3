internal import Flags

/// A cell in the shape of a number, as spreadsheets show it: `1,234.50`, `$12`, `(3,5 €)`, `1 500`.
struct SheetNumber {
    /// The symbol, such as `$` or `MX$`; empty if there is none.
    let currency: Substring
    /// The digits with their separators.
    let digits: Substring
    private let text: String
    private let isNegative: Bool

    /// Signs that can only separate thousands.
    private static let spaces: Set<Character> = [" ", "\u{202F}", "\u{2009}", "'", "’"]

    /// `nil` if the cell has anything but digits, separators, a sign and a currency symbol.
    init?(_ text: String) {
        let isBracketed = text.first == "(" && text.last == ")"
        let amount = isBracketed ? text.dropFirst().dropLast() : text[...]
        guard let first = amount.firstIndex(where: \.isDigit),
            let last = amount.lastIndex(where: \.isDigit)
        else { return nil }
        var before = amount[..<first].filter { !$0.isWhitespace }[...]
        let after = amount[last...].dropFirst().drop(while: \.isWhitespace)
        let minus = [before.indices.first, before.indices.last].compactMap { $0 }.first {
            "-−".contains(before[$0])
        }
        if let minus { before.remove(at: minus) }
        self.text = text
        self.digits = amount[first...last]
        self.currency = before.isEmpty ? after : before
        self.isNegative = isBracketed || minus != nil
        guard before.isEmpty || after.isEmpty, !isBracketed || minus == nil,
            self.currency.isEmpty || Self.isCurrency(self.currency),
            self.digits.allSatisfy({
                $0.isDigit || $0 == "," || $0 == "." || Self.spaces.contains($0)
            })
        else { return nil }
    }

    private static func isCurrency(_ text: Substring) -> Bool {
        text.count <= 4 && text.last?.isCurrencySymbol == true
            && text.dropLast().allSatisfy(\.isUppercase)
    }

    /// Whether it is a whole number that a `Double` would change: one with leading zeros or too many digits.
    var isCode: Bool {
        self.digits.allSatisfy(\.isDigit)
            && (self.digits.count > Self.digitsMax
                || self.digits.count > 1 && self.digits.first == "0")
    }

    /// The digits that a `Double` always holds.
    private static let digitsMax = 15

    /// The number; `nil` if its separators are misplaced, or if it would lose digits.
    func value(_ decimalSign: DecimalSign?) throws(SheetProblem) -> Double? {
        let parts =
            try self.decimal(decimalSign).map {
                self.digits.split(separator: $0, omittingEmptySubsequences: false)
            }
            ?? [self.digits]
        let groups = parts[0].split(omittingEmptySubsequences: false) { !$0.isDigit }
        guard parts.count <= 2, parts.count == 1 || parts[1].allSatisfy(\.isDigit),
            groups.count == 1 ? groups[0] == "0" || groups[0].first != "0" : Self.areGroups(groups)
        else { return nil }
        let plain = groups.joined() + (parts.count == 2 ? "." + parts[1] : "")
        guard let number = Double(plain),
            plain.count(where: \.isDigit) <= Self.digitsMax || number.description == plain
        else { return nil }
        return self.isNegative ? -number : number
    }

    /// The sign before its decimals; `nil` if it has none.
    private func decimal(_ given: DecimalSign?) throws(SheetProblem) -> Character? {
        if let given { return given == .point ? "." : "," }
        let signs = self.digits.filter { !$0.isDigit }
        guard let last = signs.last, !Self.spaces.contains(last) else { return nil }
        let parts = self.digits.split(separator: last, omittingEmptySubsequences: false)
        guard Set(signs).count == 1, Self.areGroups(parts) else { return last }
        guard parts.count > 2 else { throw SheetProblem(.ambiguousNumber(self.text)) }
        return nil
    }

    /// Whether parts of a number are thousands, such as `1`, `234` and `567`.
    static func areGroups(_ parts: [Substring]) -> Bool {
        parts.count > 1 && (1...3).contains(parts[0].count) && parts[0].first != "0"
            && parts.dropFirst().allSatisfy { $0.count == 3 }
    }
}

extension DecimalSign {
    /// The sign that the numbers of a column prove, as `1,250.50` and `1,000,000` do; `nil` unless they agree.
    init?(shownBy cells: some Sequence<String>) {
        var shown: Set<DecimalSign> = []
        for cell in cells where cell.utf8.count(where: ".,".utf8.contains) > 1 {
            guard let number = SheetNumber(cell) else { continue }
            shown.formUnion(Self.allCases.filter { (try? number.value($0)) != nil })
        }
        guard shown.count == 1, let sign = shown.first else { return nil }
        self = sign
    }
}

extension Character {
    var isDigit: Bool { self.isASCII && self.isNumber }
}
