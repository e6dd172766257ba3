extension JSONWriter {
    /// Writes a value.
    public mutating func value(_ value: Value) {
        switch value {
        case .null: self.null()
        case .bool(let bool): self.bool(bool)
        case .number(let number): self.number(number)
        case .string(let text): self.string(text)
        case .array(let elements):
            self.beginArray()
            for element in elements { self.value(element) }
            self.endArray()
        case .object(let fields):
            self.beginObject()
            for field in fields {
                self.name(field.name)
                self.value(field.value)
            }
            self.endObject()
        }
    }

    /// Writes an array of documents.
    public mutating func documents(_ items: [some Documented]) {
        self.beginArray()
        for item in items { self.value(item.document) }
        self.endArray()
    }

    /// Writes variations as an array of `name` and `value`.
    public mutating func variations(_ variations: [Variation]) {
        self.beginArray()
        for index in variations.indices {
            self.raw(#"{"name":"#, isElement: true)
            self.string(variations[index].name)
            self.raw(#","value":"#, isElement: false)
            self.value(variations[index].value)
            self.endObject()
        }
        self.endArray()
    }

    /// Writes a flag: its fields in order, by their names.
    ///
    /// Without those that the first release does not have, where there is nothing: as it was hashed then.
    public mutating func flag(_ flag: Flag) {
        self.beginObject()
        for field in Flag.Field.inOrder {
            flag.write(field, to: &self, isSparse: Flag.Field.later.contains(field))
        }
        self.endObject()
    }

    /// Writes an object of some of a thing's fields; a sparse one without null and what is empty.
    public mutating func members<Item: Fielded>(
        _ fields: [Item.Field],
        of item: Item,
        isSparse: Bool = false
    ) {
        self.beginObject()
        for field in fields { item.write(field, to: &self, isSparse: isSparse) }
        self.endObject()
    }
}
