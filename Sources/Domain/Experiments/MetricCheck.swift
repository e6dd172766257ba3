internal import FlagStore
internal import Flags
internal import Statistics

/// Checks one guardrail in one arm, on the totals of the phase.
struct MetricCheck {
    /// A breach is predicted if the bound would show it with this multiple of the present units.
    private static let horizon = 1.5

    var result: GuardrailResult
    private let metric: FlagMetric
    private let control: MetricSums
    private let treatment: MetricSums
    private let test: SequentialTest

    init(_ guardrail: Guardrail, _ metric: FlagMetric, _ arms: ArmPair, test: SequentialTest) {
        let (control, treatment) = (arms.control, arms.treatment)
        (self.metric, self.control, self.treatment, self.test) = (metric, control, treatment, test)
        self.result = GuardrailResult(
            guardrail: guardrail,
            status: .unknown,
            units: UInt64(metric.reportingUnits(treatment)),
            value: metric.sample(Moments(treatment))?.value,
            controlUnits: UInt64(metric.reportingUnits(control)),
            controlValue: metric.sample(Moments(control))?.value,
            cappedUnits: UInt64(arms.cappedUnits)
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
        let estimate = sample.estimate
        let upper = self.metric.isProportion && sample.value <= 1 ? 1 : Double.infinity
        let isSigned = self.metric.usesValues && (self.metric.unit == .plain || sample.value < 0)
        self.judge(estimate, reference: threshold, within: (isSigned ? -.infinity : 0)...upper)
        if self.result.status == .undecided, self.result.units >= Comparison.unitsMin,
            (threshold - estimate.value) * self.metric.direction + self.reach(estimate) <= 0
        {
            self.result.status = .passed
        }
    }

    mutating func compareWithControl(_ tolerance: Tolerance) {
        let comparison = Comparison(self.metric, control: self.control, treatment: self.treatment)
        guard let comparison, comparison.isReliable else {
            guard self.metric.lowerIsBetter, !self.metric.usesValues else { return }
            self.result.tolerance = tolerance.share
            return self.judgeRare(limit: tolerance.share)
        }
        self.result.tolerance = tolerance.size
        var difference = comparison.cautiousDifference
        let isBounded =
            self.metric.isProportion && !comparison.isAdjusted
            && max(comparison.control.value, comparison.treatment.value) <= 1
        self.judge(
            difference,
            margin: tolerance.isDefault ? 0 : tolerance.size,
            within: isBounded ? -1...1 : -Double.infinity...Double.infinity
        )
        guard self.result.status == .undecided, self.result.units >= Comparison.unitsMin else {
            return
        }
        let harm = -difference.value * self.metric.direction
        let isTooEarly = tolerance.isDefault && self.result.units < Tolerance.unitsMin
        // A relative tolerance shares the error of the control's value (Fieller). An extreme unit
        // therefore widens the bound by more than it can widen the tolerance.
        if comparison.control.value * self.metric.direction < 0 {
            let extra = tolerance.fraction * (2 + tolerance.fraction)
            let variance = difference.standardError * difference.standardError
            difference.standardError =
                (variance + extra * comparison.control.squaredError).squareRoot()
        }
        if harm + self.reach(difference) <= (isTooEarly ? 0 : tolerance.size) {
            self.result.status = .passed
        }
    }

    /// The distance from an estimate to its bound, after the units have grown by a factor.
    private func reach(_ estimate: Estimate, growth: Double = 1) -> Double {
        self.test.oneSidedCriticalValue(count: estimate.count * growth) * estimate.standardError
            / growth.squareRoot()
    }

    /// A breach needs significant harm whose estimate exceeds `margin`.
    ///
    /// - Parameter possible: the values that the estimated quantity can have.
    private mutating func judge(
        _ estimate: Estimate,
        reference: Double = 0,
        margin: Double = 0,
        within possible: ClosedRange<Double>
    ) {
        let reach = self.reach(estimate)
        self.result.bounds = ResultInterval(
            estimate: estimate.value,
            lower: max(possible.lowerBound, estimate.value - reach),
            upper: min(possible.upperBound, estimate.value + reach)
        )
        let harm = (reference - estimate.value) * self.metric.direction
        if harm > max(margin, reach) {
            self.result.status = .breached
        } else if harm > max(margin, self.reach(estimate, growth: Self.horizon)) {
            self.result.status = .predicted
            let growth = bisect(1...Self.horizon) { harm > self.reach(estimate, growth: $0) }
            self.result.breachAtUnits = UInt64((Double(self.result.units) * growth).rounded(.up))
        } else {
            self.result.status = .undecided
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
