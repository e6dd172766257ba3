internal import FlagStore
internal import Flags
internal import Statistics

/// Checks one guardrail in one arm, on the totals of the phase.
struct MetricCheck {
    /// A breach is predicted if the bound would show it with this multiple of the present units.
    private static let horizon = 1.5
    /// The harm that a guardrail without a margin must rule out, in standard deviations between units.
    private static let defaultTolerance = 0.1
    /// The same for rare events, as a share of affected units.
    private static let rareTolerance = 0.01

    var result: GuardrailResult
    private let metric: FlagMetric
    private let control: MetricSums
    private let treatment: MetricSums
    private let test: SequentialTest

    init(
        _ guardrail: Guardrail,
        _ metric: FlagMetric,
        control: MetricSums,
        treatment: MetricSums,
        test: SequentialTest
    ) {
        (self.metric, self.control, self.treatment, self.test) = (metric, control, treatment, test)
        self.result = GuardrailResult(
            guardrail: guardrail,
            status: .unknown,
            units: UInt64(treatment.units),
            value: metric.sample(Moments(treatment))?.value,
            controlUnits: UInt64(control.units),
            controlValue: metric.sample(Moments(control))?.value
        )
    }

    mutating func compare(with threshold: Double) {
        guard self.treatment.units >= Comparison.unitsMin,
            var sample = self.metric.sample(Moments(self.treatment))
        else { return }
        guard self.treatment.nonzeroUnits >= Comparison.eventUnitsMin else {
            return self.judgeRare(limit: threshold)
        }
        // Too few events by chance also mean too little variance, so use at least the variance at the threshold.
        if self.metric.aggregation == .share {
            sample.variance = max(sample.variance, threshold * (1 - threshold))
        } else if self.metric.aggregation != .mean, sample.value > 0 {
            // Far below the threshold, more than this factor would only delay a clear result.
            sample.variance *= min(max(1, threshold / sample.value), 4)
        }
        self.judge(sample.estimate, reference: threshold, margin: 0, tolerance: 0)
    }

    mutating func compareWithControl() {
        let guardrail = self.result.guardrail
        let scale = guardrail.relative ? abs(self.result.controlValue ?? 0) : 1
        // No amount of data could prove a fraction of zero.
        let margin = scale > 0 ? guardrail.margin.map { $0 * scale } : nil
        guard
            let comparison = Comparison(
                self.metric,
                control: self.control,
                treatment: self.treatment
            ), comparison.isReliable
        else {
            if self.metric.lowerIsBetter { self.judgeRare(limit: margin ?? Self.rareTolerance) }
            return
        }
        let difference = comparison.cautiousDifference
        let inverseUnits =
            1 / self.metric.measuredUnits(self.control) + 1
            / self.metric.measuredUnits(self.treatment)
        var tolerance =
            margin ?? Self.defaultTolerance * difference.standardError / inverseUnits.squareRoot()
        if guardrail.relative, margin != nil {
            // The control's value is an estimate too: passing uses its lower bound.
            let critical = self.test.oneSidedCriticalValue(count: difference.count)
            tolerance *= max(0, 1 - critical / abs(comparison.control.estimate.score))
        }
        self.judge(difference, reference: 0, margin: margin ?? 0, tolerance: tolerance)
    }

    /// A breach needs significant harm whose estimate exceeds `margin`.
    ///
    /// To pass, the upper bound of the harm must be within `tolerance`.
    private mutating func judge(
        _ estimate: Estimate,
        reference: Double,
        margin: Double,
        tolerance: Double
    ) {
        let test = self.test
        func reach(growth: Double) -> Double {
            test.oneSidedCriticalValue(count: estimate.count * growth) * estimate.standardError
                / growth.squareRoot()
        }
        let critical = test.oneSidedCriticalValue(count: estimate.count)
        self.result.bounds = ResultInterval(
            estimate.value,
            estimate.interval(criticalValue: critical)
        )
        let harm = (reference - estimate.value) * self.metric.direction
        if harm > max(margin, reach(growth: 1)) {
            self.result.status = .breached
        } else if harm > max(margin, reach(growth: Self.horizon)) {
            self.result.status = .predicted
            let growth = bisect(1...Self.horizon) { harm > reach(growth: $0) }
            self.result.breachAtUnits = UInt64((Double(self.result.units) * growth).rounded(.up))
        } else {
            self.result.status = harm + reach(growth: 1) <= tolerance ? .passed : .undecided
        }
    }

    /// With few events or none, only the share of affected units can be bounded.
    private mutating func judgeRare(limit: Double) {
        let units = self.metric.measuredUnits(self.treatment)
        guard units >= Double(Comparison.unitsMin), let value = self.result.value else { return }
        let share = Sample(count: units, proportion: Double(self.treatment.nonzeroUnits) / units)
            .wilsonInterval(criticalValue: self.test.oneSidedCriticalValue(count: units)).upper
        if self.metric.lowerIsBetter {
            if !self.metric.usesValues, max(share, value) < limit { self.result.status = .passed }
        } else if let typical = self.valueOfAffectedUnit, max(share * typical, value) < limit {
            self.result.status = .breached
        }
    }

    /// The typical value of a unit with events; `nil` if the application may not report the metric at all.
    private var valueOfAffectedUnit: Double? {
        let affected = self.control.nonzeroUnits
        if self.metric.aggregation == .share {
            return affected + self.treatment.nonzeroUnits > 0 ? 1 : nil
        }
        guard affected >= Comparison.eventUnitsMin, let value = self.result.controlValue else {
            return nil
        }
        return value * self.metric.measuredUnits(self.control) / Double(affected)
    }
}
