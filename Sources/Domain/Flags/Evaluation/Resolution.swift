/// The typed result of an evaluation, which holds the caller's default value on failure.
public struct Resolution<Wrapped: Sendable>: Sendable {
    /// The flag's value, or the default value if the evaluation failed.
    public let value: Wrapped
    /// The name of the variation, which is `nil` if and only if `errorCode` is set.
    public let variation: String?
    /// The reason for the result.
    public let reason: EvaluationReason
    /// The error code, or `nil` if the evaluation succeeded.
    public let errorCode: EvaluationErrorCode?

    /// Creates a resolution.
    public init(
        value: Wrapped,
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

extension Resolution: Equatable where Wrapped: Equatable {}

extension Evaluation {
    /// Returns the value as a Boolean, or `fallback` with an error code such as `TYPE_MISMATCH`.
    public func bool(default fallback: Bool) -> Resolution<Bool> {
        guard case .bool(let value) = self.value else { return self.failed(fallback) }
        return self.resolved(value)
    }

    /// Returns the value as a string, or `fallback` with an error code such as `TYPE_MISMATCH`.
    public func string(default fallback: String) -> Resolution<String> {
        guard case .string(let value) = self.value else { return self.failed(fallback) }
        return self.resolved(value)
    }

    /// Returns the value as a number, or `fallback` with an error code such as `TYPE_MISMATCH`.
    public func number(default fallback: Double) -> Resolution<Double> {
        guard case .number(let value) = self.value else { return self.failed(fallback) }
        return self.resolved(value)
    }

    /// Returns the object or array, or `fallback` with an error code such as `TYPE_MISMATCH`.
    public func object(default fallback: Value) -> Resolution<Value> {
        guard let value = self.value, value.kind == .object else { return self.failed(fallback) }
        return self.resolved(value)
    }

    private func resolved<Wrapped>(_ value: Wrapped) -> Resolution<Wrapped> {
        Resolution(value: value, variation: self.variation, reason: self.reason)
    }

    private func failed<Wrapped>(_ fallback: Wrapped) -> Resolution<Wrapped> {
        Resolution(
            value: fallback,
            variation: nil,
            reason: .error,
            errorCode: self.errorCode ?? .typeMismatch
        )
    }
}

extension Ruleset {
    /// Evaluates a Boolean flag for `context`, or returns `fallback` with an error code.
    public func bool(
        _ key: FlagKey,
        _ context: borrowing EvaluationContext,
        default fallback: Bool,
        now: Timestamp
    ) -> Resolution<Bool> {
        self.evaluate(key, context, now: now).bool(default: fallback)
    }

    /// Evaluates a string flag for `context`, or returns `fallback` with an error code.
    public func string(
        _ key: FlagKey,
        _ context: borrowing EvaluationContext,
        default fallback: String,
        now: Timestamp
    ) -> Resolution<String> {
        self.evaluate(key, context, now: now).string(default: fallback)
    }

    /// Evaluates a numeric flag for `context`, or returns `fallback` with an error code.
    public func number(
        _ key: FlagKey,
        _ context: borrowing EvaluationContext,
        default fallback: Double,
        now: Timestamp
    ) -> Resolution<Double> {
        self.evaluate(key, context, now: now).number(default: fallback)
    }

    /// Evaluates an object or array flag for `context`, or returns `fallback` with an error code.
    public func object(
        _ key: FlagKey,
        _ context: borrowing EvaluationContext,
        default fallback: Value,
        now: Timestamp
    ) -> Resolution<Value> {
        self.evaluate(key, context, now: now).object(default: fallback)
    }
}
