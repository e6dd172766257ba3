extension FlagPatch: Documented {
    /// A JSON object of the fields that the patch sets, where null clears an optional field.
    public var document: Value {
        .object(
            self.fields.inOrder.map { field in
                Value.Field(name: field.rawValue, value: self.values.value(of: field))
            }.sorted { $0.name < $1.name }
        )
    }

    /// Creates a patch from a partial flag document, whose members replace the flag's fields.
    ///
    /// Read-only members, such as those about the last change, are ignored. You can therefore read
    /// a flag, edit it and send it back.
    public init(document: Value) throws(FlagsError) {
        guard case .object(let fields) = document else {
            throw FlagsError(
                .invalidDocument,
                "a change of a flag must be an object, not \(document.kindInJSON)"
            )
        }
        let decided = FlagDefinition.fields.map(\.rawValue)
        let known = Flag.Field.allCases.map(\.rawValue)
        let given = fields.filter { field in
            decided.contains(field.name) || !known.contains(field.name)
                || field.name == Flag.Field.archived.rawValue
        }
        if let fixed = Self.fixed.first(where: { name, _ in given.contains { $0.name == name } }) {
            throw FlagsError(
                .invalidDocument,
                "\(fixed.key) cannot be changed this way: \(fixed.value)",
                member: fixed.key
            )
        }
        let key = Value.Field(name: Flag.Field.key.rawValue, value: .string("key"))
        let values = try FlagDefinition(document: .object(given + [key]))
        self.init()
        for field in FlagDefinition.fields
        where given.contains(where: { $0.name == field.rawValue }) {
            self.values.take(field, from: values)
            self.fields.insert(field)
        }
    }

    /// Whether a change may name a member only if it is what the flag has already.
    package static func isFixed(_ name: String) -> Bool { self.fixed.contains { $0.key == name } }

    /// Whether a change can take a member away.
    package static func isRemovable(_ name: String) -> Bool {
        let removable = [
            Flag.Field.start, .end, .schema, .temporaryUntil, .numberType, .hashing,
            .weightsHashing,
        ].map(\.rawValue)
        return removable.contains(name) || !FlagDefinition.fields.contains { $0.rawValue == name }
    }

    private static let fixed: KeyValuePairs<String, String> = [
        "key": "the address names the flag",
        "salt": "everybody would fall into another share",
        "bucket_by": "everybody would fall into another share",
        "overrides": "set and remove overrides one by one",
        "archived": "archive or unarchive the flag",
    ]
}
