internal import BanderaClientProtocol
internal import BanderaUsage
public import Flags

/// Evaluation: local, immediate, callable from any thread.
extension BanderaClient: FlagEvaluating {
    /// What the flag named `key` is for `context`, by what the client knows now.
    ///
    /// A client that has a ``ClientConfiguration/context`` answers for that one, whatever `context`
    /// says. The evaluation is counted, unless ``ClientConfiguration/usage`` is off or there is no
    /// such flag.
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
        if let recorder = self.recorder, evaluation.errorCode?.isOfFlag ?? true {
            if !publication.hasRules, let values = publication.source?.values {
                recorder.evaluated(key, evaluation.variation, values.context)
                if let variant = evaluation.variation, evaluation.reason.mayBeFallthrough {
                    let exposure = UnitEvent(exposureTo: key.rawValue, variant: variant)
                    recorder.record(exposure, for: values, self.published.time)
                }
            } else {
                recorder.evaluated(key, evaluation.variation, context)
            }
        }
        return EvaluationAnswer(
            evaluation: evaluation,
            freshness: publication.freshness,
            revision: publication.revision
        )
    }

    /// The same without being counted.
    public func preview(
        _ key: FlagKey,
        context: borrowing EvaluationContext
    ) -> EvaluationAnswer {
        let publication = self.published.publication
        return EvaluationAnswer(
            evaluation: publication.evaluate(key, context, self.published.time),
            freshness: publication.freshness,
            revision: publication.revision
        )
    }

    /// What all flags are for `context`: what a front end starts with.
    ///
    /// Without drafts and flags that are not for client-side SDKs. A client that has a
    /// ``ClientConfiguration/context`` answers for that one.
    public func allValues(for context: EvaluationContext = .unsaid) -> FlagValues {
        guard let source = self.published.publication.source else { return FlagValues() }
        let whole = context.whole(over: self.contextDefaults)
        return FlagValues(source, for: whole, now: self.published.time.now)
    }

    /// What is known of the flag named `key`, beside its values.
    public func metadata(of key: FlagKey) -> FlagMetadata {
        guard case .rules(let ruleset)? = self.published.publication.source else {
            return FlagMetadata()
        }
        return FlagMetadata(ruleset[key]?.flag)
    }

    /// Hands an event that the program has named to ``ClientConfiguration/onTrack``, and to the
    /// experiments and guardrails that measure it.
    public func track(_ event: TrackedEvent) {
        self.onTrack?(event)
        guard let recorder = self.recorder, UnitEvent.isMetric(event.name),
            let source = self.published.publication.source
        else { return }
        guard let total = EventTotal(value: event.value ?? 0) else { return recorder.drop() }
        switch source {
        case .rules(let rules):
            recorder.observations.track(metric: event.name, total, event.context, in: rules)
        case .values(let values):
            recorder.record(UnitEvent(event.name, total), for: values, self.published.time)
        }
    }

    /// Counts that something happened to whom `context` describes.
    ///
    /// Nothing is counted while ``ClientConfiguration/usage`` is off, or for a flag that does not
    /// exist. Never waits: what there is no room for is counted in ``usage``.
    public func track(
        _ event: UsageEvent,
        _ key: FlagKey,
        variation: String?,
        context: borrowing EvaluationContext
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
            recorder.observations.track(counts, key, context, in: publication.ruleset)
        }
    }

    /// What became of the evaluations and events that were counted, up to the last report.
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
