/// The duration format of release plans: numbers with units, largest first, such as `1h30m`.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public enum HoldText {
    private static let units: [(name: String, milliseconds: Int64)] = [
        ("d", 86_400_000), ("h", 3_600_000), ("m", 60_000), ("s", 1_000), ("ms", 1),
    ]

    /// Formats a duration, or returns `nil` if it is zero or negative.
    public static func text(milliseconds: Int64) -> String? {
        guard milliseconds > 0 else { return nil }
        var text = ""
        var rest = milliseconds
        for unit in Self.units where rest >= unit.milliseconds {
            text += "\(rest / unit.milliseconds)\(unit.name)"
            rest %= unit.milliseconds
        }
        return text
    }

    /// Parses a duration such as `30m`, `1h30m` or `0s`, in which each unit appears at most once.
    public static func milliseconds(_ text: String) throws(FlagsError) -> Int64 {
        guard let milliseconds = Self.parse(text) else {
            throw FlagsError(.invalidText, .invalidDuration(TextRules.abridged(text)))
        }
        return milliseconds
    }

    private static func parse(_ text: String) -> Int64? {
        var rest = Substring(text)
        var units = Self.units[...]
        var sum: Int64 = 0
        repeat {
            let digits = rest.prefix { $0.isASCII && $0.isNumber }
            rest = rest.dropFirst(digits.count)
            let name = rest.prefix { $0.isASCII && $0.isLetter }
            rest = rest.dropFirst(name.count)
            guard let number = Int64(digits),
                let index = units.firstIndex(where: { $0.name == name })
            else { return nil }
            let (product, isTooLong) = number.multipliedReportingOverflow(
                by: units[index].milliseconds
            )
            let (next, isOver) = sum.addingReportingOverflow(product)
            guard !isTooLong, !isOver else { return nil }
            sum = next
            units = units[(index + 1)...]
        } while !rest.isEmpty
        return sum
    }
}
