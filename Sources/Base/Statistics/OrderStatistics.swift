/// Sorted values, for quantiles and winsorizing.
package struct OrderStatistics: Sendable {
    private let sorted: [Double]

    /// Sorts the values; `nil` if there are none.
    package init?(_ values: [Double]) {
        guard !values.isEmpty else { return nil }
        self.sorted = values.sorted()
    }

    /// The quantile with linear interpolation, the default of R and NumPy.
    package func quantile(_ level: Double) -> Double {
        let position = min(max(0, level), 1) * Double(self.sorted.count - 1)
        let index = Int(position)
        let next = self.sorted[min(index + 1, self.sorted.count - 1)]
        return self.sorted[index] + (next - self.sorted[index]) * (position - Double(index))
    }

    /// The quantile, with the variance that the width of its 95 % rank interval implies.
    ///
    /// Returns `nil` if there are too few values for this interval.
    package func sample(quantile level: Double) -> Sample? {
        let (count, z) = (Double(self.sorted.count), Normal.quantile(0.975))
        let reach = z * (level * (1 - level) / count).squareRoot()
        guard level - reach > 0, level + reach < 1 else { return nil }
        let error = (self.quantile(level + reach) - self.quantile(level - reach)) / (2 * z)
        return Sample(
            count: count,
            value: self.quantile(level),
            variance: (count - 1) * error * error
        )
    }
}
