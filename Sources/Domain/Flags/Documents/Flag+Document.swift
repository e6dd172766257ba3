extension Flag {
    /// The JSON object that `JSONWriter.flag` writes, without its null members and its level.
    public var document: Value {
        .document(of: self) { field, value in
            value == .null || value.isNothing && Field.later.contains(field)
        }
    }
}

extension FlagDefinition {
    /// The JSON object that `bandera apply` reads and `bandera export` writes.
    ///
    /// Null and empty members are omitted.
    public var document: Value { .document(of: self) { _, value in value.isNothing } }

    /// Says nothing about anything.
    static let nothing = FlagDefinition(key: FlagKey(""))
}

extension Value {
    /// An object of a thing's fields but for those that are left out.
    fileprivate static func document<Item: Fielded>(
        of item: Item,
        leavingOut isLeftOut: (Item.Field, Value) -> Bool
    ) -> Value {
        var fields: [Field] = []
        for field in Item.Field.inOrder {
            let value = item.value(of: field)
            guard !isLeftOut(field, value) else { continue }
            fields.append(Field(name: field.rawValue, value: value))
        }
        return .object(fields.sorted { $0.name < $1.name })
    }
}
