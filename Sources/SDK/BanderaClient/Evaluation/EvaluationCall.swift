internal import Flags

/// One evaluation with the hooks and the contexts around it.
///
/// Not generic over what evaluates, so that it is compiled once for each type of value.
struct EvaluationCall {
    private let flags: any FlagEvaluating
    private let key: FlagKey
    /// In the order in which they are called before the evaluation.
    private let hooks: [any EvaluationHook]
    private let hints: [String: Value]

    init(
        _ flags: any FlagEvaluating,
        _ key: FlagKey,
        _ hooks: [any EvaluationHook] = [],
        _ hints: [String: Value] = [:]
    ) {
        self.flags = flags
        self.key = key
        self.hooks = hooks.isEmpty ? flags.hooks : flags.hooks + hooks
        self.hints = hints
    }

    /// What the flag is for `context`, and what is known of it.
    func details<FlagValue: FlagRepresentable>(
        default fallback: FlagValue,
        for context: borrowing EvaluationContext
    ) -> EvaluationDetails<FlagValue> {
        var details = self.resolve(default: fallback, for: context)
        details.flagMetadata = self.flags.metadata(of: self.key)
        return details
    }

    /// What the flag is for `context`.
    func resolve<FlagValue: FlagRepresentable>(
        default fallback: FlagValue,
        for context: borrowing EvaluationContext
    ) -> EvaluationDetails<FlagValue> {
        let (answer, told) = self.evaluate(default: fallback, for: context)
        if let details = answer?.details(of: self.key, default: fallback) {
            if details.errorCode == .typeMismatch { self.flags.recordMismatch(of: self.key) }
            return details
        }
        return told?.failed(fallback) ?? self.failure(.general).details(fallback, .zero)
    }

    /// The value that the flag gives `context`, or `fallback`.
    func value<FlagValue: FlagRepresentable>(
        default fallback: FlagValue,
        for context: borrowing EvaluationContext
    ) -> FlagValue {
        guard let answer = self.evaluate(default: fallback, for: context).0 else { return fallback }
        return self.flags.value(of: answer.evaluation, self.key, default: fallback)
    }

    /// The answer when there is one and hooks let it pass; otherwise what they were told.
    private func evaluate<FlagValue: FlagRepresentable>(
        default fallback: FlagValue,
        for context: borrowing EvaluationContext
    ) -> (EvaluationAnswer?, EvaluationDetails<Value>?) {
        let whole = context.whole(over: self.flags.contextDefaults)
        guard !self.hooks.isEmpty else { return (self.answer(for: whole), nil) }
        let call = HookContext(
            flagKey: self.key,
            defaultValue: fallback.flagValue,
            context: whole,
            hints: self.hints
        )
        return self.hooked(call) { answer in
            let evaluation = answer.evaluation
            guard let code = FlagValue.resolve(evaluation, default: fallback).errorCode else {
                return nil
            }
            var failure = EvaluationFailure(code: code, flagKey: self.key)
            if code == .typeMismatch, let value = evaluation.value {
                failure.trouble = .unfit(value, for: FlagValue.self)
                self.flags.recordMismatch(of: self.key)
            }
            return failure
        }
    }

    /// Evaluates between the hooks; `failure` says why an answer does not fit what the caller wants.
    ///
    /// Not generic: hooks are told of flags of all types.
    private func hooked(
        _ call: consuming HookContext,
        _ failure: (EvaluationAnswer) -> EvaluationFailure?
    ) -> (EvaluationAnswer?, EvaluationDetails<Value>?) {
        var revision = Revision.zero
        do {
            for index in self.hooks.indices {
                guard let added = try self.hooks[index].before(call) else { continue }
                call.context = call.context.merging(added)
            }
            let answer = self.answer(for: call.context)
            revision = answer.revision
            if let failure = failure(answer) { throw failure }
            let details = answer.told(of: self.key)
            for index in self.hooks.indices.reversed() {
                try self.hooks[index].after(call, details)
            }
            for index in self.hooks.indices.reversed() { self.hooks[index].finally(call, details) }
            return (answer, nil)
        } catch {
            var failure = error as? EvaluationFailure ?? self.failure(.general)
            if !(error is EvaluationFailure) { failure.trouble = .thrown("a hook threw: \(error)") }
            let details = failure.details(call.defaultValue, revision)
            for index in self.hooks.indices.reversed() { self.hooks[index].error(call, error) }
            for index in self.hooks.indices.reversed() { self.hooks[index].finally(call, details) }
            return (nil, details)
        }
    }

    /// Evaluates the flag, through the request that a middleware measures if there is one.
    private func answer(for context: EvaluationContext) -> EvaluationAnswer {
        RequestReads.current?.evaluate(self.key, context, by: self.flags)
            ?? self.flags.evaluate(self.key, context: context)
    }

    private func failure(_ code: EvaluationErrorCode) -> EvaluationFailure {
        EvaluationFailure(code: code, flagKey: self.key)
    }
}

extension EvaluationFailure {
    /// What the caller gets, and hooks are told.
    fileprivate func details<FlagValue>(
        _ fallback: FlagValue,
        _ revision: Revision
    ) -> EvaluationDetails<FlagValue> {
        var details = EvaluationDetails(
            value: fallback,
            variant: nil,
            reason: .error,
            errorCode: self.code,
            flagKey: self.flagKey,
            revision: revision
        )
        details.trouble = self.trouble
        return details
    }
}

extension EvaluationAnswer {
    /// An answer that fits, as hooks are told of it.
    fileprivate func told(of key: FlagKey) -> EvaluationDetails<Value> {
        EvaluationDetails(
            value: self.evaluation.value ?? .null,
            variant: self.evaluation.variation,
            reason: self.freshness.reason(self.evaluation.reason),
            errorCode: nil,
            flagKey: key,
            revision: self.revision
        )
    }
}

extension EvaluationDetails {
    /// The same failure with a default of another type.
    fileprivate func failed<Other>(_ fallback: Other) -> EvaluationDetails<Other> {
        var failure = EvaluationFailure(code: self.errorCode ?? .general, flagKey: self.flagKey)
        failure.trouble = self.trouble
        return failure.details(fallback, self.revision)
    }
}
