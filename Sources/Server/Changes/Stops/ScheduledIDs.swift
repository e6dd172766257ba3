internal import FlagStore
internal import Flags

/// The IDs that a schedule will add to a segment, or remove from it.
struct ScheduledIDs: Sendable {
    let set: Revision
    let entries: [SegmentBypass.Edit: Set<Value>]
}

/// The scheduled edits of some lists, as files for a time find them.
struct ScheduledLists: Sendable {
    /// For each ID the last edit before the files, and all later ones.
    private(set) var edits: [ChangedObject: [ScheduledIDs]] = [:]
    /// The IDs that are edited before the files, so that their history no longer counts.
    private(set) var decided: [ChangedObject: Set<Value>] = [:]

    init() {}

    /// - Parameter time: that of the files; `nil` is now.
    init(
        _ segments: Set<ChangedObject>,
        of owner: String,
        at time: Timestamp?,
        in store: FlagStore
    ) {
        guard !segments.isEmpty else { return }
        // A proposal holds back no files; its reviewers see what it still does.
        for stored in store.schedules(of: owner).reversed() where stored.set.state == .scheduled {
            guard let object = stored.parts.first?.object, segments.contains(object),
                let patch = SegmentPatch(stored.parts), let at = stored.set.at
            else { continue }
            let later = self.decided[object] ?? []
            let (added, removed) = (IDSet(patch.added).values, IDSet(patch.removed).values)
            self.edits[object, default: []].insert(
                ScheduledIDs(
                    set: stored.set.id,
                    entries: [
                        .added: added.subtracting(later), .removed: removed.subtracting(later),
                    ]
                ),
                at: 0
            )
            if let time, at <= time { self.decided[object] = later.union(added).union(removed) }
        }
    }
}
