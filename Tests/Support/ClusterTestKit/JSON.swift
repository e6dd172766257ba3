package import BanderaValues

/// A JSON value for tests: written as a literal, and read by subscripts that give `null` for what is missing.
package struct JSON: Equatable, Sendable, CustomStringConvertible {
    package static let null = JSON(.null)

    package let value: BanderaValues.Value

    package init(_ value: BanderaValues.Value) { self.value = value }

    /// Parses a text.
    package init(parsing text: String) throws { self.value = try JSONReader.value(text) }

    package var description: String { self.value.json }

    package var string: String {
        if case .string(let text) = self.value { text } else { self.description }
    }
    package var int: Int? {
        if case .number(let number) = self.value { Int(exactly: number) } else { nil }
    }
    /// The elements of an array.
    package var array: [JSON] {
        if case .array(let all) = self.value { all.map { JSON($0) } } else { [] }
    }

    /// The members of an object.
    package var members: [String: JSON] {
        self.value.fields.mapValues { JSON($0) }
    }

    package subscript(name: String) -> JSON { self.members[name] ?? .null }
    package subscript(index: Int) -> JSON { self.array.dropFirst(index).first ?? .null }

    /// One member of each element of an array.
    package func each(_ name: String) -> JSON { JSON(self.array.map { $0[name] }) }

    /// The object with the members of another.
    package func merging(_ other: JSON) -> JSON { JSON(self.members.merging(other.members) { $1 }) }
}

extension JSON: ExpressibleByStringInterpolation, ExpressibleByIntegerLiteral,
    ExpressibleByFloatLiteral, ExpressibleByBooleanLiteral, ExpressibleByArrayLiteral,
    ExpressibleByDictionaryLiteral
{
    package init(_ elements: [JSON]) { self.value = .array(elements.map(\.value)) }

    package init(_ members: [String: JSON]) {
        self.value = .object(
            members.map { BanderaValues.Value.Field(name: $0, value: $1.value) }.sortedByName()
        )
    }

    package init(stringLiteral text: String) { self.value = .string(text) }
    package init(integerLiteral number: Int) { self.value = .number(Double(number)) }
    package init(floatLiteral number: Double) { self.value = .number(number) }
    package init(booleanLiteral truth: Bool) { self.value = .bool(truth) }
    package init(arrayLiteral elements: JSON...) { self.init(elements) }
    package init(dictionaryLiteral members: (String, JSON)...) {
        self.init(Dictionary(uniqueKeysWithValues: members))
    }
}
