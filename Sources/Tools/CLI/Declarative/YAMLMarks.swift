internal import Yams

/// Where double-quoted strings in a YAML text begin with an escaped byte-order mark.
///
/// The parser drops a mark at the beginning of a string.
struct YAMLMarks {
    private struct Place: Hashable {
        let line: Int
        let column: Int
    }

    private static let opening = Array("\"\\ufeff".unicodeScalars)

    private var places: Set<Place> = []

    init(_ text: String) {
        guard text.utf8.contains(UInt8(ascii: "\\")) else { return }
        var (line, column) = (1, 1)
        var start = Place(line: 1, column: 1)
        var matched = 0
        var previous: Unicode.Scalar = " "
        for scalar in text.unicodeScalars {
            let isUpper = ("A"..."Z").contains(scalar)
            let lower = isUpper ? Unicode.Scalar(UInt8(scalar.value) | 0x20) : scalar
            if lower != Self.opening[matched] { matched = 0 }
            if lower == Self.opening[matched] {
                if matched == 0 { start = Place(line: line, column: column) }
                matched += 1
                if matched == Self.opening.count {
                    self.places.insert(start)
                    matched = 0
                }
            }
            // The line breaks of YAML 1.1, as the parser counts them.
            switch scalar {
            case "\n" where previous == "\r": column = 1
            case "\n", "\r", "\u{85}", "\u{2028}", "\u{2029}": (line, column) = (line + 1, 1)
            default: column += 1
            }
            previous = scalar
        }
    }

    /// The text of a scalar, with the mark that it begins with.
    func restored(_ scalar: Node.Scalar) -> String {
        guard !self.places.isEmpty, scalar.style == .doubleQuoted, let mark = scalar.mark,
            self.places.contains(Place(line: mark.line, column: mark.column))
        else { return scalar.string }
        return "\u{FEFF}" + scalar.string
    }
}
