internal import BanderaValues

/// The way in which a cell shows its number, as far as that changes the meaning.
enum NumberFormat: Equatable {
    case plain
    /// Digits between fixed texts, as for `00123`, `C-0012` or `12-345`; `nil` stands for a digit, and `zeros` is their least number.
    case code([Character?], zeros: Int)
    /// A fixed text before the text of the cell.
    case prefixed(String)
    /// A fraction with zeros at its end, as for the version `2.10`.
    case decimals(Int)
    case date

    /// - Parameter code: the pattern of a format that the workbook defines itself.
    init(id: Int, code: String?) {
        guard let code else {
            self =
                [14...17, 22...22, 27...31, 36...36, 50...58].contains { $0.contains(id) }
                ? .date : id == 2 ? .decimals(2) : .plain
            return
        }
        if code.hasPrefix("0.0"), code.dropFirst(2).allSatisfy({ $0 == "0" }) {
            self = .decimals(min(code.count - 2, 15))
            return
        }
        if let (places, zeros) = Self.places(in: code) {
            let prefix = String(places.compactMap(\.self))
            self =
                code.hasSuffix("@") && !code.contains(";")
                ? .prefixed(prefix) : .code(places, zeros: zeros)
            return
        }
        var (end, isEscaped): (Character?, Bool) = (nil, false)
        // Literal texts, colors and locales can have any letter.
        let tokens = code.lowercased().filter { letter in
            defer { isEscaped = !isEscaped && letter == "\\" }
            if let closing = end {
                if letter == closing { end = nil }
                return false
            }
            if !isEscaped { end = letter == "\"" ? letter : letter == "[" ? "]" : nil }
            return !isEscaped
        }
        self = tokens.contains("y") || tokens.contains("d") ? .date : .plain
    }

    /// The text of a stored number.
    ///
    /// - Parameter epoch: the number that stands for 1 January 1970.
    func text(of stored: String, epoch: Double) -> String {
        guard let number = Double(stored), number.isFinite else { return stored }
        if self == .date, (1..<2_900_000).contains(number) {
            let seconds = Int64(((number - epoch) * 86_400).rounded())
            let time = Timestamp(milliseconds: seconds * 1_000).rfc3339
            return String(time.prefix(seconds % 86_400 == 0 ? 10 : 19))
        }
        guard abs(number) < 1e15 else {
            // Excel keeps 15 digits, so this form says that the others are lost.
            return number < 1e16 && number > -1e16
                ? "\(number / 1e15)E+15" : "\(number)".uppercased()
        }
        guard let whole = Int64(exactly: number) else {
            let text = Self.decimal(number)
            guard case .decimals(let count) = self, let point = text.firstIndex(of: ".") else {
                return text
            }
            return text + String(repeating: "0", count: max(0, count + 1 - text[point...].count))
        }
        guard case .code(let places, let zeros) = self, whole >= 0 else { return String(whole) }
        let text = String(whole)
        var digits = Substring(String(repeating: "0", count: max(0, zeros - text.count)) + text)
        let first = places.firstIndex(of: nil)
        let reversed = places.indices.reversed().map { index in
            if let literal = places[index] { return String(literal) }
            // The first place takes the digits that have no other.
            if index == first, !digits.isEmpty { return String(digits) }
            return digits.popLast().map(String.init) ?? ""
        }
        return reversed.reversed().joined()
    }

    /// The places of a pattern that shows a code; `nil` for an amount, whose sign or unit is no part of it.
    private static func places(in pattern: String) -> ([Character?], zeros: Int)? {
        guard pattern.count <= 64 else { return nil }
        var rest = pattern[...]
        var (places, zeros): ([Character?], Int) = ([], 0)
        while let letter = rest.popFirst() {
            switch letter {
            case ";": rest = ""
            // A locale or a color; a currency has its sign after the dollar.
            case "[" where !rest.hasPrefix("$") || rest.hasPrefix("$-"):
                rest = rest.drop { $0 != "]" }.dropFirst()
            case "0", "#", "@":
                places.append(nil)
                if letter == "0" { zeros += 1 }
            case "G" where rest.hasPrefix("eneral"):
                rest.removeFirst("eneral".count)
                places.append(nil)
            case "\"":
                places += rest.prefix { $0 != "\"" }.map(Optional.some)
                rest = rest.drop { $0 != "\"" }.dropFirst()
            case "\\": places += rest.popFirst().map { [$0] } ?? []
            case "-", " ", "(", ")", "+": places.append(letter)
            // Room for a character, or a fill.
            case "_", "*": rest = rest.dropFirst()
            default: return nil
            }
        }
        while places.last == " " { places.removeLast() }
        places = Array(places.drop { $0 == " " })
        // Between fixed digits, more signs cannot be those of an amount.
        let signs = zeros > 1 && zeros == places.count(where: { $0 == nil }) ? "-_/# .()" : "-_/#"
        // An amount has another form for negative numbers; a telephone number has none.
        let start = places.first == "+" && !pattern.contains(";") ? 1 : 0
        let isCode = places.dropFirst(start).compactMap(\.self).allSatisfy {
            $0.isLetter || $0.isNumber || signs.contains($0)
        }
        guard isCode, let last = places.lastIndex(of: nil) else { return nil }
        // A unit follows its number without a hyphen.
        let suffix = places[(last + 1)...]
        return suffix.isEmpty || suffix.count > 1 && suffix.first == "-" ? (places, zeros) : nil
    }

    /// The 15 digits that a spreadsheet shows, without the noise of binary fractions.
    private static func decimal(_ number: Double) -> String {
        var (places, scale) = (0, 1.0)
        while abs(number) * scale < 1e14, places < 22 { (places, scale) = (places + 1, scale * 10) }
        var digits = String(Int64((abs(number) * scale).rounded()))
        digits = String(repeating: "0", count: max(0, places + 1 - digits.count)) + digits
        var fraction = digits.suffix(places)
        while fraction.last == "0" { fraction.removeLast() }
        return (number < 0 ? "-" : "") + digits.dropLast(places)
            + (fraction.isEmpty ? "" : ".\(fraction)")
    }
}
