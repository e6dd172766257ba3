internal import BanderaReleases
package import Flags

/// The segments of an environment, with the entries of their lists as sets that are built once.
package final class SegmentIndex {
    /// A list of a segment, by its name in documents.
    package enum List: String, CaseIterable, Sendable {
        case excluded, included, rules
    }

    /// The entries that it has read so far, which are its cost.
    private(set) var readCount = 0
    private let lookup: (String) -> Segment?
    /// The keys of the whole segments that differ from the stored ones.
    private let changed: Set<String>
    private var sets: [List: [String: Set<Value>]] = [:]
    private var newIDs: [String: Set<Value>] = [:]

    /// - Parameter changes: segments and parts that take the place of the stored ones.
    package init(_ stored: @escaping (String) -> Segment?, with changes: [SegmentDefinition] = []) {
        let own = changes.map(Segment.init(unstored:)).lookup
        self.lookup = { own($0) ?? stored($0) }
        self.changed = Set(changes.map(\.wholeKey))
    }

    /// A segment without its parts, or a part.
    package subscript(key: String) -> SegmentDefinition? { self.lookup(key)?.definition }

    func isChanged(_ key: String) -> Bool { self.changed.contains(key) }

    /// Whether its members are the IDs of a field that it includes, and nobody else.
    func isList(_ key: String, of field: String) -> Bool {
        self[key].map { $0.field == field && $0.joined(with: []).rules.isEmpty } ?? false
    }

    /// The entries of a whole segment.
    func entries(_ list: List, of key: String) -> Set<Value> {
        if let known = self.sets[list]?[key] { return known }
        guard let root = self[key] else { return [] }
        var bare = SegmentDefinition(key: key)
        bare.rules = root.joined(with: []).rules
        let entries =
            switch list {
            case .excluded: root.excluded.map(Value.string)
            case .included: root.joined(self.lookup).included.map(Value.string)
            case .rules: bare.document[list.rawValue].arrayItems ?? []
            }
        self.readCount += entries.count
        let set = Set(entries)
        self.sets[list, default: [:]][key] = set
        return set
    }

    /// The IDs that its changes add to a segment.
    func ids(joining key: String, since stored: SegmentIndex) -> Set<Value> {
        guard self.isChanged(key) else { return [] }
        let ids =
            self.newIDs[key]
            ?? self.entries(.included, of: key).subtracting(stored.entries(.included, of: key))
        self.newIDs[key] = ids
        return ids
    }
}
