/// A JSON-like value, used for variations and context attributes.
public enum Value: Hashable, Sendable {
    case null
    case bool(Bool)
    case number(Double)
    case string(String)
    case array([Value])
    /// An object, whose fields must be sorted by name and have unique names.
    ///
    /// This canonical order makes equal objects compare equal on every node.
    case object([Field])

    /// One member of an object.
    public struct Field: Hashable, Sendable {
        /// The member's name, which is unique within its object.
        public let name: String
        /// The member's value.
        public let value: Value

        /// Creates a member.
        public init(name: String, value: Value) {
            self.name = name
            self.value = value
        }
    }

    /// Compares two values, with strings compared byte by byte and not Unicode-normalized.
    public static func == (lhs: Value, rhs: Value) -> Bool {
        switch (lhs, rhs) {
        case (.null, .null): true
        case (.bool(let one), .bool(let other)): one == other
        case (.number(let one), .number(let other)): one == other
        case (.string(let one), .string(let other)): one.isSame(as: other)
        case (.array(let one), .array(let other)): one == other
        case (.object(let one), .object(let other)): one == other
        default: false
        }
    }
}

extension Value.Field {
    /// Compares two members, with strings compared byte by byte and not Unicode-normalized.
    public static func == (lhs: Self, rhs: Self) -> Bool {
        lhs.name.isSame(as: rhs.name) && lhs.value == rhs.value
    }
}

extension Value {
    /// Whether both look the same to people: accents may be spelt in different ways.
    package func looksLike(_ other: Value) -> Bool {
        switch (self, other) {
        case (.string(let one), .string(let other)): one == other
        case (.array(let one), .array(let other)):
            one.count == other.count && zip(one, other).allSatisfy { $0.looksLike($1) }
        case (.object(let one), .object(let other)):
            one.count == other.count
                && zip(one, other).allSatisfy { $0.name == $1.name && $0.value.looksLike($1.value) }
        default: self == other
        }
    }
}

extension Value {
    /// The members of an object; empty for other values.
    package var fields: [String: Value] {
        guard case .object(let fields) = self else { return [:] }
        return Dictionary(fields.map { ($0.name, $0.value) }) { first, _ in first }
    }

    /// The object with these members, in the order of their names.
    package static func object(of members: [String: Value]) -> Value {
        .object(members.map { Field(name: $0, value: $1) }.sortedByName())
    }
}
