public import Flags

/// Methods that track usage events and custom events.
extension FlagEvaluating {
    /// Counts a usage event for the variation that the flag currently serves to `context`.
    public func track(
        _ event: UsageEvent,
        _ key: FlagKey,
        context: borrowing EvaluationContext = .unsaid
    ) {
        self.track(event, key, within: context)
    }

    /// Counts a usage event of a flag for the user in `context`.
    ///
    /// `variation` is the ``EvaluationDetails/variant`` that the user received. If it is `nil`, the
    /// event counts for the variation that the flag currently serves to the user.
    public func track<FlagValue>(
        _ event: UsageEvent,
        _ key: TypedFlagKey<FlagValue>,
        variation: String? = nil,
        context: borrowing EvaluationContext = .unsaid
    ) {
        self.track(event, key.key, variation: variation, within: context)
    }

    /// Tracks a custom event with the given name.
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

    /// Reports an outcome, such as an order's value, to the experiments and guardrails that measure
    /// it.
    ///
    /// This method tracks a ``TrackedEvent`` without data. The names of ``UsageEvent`` cases are
    /// reserved. Track those events with their flag.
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
