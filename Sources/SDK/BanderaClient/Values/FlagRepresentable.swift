public import Flags

/// A type that a flag's value can be asked for as.
///
/// `Bool`, `String`, `Int`, `Double` and ``Value`` are, and arrays and dictionaries of these. Make your
/// own by declaring it: an enum with raw values, or a `Codable` structure for a flag whose values are objects.
///
/// ```swift
/// enum Theme: String, FlagRepresentable { case light, dark }
/// struct Limits: Codable, FlagRepresentable { var seats: Int; var regions: [String] }
/// ```
///
/// A value that does not fit the type gives the default, and the error `TYPE_MISMATCH`.
public protocol FlagRepresentable: Sendable {
    /// What `evaluation` gives as this type: `fallback` when it failed or is of another kind.
    static func resolve(_ evaluation: Evaluation, default fallback: Self) -> Resolution<Self>

    /// The value as flags hold it.
    var flagValue: Value { get }
}

extension FlagRepresentable where Self: RawRepresentable, RawValue: FlagRepresentable {
    /// The case whose raw value `evaluation` gives, or `fallback`.
    public static func resolve(
        _ evaluation: Evaluation,
        default fallback: Self
    ) -> Resolution<Self> {
        evaluation.rawResolution(default: fallback)
    }

    /// The raw value as flags hold it.
    public var flagValue: Value { self.rawValue.flagValue }
}

extension FlagRepresentable where Self: Decodable {
    /// What is decoded from the value that `evaluation` gives, or `fallback`.
    public static func resolve(
        _ evaluation: Evaluation,
        default fallback: Self
    ) -> Resolution<Self> {
        let value = evaluation.value.flatMap { try? ValueDecoder.decode(Self.self, from: $0) }
        return evaluation.resolution(value, default: fallback)
    }
}

extension FlagRepresentable where Self: Encodable {
    /// What the value is encoded as; null when it cannot be.
    public var flagValue: Value { (try? ValueEncoder.encode(self)) ?? .null }
}

// An enum with raw values that is Codable as well would have two of each.
extension FlagRepresentable where Self: RawRepresentable & Codable, RawValue: FlagRepresentable {
    /// The case whose raw value `evaluation` gives, or `fallback`.
    public static func resolve(
        _ evaluation: Evaluation,
        default fallback: Self
    ) -> Resolution<Self> {
        evaluation.rawResolution(default: fallback)
    }

    /// The raw value as flags hold it.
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
