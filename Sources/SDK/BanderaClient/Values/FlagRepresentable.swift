public import Flags

/// A type that a flag's value can be converted to.
///
/// `Bool`, `String`, `Int`, `Double` and ``Value`` conform, as do arrays and dictionaries of these
/// types. An enum with raw values only needs to declare the conformance. So does a `Codable`
/// structure, for a flag whose values are objects.
///
/// ```swift
/// enum Theme: String, FlagRepresentable { case light, dark }
/// struct Limits: Codable, FlagRepresentable { var seats: Int; var regions: [String] }
/// ```
///
/// If the flag's value does not match the type, the evaluation returns the default value and the
/// error `TYPE_MISMATCH`.
public protocol FlagRepresentable: Sendable {
    /// Resolves `evaluation` to this type, or to `fallback` on an error or a type mismatch.
    static func resolve(_ evaluation: Evaluation, default fallback: Self) -> Resolution<Self>

    /// This instance as a flag value.
    var flagValue: Value { get }
}

extension FlagRepresentable where Self: RawRepresentable, RawValue: FlagRepresentable {
    /// Resolves `evaluation` to the case with the matching raw value, or else to `fallback`.
    public static func resolve(
        _ evaluation: Evaluation,
        default fallback: Self
    ) -> Resolution<Self> {
        evaluation.rawResolution(default: fallback)
    }

    /// The raw value as a flag value.
    public var flagValue: Value { self.rawValue.flagValue }
}

extension FlagRepresentable where Self: Decodable {
    /// Decodes the value of `evaluation`, or resolves to `fallback` if that fails.
    public static func resolve(
        _ evaluation: Evaluation,
        default fallback: Self
    ) -> Resolution<Self> {
        let value = evaluation.value.flatMap { try? ValueDecoder.decode(Self.self, from: $0) }
        return evaluation.resolution(value, default: fallback)
    }
}

extension FlagRepresentable where Self: Encodable {
    /// The encoded value, or null if encoding fails.
    public var flagValue: Value { (try? ValueEncoder.encode(self)) ?? .null }
}

// An enum with raw values that is Codable as well would have two of each.
extension FlagRepresentable where Self: RawRepresentable & Codable, RawValue: FlagRepresentable {
    /// Resolves `evaluation` to the case with the matching raw value, or else to `fallback`.
    public static func resolve(
        _ evaluation: Evaluation,
        default fallback: Self
    ) -> Resolution<Self> {
        evaluation.rawResolution(default: fallback)
    }

    /// The raw value as a flag value.
    public var flagValue: Value { self.rawValue.flagValue }
}

extension Evaluation {
    /// The item whose raw value this is; `fallback` when there is none.
    fileprivate func rawResolution<Item: RawRepresentable>(
        default fallback: Item
    ) -> Resolution<Item> where Item.RawValue: FlagRepresentable {
        let raw = Item.RawValue.resolve(self, default: fallback.rawValue)
        let item = raw.errorCode == nil ? Item(rawValue: raw.value) : nil
        return self.resolution(item, default: fallback)
    }

    /// `value`, which was made of this evaluation's; `fallback` when nothing could be.
    func resolution<FlagValue>(
        _ value: FlagValue?,
        default fallback: FlagValue
    ) -> Resolution<FlagValue> {
        guard let value else {
            return Resolution(
                value: fallback,
                variation: nil,
                reason: .error,
                errorCode: self.errorCode ?? .typeMismatch
            )
        }
        return Resolution(value: value, variation: self.variation, reason: self.reason)
    }
}
