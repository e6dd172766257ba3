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

    /// The name of the saved metric that it stands for until a node writes it; `nil` for a definition.
    package var savedName: String? {
        self.event.first == "@" && self.aggregation == .share ? String(self.event.dropFirst()) : nil
    }

    /// Whether its denominator counts events, and not units.
    package var isRatio: Bool { self.aggregation == .mean || self.aggregation == .rate }

    /// Whether its values are shares of units or of evaluations.
    package var isProportion: Bool {
        self.aggregation == .share
            || self.event == Self.errorRate.event && self.per == Self.errorRate.per
    }

    /// The events that count only from a unit's first exposure.
    ///
    /// Both sides of a rate must cover the same time.
    package var timedEvents: [String] {
        let events = [self.event, self.per].filter { !$0.isEmpty }
        return events.contains(where: BuiltInEvent.alwaysCounts) ? [] : events
    }

    /// Whether it reads the values of events, and not only their number.
    package var usesValues: Bool { self.aggregation == .sum || self.aggregation == .mean }
}

/// The events that belong to one flag.
///
/// Events with other names count for all flags.
package enum BuiltInEvent: String, Hashable, Sendable, CaseIterable {
    case evaluation, view, click, error, conversion, latency, feedback

    /// Whether an event arises from using the flag, and so counts whenever it is reported.
    ///
    /// A delayed exposure or a wrong clock must not hide an error from a guardrail.
    package static func alwaysCounts(_ name: String) -> Bool {
        [.evaluation, .error, .latency].contains(Self(rawValue: name))
    }
}

extension Guardrail {
    /// For a percentile with a threshold: the equivalent guardrail on the share of values beyond it.
    ///
    /// The 95th percentile is at most 500 ms exactly if at most 5 % of the requests exceed 500 ms.
    package var exceedance: Guardrail? {
        guard let metric = self.metric, let level = metric.quantile, self.threshold != nil else {
            return nil
        }
        var share = self
        share.metric = FlagMetric(event: metric.event, lowerIsBetter: true)
        share.threshold = metric.lowerIsBetter ? ((1 - level) * 1e9).rounded() / 1e9 : level
        return share
    }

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
