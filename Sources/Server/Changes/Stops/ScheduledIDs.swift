internal import FlagStore
internal import Flags

/// The IDs that a schedule will add to a segment, remove or exclude from it.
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

    /// - Parameters:
    ///   - all: those of the differences, before drift keeps the IDs that are yet to be removed.
    ///   - time: that of the files; `nil` is now.
    ///   - wasStated: whether earlier files can have had an ID in a segment; otherwise these only lack it.
    init(
        passedBy all: [BypassedStops.Passage],
        of owner: String,
        at time: Timestamp?,
        in store: FlagStore,
        wasStated: (Value, ChangedObject) -> Bool
    ) {
        guard !all.isEmpty else { return }
        let segments = Dictionary(grouping: all, by: \.segment)
        // Of the edits of an ID for one time, the last holds.
        var last: [ChangedObject: (at: Timestamp, ids: Set<Value>)] = [:]
        // A proposal holds back no files; its reviewers see what it still does.
        for stored in store.schedules(of: owner).reversed() where stored.set.state == .scheduled {
            guard let object = stored.parts.first?.object, let passages = segments[object],
                let patch = SegmentPatch(stored.parts), let at = stored.set.at
            else { continue }
            let isEarlier = time.map { at <= $0 } ?? false
            let later =
                isEarlier
                ? self.decided[object] ?? []
                : last[object].flatMap { $0.at == at ? $0.ids : nil } ?? []
            let (added, removed) = (IDSet(patch.added).values, IDSet(patch.removed).values)
            let open = removed.subtracting(later)
            let moved = passages.flatMap { passage in
                passage.passed(.removed, among: open, isPending: true).filter {
                    passage.bypass.isDropped || wasStated($0, object)
                }.union(passage.stored(among: open))
            }
            self.edits[object, default: []].insert(
                ScheduledIDs(
                    set: stored.set.id,
                    entries: [
                        .added: added.subtracting(later), .removed: Set(moved),
                        .excluded: IDSet(patch.excluded).values.subtracting(later),
                    ]
                ),
                at: 0
            )
            last[object] = (at, later.union(added).union(removed))
            if isEarlier { self.decided[object] = last[object]?.ids }
        }
    }
}
