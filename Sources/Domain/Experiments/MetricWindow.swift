internal import FlagStore
internal import Flags
internal import Statistics

/// The recent events of a rate or a mean in one arm.
///
/// It shows a sudden failure that hours of good events would dilute in the totals.
struct MetricWindow {
    /// High, because a long release has many windows.
    static let criticalValue = 4.0

    let metric: FlagMetric
    let start: MetricSums
    let end: MetricSums

    /// Marks the result as breached if the recent value is clearly beyond the threshold.
    func check(_ threshold: Double, control: MetricWindow, _ result: inout GuardrailResult) {
        let events = (self.end.y - self.start.y) / Int128(EventTotal.scale)
        guard self.metric.isRatio, events >= Comparison.unitsMin,
            self.end.nonzeroUnits >= Comparison.eventUnitsMin
        else { return }
        let (x, y) = (Double(self.end.x - self.start.x), Double(self.end.y - self.start.y))
        let harm = (threshold * y - x) * self.metric.direction
        guard harm > Self.criticalValue * self.variance(threshold).squareRoot() else { return }
        result.status = .breached
        result.value = x / y
        if control.end.y > control.start.y {
            result.controlValue =
                Double(control.end.x - control.start.x) / Double(control.end.y - control.start.y)
        }
        result.bounds = nil
        (result.breachAtUnits, result.blockingUnits) = (0, 0)
        result.recentEvents = UInt64(clamping: events)
    }

    /// The variance of the window's sum, from the growth of the units' squares.
    ///
    /// What a single unit adds to the sum, it also adds to the standard error. A breach therefore needs more
    /// affected units than the square of the critical value.
    private func variance(_ threshold: Double) -> Double {
        func squares(_ sums: MetricSums, around ratio: Double) -> Double {
            let cross = ratio * Double(sums.yy) - 2 * Double(sums.xy)
            return max(0, Double(sums.xx) + ratio * cross)
        }
        // Counts only grow, so their squares around zero are a strict bound.
        if self.metric.aggregation == .rate, self.metric.lowerIsBetter {
            return abs(Double(self.end.xx - self.start.xx))
        }
        let ratio = Moments(self.start).ratio?.value ?? threshold
        let (before, after) = (squares(self.start, around: ratio), squares(self.end, around: ratio))
        // Deviations of returning units can cancel out, so assume at least the usual growth.
        let usual = before * Double(self.end.y - self.start.y) / Double(max(1, self.start.y))
        return max(abs(after - before), usual)
    }
}
