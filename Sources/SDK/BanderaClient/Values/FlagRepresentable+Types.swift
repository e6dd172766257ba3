public import Flags

extension Bool: FlagRepresentable {
    /// The Boolean that `evaluation` gives, or `fallback`.
    public static func resolve(
        _ evaluation: Evaluation,
        default fallback: Bool
    ) -> Resolution<Bool> {
        evaluation.bool(default: fallback)
    }

    /// The Boolean as flags hold it.
    public var flagValue: Value { .bool(self) }
}

extension String: FlagRepresentable {
    /// The string that `evaluation` gives, or `fallback`.
    public static func resolve(
        _ evaluation: Evaluation,
        default fallback: String
    ) -> Resolution<String> {
        evaluation.string(default: fallback)
    }

    /// The string as flags hold it.
    public var flagValue: Value { .string(self) }
}

extension Double: FlagRepresentable {
    /// The number that `evaluation` gives, or `fallback`.
    public static func resolve(
        _ evaluation: Evaluation,
        default fallback: Double
    ) -> Resolution<Double> {
        evaluation.number(default: fallback)
    }

    /// The number as flags hold it.
    public var flagValue: Value { .number(self) }
}

extension Int: FlagRepresentable {
    /// The whole number that `evaluation` gives, or `fallback`; a number with a fraction is none.
    public static func resolve(
        _ evaluation: Evaluation,
        default fallback: Int
    ) -> Resolution<Int> {
        guard case .number(let number) = evaluation.value else {
            return evaluation.resolution(nil, default: fallback)
        }
        return evaluation.resolution(Int(exactly: number), default: fallback)
    }

    /// The number as flags hold it.
    public var flagValue: Value { .number(Double(self)) }
}

extension Value: FlagRepresentable {
    /// The object or array that `evaluation` gives, or `fallback`.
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
