/// Welch's two-sided t-test.
///
/// It is valid for one look at a sample size that was fixed beforehand.
package struct WelchTest: Sendable {
    private let distribution: StudentT

    /// Creates the test; `nil` if a group has fewer than two units, or if no value differs within the groups.
    package init?(_ a: Sample, _ b: Sample) {
        guard a.count > 1, b.count > 1, a.variance + b.variance > 0 else { return nil }
        let share = a.squaredError / (a.squaredError + b.squaredError)
        let first = share * share / (a.count - 1)
        let second = (1 - share) * (1 - share) / (b.count - 1)
        self.distribution = StudentT(degreesOfFreedom: 1 / (first + second))
    }

    /// The p-value of the groups' difference or lift.
    package func pValue(_ effect: Estimate) -> Double {
        self.distribution.twoSidedTail(effect.score)
    }

    /// The confidence interval of the groups' difference or lift.
    package func interval(_ effect: Estimate, alpha: Double) -> Interval {
        effect.interval(criticalValue: self.distribution.criticalValue(alpha: alpha))
    }
}
