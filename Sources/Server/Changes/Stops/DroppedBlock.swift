internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Ledger
internal import Merging

/// The rule of a blocklist that files or an undo take from a flag; it stays if people have added to the list.
struct DroppedBlock: Sendable {
    let stop: FlagStop
    /// The segments whose members it stops.
    let segments: [ChangedObject]

    /// Those that another version lacks; none if another blocklist can have taken their IDs.
    ///
    /// - Parameter isChanged: whether that version comes with another version of a segment.
    static func all(
        from flag: Flag,
        to other: Flag,
        in place: EnvironmentID,
        _ index: SegmentIndex,
        isChanged: (ChangedObject) -> Bool
    ) -> [DroppedBlock] {
        guard !flag.targeting.segmentKeys.isEmpty else { return [] }
        let object = { ChangedObject(.segment, $0, in: place.environment) }
        let (old, new) = (
            SegmentReach(of: flag, in: index).stopping, SegmentReach(of: other, in: index).stopping
        )
        guard new.isStrictSubset(of: old), !new.map(object).contains(where: isChanged) else {
            return []
        }
        var single = flag
        return FlagRanking(flag).rows.compactMap { row in
            guard row.list == nil, let stop = row.stops.first, let rule = row.own?.rule else {
                return nil
            }
            single.targeting.rules = [rule]
            let keys = SegmentReach(of: single, in: index).stopping
            return keys.isEmpty || !keys.isDisjoint(with: new)
                ? nil : DroppedBlock(stop: stop, segments: keys.sorted().map(object))
        }
    }
}

extension SegmentStopSearch {
    /// A search for the authors of all members and rules of a segment.
    init(
        ofMembersOf whole: ChangedObject,
        _ index: SegmentIndex,
        mustStay: @escaping @Sendable (ObjectRow) -> Bool
    ) {
        self.init(in: whole, mustStay: mustStay)
        for edit in [Edit.added, .addedRule] {
            self.add(edit, of: index.entries(edit.list, of: whole.subject))
        }
    }
}
