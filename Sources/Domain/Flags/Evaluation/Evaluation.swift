/// The reason for an evaluation's result (OpenFeature specification, section 1.4).
public enum EvaluationReason: String, Hashable, Sendable, CaseIterable {
    /// The flag serves this value to all of its audience that no override, target or rule matches.
    case `static` = "STATIC"
    /// The context is outside the flag's audience, so it receives the off variation.
    case `default` = "DEFAULT"
    /// An override, a target or a rule matched the context.
    case targetingMatch = "TARGETING_MATCH"
    /// A percentage rollout, or the weights of a rule or of the flag, selected the value.
    case split = "SPLIT"
    /// The flag is off, not active, or outside its dates, so it serves the off variation.
    case disabled = "DISABLED"
    /// A prerequisite flag did not serve a required variation, so this flag serves the off
    /// variation.
    case prerequisiteFailed = "PREREQUISITE_FAILED"
    /// The value comes from a cache, such as the last-known-good file, and no node has confirmed it
    /// yet.
    case cached = "CACHED"
    /// The value may be out of date, typically because the client has been disconnected for too
    /// long.
    case stale = "STALE"
    /// The evaluation failed, and the error code gives the cause.
    case error = "ERROR"
}

/// The cause of a failed evaluation (OpenFeature specification, section 1.4.8).
public enum EvaluationErrorCode: String, Hashable, Sendable, CaseIterable {
    /// The flag does not exist or is archived.
    case flagNotFound = "FLAG_NOT_FOUND"
    /// The flag's value does not have the requested type.
    case typeMismatch = "TYPE_MISMATCH"
    /// The context lacks the attribute that a percentage rollout or split uses for bucketing.
    case targetingKeyMissing = "TARGETING_KEY_MISSING"
    /// The evaluation context is invalid.
    case invalidContext = "INVALID_CONTEXT"
    /// The client has no flags yet.
    case providerNotReady = "PROVIDER_NOT_READY"
    /// Another error occurred, such as a hook that threw.
    case general = "GENERAL"
}

/// The untyped result of a flag evaluation.
public struct Evaluation: Hashable, Sendable {
    /// The flag's value, which is `nil` if and only if `errorCode` is set.
    ///
    /// Use your default value in that case.
    public let value: Value?
    /// The name of the variation; `nil` when there is no value.
    public let variation: String?
    /// The reason for the result.
    public let reason: EvaluationReason
    /// The error code, or `nil` if the evaluation succeeded.
    public let errorCode: EvaluationErrorCode?

    /// Creates an evaluation.
    public init(
        value: Value?,
        variation: String?,
        reason: EvaluationReason,
        errorCode: EvaluationErrorCode? = nil
    ) {
        self.value = value
        self.variation = variation
        self.reason = reason
        self.errorCode = errorCode
    }
}
