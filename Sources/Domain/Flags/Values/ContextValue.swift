/// What a context can be given as the value of an attribute: texts, numbers, Booleans, ``Value``, and arrays and
/// optionals of them.
public protocol ContextValue: Sendable {
    /// The value as rules see it; null when there is none.
    var contextValue: Value { get }
}

extension Value: ContextValue {
    /// The value itself.
    public var contextValue: Value { self }
}

extension String: ContextValue {
    /// The text.
    public var contextValue: Value { .string(self) }
}

extension Bool: ContextValue {
    /// The Boolean.
    public var contextValue: Value { .bool(self) }
}

extension Int: ContextValue {
    /// The number.
    public var contextValue: Value { .number(Double(self)) }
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
