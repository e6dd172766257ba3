internal import FlagStore
internal import Flags
internal import Statistics

/// Checks the guardrails of an experiment or of a release's current step.
struct GuardrailAnalysis {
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
            let results = arms.map { self.checkDespiteOutliers(guardrail, metric, arm: $0) }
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

    /// Checks the metric, and again with a cap if a unit exceeds that.
    private func checkDespiteOutliers(
        _ guardrail: Guardrail,
        _ metric: FlagMetric,
        arm: Int
    ) -> GuardrailResult {
        let result = self.check(guardrail, metric, arm: arm)
        guard result.status != .breached, let capped = guardrail.cappedMetric,
            self.summary.sums(of: capped) != self.summary.sums(of: metric)
        else { return result }
        let second = self.check(guardrail, capped, arm: arm)
        return second.status == .breached ? second : result
    }

    private func check(_ guardrail: Guardrail, _ metric: FlagMetric, arm: Int) -> GuardrailResult {
        let sums = self.summary.sums(of: metric)
        var check = MetricCheck(
            guardrail,
            metric,
            control: sums[0],
            treatment: sums[arm],
            test: self.test
        )
        check.result.variation = self.plan.variations[arm].variation
        if guardrail.threshold == nil, self.plan.variations[0].weight == 0 {
            check.result.status = .notApplicable
        } else if BuiltInEvent(rawValue: metric.event) == nil,
            sums.allSatisfy({ $0.nonzeroUnits == 0 })
        {
            // The name may be misspelled, so the absence of events is no evidence.
            check.result.unreported = true
        } else if let threshold = guardrail.threshold {
            check.compare(with: threshold)
            if check.result.status != .breached, let start = self.signals.windowStart {
                MetricWindow(metric: metric, start: start.sums(of: metric)[arm], end: sums[arm])
                    .check(threshold, &check.result)
            }
        } else {
            check.compareWithControl()
        }
        return check.result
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
