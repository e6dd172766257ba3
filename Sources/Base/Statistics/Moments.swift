/// The means and the centered sums of products of pairs `(x, y)`, one pair per unit.
package struct Moments: Hashable, Sendable {
    package private(set) var count = 0.0
    package private(set) var meanX = 0.0
    package private(set) var meanY = 0.0
    private var xx = 0.0
    private var yy = 0.0
    private var xy = 0.0

    /// Creates the moments of no units.
    package init() {}

    /// Creates the moments from exact sums of integers that stand for multiples of `1 / scale`.
    package init(
        count: Int,
        x: Int128,
        y: Int128,
        xx: Int128,
        yy: Int128,
        xy: Int128,
        scale: Double
    ) {
        guard count > 0 else { return }
        let n = Int128(count)
        // Subtracts the whole parts of the means exactly, so that large means cost no precision.
        func centered(_ products: Int128, _ a: Int128, _ b: Int128) -> Double {
            let (first, second) = (
                a.quotientAndRemainder(dividingBy: n), b.quotientAndRemainder(dividingBy: n)
            )
            let shifted = products - first.quotient * b - second.quotient * first.remainder
            let rest = (first.remainder * second.remainder).double / Double(count)
            return (shifted.double - rest) / (scale * scale)
        }
        self.count = Double(count)
        self.meanX = x.double / self.count / scale
        self.meanY = y.double / self.count / scale
        self.xx = centered(xx, x, x)
        self.yy = centered(yy, y, y)
        self.xy = centered(xy, x, y)
    }

    /// The moments of two groups together.
    package static func + (a: Moments, b: Moments) -> Moments {
        guard b.count > 0 else { return a }
        var sum = a
        sum.count += b.count
        let (dx, dy, share) = (b.meanX - a.meanX, b.meanY - a.meanY, b.count / sum.count)
        let weight = a.count * share
        sum.meanX += dx * share
        sum.meanY += dy * share
        sum.xx += b.xx + dx * dx * weight
        sum.yy += b.yy + dy * dy * weight
        sum.xy += b.xy + dx * dy * weight
        return sum
    }

    /// The slope of the regression of `x` on `y`: CUPED's θ, if these are the moments of both groups.
    package var slope: Double { self.yy > 0 ? self.xy / self.yy : 0 }

    /// The sample variance of `y`.
    package var varianceY: Double { self.count > 1 ? self.yy / (self.count - 1) : 0 }

    /// The mean of `x`, adjusted by the covariate `y` (CUPED) unless `slope` is zero.
    package func mean(slope: Double = 0) -> Sample {
        Sample(
            count: self.count,
            value: self.meanX,
            variance: self.variance(slope: slope),
            adjustment: -slope * self.meanY
        )
    }

    /// The ratio of the sums of `x` and `y`, with its variance by the delta method.
    package var ratio: Sample? {
        guard self.meanY != 0 else { return nil }
        let ratio = self.meanX / self.meanY
        return Sample(
            count: self.count,
            value: ratio,
            variance: self.variance(slope: ratio) / (self.meanY * self.meanY)
        )
    }

    /// The sample variance of `x − slope · y`.
    private func variance(slope: Double) -> Double {
        let squares = self.xx + slope * (slope * self.yy - 2 * self.xy)
        // Anything smaller is a rounding error.
        return self.count > 1 && squares > self.xx * 1e-13 ? squares / (self.count - 1) : 0
    }
}

extension Int128 {
    /// The same as `Double(self)`, which is not specialized and takes a hundred times as long.
    @inlinable package var double: Double {
        let low = Int64(truncatingIfNeeded: self)
        return Int128(low) == self ? Double(low) : Double(self)
    }
}
