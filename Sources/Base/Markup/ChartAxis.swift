/// A range along an axis, and the round numbers in it.
package struct ChartAxis {
    let from: Double
    let to: Double

    package init(from: Double, to: Double) {
        self.from = from
        self.to = to
    }

    /// A number with at most one decimal, as SVG reads it.
    package static func coordinate(_ number: Double) -> String {
        let tenths = Self.whole(min(max(number, -100_000), 100_000) * 10)
        let (whole, rest) = tenths.magnitude.quotientAndRemainder(dividingBy: 10)
        return "\(tenths < 0 ? "-" : "")\(whole)\(rest == 0 ? "" : ".\(rest)")"
    }

    /// The nearest whole number; 0 for numbers that no chart can show.
    private static func whole(_ number: Double) -> Int64 {
        abs(number) < 1e15 ? Int64(number < 0 ? number - 0.5 : number + 0.5) : 0
    }

    /// Where a number is, in percent of the range; what is outside is at its edge.
    package func share(_ number: Double) -> Double {
        guard self.to > self.from else { return 0 }
        return min(max((number - self.from) / (self.to - self.from), 0), 1) * 100
    }

    /// Round times within the range, of which one is zero if it is in the range.
    package func steps(most: Int) -> [Double] {
        let length = self.to - self.from
        guard length > 0, length.isFinite else { return [] }
        let seconds = [1.0, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1_800, 3_600].map { $0 * 1_000 }
        let step =
            length < 1_000 * Double(most)
            ? Self.step(length, most)
            : seconds.first { length / $0 <= Double(most) } ?? Self.step(length, most)
        let first = Self.whole(self.from / step)
        return (0...Int64(most) + 1).map { Double(first + $0) * step }
            .filter { $0 >= self.from && $0 <= self.to }
    }

    /// Round numbers from zero to the first one that is not below `highest`.
    static func steps(upTo highest: Double, most: Int) -> [Double] {
        guard highest > 0, highest.isFinite else { return [0] }
        let step = Self.step(highest, most)
        return (0...most).map { Double($0) * step }.filter { $0 - step < highest }
    }

    /// The least of 1, 2, 5, 10, 20 … that divides a length into no more than `most` parts.
    private static func step(_ length: Double, _ most: Int) -> Double {
        var unit = length < 1 ? 0.01 : 0.1
        while unit < length, unit.isFinite {
            for factor in [1.0, 2, 5] where length / (unit * factor) <= Double(most) {
                return unit * factor
            }
            unit *= 10
        }
        return unit
    }
}
