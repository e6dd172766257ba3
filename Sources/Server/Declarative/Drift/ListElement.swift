internal import BanderaReleases
internal import Flags
internal import Merging

/// An item of a list in a document, or one ID of a target, also if a rule stores that.
struct ListElement: Equatable {
    /// The content of an item that has no name, such as the rule of a segment.
    static let nameless = "-"
    /// The end of the content of an ID that a rule stores, and of a rule that stores a group.
    static let (movedMark, groupMark) = ("m", "g")

    /// The hash of its name.
    let key: String
    /// The hash of the rest; empty for a text.
    let content: String
    let item: Value
    var id: Value?
    /// The field that the ID belongs to, if a rule stores it.
    var origin: Flag.Field?

    static func all(in list: [Value]) -> [ListElement] {
        list.flatMap { item -> [ListElement] in
            let hash = { (value: Value) in ListDigest.hash(value.json) }
            guard case .object = item else {
                return [ListElement(key: hash(item), content: "", item: item)]
            }
            let rule = item["serve"] == .null ? nil : try? Rule(document: item)
            if let list = rule?.movedList {
                return self.ids(in: list.document, from: rule?.movedFrom)
            }
            if item["values"].arrayItems != nil { return self.ids(in: item, from: nil) }
            guard let name = ["id", "name", "flag"].map({ item[$0] }).first(where: { $0 != .null })
            else { return [ListElement(key: hash(item), content: Self.nameless, item: item)] }
            let mark = rule?.isGenerated == true ? Self.groupMark : ""
            return [ListElement(key: hash(name), content: hash(item) + mark, item: item)]
        }
    }

    /// The IDs of a target, with the same keys in whichever field it is.
    private static func ids(in target: Value, from origin: Flag.Field?) -> [ListElement] {
        let content =
            ListDigest.hash(target["variation"].json) + (origin == nil ? "" : Self.movedMark)
        let bare = target.updating("values") { _ in [] }
        let kind: [Value] = [target["attribute"]] + (origin == .overrides ? ["override"] : [])
        return (target["values"].arrayItems ?? []).map {
            let key = ListDigest.hash(Value.array(kind + [$0]).json)
            return ListElement(key: key, content: content, item: bare, id: $0, origin: origin)
        }
    }

    /// Whether it is a rule that stores a group, or an ID that a rule stores.
    var isGenerated: Bool { self.origin != nil || self.content.hasSuffix(Self.groupMark) }

    /// The name in `ObjectFields` of the override that a rule stores.
    var overrideName: String? {
        guard self.origin == .overrides, case .string(let id)? = self.id,
            let override = (try? Target(document: self.item))?.override(for: id)
        else { return nil }
        return ObjectFields.name(override.level, override.subject)
    }

    static func list(of elements: [ListElement]) -> [Value] {
        var runs: [(first: ListElement, ids: [Value])] = []
        for element in elements {
            let last = runs.last?.first
            if element.id == nil || last?.item != element.item || last?.origin != element.origin {
                runs.append((element, []))
            }
            if let id = element.id { runs[runs.count - 1].ids.append(id) }
        }
        var taken: Set<String> = []
        return runs.flatMap { first, ids in
            guard !ids.isEmpty else { return [first.item] }
            let item = first.item.updating("values") { _ in .array(ids) }
            guard let origin = first.origin, let list = try? Target(document: item) else {
                return [item]
            }
            return Rule.moving(list, from: origin).map { moved in
                var rule = moved
                rule.id = taken.claim(moved.id)
                return rule.document
            }
        }
    }
}

extension [ListElement] {
    /// The keys of the elements that only one of two lists has, or that have another content.
    func keys(differingFrom other: [ListElement]) -> Set<String> {
        ListDigest.keys(
            differing: self.map { ($0.key, $0.content) },
            other.map { ($0.key, $0.content) }
        )
    }

    /// The merge of its edits with those of another list, which also decides the elements with some keys.
    func merged(
        with theirs: [ListElement],
        since base: [ListElement],
        yielding keys: Set<String>
    ) -> [ListElement] {
        ListMerge(
            mine: self,
            theirs: theirs,
            base: base.filter { !keys.contains($0.key) } + self.filter { keys.contains($0.key) },
            id: \.key
        ).merged
    }
}
