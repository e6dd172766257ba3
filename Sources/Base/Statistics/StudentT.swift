internal import RealModule

/// Student's t distribution.
package struct StudentT: Sendable {
    private let freedom: Double

    /// Creates the distribution with at least one degree of freedom.
    package init(degreesOfFreedom: Double) { self.freedom = degreesOfFreedom }

    /// The probability of a value at least as far from zero as `t`.
    package func twoSidedTail(_ t: Double) -> Double {
        guard t != 0 else { return 1 }
        // The regularized incomplete beta function I_x(a, 1/2): DLMF 8.17.22 and 8.17.4.
        let (a, ratio) = (self.freedom / 2, t * t / self.freedom)
        guard ratio.isFinite else { return 0 }
        let (x, rest) = (1 / (1 + ratio), ratio / (1 + ratio))
        let front =
            Double.exp(Self.logGammaRatio(a) - a * Double.log(onePlus: ratio))
            * (rest / .pi).squareRoot()
        if x < (a + 1) / (a + 2.5) { return front / a / Self.continuedFraction(a, 0.5, x) }
        return 1 - 2 * front / Self.continuedFraction(0.5, a, rest)
    }

    /// The inverse of `twoSidedTail`.
    package func criticalValue(alpha: Double) -> Double {
        bisect(0...1 / alpha) { self.twoSidedTail($0) <= alpha }
    }

    /// ln Γ(a + 1/2) − ln Γ(a).
    ///
    /// For large `a`, the subtraction would lose most digits.
    private static func logGammaRatio(_ a: Double) -> Double {
        if a < 200 { return Double.logGamma(a + 0.5) - Double.logGamma(a) }
        let correction = 1 / (192 * a * a) - 0.125
        return Double.log(a) / 2 + correction / a
    }

    /// Evaluates 1 + d₁/(1 + d₂/(1 + …)) by Lentz's method.
    private static func continuedFraction(_ a: Double, _ b: Double, _ x: Double) -> Double {
        var (value, numerator, denominator) = (1.0, 1.0, 0.0)
        for index in 1...10_000 {
            let (m, position) = (Double(index / 2), a + Double(index))
            let isEven = index.isMultiple(of: 2)
            let factor: Double = isEven ? m * (b - m) : -(a + m) * (a + b + m)
            let term = factor * x / (position * (position - 1))
            denominator = 1 / (1 + term * denominator)
            numerator = 1 + term / numerator
            value *= numerator * denominator
            if !isEven, abs(numerator * denominator - 1) < 1e-15 { break }
        }
        return value
    }
}
