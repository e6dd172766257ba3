internal import Flags

/// What one change has done to the IDs of a segment, as far as it can contradict a waiting patch.
struct ListDifference: Sendable {
    /// The segment afterwards, without its parts; `nil` if it was removed.
    let root: SegmentDefinition?
    private var joined: IDSet
    private var left: IDSet
    private let excluded: IDSet

    init(from before: SegmentVersion, to after: SegmentVersion) {
        func new(_ ids: [String]?, since old: [String]?) -> IDSet {
            let known = IDSet(old ?? [])
            return IDSet((ids ?? []).lazy.filter { !known.contains($0) })
        }
        let (old, now) = (before.whole, after.whole)
        self.root = after.root
        self.joined = new(now?.included, since: old?.included)
        self.left = new(old?.included, since: now?.included)
        self.excluded = new(now?.excluded, since: old?.excluded)
    }

    /// The first ID for which a patch would take the change back.
    func opposite(in patch: SegmentPatch) -> String? {
        patch.added.first { self.left.contains($0) || self.excluded.contains($0) }
            ?? patch.removed.first(where: self.joined.contains)
    }

    /// Forgets what a scheduled patch would have done anyway, which later ones were planned on.
    mutating func subtract(_ patch: SegmentPatch) {
        for id in patch.added where !self.joined.isEmpty { self.joined.remove(id) }
        for id in patch.removed where !self.left.isEmpty { self.left.remove(id) }
    }
}
