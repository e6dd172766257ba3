public import Flags

/// Events: of the kinds that metrics are made of, and of the program's own.
extension FlagEvaluating {
    /// Counts that something happened to whom `context` describes, for the variation that the flag
    /// gives them now.
    public func track(
        _ event: UsageEvent,
        _ key: FlagKey,
        context: borrowing EvaluationContext = .unsaid
    ) {
        self.track(event, key, within: context)
    }

    /// Counts that something happened to whom `context` describes.
    ///
    /// `variation` is the ``EvaluationDetails/variant`` that they were given; `nil` counts for the one that the
    /// flag gives them now.
    public func track<FlagValue>(
        _ event: UsageEvent,
        _ key: TypedFlagKey<FlagValue>,
        variation: String? = nil,
        context: borrowing EvaluationContext = .unsaid
    ) {
        self.track(event, key.key, variation: variation, within: context)
    }

    /// Reports an event that the program has named.
    public func track(
        _ name: String,
        value: Double? = nil,
        data: [String: Value] = [:],
        context: EvaluationContext = .unsaid
    ) {
        self.track(
            TrackedEvent(
                name,
                value: value,
                data: data,
                context: context.whole(over: self.contextDefaults)
            )
        )
    }

    /// Reports an outcome, such as the value of an order, to all experiments and guardrails that measure it.
    ///
    /// This is a ``TrackedEvent`` without data. The names of ``UsageEvent``s are reserved: track those with
    /// their flag.
    public func track(metric: String, value: Double? = nil, context: EvaluationContext = .unsaid) {
        self.track(metric, value: value, context: context)
    }

    private func track(
        _ event: UsageEvent,
        _ key: FlagKey,
        variation: String? = nil,
        within context: borrowing EvaluationContext
    ) {
        self.track(
            event,
            key,
            variation: variation,
            context: context.whole(over: self.contextDefaults)
        )
    }
}
