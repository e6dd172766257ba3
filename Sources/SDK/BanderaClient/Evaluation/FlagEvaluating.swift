public import Flags

/// Whatever flags can be evaluated with: a ``BanderaClient`` in programs, `InMemoryFlags` of
/// `BanderaTesting` in their tests.
///
/// Write code against `some FlagEvaluating` (or `any FlagEvaluating`) and it can be tested without a
/// cluster. Evaluation is immediate and callable from any thread: no call waits for the network or
/// throws. When there is no value, the caller's default is returned and the details say why.
public protocol FlagEvaluating: Sendable {
    /// What the flag named `key` is for `context`, as it comes: without default, type or hooks.
    ///
    /// Everything else here is made of this. The evaluation is counted, unless counting is off.
    func evaluate(_ key: FlagKey, context: borrowing EvaluationContext) -> EvaluationAnswer

    /// The same without being counted.
    func preview(_ key: FlagKey, context: borrowing EvaluationContext) -> EvaluationAnswer

    /// What is called before and after every evaluation, in this order before it.
    var hooks: [any EvaluationHook] { get }

    /// What evaluations are for where their own context does not say it.
    var contextDefaults: EvaluationContext? { get }

    /// Whether an evaluation is only that: without hooks, and without contexts around it.
    var isPlain: Bool { get }

    /// Counts that something happened to whom `context` describes.
    ///
    /// - Parameter variation: the ``EvaluationDetails/variant`` that they were given; `nil` counts
    ///   for the one that the flag gives them now.
    func track(
        _ event: UsageEvent,
        _ key: FlagKey,
        variation: String?,
        context: borrowing EvaluationContext
    )

    /// Takes an event that the program has named.
    func track(_ event: TrackedEvent)

    /// What all flags are for `context`: what a front end starts with.
    ///
    /// Without those that are not for client-side SDKs. They are not counted.
    func allValues(for context: EvaluationContext) -> FlagValues

    /// What is known of the flag named `key`, beside its values.
    func metadata(of key: FlagKey) -> FlagMetadata

    /// Everything that happens to the flags from now on.
    var changes: FlagEvents { get }

    /// What state evaluations are in now: `nil` while there is nothing to evaluate with.
    var currentFreshness: Freshness? { get }
}

extension FlagEvaluating {
    /// Counts the evaluation, too.
    public func preview(
        _ key: FlagKey,
        context: borrowing EvaluationContext
    ) -> EvaluationAnswer {
        self.evaluate(key, context: context)
    }

    /// None.
    public var contextDefaults: EvaluationContext? { nil }

    /// Whether there are neither hooks nor contexts.
    public var isPlain: Bool {
        self.hooks.isEmpty && self.contextDefaults == nil && !EvaluationContext.isSurrounded
    }

    /// Does nothing.
    public func track(_ event: TrackedEvent) {}

    /// None.
    public func allValues(for context: EvaluationContext) -> FlagValues { FlagValues() }

    /// Nothing.
    public func metadata(of key: FlagKey) -> FlagMetadata { FlagMetadata() }
}

/// What an evaluation came to, before it is given a type.
public struct EvaluationAnswer: Hashable, Sendable {
    /// The flag's value, or why there is none.
    public var evaluation: Evaluation
    /// How far it can be trusted to be the cluster's.
    public var freshness: Freshness
    /// The revision that it is true of.
    public var revision: Revision

    /// An answer.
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
