internal import FlagStore
internal import Flags
internal import Statistics

/// Checks the guardrails of an experiment or of a release's current step.
struct GuardrailAnalysis {
    /// A breach is predicted if the bound would show it with this multiple of the present units.
    private static let horizon = 1.5
    /// For a rate in the window.
    ///
    /// High, because a long release has many windows.
    private static let windowCriticalValue = 4.0

    private let plan: ExperimentPlan
    private let summary: PhaseSummary
    private let signals: Signals
    private let test: SequentialTest

    init(_ experiment: Experiment, _ summary: PhaseSummary, _ signals: Signals) {
        self.plan = experiment.plan
        self.summary = summary
        self.signals = signals
        // Bonferroni: the probability of a false alarm holds for the whole release.
        let tests =
            self.plan.guardrails.count * (self.plan.variations.count - 1)
            * max(1, Int(experiment.releaseSteps))
        self.test = SequentialTest(alpha: self.plan.significanceLevel / Double(max(1, tests)))
    }

    func results() -> [GuardrailResult] {
        self.plan.guardrails.map { guardrail in
            guard let metric = guardrail.metric else { return self.checkQuery(guardrail) }
            let arms = self.plan.variations.indices.dropFirst().filter {
                self.plan.variations[$0].weight > 0
            }
            let results = arms.map { self.check(guardrail, metric, arm: $0) }
            let worst = GuardrailResult.Status.allCases.last { status in
                results.contains { $0.status == status }
            }
            return results.first { $0.status == worst }
                ?? GuardrailResult(guardrail: guardrail, status: .notApplicable)
        }
    }

    private func checkQuery(_ guardrail: Guardrail) -> GuardrailResult {
        var result = GuardrailResult(guardrail: guardrail, status: .unknown)
        switch self.signals.readings[guardrail.query] {
        case .value(let value):
            result.value = value
            result.status = value > guardrail.threshold ?? 0 ? .breached : .passed
        case .problem(let problem): result.problem = problem
        case nil: break
        }
        return result
    }

    private func check(_ guardrail: Guardrail, _ metric: FlagMetric, arm: Int) -> GuardrailResult {
        let sums = self.summary.sums(of: metric)
        let (treatment, sample) = (sums[arm], metric.sample(Moments(sums[arm])))
        var result = GuardrailResult(
            guardrail: guardrail,
            status: .unknown,
            variation: self.plan.variations[arm].variation,
            units: UInt64(treatment.units),
            value: sample?.value,
            controlUnits: UInt64(sums[0].units),
            controlValue: metric.sample(Moments(sums[0]))?.value
        )
        if let threshold = guardrail.threshold {
            if let sample, treatment.units >= Comparison.unitsMin,
                treatment.nonzeroUnits >= Comparison.eventUnitsMin
            {
                self.judge(sample.estimate, reference: threshold, margin: 0, metric, &result)
            } else {
                self.judgeRare(treatment, limit: threshold, metric, &result)
            }
            if let start = self.signals.windowStart?.sums(of: metric)[arm], metric.isRatio {
                self.judgeWindow(from: start, to: treatment, threshold: threshold, metric, &result)
            }
            return result
        }
        let margin = guardrail.margin.map {
            guardrail.relative ? $0 * abs(result.controlValue ?? 0) : $0
        }
        if self.plan.variations[0].weight == 0 {
            result.status = .notApplicable
        } else if let comparison = Comparison(metric, control: sums[0], treatment: treatment),
            comparison.isReliable
        {
            self.judge(comparison.cautiousDifference, reference: 0, margin: margin, metric, &result)
        } else if metric.lowerIsBetter {
            self.judgeRare(treatment, limit: margin, metric, &result)
        }
        return result
    }

    /// A breach needs certain harm whose estimate exceeds the margin.
    ///
    /// To pass, the harm must certainly be
    /// within the margin, if there is one.
    private func judge(
        _ estimate: Estimate,
        reference: Double,
        margin: Double?,
        _ metric: FlagMetric,
        _ result: inout GuardrailResult
    ) {
        func reach(growth: Double) -> Double {
            self.test.oneSidedCriticalValue(count: estimate.count * growth) * estimate.standardError
                / growth.squareRoot()
        }
        let critical = self.test.oneSidedCriticalValue(count: estimate.count)
        result.bounds = ResultInterval(estimate.value, estimate.interval(criticalValue: critical))
        let harm = (reference - estimate.value) * metric.direction
        if harm > max(margin ?? 0, reach(growth: 1)) {
            result.status = .breached
        } else if harm > max(margin ?? 0, reach(growth: Self.horizon)) {
            result.status = .predicted
            let growth = bisect(1...Self.horizon) { harm > reach(growth: $0) }
            result.breachAtUnits = UInt64((Double(result.units) * growth).rounded(.up))
        } else {
            result.status = harm + reach(growth: 1) <= margin ?? .infinity ? .passed : .undecided
        }
    }

    /// With few events or none, only the share of affected units can be bounded.
    private func judgeRare(
        _ sums: MetricSums,
        limit: Double?,
        _ metric: FlagMetric,
        _ result: inout GuardrailResult
    ) {
        guard sums.units >= Comparison.unitsMin, let value = result.value,
            ![.mean, .sum].contains(metric.aggregation)
        else { return }
        guard let limit else {
            if sums.nonzeroUnits == 0 || value <= result.controlValue ?? 0 {
                result.status = .passed
            }
            return
        }
        let units = Double(sums.units)
        let upper = Sample(count: units, proportion: Double(sums.nonzeroUnits) / units)
            .wilsonInterval(criticalValue: self.test.oneSidedCriticalValue(count: units)).upper
        guard max(upper, value) < limit else { return }
        if metric.lowerIsBetter {
            result.status = .passed
        } else if metric.aggregation == .share,
            self.summary.sums(of: metric).contains(where: { $0.nonzeroUnits > 0 })
        {
            result.status = .breached
        }
    }

    /// Detects a sudden failure, which hours of good events would dilute in the totals.
    private func judgeWindow(
        from start: MetricSums,
        to end: MetricSums,
        threshold: Double,
        _ metric: FlagMetric,
        _ result: inout GuardrailResult
    ) {
        let events = (end.y - start.y) / Int128(EventTotal.scale)
        guard events >= Comparison.unitsMin, end.nonzeroUnits >= Comparison.eventUnitsMin else {
            return
        }
        let value = Double(end.x - start.x) / Double(end.y - start.y)
        var bound = value
        if metric.aggregation == .rate, (0...1).contains(value) {
            let interval = Sample(count: Double(events), proportion: value).wilsonInterval(
                criticalValue: Self.windowCriticalValue
            )
            bound = metric.lowerIsBetter ? interval.lower : interval.upper
        }
        guard result.status != .breached, (threshold - bound) * metric.direction > 0 else { return }
        result.status = .breached
        result.value = value
        result.bounds = nil
        result.breachAtUnits = 0
        result.recentEvents = UInt64(clamping: events)
    }
}

extension GuardrailResult {
    /// Whether it lets a release advance.
    ///
    /// A guardrail that only warns never holds it.
    var permitsProgress: Bool {
        self.status == .passed || self.status == .notApplicable || self.guardrail.action == .warn
    }
}
