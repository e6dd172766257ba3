package import Flags

/// An edit of a list can find an ID as it wants it. No row of the history shows that decision, so its set does.
extension FlagStore {
    /// The set with the IDs that its patch would leave as they are.
    func confirming(_ stored: StoredChangeSet) -> StoredChangeSet {
        guard let patch = SegmentPatch(stored.parts),
            case let lookup = { self.segment(patch.environment, $0) },
            let root = lookup(patch.key)?.definition
        else { return stored }
        let ids = patch.added + patch.removed
        let (named, places) = (IDSet(ids), Set(ids.map(SegmentDefinition.partIndex)))
        let parts = root.parts(lookup).enumerated().filter { places.contains($0.offset) }
        let lists = [root.included] + parts.map(\.element.definition.included)
        let members = IDSet(lists.joined().filter(named.contains))
        let excluded = IDSet(patch.excluded.isEmpty ? [] : root.excluded)
        let confirmed = [
            patch.added.filter(members.contains) + patch.removed.filter { !members.contains($0) },
            patch.excluded.filter(excluded.contains),
        ]
        let kept = confirmed.map { $0.count <= ChangeSetLimits.confirmedIDsMax ? $0 : [] }
        var result = stored
        (result.set.confirmedIDs, result.set.confirmedExclusions) = (kept[0], kept[1])
        result.set.hasConfirmedMore = kept.map(\.count) != confirmed.map(\.count)
        return result
    }

    /// The applied sets that have confirmed IDs of a segment.
    package func confirmations(of key: String, in place: EnvironmentID) -> [ChangeSet] {
        self.changeSets(of: place.organization).filter {
            $0.state == .applied && $0.segments == [key] && $0.environments == [place.environment]
                && (!$0.confirmedIDs.isEmpty || !$0.confirmedExclusions.isEmpty
                    || $0.hasConfirmedMore)
        }
    }
}
