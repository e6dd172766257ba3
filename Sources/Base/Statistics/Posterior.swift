/// The normal posterior distribution of an effect.
package struct Posterior: Sendable {
    /// Its mean and its standard deviation.
    package private(set) var effect: Estimate

    /// Combines an estimate with a normal prior around zero, or with a flat prior.
    package init(_ estimate: Estimate, priorDeviation: Double = .infinity) {
        let ratio = estimate.standardError / priorDeviation
        let shrinkage = 1 / (1 + ratio * ratio)
        self.effect = estimate
        self.effect.value *= shrinkage
        self.effect.standardError *= shrinkage.squareRoot()
    }

    /// The probability that the effect is above zero.
    package var chanceOfIncrease: Double { Normal.cdf(self.effect.score) }

    /// For each estimate, the probability that its true value is the largest: the weights of Thompson sampling.
    ///
    /// Integrates instead of drawing samples, so the result is repeatable. The error is below 0.001.
    package static func chancesOfMaximum(_ estimates: [Estimate]) -> [Double] {
        let chances = estimates.indices.map { index in
            stride(from: -5.0, through: 5, by: 0.004).reduce(0.0) { sum, z in
                let value = estimates[index].value + z * estimates[index].standardError
                var chance = Normal.density(z)
                for other in estimates.indices where other != index {
                    var distance = estimates[other]
                    distance.value = value - distance.value
                    chance *= Normal.cdf(distance.score)
                }
                return sum + chance
            }
        }
        let total = chances.reduce(0, +)
        return chances.map { $0 / total }
    }
}
