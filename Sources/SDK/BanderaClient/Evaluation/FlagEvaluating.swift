public import Flags

/// A type that evaluates feature flags.
///
/// Use ``BanderaClient`` in production and `InMemoryFlags` from `BanderaTesting` in tests. Code
/// that takes `some FlagEvaluating` or `any FlagEvaluating` can be tested without a cluster.
///
/// Evaluation is immediate and thread-safe. It never waits for the network and never throws. If an
/// evaluation fails, it returns the caller's default value, and the details contain the error.
public protocol FlagEvaluating: Sendable {
    /// Evaluates a flag for `context` without a default value, type conversion or hooks.
    ///
    /// The typed evaluation methods are built on this one. The evaluation is counted unless usage
    /// reporting is off.
    func evaluate(_ key: FlagKey, context: borrowing EvaluationContext) -> EvaluationAnswer

    /// Evaluates a flag like ``evaluate(_:context:)``, but does not count the evaluation.
    func preview(_ key: FlagKey, context: borrowing EvaluationContext) -> EvaluationAnswer

    /// The hooks that run around every evaluation, in the order of their `before` stage.
    var hooks: [any EvaluationHook] { get }

    /// Default context values, used where an evaluation's own context does not set them.
    var contextDefaults: EvaluationContext? { get }

    /// Whether evaluations can take the fast path: no hooks, and no default, task or global
    /// context.
    var isPlain: Bool { get }

    /// Counts a usage event of a flag for the user in `context`.
    ///
    /// `variation` is the ``EvaluationDetails/variant`` that the user received. If it is `nil`, the
    /// event counts for the variation that the flag currently serves to the user.
    func track(
        _ event: UsageEvent,
        _ key: FlagKey,
        variation: String?,
        context: borrowing EvaluationContext
    )

    /// Tracks a custom event.
    func track(_ event: TrackedEvent)

    /// Evaluates all client-side flags for `context`, for example to bootstrap a front end.
    ///
    /// The result omits flags that are not available to client-side SDKs. These evaluations are not
    /// counted.
    func allValues(for context: EvaluationContext) -> FlagValues

    /// Returns a flag's metadata, such as its name, owner and tags.
    func metadata(of key: FlagKey) -> FlagMetadata

    /// The flag changes and status events that occur after iteration starts.
    var changes: FlagEvents { get }

    /// The freshness of the ruleset, or `nil` if there is no ruleset.
    var currentFreshness: Freshness? { get }
}

extension FlagEvaluating {
    /// Calls ``evaluate(_:context:)``, so this default implementation does count the evaluation.
    public func preview(
        _ key: FlagKey,
        context: borrowing EvaluationContext
    ) -> EvaluationAnswer {
        self.evaluate(key, context: context)
    }

    /// The default implementation returns `nil`.
    public var contextDefaults: EvaluationContext? { nil }

    /// Whether there are no hooks and no default, task or global context.
    public var isPlain: Bool {
        self.hooks.isEmpty && self.contextDefaults == nil && !EvaluationContext.isSurrounded
    }

    /// The default implementation ignores the event.
    public func track(_ event: TrackedEvent) {}

    /// The default implementation returns no values.
    public func allValues(for context: EvaluationContext) -> FlagValues { FlagValues() }

    /// The default implementation returns empty metadata.
    public func metadata(of key: FlagKey) -> FlagMetadata { FlagMetadata() }
}

/// The untyped result of an evaluation, with its freshness and revision.
public struct EvaluationAnswer: Hashable, Sendable {
    /// The flag's value or the error code.
    public var evaluation: Evaluation
    /// The freshness of the ruleset that was used.
    public var freshness: Freshness
    /// The revision at which the flag was evaluated.
    public var revision: Revision

    /// Creates an evaluation result.
    public init(evaluation: Evaluation, freshness: Freshness, revision: Revision) {
        self.evaluation = evaluation
        self.freshness = freshness
        self.revision = revision
    }

    /// The answer as a value of one type.
    func details<FlagValue: FlagRepresentable>(
        of key: FlagKey,
        default fallback: FlagValue
    ) -> EvaluationDetails<FlagValue> {
        let resolution = FlagValue.resolve(self.evaluation, default: fallback)
        var details = EvaluationDetails(
            value: resolution.value,
            variant: resolution.variation,
            reason: self.freshness.reason(resolution.reason),
            errorCode: resolution.errorCode,
            flagKey: key,
            revision: self.revision
        )
        if resolution.errorCode == .typeMismatch, let value = self.evaluation.value {
            details.trouble = .unfit(value, for: FlagValue.self)
        }
        return details
    }
}
