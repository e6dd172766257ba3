/// Members of objects: a name with what `Value` would say of a property, without one in between.
///
/// What is empty is left out when `isSparse`.
extension JSONWriter {
    package mutating func member(_ name: StaticString, _ text: String, _ isSparse: Bool = false) {
        if isSparse, text.isEmpty { return }
        self.plainName(name)
        self.string(text)
    }

    package mutating func member(_ name: StaticString, _ value: Bool, _ isSparse: Bool = false) {
        self.plainName(name)
        self.bool(value)
    }

    package mutating func member(_ name: StaticString, _ number: Double, _ isSparse: Bool = false) {
        self.plainName(name)
        self.number(number)
    }

    package mutating func member(
        _ name: StaticString,
        _ moment: Timestamp?,
        _ isSparse: Bool = false
    ) {
        if isSparse, moment == nil { return }
        self.plainName(name)
        if let moment, FlagsLimits.timestampMin <= moment, moment <= FlagsLimits.timestampMax {
            self.time(moment)
        } else {
            self.value(.moment(moment))
        }
    }

    package mutating func member(
        _ name: StaticString,
        _ revision: Revision?,
        _ isSparse: Bool = false
    ) {
        if isSparse, revision == nil { return }
        self.plainName(name)
        self.value(revision.map { .whole($0.rawValue) } ?? .null)
    }

    package mutating func member(_ name: StaticString, _ texts: [String], _ isSparse: Bool = false)
    {
        if isSparse, texts.isEmpty { return }
        self.plainName(name)
        self.strings(texts)
    }

    package mutating func member(
        _ name: StaticString,
        _ items: [some Documented],
        _ isSparse: Bool = false
    ) {
        if isSparse, items.isEmpty { return }
        self.plainName(name)
        self.documents(items)
    }

    package mutating func member(_ name: StaticString, _ value: Value, _ isSparse: Bool = false) {
        if isSparse, value.isNothing { return }
        self.plainName(name)
        self.value(value)
    }

    /// Writes a whole number, however great.
    package mutating func member(_ name: StaticString, _ number: some BinaryInteger) {
        self.plainName(name)
        self.integer(number)
    }

    /// Writes a whole number; null when there is none.
    package mutating func member(_ name: StaticString, _ number: (some BinaryInteger)?) {
        self.plainName(name)
        if let number { self.integer(number) } else { self.null() }
    }

    /// Writes a text; null when there is none.
    package mutating func member(_ name: StaticString, _ text: String?) {
        self.plainName(name)
        if let text { self.string(text) } else { self.null() }
    }

    /// Writes an array with one element for each item.
    package mutating func members<Item>(
        _ name: StaticString,
        _ items: [Item],
        each write: (Item, inout JSONWriter) -> Void
    ) {
        self.plainName(name)
        self.beginArray()
        for item in items { write(item, &self) }
        self.endArray()
    }
}
