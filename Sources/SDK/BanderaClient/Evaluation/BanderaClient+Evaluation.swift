internal import BanderaSDKProtocol
internal import BanderaUsage
public import Flags

/// Evaluation: local, immediate, callable from any thread.
extension BanderaClient: FlagEvaluating {
    /// Evaluates a flag for `context` with the client's current ruleset.
    ///
    /// A client with a ``ClientConfiguration/context`` uses that context and ignores the argument.
    /// The evaluation is counted unless ``ClientConfiguration/usage`` is off or the flag does not
    /// exist.
    public func evaluate(
        _ key: FlagKey,
        context: borrowing EvaluationContext
    ) -> EvaluationAnswer {
        let publication = self.published.publication
        let evaluation =
            if publication.hasPhases, let recorder = self.recorder {
                recorder.observations.evaluate(
                    key,
                    context,
                    now: self.published.time.now,
                    in: publication.ruleset
                )
            } else {
                publication.evaluate(key, context, self.published.time)
            }
        if let code = evaluation.errorCode { self.failures.record(code, of: key) }
        if let recorder = self.recorder, evaluation.errorCode?.isOfFlag ?? true {
            if !publication.hasRules, let values = publication.source?.values {
                recorder.evaluated(key, evaluation.variation, values.context)
                if let variant = evaluation.variation, evaluation.reason.mayBeFallthrough {
                    let exposure = UnitEvent(exposureTo: key.rawValue, variant: variant)
                    recorder.record(exposure, for: values, self.published.time)
                }
            } else {
                recorder.evaluated(key, evaluation.variation, context)
                if recorder.events.isOn {
                    recorder.events.record(
                        BuiltInEvent.evaluation.rawValue,
                        EventTotal(count: 1),
                        of: key,
                        variation: evaluation.variation,
                        copy context,
                        in: publication.ruleset,
                        now: self.published.time.now
                    )
                }
            }
        }
        return EvaluationAnswer(
            evaluation: evaluation,
            freshness: self.published.freshness(of: publication),
            revision: publication.revision
        )
    }

    /// Evaluates a flag like ``evaluate(_:context:)``, but does not count the evaluation.
    public func preview(
        _ key: FlagKey,
        context: borrowing EvaluationContext
    ) -> EvaluationAnswer {
        let publication = self.published.publication
        return EvaluationAnswer(
            evaluation: publication.evaluate(key, context, self.published.time),
            freshness: self.published.freshness(of: publication),
            revision: publication.revision
        )
    }

    /// Evaluates all client-side flags for `context`, for example to bootstrap a front end.
    ///
    /// The result omits drafts and flags that are not available to client-side SDKs. A client with
    /// a ``ClientConfiguration/context`` uses that context and ignores the argument.
    public func allValues(for context: EvaluationContext = .unsaid) -> FlagValues {
        guard let source = self.published.publication.source else { return FlagValues() }
        let whole = context.whole(over: self.contextDefaults)
        return FlagValues(source, for: whole, now: self.published.time.now)
    }

    /// Returns a flag's metadata, such as its name, owner and tags.
    ///
    /// The metadata is empty for an unknown flag and in a single-user client.
    public func metadata(of key: FlagKey) -> FlagMetadata {
        guard case .rules(let ruleset)? = self.published.publication.source else {
            return FlagMetadata()
        }
        return FlagMetadata(ruleset[key]?.flag)
    }

    /// Tracks a custom event.
    ///
    /// The event goes to ``ClientConfiguration/onTrack`` and to the experiments and guardrails that
    /// measure it. An environment that keeps events stores it, with its `data` as metadata.
    public func track(_ event: TrackedEvent) {
        self.onTrack?(event)
        guard let recorder = self.recorder, UnitEvent.isMetric(event.name),
            let source = self.published.publication.source
        else { return }
        guard let total = EventTotal(value: event.value ?? 0) else { return recorder.drop() }
        switch source {
        case .rules(let rules):
            recorder.observations.track(
                metric: event.name,
                total,
                event.context,
                now: self.published.time.now,
                in: rules
            )
            guard recorder.events.isOn else { return }
            recorder.events.record(
                event.name,
                total,
                of: nil,
                data: event.data,
                event.context,
                in: rules,
                now: self.published.time.now
            )
        case .values(let values):
            recorder.record(UnitEvent(event.name, total), for: values, self.published.time)
        }
    }

    /// Counts a usage event of a flag for the user in `context`.
    ///
    /// The event is ignored if ``ClientConfiguration/usage`` is off or the flag does not exist. The
    /// call never blocks. If the buffer is full, the event is discarded and counted in
    /// ``UsageStatistics/dropped``.
    public func track(
        _ event: UsageEvent,
        _ key: FlagKey,
        variation: String?,
        context: borrowing EvaluationContext
    ) {
        self.record(event, key, variation: variation, data: [:], context)
    }

    /// Counts a usage event of a flag, with metadata for an environment that keeps events.
    ///
    /// Metadata of more than 4 KiB as JSON, or more than 8 levels, is omitted.
    public func track(
        _ event: UsageEvent,
        _ key: FlagKey,
        variation: String? = nil,
        data: [String: Value],
        context: EvaluationContext = .unsaid
    ) {
        self.record(
            event,
            key,
            variation: variation,
            data: data,
            context.whole(over: self.contextDefaults)
        )
    }

    private func record(
        _ event: UsageEvent,
        _ key: FlagKey,
        variation: String?,
        data: [String: Value],
        _ context: borrowing EvaluationContext
    ) {
        guard let recorder = self.recorder else { return }
        let publication = self.published.publication
        let evaluation = publication.evaluate(key, context, self.published.time)
        guard evaluation.errorCode?.isOfFlag ?? true else { return }
        let variation = variation ?? evaluation.variation
        if case .values(let values)? = publication.source {
            guard let counts = recorder.happened(event, key, variation, values.context),
                let variation, evaluation.reason.mayBeFallthrough
            else { return }
            for (name, total) in counts.eventTotals {
                let outcome = UnitEvent(name, total, flag: key.rawValue, variant: variation)
                recorder.record(outcome, for: values, self.published.time)
            }
        } else if let counts = recorder.happened(event, key, variation, context) {
            recorder.observations.track(
                counts,
                key,
                context,
                now: self.published.time.now,
                in: publication.ruleset
            )
            for (name, total) in recorder.events.isOn ? counts.eventTotals : [] {
                recorder.events.record(
                    name,
                    total,
                    of: key,
                    variation: variation,
                    data: data,
                    copy context,
                    in: publication.ruleset,
                    now: self.published.time.now
                )
            }
        }
    }

    /// Delivery statistics for counted evaluations and events, as of the last report.
    public var usage: UsageStatistics { self.recorder?.statistics ?? UsageStatistics() }
}

extension PublishedRuleset.Publication {
    @inline(__always)
    fileprivate func evaluate(
        _ key: FlagKey,
        _ context: borrowing EvaluationContext,
        _ time: ClusterTime
    ) -> Evaluation {
        if self.hasRules { return self.ruleset.evaluate(key, context, now: time.now) }
        guard let source = self.source else { return Evaluation(error: self.absence) }
        return source.evaluate(key, context, now: time.now)
    }
}

extension EvaluationReason {
    /// Whether the flag's fallthrough gives this reason.
    ///
    /// Only its evaluations are exposures.
    fileprivate var mayBeFallthrough: Bool { self == .split || self == .static }
}

extension EvaluationErrorCode {
    /// Whether there is a flag whose error it is.
    fileprivate var isOfFlag: Bool {
        self != .flagNotFound && self != .providerNotReady && self != .invalidContext
    }
}
