/// Relates the size of an experiment to its probability of detecting an effect.
///
/// The power is that of the last look. Earlier looks can only add to it.
package struct PowerAnalysis: Sendable {
    private let score: Double
    private let alpha: Double

    /// Describes the expected outcome.
    ///
    /// The `count` of each sample is its share of all units.
    package init(control: Sample, treatment: Sample, alpha: Double) {
        self.score = abs(treatment.difference(to: control).score)
        self.alpha = alpha
    }

    /// The power after `units` of a sequential test that is tuned for `plannedUnits`.
    package func power(units: Double, plannedUnits: Double) -> Double {
        let test = SequentialTest(alpha: self.alpha, tunedFor: plannedUnits)
        return Normal.cdf(self.score * units.squareRoot() - test.criticalValue(count: units))
    }

    /// The number of units that gives `power`; infinite without an effect.
    package func units(power: Double) -> Double {
        let critical = SequentialTest(alpha: self.alpha, tunedFor: 1).criticalValue(count: 1)
        let root = (critical + Normal.quantile(power)) / self.score
        return (root * root).rounded(.up)
    }
}
