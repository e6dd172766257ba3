internal import Foundation

/// A JSON value of a flag, an attribute or an event's metadata.
public enum FlagValue: Hashable, Sendable {
    case null
    case bool(Bool)
    case integer(Int64)
    case double(Double)
    case string(String)
    case array([FlagValue])
    case object([String: FlagValue])

    func fits(depth: Int) -> Bool {
        switch self {
        case .array(let items): depth > 0 && items.allSatisfy { $0.fits(depth: depth - 1) }
        case .object(let items): depth > 0 && items.values.allSatisfy { $0.fits(depth: depth - 1) }
        default: true
        }
    }

    /// The JSON text with sorted keys; `nil` if the value is nested too deeply.
    var json: Data? {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return self.fits(depth: Limits.depthMax) ? try? encoder.encode(self) : nil
    }

    var estimatedBytes: Int {
        switch self {
        case .string(let text): 24 + text.utf8.count
        case .array(let items): items.reduce(24) { $0 + $1.estimatedBytes }
        case .object(let items):
            items.reduce(24) { $0 + $1.key.utf8.count + $1.value.estimatedBytes }
        default: 24
        }
    }
}

extension FlagValue: Codable {
    /// Decodes any JSON value.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        guard decoder.codingPath.count <= Limits.depthMax else {
            throw DecodingError.dataCorruptedError(
                in: container,
                debugDescription: "nested too deeply"
            )
        }
        if container.decodeNil() {
            self = .null
        } else if let value = try? container.decode(Bool.self) {
            self = .bool(value)
        } else if let value = try? container.decode(String.self) {
            self = .string(value)
        } else if let value = try? container.decode(Double.self) {
            let whole = value == value.rounded() ? try? container.decode(Int64.self) : nil
            self = whole.map(Self.integer) ?? .double(value)
        } else if let value = try? container.decode([FlagValue].self) {
            self = .array(value)
        } else {
            self = .object(try container.decode([String: FlagValue].self))
        }
    }

    /// Encodes the value, with `null` for a number that is not finite.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch self {
        case .bool(let value): try container.encode(value)
        case .integer(let value): try container.encode(value)
        case .double(let value) where value.isFinite: try container.encode(value)
        case .string(let value): try container.encode(value)
        case .array(let value): try container.encode(value)
        case .object(let value): try container.encode(value)
        case .null, .double: try container.encodeNil()
        }
    }
}

extension FlagValue: ExpressibleByBooleanLiteral, ExpressibleByIntegerLiteral,
    ExpressibleByFloatLiteral, ExpressibleByStringInterpolation, ExpressibleByArrayLiteral,
    ExpressibleByDictionaryLiteral
{
    /// Creates a Boolean.
    public init(booleanLiteral value: Bool) { self = .bool(value) }
    /// Creates an integer.
    public init(integerLiteral value: Int64) { self = .integer(value) }
    /// Creates a floating-point number.
    public init(floatLiteral value: Double) { self = .double(value) }
    /// Creates a string.
    public init(stringLiteral value: String) { self = .string(value) }
    /// Creates an array.
    public init(arrayLiteral items: FlagValue...) { self = .array(items) }
    /// Creates an object.
    public init(dictionaryLiteral items: (String, FlagValue)...) {
        self = .object(Dictionary(items) { $1 })
    }

    init(_ text: String?) { self = text.map(Self.string) ?? .null }

    /// Converts the value to a type of the app; `nil` if it has another type.
    func decoded<Value: Decodable>(as type: Value.Type) -> Value? {
        switch self {
        case .bool(let value) where type == Bool.self: value as? Value
        case .string(let value) where type == String.self: value as? Value
        default: self.json.flatMap { try? JSONDecoder().decode(type, from: $0) }
        }
    }
}
