/// A flag's value, and why the user has it.
public struct FlagDetails<Value> {
    /// The flag's value, or your default.
    public let value: Value
    /// The name of the variation.
    public let variant: String?
    /// The reason, as in OpenFeature, such as `TARGETING_MATCH` or `ERROR`.
    public let reason: String
    /// The error code, as in OpenFeature, such as `FLAG_NOT_FOUND`.
    public let errorCode: String?
    /// Whether the value may be out of date.
    public let isStale: Bool
}

extension FlagDetails: Sendable where Value: Sendable {}
extension FlagDetails: Equatable where Value: Equatable {}
