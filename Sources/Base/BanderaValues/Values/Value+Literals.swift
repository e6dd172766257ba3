extension Value: ExpressibleByBooleanLiteral, ExpressibleByStringInterpolation,
    ExpressibleByIntegerLiteral, ExpressibleByFloatLiteral
{
    /// A Boolean.
    public init(booleanLiteral value: Bool) { self = .bool(value) }

    /// A text.
    public init(stringLiteral value: String) { self = .string(value) }

    /// A number.
    public init(integerLiteral value: Int) { self = .number(Double(value)) }

    /// A number.
    public init(floatLiteral value: Double) { self = .number(value) }
}

extension Value: ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral {
    /// An array.
    public init(arrayLiteral elements: Value...) { self = .array(elements) }

    /// An object; of a name that is there twice, the last counts.
    public init(dictionaryLiteral elements: (String, Value)...) {
        self = .object(elements.map { Field(name: $0.0, value: $0.1) }.sortedByName())
    }
}

extension Value: CustomStringConvertible {
    /// The value as JSON; a text without its quotation marks.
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
    /// Names a flag, unchecked; `FlagKey.init` as a function means the other initializer.
    @_disfavoredOverload
    public init(stringLiteral value: String) { self.init(value) }
}

extension EnvironmentID: ExpressibleByStringLiteral {
    /// Names an environment as `organization/environment`, unchecked.
    public init(stringLiteral value: String) {
        let parts = value.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
        self.init(
            organization: String(parts[0]),
            environment: parts.count > 1 ? String(parts[1]) : ""
        )
    }
}
