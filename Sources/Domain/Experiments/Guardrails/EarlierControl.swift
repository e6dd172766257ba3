internal import Flags

/// The last control group of a release, which stands in for the one that a step at 100 % lacks.
///
/// The comparison is not randomized, so its limit allows for all that differs between two harmless steps.
struct EarlierControl {
    /// The largest share of its events that a short step is taken to lack.
    private static let lateShareMax = 2.0 / 3

    let value: Double
    /// The worst value that the feature may have in the current step.
    let limit: Double

    /// `nil` unless the guardrail had bounds in an earlier step.
    init?(_ guardrail: Guardrail, in experiment: Experiment, ageMilliseconds: Int64) {
        guard let metric = guardrail.metric,
            let (evidence, _, age) = experiment.lastComparison(of: guardrail),
            let value = evidence.controlValue, let tolerance = evidence.tolerance,
            let bounds = evidence.bounds
        else { return nil }
        // A value per unit grows with the length of its step, and at most in proportion.
        let growth = metric.isRatio ? 1 : Double(max(1, ageMilliseconds)) / Double(max(1, age))
        var factor = metric.lowerIsBetter ? max(1, growth) : min(1, growth)
        // Late reports lower everything but a mean.
        if metric.aggregation != .mean, metric.lowerIsBetter {
            factor /= 1 - min(Self.lateShareMax, ReportDelay(ageMilliseconds: age).share)
        } else if metric.aggregation != .mean {
            factor *= 1 - ReportDelay(ageMilliseconds: ageMilliseconds).share
        }
        let error = (bounds.upper - bounds.lower) / 2
        let allowance = abs(value * (factor - 1)) + tolerance + error * max(1, factor)
        self.value = value
        self.limit = value - metric.direction * allowance
    }
}

extension Experiment {
    /// The evidence with which the last step that had a control group ended, and the length of that step.
    func lastComparison(
        of guardrail: Guardrail
    ) -> (GuardrailResult, DataQuality, ageMilliseconds: Int64)? {
        let passes = self.decisions.filter { $0.cause == .passed }
        return zip(passes, [self.startedAt] + passes.map(\.time)).compactMap { decision, start in
            decision.evidence.first {
                $0.guardrail == guardrail && $0.slice == nil && $0.controlUnits > 0
            }
            .map { ($0, decision.quality, decision.time.milliseconds(since: start)) }
        }.last
    }
}
