/// A number of bytes, as people type and read it.
package struct ByteSize: Hashable, Sendable, CustomStringConvertible {
    private static let prefixes = ["k", "M", "G", "T"]

    package let bytes: Int

    package init(_ bytes: some BinaryInteger) { self.bytes = Int(clamping: bytes) }

    /// Reads `500MB`, `1.5 GB`, `2GiB`, `512Mi`, `7 B` or `0`, in any letter case; `nil` for any other text.
    package init?(parsing text: String) {
        guard text.utf8.count <= BudgetLimits.sizeTextBytesMax else { return nil }
        let digits = text.prefix { $0.isASCII && ($0.isNumber || $0 == ".") }
        let unit = text.dropFirst(digits.count).drop { $0 == " " }.lowercased()
        var factors: [String: Double] = ["b": 1]
        var (decimal, binary) = (1.0, 1.0)
        for prefix in Self.prefixes {
            (decimal, binary) = (decimal * 1_000, binary * 1_024)
            for (suffix, factor) in [("", decimal), ("b", decimal), ("i", binary), ("ib", binary)] {
                factors[prefix.lowercased() + suffix] = factor
            }
        }
        guard let number = Double(digits), let factor = factors[text == "0" ? "b" : unit],
            number * factor <= Double(BudgetLimits.quotaBytesMax)
        else { return nil }
        self.bytes = Int((number * factor).rounded())
    }

    /// Such as `512 B`, `1.5 MB` or `10 GB`, rounded down.
    package var description: String {
        var (unit, name) = (1, "")
        for prefix in Self.prefixes where self.bytes / unit >= 1_000 {
            (unit, name) = (unit * 1_000, prefix)
        }
        let tenths = self.bytes % unit * 10 / unit
        return "\(self.bytes / unit)\(tenths == 0 ? "" : ".\(tenths)") \(name)B"
    }
}
