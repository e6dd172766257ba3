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

    /// Writes the value of a flag; if `isFractional`, a whole number is written as a float, such as `2.0`.
    package mutating func value(_ value: Value, isFractional: Bool) {
        guard isFractional, case .number(let number) = value else { return self.value(value) }
        self.fraction(number)
    }

    /// Writes an array of documents.
    public mutating func documents(_ items: [some Documented]) {
        self.beginArray()
        for item in items { self.value(item.document) }
        self.endArray()
    }
}
