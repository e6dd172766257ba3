internal import Flags

/// Makes values of Swift types of what flags hold.
///
/// Missing members, members of another type and numbers that do not fit are errors; members that the type does
/// not have are left out.
struct ValueDecoder: Decoder {
    let value: Value
    let codingPath: [any CodingKey]
    var userInfo: [CodingUserInfoKey: Any] { [:] }

    static func decode<Item: Decodable>(_ type: Item.Type, from value: Value) throws -> Item {
        try ValueDecoder(value: value, codingPath: []).decode(type)
    }

    /// The value as an item: a scalar is converted here, everything else reads its parts.
    func decode<Item: Decodable>(_ type: Item.Type) throws -> Item {
        if let value = self.value as? Item { return value }
        let scalar: Any?
        switch type {
        case is Bool.Type, is String.Type, is Double.Type, is Float.Type, is any BinaryInteger.Type:
            scalar = self.scalar(type)
        default: return try Item(from: self)
        }
        guard let item = scalar as? Item else { throw self.mismatch(type) }
        return item
    }

    private func scalar(_ type: any Decodable.Type) -> Any? {
        switch self.value {
        case .bool(let value): return value
        case .string(let text): return text
        case .number(let number):
            if type is Float.Type { return Float(number) }
            guard let integer = type as? any BinaryInteger.Type else { return number }
            return self.whole(number, as: integer)
        case .null, .array, .object: return nil
        }
    }

    private func whole<Whole: BinaryInteger>(_ number: Double, as type: Whole.Type) -> Whole? {
        Whole(exactly: number)
    }

    func mismatch(_ type: Any.Type) -> DecodingError {
        .typeMismatch(
            type,
            .init(codingPath: self.codingPath, debugDescription: "the flag has \(self.value)")
        )
    }

    func container<Key: CodingKey>(keyedBy type: Key.Type) throws -> KeyedDecodingContainer<Key> {
        guard case .object(let fields) = self.value else { throw self.mismatch(type) }
        return KeyedDecodingContainer(ObjectDecoder(fields: fields, codingPath: self.codingPath))
    }

    func unkeyedContainer() throws -> any UnkeyedDecodingContainer {
        guard case .array(let elements) = self.value else { throw self.mismatch([Value].self) }
        return ArrayDecoder(elements: elements, codingPath: self.codingPath)
    }

    func singleValueContainer() throws -> any SingleValueDecodingContainer { self }
}

extension ValueDecoder: SingleValueDecodingContainer {
    func decodeNil() -> Bool { self.value == .null }
}

private struct ObjectDecoder<Key: CodingKey>: KeyedDecodingContainerProtocol {
    let fields: [Value.Field]
    let codingPath: [any CodingKey]

    var allKeys: [Key] { self.fields.compactMap { Key(stringValue: $0.name) } }

    func contains(_ key: Key) -> Bool { self.fields.value(named: key.stringValue) != nil }

    private func decoder(_ key: any CodingKey) throws -> ValueDecoder {
        let path = self.codingPath + [key]
        guard let value = self.fields.value(named: key.stringValue) else {
            let context = DecodingError.Context(codingPath: path, debugDescription: "it is missing")
            throw DecodingError.keyNotFound(key, context)
        }
        return ValueDecoder(value: value, codingPath: path)
    }

    func decodeNil(forKey key: Key) throws -> Bool { try self.decoder(key).decodeNil() }

    func decode<Item: Decodable>(_ type: Item.Type, forKey key: Key) throws -> Item {
        try self.decoder(key).decode(type)
    }

    func nestedContainer<Nested: CodingKey>(
        keyedBy type: Nested.Type,
        forKey key: Key
    ) throws -> KeyedDecodingContainer<Nested> {
        try self.decoder(key).container(keyedBy: type)
    }

    func nestedUnkeyedContainer(forKey key: Key) throws -> any UnkeyedDecodingContainer {
        try self.decoder(key).unkeyedContainer()
    }

    func superDecoder() throws -> any Decoder {
        ValueDecoder(value: .object(self.fields), codingPath: self.codingPath)
    }

    func superDecoder(forKey key: Key) throws -> any Decoder { try self.decoder(key) }
}

private struct ArrayDecoder: UnkeyedDecodingContainer {
    let elements: [Value]
    let codingPath: [any CodingKey]
    var currentIndex = 0

    var count: Int? { self.elements.count }
    var isAtEnd: Bool { self.currentIndex >= self.elements.count }

    private func decoder() throws -> ValueDecoder {
        guard !self.isAtEnd else {
            throw DecodingError.valueNotFound(
                Value.self,
                .init(codingPath: self.codingPath, debugDescription: "the array is at its end")
            )
        }
        return ValueDecoder(value: self.elements[self.currentIndex], codingPath: self.codingPath)
    }

    /// Goes on only when `read` has succeeded, as containers must.
    private mutating func next<Item>(_ read: (ValueDecoder) throws -> Item) throws -> Item {
        let item = try read(try self.decoder())
        self.currentIndex += 1
        return item
    }

    mutating func decodeNil() throws -> Bool {
        guard try self.decoder().decodeNil() else { return false }
        self.currentIndex += 1
        return true
    }

    mutating func decode<Item: Decodable>(_ type: Item.Type) throws -> Item {
        try self.next { try $0.decode(type) }
    }

    mutating func nestedContainer<Nested: CodingKey>(
        keyedBy type: Nested.Type
    ) throws -> KeyedDecodingContainer<Nested> {
        try self.next { try $0.container(keyedBy: type) }
    }

    mutating func nestedUnkeyedContainer() throws -> any UnkeyedDecodingContainer {
        try self.next { try $0.unkeyedContainer() }
    }

    mutating func superDecoder() throws -> any Decoder { try self.next { $0 } }
}
