public import Flags

/// Something that a program reports under a name of its own, as in OpenFeature (specification, section 6).
///
/// It goes to ``ClientConfiguration/onTrack``: to the program's analytics. It also counts for the experiments and
/// guardrails with a metric of this name. The events of one flag are ``UsageEvent``s.
public struct TrackedEvent: Hashable, Sendable {
    /// What happened, such as `checkout`.
    public var name: String
    /// How much; `nil` when it only happened.
    public var value: Double?
    /// What else there is to say.
    public var data: [String: Value]
    /// Whom it happened to.
    public var context: EvaluationContext

    /// An event.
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
