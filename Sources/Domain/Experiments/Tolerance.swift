internal import FlagStore
internal import Flags
internal import Statistics

/// The harm that a comparison with the control group must rule out to pass.
struct Tolerance {
    /// The units with the feature that the default needs, so that a rare and severe harm can appear at all.
    static let unitsMin = 1_000
    /// The share of units that a harmful event may always affect: no data could prove a fraction of zero.
    private static let rareShare = 0.0025

    /// In the unit of the metric.
    let size: Double
    /// The same as a fraction of the control group's value; 0 if it does not depend on that.
    let fraction: Double
    /// The same for events that are too rare for a comparison, as a share of affected units.
    let share: Double
    let isDefault: Bool

    /// Finds the margin of the guardrail, or the default.
    ///
    /// - Parameter capped: the sums of the control group with extreme units capped.
    init(_ guardrail: Guardrail, _ metric: FlagMetric, control: MetricSums, capped: MetricSums) {
        if let margin = guardrail.margin, !guardrail.relative {
            (self.size, self.fraction, self.share, self.isDefault) = (margin, 0, margin, false)
            return
        }
        func magnitude(_ sums: MetricSums) -> Double {
            abs(metric.sample(Moments(sums))?.value ?? 0)
        }
        let value = magnitude(control)
        let affected = Double(control.nonzeroUnits) / max(1, metric.measuredUnits(control))
        if let margin = guardrail.margin, value > 0 {
            (self.size, self.fraction, self.isDefault) = (margin * value, margin, false)
            self.share = margin * min(value, affected)
            return
        }
        // The fraction grows as events get rarer, so that the number of units that it takes stays about the same.
        let fraction = min(max(0.1, 0.05 / affected.squareRoot()), metric.lowerIsBetter ? 0.5 : 0.2)
        let usual = min(value, magnitude(capped))
        var floor = 0.0
        if metric.lowerIsBetter, !metric.usesValues {
            floor = Self.rareShare * (usual < affected ? usual / affected : 1)
        }
        self.size = max(floor, fraction * usual)
        self.fraction = self.size > floor ? fraction : 0
        self.share = max(Self.rareShare, fraction * min(usual, affected))
        self.isDefault = true
    }
}
