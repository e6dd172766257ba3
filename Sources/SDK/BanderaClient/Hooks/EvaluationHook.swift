public import Flags

/// Code that runs around evaluations, as in OpenFeature (specification, section 4).
///
/// Use hooks to extend the context, or to log, measure or validate evaluations.
///
/// Before the evaluation, the client's hooks (``ClientConfiguration/hooks``) run first, then the
/// call's hooks. After the evaluation, the order is reversed. All stages run sequentially on the
/// evaluating thread. Evaluations without hooks have no overhead.
///
/// ```swift
/// struct Trace: EvaluationHook {
///     func after(_ call: HookContext, _ details: EvaluationDetails<Value>) {
///         span.addEvent("feature_flag", details.flagKey, details.variant)
///     }
/// }
/// ```
public protocol EvaluationHook: Sendable {
    /// Runs before the evaluation and can return a context to merge over the call's context.
    ///
    /// If this method throws, the flag is not evaluated and the caller receives the default value.
    func before(_ call: HookContext) throws -> EvaluationContext?

    /// Runs after a successful evaluation.
    ///
    /// If this method throws, the caller receives the default value.
    func after(_ call: HookContext, _ details: EvaluationDetails<Value>) throws

    /// Runs after an evaluation fails or a hook throws.
    ///
    /// `error` is an ``EvaluationFailure`` or the thrown error.
    func error(_ call: HookContext, _ error: any Error)

    /// Runs last in every evaluation, with the details that the caller receives.
    func finally(_ call: HookContext, _ details: EvaluationDetails<Value>)
}

extension EvaluationHook {
    /// The default implementation leaves the context unchanged.
    public func before(_ call: HookContext) throws -> EvaluationContext? { nil }

    /// Does nothing.
    public func after(_ call: HookContext, _ details: EvaluationDetails<Value>) throws {}

    /// Does nothing.
    public func error(_ call: HookContext, _ error: any Error) {}

    /// Does nothing.
    public func finally(_ call: HookContext, _ details: EvaluationDetails<Value>) {}
}

/// The inputs of an evaluation, as passed to a hook.
public struct HookContext: Hashable, Sendable {
    /// The key of the flag being evaluated.
    public let flagKey: FlagKey
    /// The caller's default value, which also indicates the expected type.
    public let defaultValue: Value
    /// The evaluation context, including changes from earlier hooks.
    public internal(set) var context: EvaluationContext
    /// The hints that the caller passed to the hooks.
    public let hints: [String: Value]

    /// Creates a hook context for an evaluation of `flagKey`.
    public init(
        flagKey: FlagKey,
        defaultValue: Value,
        context: EvaluationContext,
        hints: [String: Value] = [:]
    ) {
        self.flagKey = flagKey
        self.defaultValue = defaultValue
        self.context = context
        self.hints = hints
    }
}

/// The error that hooks receive when an evaluation fails.
public struct EvaluationFailure: Error, Hashable, Sendable, CustomStringConvertible {
    /// The cause of the failure.
    public let code: EvaluationErrorCode
    /// The key of the evaluated flag.
    public let flagKey: FlagKey
    /// What the code does not say.
    var trouble: EvaluationTrouble?

    /// Creates a failure with an error code and a flag key.
    public init(code: EvaluationErrorCode, flagKey: FlagKey) {
        self.code = code
        self.flagKey = flagKey
    }

    /// Compares the code and the flag.
    public static func == (lhs: EvaluationFailure, rhs: EvaluationFailure) -> Bool {
        lhs.code == rhs.code && lhs.flagKey == rhs.flagKey
    }

    /// Hashes the code and the flag.
    public func hash(into hasher: inout Hasher) {
        hasher.combine(self.code)
        hasher.combine(self.flagKey)
    }

    /// The code and the flag.
    public var description: String { "\(self.code.rawValue): flag \(self.flagKey)" }
}
