internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import FlagStore
internal import Flags

/// The waiting sets that will still do the opposite of the edit of a list.
extension EditSegmentRequest {
    /// Names the first such schedule after it, and the first proposal.
    ///
    /// - Parameter overrules: whether the IDs that it does not change leave those sets.
    func reminders(
        about named: IDSet,
        besides made: SegmentPatch,
        overrules: Bool,
        in context: PlanningContext
    ) throws(Status) -> [Revision: Phrase] {
        let time = try ScheduledTime(self.terms.at, of: self.organization, in: context)?.time
        let changed = IDSet(time == nil ? made.ids : [])
        let list = ChangedObject(.segment, self.key, in: made.environment.environment)
        var warnings: [Revision: Phrase] = [:]
        let (schedules, proposals) = context.waitingSets(of: self.organization, after: time)
        for sets in [schedules, proposals] {
            for stored in sets {
                guard let patch = context.store.patch(of: list, in: stored) else { continue }
                let awaited = IDSet(patch.awaited)
                var ids = self.ids(reversedBy: patch, among: named) { id in
                    changed.contains(id)
                        ? !self.excludes && (awaited.contains(id) || !stored.isSegmentPatch)
                        : !overrules
                }
                // Of two scheduled replacements, the later one holds.
                let isReplaced = time != nil && self.isExclusive && patch.isExclusive
                if isReplaced { ids += made.added.lacking(in: patch.ids) }
                let addsOthers = ids.isEmpty && self.isExclusive && stored.isSegmentPatch
                if addsOthers {
                    ids = patch.added.filter { !named.contains($0) && !changed.contains($0) }
                }
                let outlasted =
                    isReplaced
                    ? nil
                    : context.reminder(of: stored, outlastedBy: made, isScheduled: time != nil)
                let reversed =
                    ids.isEmpty
                    ? nil
                    : context.reminder(
                        of: stored.set,
                        making: patch,
                        adding: !self.adds || addsOthers,
                        ids,
                        isEdit: !self.isExclusive
                    )
                // An exclusion outlasts the very IDs that the set adds.
                let all = [self.excludes && reversed != nil ? nil : outlasted, reversed].compactMap(
                    \.self
                )
                guard let first = all.first else { continue }
                warnings[stored.set.id] = all.dropFirst().reduce(first) { .nextReason($0, $1) }
                break
            }
        }
        return warnings
    }

    /// Those of its IDs for which a waiting edit does the opposite.
    ///
    /// - Parameter stays: whether an ID is still in that edit afterwards.
    private func ids(
        reversedBy patch: SegmentPatch,
        among ids: IDSet,
        stays: (String) -> Bool
    ) -> [String] {
        // A waiting edit ends only the exclusions that its author has seen.
        let opposite = self.excludes ? patch.readmitted : self.adds ? patch.removed : patch.added
        return opposite.filter { ids.contains($0) && stays($0) }
            + patch.excluded.filter { self.adds && ids.contains($0) }
    }
}
