internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service

/// A file that is added and later removed can have IDs that others had put in the list for good.
extension EditSegmentRequest {
    /// Whether it removes the IDs of a file, which its author need not have read.
    var removesFile: Bool { self.isRemoval && !self.file.isEmpty }

    /// Those IDs of its file that the caller's own addition finds in the list, where others have put them.
    func standingIDs(
        among ids: [String],
        in place: EnvironmentID,
        _ present: PlanningContext
    ) throws(Status) -> Set<Value> {
        guard self.removesFile else { return [] }
        let actor = present.caller.actor
        var additions = present.store.confirmations(of: self.key, in: place)
            .filter { $0.author == actor }.prefix(1).map { ($0.confirmedIDs, $0.revision) }
        var ending: Set<Value> = []
        for stored in try present.schedules(before: self.terms, of: self.organization) {
            guard let patch = SegmentPatch(stored.parts), patch.environment == place,
                patch.key == self.key
            else { continue }
            ending.formUnion(IDSet(patch.removed).values)
            if stored.set.author == actor { additions.append((patch.added, present.store.applied)) }
        }
        guard let time = additions.map(\.1).max() else { return [] }
        let named = IDSet(ids).values
        let found = named.intersection(IDSet(additions.flatMap(\.0)).values).subtracting(ending)
            .intersection(present.store.segments(of: place).ids(of: self.key))
        var own = SegmentStopSearch(in: ChangedObject(.segment, self.key, in: place.environment)) {
            $0.revision > time || Principal($0.actor).actor.isSame(as: actor)
        }
        own.add(.added, of: found)
        try own.read(present.ledger, of: self.organization, at: present.store.applied)
        let standing = found.subtracting(own.found[.added]?.entries ?? [])
        // A file with only those is meant for them.
        return standing.count < named.count ? standing : []
    }
}
