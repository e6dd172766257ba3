internal import Flags

/// What one change has done to the IDs of a segment, as far as it can contradict a waiting set.
struct ListDifference: Sendable {
    /// The segment afterwards, without its parts; `nil` if it was removed.
    let root: SegmentDefinition?
    private let newIDs: [String]
    private let joined: IDSet
    private let left: IDSet
    private let excluded: IDSet

    init(from before: SegmentVersion, to after: SegmentVersion) {
        let (old, now) = (before.whole, after.whole)
        self.root = after.root
        self.newIDs = (now?.included ?? []).lacking(in: old?.included ?? [])
        self.joined = IDSet(self.newIDs)
        self.left = IDSet((old?.included ?? []).lacking(in: now?.included ?? []))
        self.excluded = IDSet((now?.excluded ?? []).lacking(in: old?.excluded ?? []))
    }

    var isEmpty: Bool { self.joined.isEmpty && self.left.isEmpty && self.excluded.isEmpty }

    /// Whether a flag would no longer heed one of its IDs.
    func isPassed(by bypass: SegmentBypass, in segments: SegmentIndex, isPromotion: Bool) -> Bool {
        zip(
            [SegmentBypass.Edit.added, .removed, .excluded],
            [self.joined, self.left, self.excluded]
        ).contains {
            // The author of a promotion has named an ID in another environment, and not despite its exclusion.
            let isPending = !isPromotion || $0 != .excluded
            return !bypass.passed($0, among: $1.values, in: segments, isPending: isPending).isEmpty
        }
    }

    /// The IDs for which a patch would take the change back, although its author has not expected that.
    func opposites(in patch: SegmentPatch) -> [String] {
        let awaited = IDSet(patch.awaited)
        return patch.added.filter {
            self.excluded.contains($0) || self.left.contains($0) && !awaited.contains($0)
        } + patch.removed.filter { self.joined.contains($0) && !awaited.contains($0) }
    }

    /// The IDs that have joined, and that a patch does not name, in the order of the list.
    func joined(unknownTo patch: SegmentPatch) -> [String] {
        self.newIDs.lacking(in: patch.ids)
    }

    /// Those of its `opposites` that a patch must leave out; an exclusion holds against an ID that only joins, and can be undone.
    func passed(by patch: SegmentPatch, among opposites: [String]) -> IDSet {
        let readmitted = IDSet(patch.readmitted)
        return IDSet(
            opposites.filter {
                readmitted.contains($0) || self.left.contains($0) || self.joined.contains($0)
            }
        )
    }
}
