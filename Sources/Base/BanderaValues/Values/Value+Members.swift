extension Value {
    /// The members of an object; empty for other values.
    package var objectFields: [Field] { if case .object(let fields) = self { fields } else { [] } }

    /// The elements of an array; `nil` for other values.
    package var arrayItems: [Value]? { if case .array(let items) = self { items } else { nil } }

    /// The member of an object; null if there is none.
    package subscript(name: String) -> Value {
        self.objectFields.first { $0.name == name }?.value ?? .null
    }

    /// The object with only some of its members.
    package func keeping(_ isKept: (String) -> Bool) -> Value {
        .object(self.objectFields.filter { isKept($0.name) })
    }

    /// The object with a member added or replaced.
    package func setting(_ name: String, to value: Value) -> Value {
        .document(self.keeping { $0 != name }, and: [name: value])
    }
}
