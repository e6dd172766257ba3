internal import Flags

/// An item of a list in a document, or one ID of a target.
struct ListElement: Equatable {
    /// The content of an item that has no name, such as the rule of a segment.
    static let nameless = "-"

    /// The hash of its name.
    let key: String
    /// The hash of the rest; empty for a text.
    let content: String
    let item: Value
    var id: Value?

    static func all(in list: [Value]) -> [ListElement] {
        list.flatMap { item -> [ListElement] in
            let hash = { (value: Value) in ListDigest.hash(value.json) }
            guard case .object = item else {
                return [ListElement(key: hash(item), content: "", item: item)]
            }
            if let ids = item["values"].arrayItems {
                let (content, attribute) = (hash(item["variation"]), item["attribute"])
                let bare = item.updating("values") { _ in [] }
                return ids.map {
                    ListElement(key: hash([attribute, $0]), content: content, item: bare, id: $0)
                }
            }
            guard let name = ["id", "name", "flag"].map({ item[$0] }).first(where: { $0 != .null })
            else { return [ListElement(key: hash(item), content: Self.nameless, item: item)] }
            return [ListElement(key: hash(name), content: hash(item), item: item)]
        }
    }

    static func list(of elements: [ListElement]) -> [Value] {
        var runs: [(item: Value, ids: [Value])] = []
        for element in elements {
            if element.id == nil || runs.last?.item != element.item {
                runs.append((element.item, []))
            }
            if let id = element.id { runs[runs.count - 1].ids.append(id) }
        }
        return runs.map { item, ids in
            ids.isEmpty ? item : item.updating("values") { _ in .array(ids) }
        }
    }
}
