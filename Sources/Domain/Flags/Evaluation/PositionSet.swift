/// The ranges of a clause with the operator `position`.
final class PositionSet: Sendable {
    private let ranges: [(hashing: CompiledHashing, from: UInt32, to: UInt32)]

    /// Drops the values that are no ranges, or whose algorithm is unknown.
    init(_ values: [Value]) {
        self.ranges = values.compactMap { value in
            guard let range = PositionRange(value) else { return nil }
            let hashing = CompiledHashing(range.hashing)
            return hashing.isKnown ? (hashing, range.from, range.to) : nil
        }
    }

    var isEmpty: Bool { self.ranges.isEmpty }

    /// Whether the bucket of `value` is in one of the ranges; undecided if it is no unit.
    func verdict(on value: Value) -> Verdict {
        guard let unit = value.unitText else { return .undecided }
        for range in self.ranges {
            guard let bucket = range.hashing.bucket(of: unit)?.rawValue else { continue }
            if range.from <= bucket, bucket < range.to { return .holds }
        }
        return .fails
    }

    /// The unit's bucket under the hashing of each range.
    func buckets(of unit: String) -> [Bucket] {
        self.ranges.compactMap { $0.hashing.bucket(of: unit) }
    }
}
