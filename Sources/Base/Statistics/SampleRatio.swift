internal import RealModule

/// Tests whether the sizes of groups fit their planned weights.
package struct SampleRatio: Sendable {
    private let groups: [(count: Double, share: Double)]
    private let total: Double

    /// Creates the test for the groups with a positive weight; `nil` without two of them, or without units.
    package init?(counts: [Double], weights: [Double]) {
        let weight = weights.reduce(0, +)
        self.groups = zip(counts, weights).filter { $1 > 0 }.map { ($0, $1 / weight) }
        self.total = self.groups.reduce(0) { $0 + $1.count }
        guard self.groups.count > 1, self.total > 0 else { return nil }
    }

    /// The expected size of the smallest group.
    package var smallestExpectedCount: Double { self.total * (self.groups.map(\.share).min() ?? 0) }

    /// The p-value of Pearson's chi-square test.
    package var pValue: Double {
        var half = 0.0
        for (count, share) in self.groups {
            let expected = self.total * share
            half += (count - expected) * (count - expected) / (2 * expected)
        }
        guard half > 0 else { return 1 }
        // The incomplete gamma function at a multiple of 1/2 is a finite sum: DLMF 8.8.6.
        let freedom = self.groups.count - 1
        var tail = freedom.isMultiple(of: 2) ? 0 : Double.erfc(half.squareRoot())
        for a in stride(from: Double(freedom % 2) / 2, to: Double(freedom) / 2, by: 1) {
            tail += Double.exp(a * Double.log(half) - half - Double.logGamma(a + 1))
        }
        return min(1, tail)
    }

    /// A p-value that is valid at every look: the inverse Bayes factor of a Dirichlet mixture.
    ///
    /// See Lindon and Malek, "Anytime-valid inference for multinomial count data" (2022).
    package var sequentialPValue: Double {
        let concentration = 100.0
        var logFactor = Double.logGamma(concentration) - Double.logGamma(concentration + self.total)
        for (count, share) in self.groups {
            let prior = concentration * share
            logFactor +=
                Double.logGamma(prior + count) - Double.logGamma(prior) - count * Double.log(share)
        }
        return min(1, Double.exp(-logFactor))
    }
}
