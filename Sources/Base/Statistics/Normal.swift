internal import RealModule

/// The standard normal distribution.
package enum Normal {
    /// The probability density.
    package static func density(_ z: Double) -> Double {
        Double.exp(-z * z / 2) / (2 * Double.pi).squareRoot()
    }

    /// The probability of a value up to `z`.
    package static func cdf(_ z: Double) -> Double { Double.erfc(-z / 2.0.squareRoot()) / 2 }

    /// The inverse of `cdf`.
    package static func quantile(_ probability: Double) -> Double {
        if probability > 0.5 { return -Self.quantile(1 - probability) }
        return bisect(-40...0) { Self.cdf($0) >= probability }
    }
}

/// The point of `range` at which a monotonic condition becomes true; its upper bound if there is none.
package func bisect(_ range: ClosedRange<Double>, _ holds: (Double) -> Bool) -> Double {
    var (low, high) = (range.lowerBound, range.upperBound)
    for _ in 0..<80 {
        let middle = (low + high) / 2
        guard low < middle, middle < high else { break }
        if holds(middle) { high = middle } else { low = middle }
    }
    return high
}
