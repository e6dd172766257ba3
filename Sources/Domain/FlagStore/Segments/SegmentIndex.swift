internal import BanderaReleases
package import Flags

/// The segments of an environment, with the entries of their lists as sets that are built once.
package final class SegmentIndex {
    /// A list of a segment, by its name in documents.
    package enum List: String, CaseIterable, Sendable {
        case excluded, included, rules
    }

    private let lookup: (String) -> Segment?
    private let original: SegmentIndex?
    /// The keys of the whole segments that differ from those of `base`.
    private let changed: Set<String>
    private var sets: [List: [String: Set<Value>]] = [:]
    private var newIDs: [String: Set<Value>] = [:]
    private var formerIDs: [String: Set<Value>] = [:]
    private var newMembers: [[Set<String>]: Set<Value>] = [:]
    private var count = 0

    fileprivate init(_ lookup: @escaping (String) -> Segment?) {
        (self.lookup, self.original, self.changed) = (lookup, nil, [])
    }

    private init(_ changes: [SegmentDefinition], since base: SegmentIndex) {
        let own = changes.map(Segment.init(unstored:)).lookup
        self.lookup = { own($0) ?? base.lookup($0) }
        (self.original, self.changed) = (base, Set(changes.map(\.wholeKey)))
    }

    /// The segments after a change of some segments and parts.
    package func with(_ changes: [SegmentDefinition]) -> SegmentIndex {
        SegmentIndex(changes, since: self)
    }

    /// The segments before that change.
    package var base: SegmentIndex { self.original ?? self }

    /// The entries that it and its base have read so far, which are their cost.
    var readCount: Int { self.count + (self.original?.count ?? 0) }

    /// A segment without its parts, or a part.
    package subscript(key: String) -> SegmentDefinition? { self.lookup(key)?.definition }

    /// Whether a whole segment differs from that of `base`.
    package func isChanged(_ key: String) -> Bool { self.changed.contains(key) }

    /// Whether its members are the IDs of a field that it includes, and nobody else.
    func isList(_ key: String, of field: String) -> Bool {
        self[key]?.field == field && self.rules(of: key).isEmpty
    }

    /// The rules of a segment, without the one that names its parts.
    package func rules(of key: String) -> [[Clause]] { self[key]?.joined(with: []).rules ?? [] }

    /// A segment, and those from which its rules take members.
    func keys(within key: String) -> Set<String> {
        var (keys, open): (Set<String>, _) = ([key], [key])
        while let next = open.popLast() {
            let named = self.rules(of: next).joined().filter {
                $0.comparison == .segment && !$0.isNegated
            }
            open += named.flatMap(\.texts).filter { keys.insert($0).inserted }
        }
        return keys
    }

    /// The entries of a whole segment.
    package func entries(_ list: List, of key: String) -> Set<Value> {
        if let known = self.sets[list]?[key] { return known }
        guard let root = self[key] else { return [] }
        var bare = SegmentDefinition(key: key)
        bare.rules = self.rules(of: key)
        let entries =
            switch list {
            case .excluded: root.excluded.map(Value.string)
            case .included: root.joined(self.lookup).included.map(Value.string)
            case .rules: bare.document[list.rawValue].arrayItems ?? []
            }
        self.count += entries.count
        let set = Set(entries)
        self.sets[list, default: [:]][key] = set
        return set
    }

    /// The included IDs of a whole segment.
    package func ids(of key: String) -> Set<Value> { self.entries(.included, of: key) }

    /// Those that its base lacks.
    package func ids(joining key: String) -> Set<Value> {
        guard self.isChanged(key) else { return [] }
        let ids = self.newIDs[key] ?? self.ids(of: key).subtracting(self.base.ids(of: key))
        self.newIDs[key] = ids
        return ids
    }

    /// Those that only its base has.
    package func ids(leaving key: String) -> Set<Value> {
        guard self.isChanged(key) else { return [] }
        let ids = self.formerIDs[key] ?? self.base.ids(of: key).subtracting(self.ids(of: key))
        self.formerIDs[key] = ids
        return ids
    }

    /// Whether a whole segment includes an ID, and does not exclude it.
    package func lists(_ id: Value, in key: String) -> Bool {
        self.ids(of: key).contains(id) && !self.entries(.excluded, of: key).contains(id)
    }

    /// The IDs that some segments list, and that none of some segments of its base included.
    package func members(of keys: Set<String>, lackingIn old: Set<String>) -> Set<Value> {
        guard !keys.isEmpty else { return [] }
        if let known = self.newMembers[[keys, old]] { return known }
        var ids = Set(
            keys.flatMap { self.ids(of: $0).subtracting(self.entries(.excluded, of: $0)) }
        )
        for key in old where !ids.isEmpty { ids.subtract(self.base.ids(of: key)) }
        self.newMembers[[keys, old]] = ids
        return ids
    }
}

extension FlagStore {
    /// The segments of an environment.
    package func segments(of place: EnvironmentID) -> SegmentIndex {
        SegmentIndex { self.segment(place, $0) }
    }
}
