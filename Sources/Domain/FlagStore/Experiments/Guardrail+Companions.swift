package import Flags

/// The measurements that show whether the figures of a guardrail can be trusted.
///
/// Each is a guardrail itself, so that one test serves for all.
extension Guardrail {
    /// The same guardrail without the cap of its metric; `nil` if it has none.
    package var uncapped: Guardrail? {
        guard self.metric?.cap != nil else { return nil }
        var guardrail = self
        guardrail.metric?.cap = nil
        return guardrail
    }

    /// For a mean: each unit reports about as many values as without the feature.
    package var valuesPerUnit: Guardrail? {
        guard let metric = self.metric, metric.aggregation == .mean else { return nil }
        return Self.comparing(FlagMetric(event: metric.event, aggregation: .count))
    }

    /// For the mean of a cost, such as latency: the same for each evaluation.
    package var valuesPerEvaluation: Guardrail? {
        guard let metric = self.metric, metric.aggregation == .mean, metric.lowerIsBetter else {
            return nil
        }
        return Self.comparing(
            FlagMetric(
                event: metric.event,
                aggregation: .rate,
                per: BuiltInEvent.evaluation.rawValue
            )
        )
    }

    /// For a rate per evaluation: the feature does not flatter it by the number of evaluations.
    package var evaluationsPerUnit: Guardrail? {
        guard let metric = self.metric, metric.per == BuiltInEvent.evaluation.rawValue else {
            return nil
        }
        return Self.comparing(
            FlagMetric(event: metric.per, aggregation: .count, lowerIsBetter: metric.lowerIsBetter)
        )
    }

    /// Whether its cap keeps the metric from ever exceeding the maximum.
    package var isDisabledByCap: Bool {
        guard let metric = self.metric, metric.lowerIsBetter, let cap = metric.cap,
            let threshold = self.threshold
        else { return false }
        return cap <= threshold
    }

    var companions: [Guardrail] {
        [self.uncapped, self.valuesPerUnit, self.valuesPerEvaluation, self.evaluationsPerUnit]
            .compactMap(\.self)
    }

    private static func comparing(_ metric: FlagMetric) -> Guardrail {
        Guardrail(metric: metric, margin: 0.1, relative: true)
    }
}
