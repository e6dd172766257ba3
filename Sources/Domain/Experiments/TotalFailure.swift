internal import FlagStore
internal import Flags
internal import Statistics

/// Detects that most of what the feature's units do fails, where the usual test lacks units or a control group.
///
/// It uses Chernoff's bound, which holds for any number of units and any distribution between 0 and 1.
struct TotalFailure {
    private static let unitsMin = 3
    private static let alpha = 0.001
    /// A count or an amount is a complete failure at this multiple of the expected value.
    private static let factor = 10.0

    let metric: FlagMetric
    let threshold: Double?
    /// With extreme units capped.
    let arms: ArmPair

    var isEvident: Bool {
        let treatment = self.arms.treatment
        let units = self.metric.isRatio ? treatment.effectiveUnits : Double(treatment.units)
        guard units >= Double(Self.unitsMin), let (found, expected) = self.failures,
            found >= 0.5, expected <= 0.5
        else { return false }
        return Sample(count: units, proportion: found).chernoffBound(mean: expected) < Self.alpha
    }

    /// The degree of failure from 0 to 1: with the feature, and at most if the feature is harmless.
    private var failures: (found: Double, expected: Double)? {
        let (metric, control, treatment) = (self.metric, self.arms.control, self.arms.treatment)
        guard let value = metric.sample(Moments(treatment))?.value,
            control.nonzeroUnits + treatment.nonzeroUnits >= Self.unitsMin,
            let reference = self.threshold ?? self.controlValue
        else { return nil }
        if metric.aggregation == .share || metric.per == BuiltInEvent.evaluation.rawValue {
            return metric.lowerIsBetter ? (min(1, value), reference) : (1 - value, 1 - reference)
        }
        guard metric.lowerIsBetter, reference > 0 else { return nil }
        let affected = Double(treatment.nonzeroUnits) / metric.measuredUnits(treatment)
        return (min(1, affected, value / (Self.factor * reference)), 1 / Self.factor)
    }

    private var controlValue: Double? {
        let (metric, control) = (self.metric, self.arms.control)
        let value = metric.sample(Moments(control))?.value
        if metric.usesValues {
            return control.nonzeroUnits >= Comparison.eventUnitsMin ? value : nil
        }
        // Without a control group, only errors are known to be the exception.
        guard value != nil || metric.lowerIsBetter && metric.event == BuiltInEvent.error.rawValue
        else { return nil }
        // Laplace's rule keeps a small group from proving a rate of 0.
        return ((value ?? 0) * Double(control.units) + 1) / Double(control.units + 2)
    }
}
