internal import FlagStore
internal import Flags
internal import Statistics

/// Detects that the events of busy units take a rate or a mean far beyond its maximum.
///
/// A test between units cannot confirm this for a few of them, which might fail without the feature too.
struct BusyUnits {
    /// The number of events from which a unit is busy.
    private static let eventsMin = 10.0
    /// The multiple of the maximum that the value must reach.
    private static let factor = 1.5
    /// The least total excess: in events for a rate, and in multiples of the maximum for a mean.
    private static let excessMin = 50.0
    /// The multiple of the control group's value that it must reach, if that exceeds the maximum too.
    private static let controlFactor = 5.0

    let metric: FlagMetric
    /// With extreme values capped, and all weights in full.
    let arms: ArmPair

    func exceed(_ maximum: Double) -> Bool {
        let (metric, treatment) = (self.metric, self.arms.treatment)
        guard metric.isRatio, metric.lowerIsBetter, maximum > 0,
            let value = metric.sample(Moments(treatment))?.value
        else { return false }
        let events = Double(treatment.y) / Double(EventTotal.scale)
        let excess = (value - maximum) * events / (metric.usesValues ? maximum : 1)
        let control = metric.sample(Moments(self.arms.control))?.value ?? 0
        return events >= Self.eventsMin * treatment.effectiveUnits
            && value >= Self.factor * maximum && excess >= Self.excessMin
            && (control <= maximum || value >= Self.controlFactor * control)
    }
}
