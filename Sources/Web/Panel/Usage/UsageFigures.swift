internal import Flags

/// Sums of usage, and the figures that follow from them.
///
/// A figure without data is `nil`.
struct UsageFigures: Hashable, Sendable {
    /// An error rate from fewer errors is mostly chance.
    private static let errorsMin: UInt64 = 10

    private(set) var counts = UsageCounts()
    /// Evaluations that returned a variation other than the off variation.
    private var served = 0.0

    init() {}

    /// The figures of a row; `offVariation` is `nil` for a deleted flag.
    init(_ row: UsageRow, offVariation: String?) {
        self.counts = row.counts
        let isKnown =
            offVariation != nil && !row.variation.isEmpty && row.variation != UsageRow.others
        if isKnown, row.variation != offVariation { self.served = self.evaluations }
    }

    init(sumOf parts: some Sequence<UsageFigures>) { for part in parts { self.add(part) } }

    mutating func add(_ other: UsageFigures) {
        self.counts.add(other.counts)
        self.served += other.served
    }

    var evaluations: Double { Double(self.counts.evaluations) }

    var errorPercent: Double? {
        Self.mean(
            Double(self.counts.errors) * 100,
            max(self.counts.evaluations, self.counts.errors)
        )
    }

    var adoptionPercent: Double? {
        Self.mean(self.served * 100, self.counts.evaluations).map { min($0, 100) }
    }

    var conversionPercent: Double? {
        Self.mean(Double(self.counts.conversions) * 100, self.counts.evaluations)
    }

    var latencyMilliseconds: Double? {
        Self.mean(Double(self.counts.latencyMicroseconds) / 1_000, self.counts.latencies)
    }

    /// From 0 to 5.
    var feedback: Double? {
        Self.mean(Double(self.counts.feedbackThousandths) / 1_000, self.counts.feedbacks)
    }

    /// Orders by error rate; rates from few errors rank below all others.
    var errorRank: (UInt64, Double) {
        (min(self.counts.errors, Self.errorsMin), self.errorPercent ?? 0)
    }

    /// Whether there are enough errors, at three times the rate of `all` or more.
    func hasManyErrors(among all: UsageFigures) -> Bool {
        self.counts.errors >= Self.errorsMin
            && (self.errorPercent ?? 0) >= 3 * (all.errorPercent ?? 0)
    }

    private static func mean(_ sum: Double, _ count: UInt64) -> Double? {
        count == 0 ? nil : sum / Double(count)
    }
}
