internal import RealModule

/// An asymptotic confidence sequence: intervals that hold at all looks together.
///
/// See Waudby-Smith et al., "Time-uniform central limit theory and asymptotic confidence sequences"
/// (arXiv 2103.06476).
package struct SequentialTest: Sendable {
    /// The number of units that a test is tuned for if no size is planned.
    package static let defaultTuning = 5_000.0

    private let alpha: Double
    private let tuning: Double

    /// Creates a test whose intervals are relatively narrowest at `tunedFor` units.
    package init(alpha: Double, tunedFor: Double? = nil) {
        self.alpha = alpha
        self.tuning = tunedFor ?? Self.defaultTuning
    }

    /// The half-width of the two-sided interval after `count` units, in standard errors.
    package func criticalValue(count: Double) -> Double {
        let time = self.time(count, alpha: self.alpha)
        return (2 * (1 + 1 / time) * Double.log((time + 1).squareRoot() / self.alpha)).squareRoot()
    }

    /// The same for a bound on one side.
    package func oneSidedCriticalValue(count: Double) -> Double {
        let time = self.time(count, alpha: 2 * self.alpha)
        let logarithm = Double.log(onePlus: (time + 1).squareRoot() / (2 * self.alpha))
        return (2 * (1 + 1 / time) * logarithm).squareRoot()
    }

    /// The two-sided interval.
    package func interval(_ effect: Estimate) -> Interval {
        effect.interval(criticalValue: self.criticalValue(count: effect.count))
    }

    /// The p-value that is below alpha exactly if `interval` excludes zero.
    package func pValue(_ effect: Estimate) -> Double {
        let time = self.time(effect.count, alpha: self.alpha)
        let exponent = effect.score * effect.score * time / (2 * (time + 1))
        return min(1, (time + 1).squareRoot() * Double.exp(-exponent))
    }

    /// N·ρ² of the paper.
    private func time(_ count: Double, alpha: Double) -> Double {
        let level = -2 * Double.log(alpha)
        return count * (level + Double.log(onePlus: level)) / self.tuning
    }
}
