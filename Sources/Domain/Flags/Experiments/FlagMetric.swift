extension FlagMetric {
    /// The method that aggregates a variation's events into a metric value.
    public enum Aggregation: String, Hashable, Sendable, CaseIterable {
        /// The share of units with at least one event.
        case share
        /// Events per unit.
        case count
        /// The sum of the values per unit.
        case sum
        /// The mean value per event.
        case mean
        /// Events per event of another kind.
        case rate
    }

    /// Errors per evaluation.
    public static let errorRate = FlagMetric(
        event: BuiltInEvent.error.rawValue,
        aggregation: .rate,
        per: BuiltInEvent.evaluation.rawValue,
        lowerIsBetter: true
    )
    /// The mean latency in milliseconds.
    public static let latency = FlagMetric(
        event: BuiltInEvent.latency.rawValue,
        aggregation: .mean,
        lowerIsBetter: true
    )
    /// The share of units with a conversion.
    public static let conversion = FlagMetric(event: BuiltInEvent.conversion.rawValue)
    /// The mean feedback score.
    public static let feedback = FlagMetric(
        event: BuiltInEvent.feedback.rawValue,
        aggregation: .mean
    )

    /// Whether its denominator counts events, and not units.
    package var isRatio: Bool { self.aggregation == .mean || self.aggregation == .rate }

    /// Whether it reads the values of events, and not only their number.
    package var usesValues: Bool { self.aggregation == .sum || self.aggregation == .mean }
}

/// The events that belong to one flag.
///
/// Events with other names count for all flags.
package enum BuiltInEvent: String, Hashable, Sendable, CaseIterable {
    case evaluation, view, click, error, conversion, latency, feedback
}

extension Guardrail {
    /// The action to take when a guardrail is breached.
    public enum Action: String, Hashable, Sendable, CaseIterable {
        /// Turns the flag off, as an emergency rollback does.
        case rollback
        /// Pauses a release, or stops an experiment.
        case pause
        /// Only raises an alert.
        case warn
    }
}
