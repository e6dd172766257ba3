internal import Flags

/// One segment with its parts, as some state stores them.
struct SegmentVersion: Sendable {
    private let key: String
    private var stored: [String: Segment] = [:]

    init(_ key: String, _ lookup: (String) -> Segment?) {
        self.key = key
        for name in [key] + SegmentDefinition(key: key).partKeys { self[name] = lookup(name) }
    }

    subscript(key: String) -> Segment? {
        get { self.stored[key] }
        set { self.stored[key] = newValue }
    }

    /// The segment without its parts; `nil` if there is none.
    var root: SegmentDefinition? { self[self.key]?.definition }

    /// The same with its parts.
    var whole: SegmentDefinition? { self.root?.joined { self[$0] } }

    /// The number of its included entries, in all parts.
    var includedCount: Int { self.stored.values.reduce(0) { $0 + $1.definition.included.count } }

    /// Whether its parts have all its included entries.
    var isDivided: Bool {
        guard let root = self.root else { return false }
        return root.included.isEmpty && !root.parts { self[$0] }.isEmpty
    }

    /// The changes of the segment and its parts that some parts of a set stand for; `nil` if they would fail.
    func resolved(_ parts: [ChangePart]) -> [ChangePart]? {
        guard let patch = SegmentPatch(parts) else { return parts }
        return try? patch.changes { self[$0] }
    }

    /// The version after some changes of the segment and its parts.
    func applying(_ parts: [ChangePart]) -> SegmentVersion {
        var version = self
        for part in parts {
            version[part.object.subject] =
                if case .putSegment(_, let segment) = part.command {
                    Segment(unstored: segment)
                } else {
                    nil
                }
        }
        return version
    }

    /// The version with the entries of only some parts.
    func excerpt(of keys: Set<String>) -> SegmentVersion {
        var version = self
        for key in self.stored.keys where !keys.contains(key) {
            version[key]?.definition.included = []
        }
        return version
    }
}
