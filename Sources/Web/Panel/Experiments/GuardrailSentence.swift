internal import Experiments
internal import Flags

/// A common guardrail, which the form shows as a sentence around its limit.
enum GuardrailSentence: CaseIterable {
    case errors, slow, slower

    var metric: FlagMetric {
        guard self != .errors else { return .errorRate }
        var metric = FlagMetric.latency
        metric.quantile = 0.95
        return metric
    }

    /// Whether the limit is a fixed value, and not a margin against the control group.
    var isThreshold: Bool { self != .slower }

    /// The unit of a limit that is typed without one.
    var unit: MetricAmount.Unit { self == .slow ? .milliseconds : .percent }

    /// Whether the sentence and its action say all of a guardrail.
    func says(_ guardrail: Guardrail) -> Bool {
        guardrail.metric == self.metric && !guardrail.pauseOnPrediction
            && (self.isThreshold ? guardrail.threshold != nil : guardrail.relative)
    }

    /// The limit of a guardrail that it says, without the unit.
    func limit(of guardrail: Guardrail) -> String {
        let amount = MetricAmount(guardrail.threshold ?? guardrail.margin ?? 0, self.unit)
        return String(amount.text.dropLast(self.unit.rawValue.count))
    }

    /// The words before and after the limit.
    func words(_ say: (String, String) -> String) -> (before: String, after: String) {
        switch self {
        case .errors: (say("Errors above", "Errores por encima de"), "%")
        case .slow:
            (
                say(
                    "Slowest 5 % of requests above",
                    "El 5 % más lento de las solicitudes supera"
                ), "ms"
            )
        case .slower:
            (
                say(
                    "Slowest 5 % of requests more than",
                    "El 5 % más lento de las solicitudes tarda un"
                ),
                say("% slower than without the feature", "% más que sin la función")
            )
        }
    }
}
