/// Formats numbers for people.
///
/// No `Double` makes it trap.
package enum NumberText {
    /// The nearest whole number, or the last one there is.
    package static func whole(_ number: Double) -> Int64 {
        guard !number.isNaN else { return 0 }
        // Adding a half is exact enough below this bound, and pointless above it.
        let exactMax = 4_503_599_627_370_496.0
        guard abs(number) < exactMax else {
            return Int64(exactly: number) ?? (number < 0 ? -.max : .max)
        }
        return Int64(number < 0 ? number - 0.5 : number + 0.5)
    }

    /// The number with so many decimals at most, without zeros at its end: `1,000.5`.
    package static func text(_ number: Double, decimals: Int = 0) -> String {
        var unit: Int64 = 1
        // Decimals of great numbers say nothing, and leave no room for the digits before them.
        if abs(number) < 1_000_000_000 { for _ in 0..<decimals { unit *= 10 } }
        let parts = Self.whole(number * Double(unit))
        let (whole, rest) = parts.magnitude.quotientAndRemainder(dividingBy: unit.magnitude)
        let sign = parts < 0 ? "\u{2212}" : ""
        guard rest > 0 else { return sign + Self.grouped(whole) }
        var fraction = String(rest)
        fraction = String(repeating: "0", count: decimals - fraction.count) + fraction
        while fraction.hasSuffix("0") { fraction.removeLast() }
        return "\(sign)\(Self.grouped(whole)).\(fraction)"
    }

    /// The digits in groups of three.
    package static func grouped(_ number: UInt64) -> String {
        let digits = String(number)
        var text = ""
        for (index, digit) in digits.enumerated() {
            if index > 0, (digits.count - index).isMultiple(of: 3) { text += "," }
            text.append(digit)
        }
        return text
    }
}
