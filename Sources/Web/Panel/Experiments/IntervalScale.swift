internal import Flags

/// An axis with round ticks that contains zero and some intervals.
struct IntervalScale {
    /// Ascending; from two to six.
    let ticks: [Double]

    init(_ intervals: [ResultInterval]) {
        let ends = intervals.flatMap { [$0.lower, $0.upper] }.filter { abs($0) < 1e30 }
        let (low, high) = (ends.reduce(0, min), ends.reduce(0, max))
        var power = 0.001
        while power * 20 < high - low { power *= 10 }
        let step = power * ([1, 2].first { $0 * power * 4 >= high - low } ?? 5)
        let (first, last) = (Int((low / step).rounded(.down)), Int((high / step).rounded(.up)))
        self.ticks = (first...max(first + 1, last)).map { Double($0) * step }
    }

    /// The place of a value between those of the first and the last tick, to one decimal.
    func position(_ value: Double, from start: Double, to end: Double) -> String {
        let share = (value - self.ticks[0]) / (self.ticks[self.ticks.count - 1] - self.ticks[0])
        return String(((start + min(1, max(0, share)) * (end - start)) * 10).rounded() / 10)
    }
}
