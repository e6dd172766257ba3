internal import Flags

/// Makes what flags hold of values of Swift types.
struct ValueEncoder: Encoder {
    /// What was written so far: containers of one item write into the same.
    fileprivate final class Draft {
        enum Kind { case scalar, array, object }

        var kind = Kind.scalar
        var scalar = Value.null
        /// The elements of an array, or the members of an object.
        var parts: [(name: String, draft: Draft)] = []

        /// The whole value; `nil` when an object has a name twice.
        var value: Value? {
            if self.kind == .scalar { return self.scalar }
            var fields: [Value.Field] = []
            for part in self.parts {
                guard let value = part.draft.value else { return nil }
                fields.append(Value.Field(name: part.name, value: value))
            }
            return self.kind == .array ? .array(fields.map(\.value)) : Value.makeObject(fields)
        }

        func append(_ name: String = "") -> Draft {
            let draft = Draft()
            self.parts.append((name, draft))
            return draft
        }
    }

    fileprivate let draft: Draft
    let codingPath: [any CodingKey]
    var userInfo: [CodingUserInfoKey: Any] { [:] }

    static func encode(_ item: some Encodable) throws -> Value {
        let encoder = ValueEncoder(draft: Draft(), codingPath: [])
        try encoder.encode(item)
        guard let value = encoder.draft.value else {
            throw EncodingError.invalidValue(
                item,
                .init(codingPath: [], debugDescription: "it has a name twice")
            )
        }
        return value
    }

    func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
        self.draft.kind = .object
        return KeyedEncodingContainer(ObjectEncoder(encoder: self))
    }

    func unkeyedContainer() -> any UnkeyedEncodingContainer {
        self.draft.kind = .array
        return ArrayEncoder(encoder: self)
    }

    func singleValueContainer() -> any SingleValueEncodingContainer { self }
}

extension ValueEncoder: SingleValueEncodingContainer {
    func encodeNil() { self.draft.scalar = .null }

    func encode<Item: Encodable>(_ item: Item) throws {
        let value: Value
        switch item {
        case let item as Value: value = item
        case let item as Bool: value = .bool(item)
        case let item as String: value = .string(item)
        case let item as Double: value = .number(item)
        case let item as Float: value = .number(Double(item))
        case let item as any BinaryInteger: value = .number(Double(item))
        default: return try item.encode(to: self)
        }
        self.draft.scalar = value
    }
}

private struct ObjectEncoder<Key: CodingKey>: KeyedEncodingContainerProtocol {
    let encoder: ValueEncoder
    var codingPath: [any CodingKey] { self.encoder.codingPath }

    private func member(_ key: any CodingKey) -> ValueEncoder {
        ValueEncoder(
            draft: self.encoder.draft.append(key.stringValue),
            codingPath: self.codingPath + [key]
        )
    }

    func encodeNil(forKey key: Key) { self.member(key).encodeNil() }

    func encode<Item: Encodable>(_ item: Item, forKey key: Key) throws {
        try self.member(key).encode(item)
    }

    func nestedContainer<Nested: CodingKey>(
        keyedBy type: Nested.Type,
        forKey key: Key
    ) -> KeyedEncodingContainer<Nested> {
        self.member(key).container(keyedBy: type)
    }

    func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer {
        self.member(key).unkeyedContainer()
    }

    func superEncoder() -> any Encoder { self.encoder }

    func superEncoder(forKey key: Key) -> any Encoder { self.member(key) }
}

private struct ArrayEncoder: UnkeyedEncodingContainer {
    let encoder: ValueEncoder
    var codingPath: [any CodingKey] { self.encoder.codingPath }

    var count: Int { self.encoder.draft.parts.count }

    private func element() -> ValueEncoder {
        ValueEncoder(draft: self.encoder.draft.append(), codingPath: self.codingPath)
    }

    func encodeNil() { self.element().encodeNil() }

    func encode<Item: Encodable>(_ item: Item) throws { try self.element().encode(item) }

    func nestedContainer<Nested: CodingKey>(
        keyedBy type: Nested.Type
    ) -> KeyedEncodingContainer<Nested> {
        self.element().container(keyedBy: type)
    }

    func nestedUnkeyedContainer() -> any UnkeyedEncodingContainer {
        self.element().unkeyedContainer()
    }

    func superEncoder() -> any Encoder { self.element() }
}
