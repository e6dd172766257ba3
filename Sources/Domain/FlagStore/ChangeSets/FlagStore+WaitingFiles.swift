internal import BanderaReleases
internal import Flags

/// Files are refused if a flag would no longer heed the entries by which people keep it from somebody. Those that wait are stopped.
extension FlagStore {
    /// The conflict of such a set with the entries that changes of one segment have added.
    func conflict(
        ofFiles stored: StoredChangeSet,
        _ claims: Claims,
        with changes: [Alteration],
        _ merge: inout WaitingMerge
    ) -> ChangeConflict? {
        let (key, name) = (changes[0].object.subject, changes[0].object.environment)
        let place = EnvironmentID(organization: stored.set.organization, environment: name)
        let flags = self.flags(dependingOn: [changes[0].object], in: place.organization).filter {
            guard let claim = claims.objects[$0] else { return false }
            return !claim.stated.isDisjoint(with: [.rules, .targets]) || !claim.overrides.isEmpty
        }
        guard !flags.isEmpty else { return nil }
        let difference = merge.difference(by: changes, in: place)
        let parts = Dictionary(grouping: stored.parts, by: \.object)
        let segment = { self.segment(place, $0)?.definition }
        let isBypassed = flags.contains { object in
            guard let flag = self.flag(place, FlagKey(object.subject))?.flag else { return false }
            let result = flag.stating(parts[object] ?? [], of: stored.set)
            let before = SegmentReach(of: [flag], segment: segment)
            let after = SegmentReach(of: [result], segment: segment)
            if difference.addsExclusions,
                !after.givers(replacing: key, of: before).isSubset(of: before.giving)
            {
                return true
            }
            guard difference.addsMembers, before.stopping.contains(key),
                let field = difference.root?.field
            else { return false }
            return !after.stops(replacing: key, of: before).contains(key)
                || result.ids(givenIn: field).subtracting(flag.ids(givenIn: field))
                    .contains(where: difference.hasJoined)
        }
        return isBypassed ? changes.conflict : nil
    }
}
