internal import RealModule

/// The value of a metric in one group of units.
package struct Sample: Hashable, Sendable {
    /// The number of units.
    package var count: Double
    package var value: Double
    /// The variance per unit.
    package var variance: Double
    /// What a covariate adds to the value in comparisons.
    package var adjustment: Double

    package init(count: Double, value: Double, variance: Double, adjustment: Double = 0) {
        self.count = count
        self.value = value
        self.variance = variance
        self.adjustment = adjustment
    }

    /// Creates the sample of a metric that is 0 or 1 for each unit.
    package init(count: Double, proportion: Double) {
        self.init(count: count, value: proportion, variance: proportion * (1 - proportion))
    }

    /// The variance of the value.
    package var squaredError: Double { self.variance / self.count }

    /// The value with its standard error.
    package var estimate: Estimate {
        Estimate(
            value: self.value,
            standardError: self.squaredError.squareRoot(),
            count: self.count
        )
    }

    /// The difference to `control`.
    package func difference(to control: Sample) -> Estimate {
        Estimate(
            value: (self.value - control.value) + (self.adjustment - control.adjustment),
            standardError: (self.squaredError + control.squaredError).squareRoot(),
            count: self.count + control.count
        )
    }

    /// The difference as a fraction of the value of `control`, which must not be zero (delta method).
    package func lift(over control: Sample) -> Estimate {
        var lift = self.difference(to: control)
        let ratio = self.value / control.value
        lift.value /= abs(control.value)
        lift.standardError =
            (self.squaredError + control.squaredError * ratio * ratio).squareRoot()
            / abs(control.value)
        return lift
    }

    /// Fieller's interval of the lift; `nil` if the value of `control` may be zero.
    ///
    /// Unlike the delta method, it excludes zero exactly if the interval of the difference does.
    package func liftInterval(over control: Sample, criticalValue z: Double) -> Interval? {
        guard abs(control.estimate.score) > z else { return nil }
        let scale = z * z / (control.value * control.value)
        let (own, other) = (self.squaredError * scale, control.squaredError * scale)
        guard other < 1 else { return nil }
        let ratio = 1 + self.difference(to: control).value / control.value
        let center = ratio / (1 - other) - 1
        return Interval(
            center: control.value < 0 ? -center : center,
            halfWidth: (other * ratio * ratio + own * (1 - other)).squareRoot() / (1 - other)
        )
    }

    /// A bound on the probability of so high a value, if units lie between 0 and 1 and have at most this mean.
    package func chernoffBound(mean: Double) -> Double {
        guard self.value > mean else { return 1 }
        guard mean > 0 else { return 0 }
        let rest = 1 - self.value
        let divergence =
            self.value * Double.log(self.value / mean)
            + (rest > 0 ? rest * Double.log(rest / (1 - mean)) : 0)
        return Double.exp(-self.count * divergence)
    }
}

/// An approximately normal estimate.
package struct Estimate: Hashable, Sendable {
    package var value: Double
    package var standardError: Double
    /// The number of units behind it.
    package var count: Double

    /// The distance from zero in standard errors.
    package var score: Double { self.value == 0 ? 0 : self.value / self.standardError }

    /// The interval that extends `criticalValue` standard errors to each side.
    package func interval(criticalValue: Double) -> Interval {
        Interval(center: self.value, halfWidth: criticalValue * self.standardError)
    }
}

/// A confidence interval or a credible interval.
package struct Interval: Hashable, Sendable {
    package let lower: Double
    package let upper: Double

    init(center: Double, halfWidth: Double) {
        self.lower = center - halfWidth
        self.upper = center + halfWidth
    }
}
