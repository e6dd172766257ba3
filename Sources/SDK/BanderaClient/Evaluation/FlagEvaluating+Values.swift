public import Flags

/// Typed evaluation methods.
///
/// If you omit `context`, the evaluation uses the default, task and global contexts. See
/// ``EvaluationContext/withCurrent(_:operation:)``.
extension FlagEvaluating {
    /// Returns whether a Boolean flag is on for `context`, or `false` if the evaluation fails.
    public func isEnabled(
        _ key: FlagKey,
        context: borrowing EvaluationContext = .unsaid
    ) -> Bool {
        self.boolValue(key, default: false, context: context)
    }

    /// Returns whether a Boolean flag is on, or the key's default value if the evaluation fails.
    public func isEnabled(
        _ key: TypedFlagKey<Bool>,
        context: borrowing EvaluationContext = .unsaid
    ) -> Bool {
        self.boolValue(key.key, default: key.defaultValue, context: context)
    }

    /// Returns a flag's value, or the key's default value if the evaluation fails.
    public func value<FlagValue>(
        _ key: TypedFlagKey<FlagValue>,
        context: borrowing EvaluationContext = .unsaid,
        hooks: [any EvaluationHook] = [],
        hints: [String: Value] = [:]
    ) -> FlagValue {
        if hooks.isEmpty, self.isPlain {
            let evaluation = self.evaluate(key.key, context: context).evaluation
            return self.value(of: evaluation, key.key, default: key.defaultValue)
        }
        return EvaluationCall(self, key.key, hooks, hints)
            .value(default: key.defaultValue, for: context)
    }

    /// Evaluates a flag and returns its value, or the key's default value, with the details.
    public func details<FlagValue>(
        _ key: TypedFlagKey<FlagValue>,
        context: borrowing EvaluationContext = .unsaid,
        hooks: [any EvaluationHook] = [],
        hints: [String: Value] = [:]
    ) -> EvaluationDetails<FlagValue> {
        EvaluationCall(self, key.key, hooks, hints)
            .details(default: key.defaultValue, for: context)
    }

    /// Returns a flag's Boolean value for `context`, or `fallback` if the evaluation fails.
    public func boolValue(
        _ key: FlagKey,
        default fallback: Bool,
        context: borrowing EvaluationContext = .unsaid
    ) -> Bool {
        if self.isPlain {
            let evaluation = self.evaluate(key, context: context).evaluation
            return self.value(of: evaluation, key, default: fallback)
        }
        return EvaluationCall(self, key).value(default: fallback, for: context)
    }

    /// Returns a flag's string value for `context`, or `fallback` if the evaluation fails.
    public func stringValue(
        _ key: FlagKey,
        default fallback: String,
        context: borrowing EvaluationContext = .unsaid
    ) -> String {
        if self.isPlain {
            let evaluation = self.evaluate(key, context: context).evaluation
            return self.value(of: evaluation, key, default: fallback)
        }
        return EvaluationCall(self, key).value(default: fallback, for: context)
    }

    /// Returns a flag's numeric value for `context`, or `fallback` if the evaluation fails.
    public func numberValue(
        _ key: FlagKey,
        default fallback: Double,
        context: borrowing EvaluationContext = .unsaid
    ) -> Double {
        if self.isPlain {
            let evaluation = self.evaluate(key, context: context).evaluation
            return self.value(of: evaluation, key, default: fallback)
        }
        return EvaluationCall(self, key).value(default: fallback, for: context)
    }

    /// Returns a flag's integer value for `context`, or `fallback` if the evaluation fails.
    public func intValue(
        _ key: FlagKey,
        default fallback: Int,
        context: borrowing EvaluationContext = .unsaid
    ) -> Int {
        if self.isPlain {
            let evaluation = self.evaluate(key, context: context).evaluation
            return self.value(of: evaluation, key, default: fallback)
        }
        return EvaluationCall(self, key).value(default: fallback, for: context)
    }

    /// Returns a flag's object or array for `context`, or `fallback` if the evaluation fails.
    public func objectValue(
        _ key: FlagKey,
        default fallback: Value,
        context: borrowing EvaluationContext = .unsaid
    ) -> Value {
        if self.isPlain {
            let evaluation = self.evaluate(key, context: context).evaluation
            return self.value(of: evaluation, key, default: fallback)
        }
        return EvaluationCall(self, key).value(default: fallback, for: context)
    }

    /// Evaluates a Boolean flag for `context` and returns the value with its details.
    ///
    /// `hooks` run in addition to the client's hooks, nested inside them. All hooks receive
    /// `hints`.
    public func boolDetails(
        _ key: FlagKey,
        default fallback: Bool,
        context: borrowing EvaluationContext = .unsaid,
        hooks: [any EvaluationHook] = [],
        hints: [String: Value] = [:]
    ) -> EvaluationDetails<Bool> {
        EvaluationCall(self, key, hooks, hints).details(default: fallback, for: context)
    }

    /// Evaluates a string flag for `context` and returns the value with its details.
    ///
    /// `hooks` run in addition to the client's hooks, nested inside them. All hooks receive
    /// `hints`.
    public func stringDetails(
        _ key: FlagKey,
        default fallback: String,
        context: borrowing EvaluationContext = .unsaid,
        hooks: [any EvaluationHook] = [],
        hints: [String: Value] = [:]
    ) -> EvaluationDetails<String> {
        EvaluationCall(self, key, hooks, hints).details(default: fallback, for: context)
    }

    /// Evaluates a numeric flag for `context` and returns the value with its details.
    ///
    /// `hooks` run in addition to the client's hooks, nested inside them. All hooks receive
    /// `hints`.
    public func numberDetails(
        _ key: FlagKey,
        default fallback: Double,
        context: borrowing EvaluationContext = .unsaid,
        hooks: [any EvaluationHook] = [],
        hints: [String: Value] = [:]
    ) -> EvaluationDetails<Double> {
        EvaluationCall(self, key, hooks, hints).details(default: fallback, for: context)
    }

    /// Evaluates an integer flag for `context` and returns the value with its details.
    ///
    /// `hooks` run in addition to the client's hooks, nested inside them. All hooks receive
    /// `hints`.
    public func intDetails(
        _ key: FlagKey,
        default fallback: Int,
        context: borrowing EvaluationContext = .unsaid,
        hooks: [any EvaluationHook] = [],
        hints: [String: Value] = [:]
    ) -> EvaluationDetails<Int> {
        EvaluationCall(self, key, hooks, hints).details(default: fallback, for: context)
    }

    /// Evaluates an object or array flag for `context` and returns the value with its details.
    ///
    /// `hooks` run in addition to the client's hooks, nested inside them. All hooks receive
    /// `hints`.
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
    /// The empty context, which evaluations use when the caller passes none.
    public static let unsaid = EvaluationContext(targetingKey: "")
}
