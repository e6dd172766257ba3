public import Flags

/// Values of the types that programs use.
///
/// Without a `context`, an evaluation is for the ones around it: see ``EvaluationContext/withCurrent(_:operation:)``.
extension FlagEvaluating {
    /// Whether the Boolean flag named `key` is on for `context`; false when it has no value.
    public func isEnabled(
        _ key: FlagKey,
        context: borrowing EvaluationContext = .unsaid
    ) -> Bool {
        self.boolValue(key, default: false, context: context)
    }

    /// Whether the Boolean flag that `key` names is on for `context`, or its default.
    public func isEnabled(
        _ key: TypedFlagKey<Bool>,
        context: borrowing EvaluationContext = .unsaid
    ) -> Bool {
        self.boolValue(key.key, default: key.defaultValue, context: context)
    }

    /// The value of the flag that `key` names, or its default.
    public func value<FlagValue>(
        _ key: TypedFlagKey<FlagValue>,
        context: borrowing EvaluationContext = .unsaid,
        hooks: [any EvaluationHook] = [],
        hints: [String: Value] = [:]
    ) -> FlagValue {
        if hooks.isEmpty, self.isPlain {
            let evaluation = self.evaluate(key.key, context: context).evaluation
            return FlagValue.resolve(evaluation, default: key.defaultValue).value
        }
        return EvaluationCall(self, key.key, hooks, hints)
            .value(default: key.defaultValue, for: context)
    }

    /// The value of the flag that `key` names, or its default, and why.
    public func details<FlagValue>(
        _ key: TypedFlagKey<FlagValue>,
        context: borrowing EvaluationContext = .unsaid,
        hooks: [any EvaluationHook] = [],
        hints: [String: Value] = [:]
    ) -> EvaluationDetails<FlagValue> {
        EvaluationCall(self, key.key, hooks, hints)
            .details(default: key.defaultValue, for: context)
    }

    /// The Boolean that the flag gives `context`, or `fallback`.
    public func boolValue(
        _ key: FlagKey,
        default fallback: Bool,
        context: borrowing EvaluationContext = .unsaid
    ) -> Bool {
        if self.isPlain {
            let evaluation = self.evaluate(key, context: context).evaluation
            return Bool.resolve(evaluation, default: fallback).value
        }
        return EvaluationCall(self, key).value(default: fallback, for: context)
    }

    /// The string that the flag gives `context`, or `fallback`.
    public func stringValue(
        _ key: FlagKey,
        default fallback: String,
        context: borrowing EvaluationContext = .unsaid
    ) -> String {
        if self.isPlain {
            let evaluation = self.evaluate(key, context: context).evaluation
            return String.resolve(evaluation, default: fallback).value
        }
        return EvaluationCall(self, key).value(default: fallback, for: context)
    }

    /// The number that the flag gives `context`, or `fallback`.
    public func numberValue(
        _ key: FlagKey,
        default fallback: Double,
        context: borrowing EvaluationContext = .unsaid
    ) -> Double {
        if self.isPlain {
            let evaluation = self.evaluate(key, context: context).evaluation
            return Double.resolve(evaluation, default: fallback).value
        }
        return EvaluationCall(self, key).value(default: fallback, for: context)
    }

    /// The whole number that the flag gives `context`, or `fallback`.
    public func intValue(
        _ key: FlagKey,
        default fallback: Int,
        context: borrowing EvaluationContext = .unsaid
    ) -> Int {
        if self.isPlain {
            let evaluation = self.evaluate(key, context: context).evaluation
            return Int.resolve(evaluation, default: fallback).value
        }
        return EvaluationCall(self, key).value(default: fallback, for: context)
    }

    /// The object or array that the flag gives `context`, or `fallback`.
    public func objectValue(
        _ key: FlagKey,
        default fallback: Value,
        context: borrowing EvaluationContext = .unsaid
    ) -> Value {
        if self.isPlain {
            let evaluation = self.evaluate(key, context: context).evaluation
            return Value.resolve(evaluation, default: fallback).value
        }
        return EvaluationCall(self, key).value(default: fallback, for: context)
    }

    /// The Boolean that the flag gives `context`, and why.
    ///
    /// `hooks` are called in addition to the client's, within theirs; `hints` are handed to all.
    public func boolDetails(
        _ key: FlagKey,
        default fallback: Bool,
        context: borrowing EvaluationContext = .unsaid,
        hooks: [any EvaluationHook] = [],
        hints: [String: Value] = [:]
    ) -> EvaluationDetails<Bool> {
        EvaluationCall(self, key, hooks, hints).details(default: fallback, for: context)
    }

    /// The string that the flag gives `context`, and why.
    ///
    /// `hooks` are called in addition to the client's, within theirs; `hints` are handed to all.
    public func stringDetails(
        _ key: FlagKey,
        default fallback: String,
        context: borrowing EvaluationContext = .unsaid,
        hooks: [any EvaluationHook] = [],
        hints: [String: Value] = [:]
    ) -> EvaluationDetails<String> {
        EvaluationCall(self, key, hooks, hints).details(default: fallback, for: context)
    }

    /// The number that the flag gives `context`, and why.
    ///
    /// `hooks` are called in addition to the client's, within theirs; `hints` are handed to all.
    public func numberDetails(
        _ key: FlagKey,
        default fallback: Double,
        context: borrowing EvaluationContext = .unsaid,
        hooks: [any EvaluationHook] = [],
        hints: [String: Value] = [:]
    ) -> EvaluationDetails<Double> {
        EvaluationCall(self, key, hooks, hints).details(default: fallback, for: context)
    }

    /// The whole number that the flag gives `context`, and why.
    ///
    /// `hooks` are called in addition to the client's, within theirs; `hints` are handed to all.
    public func intDetails(
        _ key: FlagKey,
        default fallback: Int,
        context: borrowing EvaluationContext = .unsaid,
        hooks: [any EvaluationHook] = [],
        hints: [String: Value] = [:]
    ) -> EvaluationDetails<Int> {
        EvaluationCall(self, key, hooks, hints).details(default: fallback, for: context)
    }

    /// The object or array that the flag gives `context`, and why.
    ///
    /// `hooks` are called in addition to the client's, within theirs; `hints` are handed to all.
    public func objectDetails(
        _ key: FlagKey,
        default fallback: Value,
        context: borrowing EvaluationContext = .unsaid,
        hooks: [any EvaluationHook] = [],
        hints: [String: Value] = [:]
    ) -> EvaluationDetails<Value> {
        EvaluationCall(self, key, hooks, hints).details(default: fallback, for: context)
    }
}

extension EvaluationContext {
    /// A context that says nothing: what evaluations that do not name one have.
    public static let unsaid = EvaluationContext(targetingKey: "")
}
