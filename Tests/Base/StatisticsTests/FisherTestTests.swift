import Statistics
import Testing

struct FisherTestTests {
    /// The values are those of `scipy.stats.fisher_exact` with `alternative="greater"`.
    @Test(arguments: [
        ([22, 22, 0, 18], 8.819877324e-12),
        ([4, 4, 0, 36], 1.094211621e-05),
        ([70, 3_000, 30, 3_000], 3.424198764e-05),
        ([3, 10, 5, 10], 0.9150988331),
        ([0, 10, 5, 10], 1.0),
        ([5, 10, 5, 10], 0.6718591007),
        ([10_500, 1_000_000, 10_000, 1_000_000], 0.0002297447225),
        ([9, 10, 10, 10], 1.0),
    ])
    func agreesWithSciPy(table: [Int], expected: Double) {
        let test = FisherTest(table[0], of: table[1], against: table[2], of: table[3])
        #expect(
            abs(test.pValue - expected) <= expected * 1e-7
                && test.probability <= test.pValue * (1 + 1e-12)
        )
    }
}
