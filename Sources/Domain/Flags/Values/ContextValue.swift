/// A type that can be the value of a context attribute.
///
/// `String`, `Int`, `Int64`, `UInt`, `UInt64`, `Double`, `Bool` and ``Value`` conform, as do arrays and
/// optionals of these types.
public protocol ContextValue: Sendable {
    /// The value that rules compare, or null if there is none.
    var contextValue: Value { get }
}

extension Value: ContextValue {
    /// The value itself.
    public var contextValue: Value { self }
}

extension String: ContextValue {
    /// The string.
    public var contextValue: Value { .string(self) }
}

extension Bool: ContextValue {
    /// The Boolean.
    public var contextValue: Value { .bool(self) }
}

extension Int: ContextValue {
    /// The number, or a string of its digits if a `Double` cannot hold it.
    public var contextValue: Value { .whole(self) }
}

extension Int64: ContextValue {
    /// The number, or a string of its digits if a `Double` cannot hold it.
    public var contextValue: Value { .whole(self) }
}

extension UInt: ContextValue {
    /// The number, or a string of its digits if a `Double` cannot hold it.
    public var contextValue: Value { .whole(self) }
}

extension UInt64: ContextValue {
    /// The number, or a string of its digits if a `Double` cannot hold it.
    public var contextValue: Value { .whole(self) }
}

extension Double: ContextValue {
    /// The number.
    public var contextValue: Value { .number(self) }
}

extension Array: ContextValue where Element: ContextValue {
    /// An array of the elements.
    public var contextValue: Value { .array(self.map(\.contextValue)) }
}

extension Optional: ContextValue where Wrapped: ContextValue {
    /// The value; null when there is none.
    public var contextValue: Value { self?.contextValue ?? .null }
}
