/// An answer with a JSON document: the command line prints it, and HTTP sends it.
package protocol JSONAnswer {
    /// Writes the document, which is one value.
    func write(to json: inout JSONWriter)
}

extension JSONAnswer {
    /// The document on one line.
    package var json: String {
        var writer = JSONWriter()
        self.write(to: &writer)
        return writer.text
    }
}

extension Value: JSONAnswer {
    package func write(to json: inout JSONWriter) { json.value(self) }
}

/// An object with one member, which is a list.
package struct NamedList<Item: JSONAnswer>: JSONAnswer {
    private let name: StaticString
    private let items: [Item]

    package init(_ name: StaticString, _ items: [Item]) {
        self.name = name
        self.items = items
    }

    /// A list of documents.
    package init(_ name: StaticString, _ items: [some Documented]) where Item == Value {
        self.init(name, items.map(\.document))
    }

    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member(self.name, self.items)
        json.endObject()
    }
}

extension JSONWriter {
    /// Writes an array of documents.
    package mutating func member(_ name: StaticString, _ items: [some JSONAnswer]) {
        self.members(name, items) { item, json in item.write(to: &json) }
    }
}
