internal import FlagStore
internal import Flags

extension GuardrailAnalysis {
    /// Checks a percentile by the share of units beyond its threshold; `nil` for other guardrails.
    ///
    /// The values and bounds of the result are such shares.
    func checkPercentile(_ guardrail: Guardrail, arm: Int) -> GuardrailResult? {
        guard let share = guardrail.exceedance, let metric = share.metric,
            let limit = share.threshold,
            let sums = guardrail.summedMetric.map(self.summary.sums)
        else { return nil }
        func measured(_ all: MetricSums) -> MetricSums {
            var sums = MetricSums()
            sums.add((EventTotal.scale, 0), sign: all.nonzeroUnits)
            sums.add((0, 0), sign: all.unitsWithY - all.nonzeroUnits)
            return sums
        }
        let arms = ArmPair(control: measured(sums[0]), treatment: measured(sums[arm]))
        var check = MetricCheck(share, metric, arms, test: self.test)
        // Counts and sums are 0 without an event, so a misspelled name would pass.
        let isReported = guardrail.metric.map(self.summary.sums)?.contains { $0.nonzeroUnits > 0 }
        if isReported == true { check.compare(with: limit) }
        var result = check.result
        result.guardrail = guardrail
        result.variation = self.plan.variations[arm].variation
        result.unreported = isReported != true
        return result
    }
}
