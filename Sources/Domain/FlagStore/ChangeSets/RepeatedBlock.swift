internal import Flags

/// IDs that somebody keeps from flags now by the edit of a list, and finds so already: no merge can see that decision.
struct RepeatedBlock {
    private let object: ChangedObject
    /// Those that must stay in a blocklist, that must stay out of another list, and that must stay excluded from it.
    private let kept: (included: IDSet, absent: IDSet, excluded: IDSet)
    /// That of the sets which it stops.
    private(set) var conflict: ChangeConflict

    /// `nil` for other changes.
    ///
    /// - Parameter set: `nil` if it is only planned.
    init?(_ origin: ChangeOrigin, in set: ChangeSet?, _ store: FlagStore) {
        guard !origin.isScheduled, origin.succession == nil,
            let patch = set.flatMap(store.confirmed) ?? origin.confirmed, patch.count > 0
        else { return nil }
        self.object = ChangedObject(.segment, patch.key, in: patch.environment.environment)
        self.kept =
            store.isBlocklist(patch.key, in: patch.environment)
            ? (IDSet(patch.added), IDSet([]), IDSet([]))
            : (IDSet([]), IDSet(patch.removed), IDSet(patch.excluded))
        guard ![self.kept.included, self.kept.absent, self.kept.excluded].allSatisfy(\.isEmpty)
        else { return nil }
        self.conflict = ChangeConflict(of: self.object, by: set, in: store)
    }

    /// A waiting set without the IDs for which it would end this; `nil` if none is left, or if it states the whole list.
    mutating func overruling(
        _ stored: StoredChangeSet,
        _ claims: Claims,
        in store: FlagStore,
        _ budget: inout MergeBudget
    ) -> StoredChangeSet? {
        guard claims.objects[self.object] != nil else { return stored }
        self.conflict.isBeyondMergeLimit = !budget.spend(reading: stored.set)
        guard !self.conflict.isBeyondMergeLimit else { return nil }
        guard let patch = store.patch(of: self.object, in: stored) else { return stored }
        let ids =
            patch.removed.filter(self.kept.included.contains)
            + patch.added.filter(self.kept.absent.contains)
            + patch.readmitted.filter(self.kept.excluded.contains)
        guard let first = ids.first else { return stored }
        self.conflict.entry = first
        let ended = IDSet(ids)
        guard stored.isSegmentPatch, patch.without(ended).count > 0 else { return nil }
        return stored.with(
            portions: stored.portions.map { parts in
                parts.compactMap { $0.command.segmentPatch?.without(ended) }.map {
                    ChangePart($0.command)
                }
            }
        )
    }
}
