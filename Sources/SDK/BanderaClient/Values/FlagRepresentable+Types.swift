public import Flags

extension Bool: FlagRepresentable {
    /// Resolves `evaluation` to a Boolean, or to `fallback` on an error or a type mismatch.
    public static func resolve(
        _ evaluation: Evaluation,
        default fallback: Bool
    ) -> Resolution<Bool> {
        evaluation.bool(default: fallback)
    }

    /// The Boolean as a flag value.
    public var flagValue: Value { .bool(self) }
}

extension String: FlagRepresentable {
    /// Resolves `evaluation` to a string, or to `fallback` on an error or a type mismatch.
    public static func resolve(
        _ evaluation: Evaluation,
        default fallback: String
    ) -> Resolution<String> {
        evaluation.string(default: fallback)
    }

    /// The string as a flag value.
    public var flagValue: Value { .string(self) }
}

extension Double: FlagRepresentable {
    /// Resolves `evaluation` to a number, or to `fallback` on an error or a type mismatch.
    public static func resolve(
        _ evaluation: Evaluation,
        default fallback: Double
    ) -> Resolution<Double> {
        evaluation.number(default: fallback)
    }

    /// The number as a flag value.
    public var flagValue: Value { .number(self) }
}

extension Int: FlagRepresentable {
    /// Resolves `evaluation` to an integer, or to `fallback` on an error or a type mismatch.
    ///
    /// A number with a fractional part is a type mismatch.
    public static func resolve(
        _ evaluation: Evaluation,
        default fallback: Int
    ) -> Resolution<Int> {
        guard case .number(let number) = evaluation.value else {
            return evaluation.resolution(nil, default: fallback)
        }
        return evaluation.resolution(Int(exactly: number), default: fallback)
    }

    /// The integer as a flag value.
    public var flagValue: Value { .number(Double(self)) }
}

extension Value: FlagRepresentable {
    /// Resolves `evaluation` to an object or array, or to `fallback` on an error or a type
    /// mismatch.
    public static func resolve(
        _ evaluation: Evaluation,
        default fallback: Value
    ) -> Resolution<Value> {
        evaluation.object(default: fallback)
    }

    /// The value itself.
    public var flagValue: Value { self }
}

extension Array: FlagRepresentable where Element: Codable & FlagRepresentable {}

extension Dictionary: FlagRepresentable
where Key == String, Value: Codable & FlagRepresentable {}
