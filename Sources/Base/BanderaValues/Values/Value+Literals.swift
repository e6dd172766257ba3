extension Value: ExpressibleByBooleanLiteral, ExpressibleByStringInterpolation,
    ExpressibleByIntegerLiteral, ExpressibleByFloatLiteral
{
    /// Creates a Boolean value.
    public init(booleanLiteral value: Bool) { self = .bool(value) }

    /// Creates a string value.
    public init(stringLiteral value: String) { self = .string(value) }

    /// Creates a number from an integer literal, or a string of its digits if a `Double` cannot hold it.
    public init(integerLiteral value: Int) { self = .whole(value) }

    /// Creates a number from a floating-point literal.
    public init(floatLiteral value: Double) { self = .number(value) }
}

extension Value: ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral {
    /// Creates an array.
    public init(arrayLiteral elements: Value...) { self = .array(elements) }

    /// Creates an object, keeping the last value of a duplicate name.
    public init(dictionaryLiteral elements: (String, Value)...) {
        self = .object(elements.map { Field(name: $0.0, value: $0.1) }.sortedByName())
    }
}

extension Value: CustomStringConvertible {
    /// The value as JSON, except that a string is returned without quotes or escapes.
    public var description: String {
        if case .string(let text) = self { text } else { self.json }
    }

    /// The value as JSON.
    public var json: String {
        var writer = JSONWriter()
        writer.value(self)
        return writer.text
    }
}

extension FlagKey: ExpressibleByStringLiteral {
    /// Creates a flag key from a string literal without validating it.
    ///
    /// The function reference `FlagKey.init` resolves to `init(_:)`, not to this initializer.
    @_disfavoredOverload
    public init(stringLiteral value: String) { self.init(value) }
}

extension EnvironmentID: ExpressibleByStringLiteral {
    /// Creates an ID from an `organization/environment` literal without validating it.
    public init(stringLiteral value: String) {
        let parts = value.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
        self.init(
            organization: String(parts[0]),
            environment: parts.count > 1 ? String(parts[1]) : ""
        )
    }
}
