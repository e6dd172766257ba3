/// An event that occurred for a user who received a flag's variation.
///
/// A flag's metrics, such as error rate, latency and feedback score, are computed from these
/// events. Count them with ``FlagEvaluating/track(_:_:variation:context:)``.
public enum UsageEvent: Hashable, Sendable {
    /// The feature was shown.
    case view
    /// The feature was used.
    case click
    /// The feature failed.
    case error
    /// The feature led to a conversion.
    case conversion
    /// The feature's latency, which is compared between users with and without the feature.
    case latency(Duration)
    /// A user's score, 0 through 5.
    ///
    /// Scores outside this range are ignored.
    case feedback(Double)
}

/// The setting that controls whether and how often a client reports flag usage.
public enum UsageReporting: Hashable, Sendable {
    /// The client does not count or report usage.
    case off
    /// The client reports usage at about this interval.
    ///
    /// Random jitter prevents clients that start together from reporting at the same time.
    case on(interval: Duration)

    /// The default, which reports every five seconds.
    public static let standard = UsageReporting.on(interval: .seconds(5))
}

/// Delivery statistics for the evaluations and events that a client counted.
public struct UsageStatistics: Hashable, Sendable {
    /// The number of evaluations and events that a node accepted.
    public var reported: UInt64 = 0
    /// The number of evaluations, events and users that the client or the node discarded at a
    /// limit.
    public var dropped: UInt64 = 0
    /// The number of evaluations and events that the client resent to another node, because the first
    /// one did not respond.
    ///
    /// A cluster counts them once from format level 3 on. An older one may count them twice.
    public var uncertain: UInt64 = 0

    /// Creates statistics with all counts at zero.
    public init() {}
}
