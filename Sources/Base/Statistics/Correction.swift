/// A correction of p-values for several comparisons.
package enum Correction: Sendable {
    /// Limits the probability of any false finding.
    case holm
    /// Limits the expected share of false findings.
    case benjaminiHochberg

    /// The adjusted p-values, in the same order.
    package func adjust(_ pValues: [Double]) -> [Double] {
        let ranked = pValues.indices.sorted { pValues[$0] < pValues[$1] }.enumerated()
        let count = Double(pValues.count)
        var adjusted = pValues
        switch self {
        case .holm:
            var largest = 0.0
            for (rank, index) in ranked {
                largest = max(largest, pValues[index] * (count - Double(rank)))
                adjusted[index] = min(1, largest)
            }
        case .benjaminiHochberg:
            var smallest = 1.0
            for (rank, index) in ranked.reversed() {
                smallest = min(smallest, pValues[index] * count / Double(rank + 1))
                adjusted[index] = smallest
            }
        }
        return adjusted
    }
}
