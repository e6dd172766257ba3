public import Flags

/// A flag key with a value type and a default value, declared in one place.
///
/// ```swift
/// extension TypedFlagKey<Bool> {
///     static let newSearch = TypedFlagKey("new_search", default: false)
/// }
///
/// if flags.value(.newSearch, context: context) { … }
/// ```
///
/// If the flag does not exist or has values of another type, evaluations return the default value.
public struct TypedFlagKey<FlagValue: FlagRepresentable>: Sendable {
    /// The flag's key.
    public let key: FlagKey
    /// The value to return if the evaluation fails.
    public let defaultValue: FlagValue

    /// Creates a typed key with a default value, without validating `key`.
    public init(_ key: String, default defaultValue: FlagValue) {
        self.key = FlagKey(key)
        self.defaultValue = defaultValue
    }
}
