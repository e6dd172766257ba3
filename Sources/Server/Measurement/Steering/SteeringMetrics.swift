internal import Flags
internal import Service

/// What the steering worker of this node has seen and done.
struct SteeringMetrics {
    var experiments = 0
    var units = 0
    /// By label.
    var decisions: [String: Double] = [:]
    var answeredQueries = 0.0
    var unknownQueries = 0.0

    func add(to text: inout PrometheusText) {
        text.add(
            "bandera_experiments",
            "Experiments and guarded releases without a final result.",
            Double(self.experiments)
        )
        text.add("bandera_experiment_units", "Units that they keep in memory.", Double(self.units))
        text.add(
            "bandera_steering_decisions_total",
            "Decisions that this node committed as the leader.",
            by: "cause",
            SteeringDecision.labels.map { ($0, self.decisions[$0] ?? 0) }
        )
        text.add(
            "bandera_guardrail_queries_total",
            "Prometheus queries of guardrails.",
            by: "result",
            [("value", self.answeredQueries), ("unknown", self.unknownQueries)]
        )
    }
}
