/// A value of the operator `position`: the units to which a hashing gives certain buckets.
package struct PositionRange: Hashable, Sendable {
    package var hashing: Hashing
    /// The first bucket.
    package var from: UInt32
    /// The bucket after the last.
    package var to: UInt32

    package init(hashing: Hashing, from: UInt32 = 0, to: UInt32 = WeightedVariation.total) {
        (self.hashing, self.from, self.to) = (hashing, from, to)
    }

    /// Reads a clause's value as evaluations do, which ignore unknown members; `nil` if it is no range.
    package init?(_ value: Value) {
        guard let reader = try? DocumentReader(opening: value, "a range"),
            let hashing = try? Hashing(
                DocumentReader(opening: reader.value("hashing"), "a hashing")
            ),
            let from = Self.buckets(reader.value("from"), default: 0),
            let to = Self.buckets(reader.value("to"), default: Bucket.count)
        else { return nil }
        self.init(hashing: hashing, from: from, to: to)
    }

    /// A JSON object with `hashing`, and with `from` and `to` as percentages.
    package var document: Value {
        .document([
            "hashing": self.hashing.document,
            "from": .number(Double(self.from) / 1_000),
            "to": .number(Double(self.to) / 1_000),
        ])
    }

    /// The range for people, such as `0–30 % sha1("search." + unit)`.
    package var formula: String {
        let ends = [self.from, self.to].map { Value.number(Double($0) / 1_000).json }
        return "\(ends[0])–\(ends[1]) % \(self.hashing.formula)"
    }

    private static func buckets(_ percent: Value, default fallback: UInt32) -> UInt32? {
        switch percent {
        case .null: fallback
        case .number(let number) where (0...100).contains(number): UInt32(number * 1_000 + 0.5)
        default: nil
        }
    }
}
