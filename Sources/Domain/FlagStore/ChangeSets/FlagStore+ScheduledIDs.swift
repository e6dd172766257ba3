internal import BanderaReleases
internal import Flags

extension FlagStore {
    /// Refuses the approval of a set after which a flag would not follow a scheduled edit of a list.
    func checkScheduledIDs(against stored: StoredChangeSet) throws(Refusal) {
        let set = stored.set
        guard self.rules.mergesWaitingChanges, set.isCopy else { return }
        var known: [EnvironmentID: (after: SegmentIndex, flags: [(FlagKey, SegmentBypass)])] = [:]
        for other in self.schedules(of: set.organization)
        where other.set.state == .scheduled && (set.at == nil || set.runsBefore(other.set)) {
            guard let patch = SegmentPatch(other.parts) else { continue }
            let place = patch.environment
            let (after, flags) = known[place] ?? self.bypasses(in: place, after: stored)
            known[place] = (after, flags)
            for (flag, bypass) in flags where bypass.key == patch.key {
                for (edit, ids) in zip(
                    [SegmentBypass.Edit.added, .removed],
                    [patch.added, patch.removed]
                )
                where !bypass.passed(edit, among: IDSet(ids).values, in: after, isPending: true)
                    .isEmpty
                {
                    let message = Phrase.approvalOrphansSchedule(flag, other.set.id, patch.key)
                    throw Refusal(code: .illegalTransition, message: message)
                }
            }
        }
    }

    /// The ways in which the flags of a set pass their segments, each with its first flag.
    private func bypasses(
        in place: EnvironmentID,
        after stored: StoredChangeSet
    ) -> (SegmentIndex, [(FlagKey, SegmentBypass)]) {
        let after = self.segments(of: place, after: stored)
        let parts = stored.parts.filter { $0.object.kind == .flag && $0.place == place }
        var seen: Set<SegmentBypass> = []
        var all: [(FlagKey, SegmentBypass)] = []
        for (key, own) in Dictionary(grouping: parts, by: \.object.subject).sorted(by: {
            $0.key < $1.key
        }) {
            guard let flag = self.flag(place, FlagKey(key))?.flag,
                !flag.targeting.segmentKeys.isEmpty
            else { continue }
            let result = SegmentReach(of: flag.stating(own, of: stored.set), in: after)
            for bypass in SegmentBypass.all(
                from: SegmentReach(of: flag, in: after.base),
                to: result
            )
            where seen.insert(bypass).inserted {
                all.append((flag.key, bypass))
            }
        }
        return (after, all)
    }
}
