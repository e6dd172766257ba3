internal import RealModule

/// Fisher's exact test of a table of two groups, on one side.
///
/// It needs only that the groups were drawn at random, and so holds at any size.
package struct FisherTest: Sendable {
    private let hits: Double
    private let count: Double
    private let allHits: Double
    private let total: Double

    /// Creates the test of whether `hits` of `count` units are too many, beside those of the other group.
    package init(_ hits: Int, of count: Int, against otherHits: Int, of otherCount: Int) {
        (self.hits, self.count) = (Double(hits), Double(count))
        (self.allHits, self.total) = (Double(hits + otherHits), Double(count + otherCount))
    }

    /// The excess of hits in standard errors; it is cheap, and tells which tables can have a small p-value.
    package var score: Double {
        let share = self.allHits / self.total
        let variance = self.count * share * (1 - share) * (1 - self.count / self.total)
        return variance > 0 ? (self.hits - self.count * share) / variance.squareRoot() : 0
    }

    /// The probability of exactly this table, which the p-value is never below.
    package var probability: Double {
        func choose(_ k: Double, of n: Double) -> Double {
            Double.logGamma(n + 1) - Double.logGamma(k + 1) - Double.logGamma(n - k + 1)
        }
        return Double.exp(
            choose(self.hits, of: self.allHits)
                + choose(self.count - self.hits, of: self.total - self.allHits)
                - choose(self.count, of: self.total)
        )
    }

    /// The probability that the draw alone gives the group at least so many hits.
    package var pValue: Double {
        // Terms fall only beyond the mean, so the other side is summed from its own end.
        guard self.score > 0 else {
            guard self.hits > max(0, self.count + self.allHits - self.total) else { return 1 }
            let other = FisherTest(
                Int(self.allHits - self.hits) + 1,
                of: Int(self.total - self.count),
                against: Int(self.hits) - 1,
                of: Int(self.count)
            )
            return 1 - other.pValue
        }
        var (hits, term, sum) = (self.hits, self.probability, 0.0)
        while term > sum * 1e-12 {
            sum += term
            term *=
                (self.allHits - hits) * (self.count - hits)
                / ((hits + 1) * (self.total - self.allHits - self.count + hits + 1))
            hits += 1
        }
        return min(1, sum)
    }
}
