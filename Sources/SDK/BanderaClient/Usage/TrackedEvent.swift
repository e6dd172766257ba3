public import Flags

/// A custom event that your application names, as in OpenFeature (specification, section 6).
///
/// The client passes the event to ``ClientConfiguration/onTrack``, where you can forward it to your
/// analytics. The event also counts for experiments and guardrails that have a metric with the same
/// name. For events of a specific flag, use ``UsageEvent``.
public struct TrackedEvent: Hashable, Sendable {
    /// The event's name, such as `checkout`.
    public var name: String
    /// The event's numeric value, or `nil` if it has none.
    public var value: Double?
    /// Additional data about the event.
    public var data: [String: Value]
    /// The context of the user that the event belongs to.
    public var context: EvaluationContext

    /// Creates a custom event.
    public init(
        _ name: String,
        value: Double? = nil,
        data: [String: Value] = [:],
        context: EvaluationContext = .unsaid
    ) {
        self.name = name
        self.value = value
        self.data = data
        self.context = context
    }
}
