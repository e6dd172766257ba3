/// Counts durations in fixed buckets.
package struct DurationHistogram: Equatable, Sendable {
    /// The inclusive upper bounds of the buckets in nanoseconds: 0.25 ms to 10 s.
    static let bounds: [UInt64] = [
        250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 500_000,
        1_000_000, 2_500_000, 5_000_000, 10_000_000,
    ].map { (microseconds: UInt64) in microseconds * 1_000 }

    /// A count for each bound, and one for longer durations.
    private(set) var counts = [UInt64](repeating: 0, count: Self.bounds.count + 1)
    /// The sum of all durations.
    private(set) var seconds = 0.0

    package init() {}

    package mutating func record(nanoseconds: UInt64) {
        self.counts[Self.bounds.firstIndex { nanoseconds <= $0 } ?? Self.bounds.count] += 1
        self.seconds += Double(nanoseconds) / 1e9
    }

    mutating func add(_ other: DurationHistogram) {
        for (index, count) in other.counts.enumerated() { self.counts[index] += count }
        self.seconds += other.seconds
    }
}
