package import Flags

/// An edit of a list can find an ID as it wants it. No row of the history shows that decision, so its set does.
extension FlagStore {
    /// The set with the IDs that its patch would leave as they are.
    func confirming(_ stored: StoredChangeSet) -> StoredChangeSet {
        guard let found = SegmentPatch(stored.parts).map(self.confirmed) else { return stored }
        var result = stored
        result.set.confirmedIDs = found.patch.added + found.patch.removed
        result.set.confirmedExclusions = found.patch.excluded
        result.set.hasConfirmedMore = found.hasMore
        return result
    }

    /// The edits of a patch that are made already; none of a kind that has too many.
    package func confirmed(by patch: SegmentPatch) -> (patch: SegmentPatch, hasMore: Bool) {
        let lookup = { self.segment(patch.environment, $0) }
        var found = SegmentPatch(environment: patch.environment, key: patch.key, attribute: "")
        guard let root = lookup(patch.key)?.definition else { return (found, false) }
        let ids = patch.added + patch.removed
        let (named, places) = (IDSet(ids), Set(ids.map(SegmentDefinition.partIndex)))
        let parts = root.parts(lookup).enumerated().filter { places.contains($0.offset) }
        let lists = [root.included] + parts.map(\.element.definition.included)
        let members = IDSet(lists.joined().filter(named.contains))
        let excluded = IDSet(patch.excluded.isEmpty ? [] : root.excluded)
        found.added = patch.added.filter(members.contains)
        found.removed = patch.removed.filter { !members.contains($0) }
        found.excluded = patch.excluded.filter(excluded.contains)
        let count = found.count
        if !ChangeSet.canConfirm(found.added + found.removed) {
            (found.added, found.removed) = ([], [])
        }
        if !ChangeSet.canConfirm(found.excluded) { found.excluded = [] }
        return (found, found.count < count)
    }

    /// The same for an applied set, whose list is still as it has found it; `nil` if it has confirmed nothing.
    func confirmed(by set: ChangeSet) -> SegmentPatch? {
        guard !(set.confirmedIDs.isEmpty && set.confirmedExclusions.isEmpty),
            let place = set.places.first, let key = set.segments.first
        else { return nil }
        var patch = SegmentPatch(environment: place, key: key, attribute: "")
        (patch.added, patch.excluded) = (set.confirmedIDs, set.confirmedExclusions)
        var found = self.confirmed(by: patch).patch
        found.removed = set.confirmedIDs.lacking(in: found.added)
        return found
    }

    /// The applied sets that have confirmed IDs of a segment, and that nobody has undone; the newest first.
    package func confirmations(of key: String, in place: EnvironmentID) -> [ChangeSet] {
        self.standingSets(of: place.organization).filter {
            $0.segments == [key] && $0.environments == [place.environment] && $0.hasConfirmedIDs
        }
    }

    /// Takes the long confirmations from the oldest sets, as far as a new one needs their room.
    mutating func makeRoom(forConfirmationsOf set: ChangeSet) -> [Effect] {
        guard set.hasLongConfirmation else { return [] }
        var room = ChangeSetLimits.allConfirmedBytesMax - set.confirmedBytes
        return self.changeSets(of: set.organization).filter(\.hasLongConfirmation)
            .sorted { $0.revision > $1.revision }.flatMap { old -> [Effect] in
                room -= old.confirmedBytes
                return room < 0 ? self.keep(StoredChangeSet(old.abridged)) : []
            }
    }
}

extension ChangeSet {
    /// Whether a set can remember all of some IDs that it finds as it wants them.
    package static func canConfirm(_ ids: [String]) -> Bool {
        ids.count <= ChangeSetLimits.confirmedIDsMax
            && Self.bytes(of: ids) <= ChangeSetLimits.confirmedBytesMax
    }

    /// Whether it has found IDs as it wants them, also if it does not remember them.
    var hasConfirmedIDs: Bool {
        !self.confirmedIDs.isEmpty || !self.confirmedExclusions.isEmpty || self.hasConfirmedMore
    }

    /// Whether it remembers more of them than it shows.
    var hasLongConfirmation: Bool {
        max(self.confirmedIDs.count, self.confirmedExclusions.count) > ChangeSetLimits.shownIDsMax
    }

    fileprivate var confirmedBytes: Int {
        Self.bytes(of: self.confirmedIDs) + Self.bytes(of: self.confirmedExclusions)
    }

    /// An empty string takes 16 bytes.
    private static func bytes(of ids: [String]) -> Int { ids.reduce(0) { $0 + 16 + $1.utf8.count } }
}
