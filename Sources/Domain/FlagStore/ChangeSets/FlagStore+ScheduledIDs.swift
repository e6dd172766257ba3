internal import BanderaReleases
package import Flags

extension FlagStore {
    /// Refuses a change after which a flag would not follow a scheduled edit of a list.
    ///
    /// - Parameters:
    ///   - time: that of the change; `nil` is now.
    ///   - id: that of its set, which decides the order within one time; `nil` for a new set.
    ///   - passing: the segments after it, and the ways in which its flags pass them.
    package func checkScheduledIDs(
        in place: EnvironmentID,
        after time: Timestamp?,
        id: Revision? = nil,
        passing: @autoclosure () -> (after: SegmentIndex, flags: [(FlagKey, SegmentBypass)])
    ) throws(Refusal) {
        guard
            let (flag, set, key) = self.passedSchedule(
                in: place,
                after: time,
                id: id,
                passing: passing()
            )
        else { return }
        throw Refusal(code: .illegalTransition, message: .orphansSchedule(flag, set, key))
    }

    /// The first such schedule, with its flag and its segment.
    package func passedSchedule(
        in place: EnvironmentID,
        after time: Timestamp?,
        id: Revision? = nil,
        passing: @autoclosure () -> (after: SegmentIndex, flags: [(FlagKey, SegmentBypass)])
    ) -> (flag: FlagKey, set: Revision, segment: String)? {
        func isLater(_ set: ChangeSet) -> Bool {
            guard let time, let at = set.at else { return true }
            return (at, set.id) > (time, id ?? set.id)
        }
        let patches = self.schedules(of: place.organization).filter { stored in
            stored.set.state == .scheduled && stored.isSegmentPatch
                && stored.parts.first?.place == place
                && isLater(stored.set)
        }
        guard !patches.isEmpty else { return nil }
        let (after, flags) = passing()
        for stored in flags.isEmpty ? [] : patches {
            guard let patch = SegmentPatch(stored.parts) else { continue }
            for (flag, bypass) in flags where bypass.key == patch.key {
                for (edit, ids) in zip(
                    [SegmentBypass.Edit.added, .removed, .excluded],
                    [patch.added, patch.removed, patch.excluded]
                )
                where !bypass.passed(edit, among: IDSet(ids).values, in: after, isPending: true)
                    .isEmpty
                {
                    return (flag, stored.set.id, patch.key)
                }
            }
        }
        return nil
    }

    /// The same for the approval of files or of a promotion.
    func checkScheduledIDs(against stored: StoredChangeSet) throws(Refusal) {
        guard self.rules.mergesWaitingChanges, stored.set.isCopy else { return }
        for place in stored.set.places {
            try self.checkScheduledIDs(
                in: place,
                after: stored.set.at,
                id: stored.set.id,
                passing: self.bypasses(in: place, after: stored)
            )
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
