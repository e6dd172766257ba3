internal import BanderaReleases
internal import Flags
internal import Merging

/// A scheduled switch that only names IDs, or only adds exceptions, does not need the schedules on which it was planned.
extension FlagStore {
    /// Such sets, as they would have been planned without one that is cancelled.
    package func switches(outlasting cancelled: StoredChangeSet) -> [StoredChangeSet] {
        // Files can replace their schedule by one that has the same lists.
        guard self.rules.mergesWaitingChanges, cancelled.set.at != nil,
            cancelled.set.conflict == nil,
            cancelled.set.source != ChangeSet.fileSource
        else { return [] }
        let flags = IndexedSet(self.dependents(of: cancelled).filter(\.set.isSwitch).map(\.object))
        return flags.elements.flatMap { self.switches(of: $0, outlasting: cancelled.set) }
    }

    /// Those of one flag, up to the first set that is of another kind, or was planned without one before it.
    private func switches(
        of object: ChangedObject,
        outlasting cancelled: ChangeSet
    ) -> [StoredChangeSet] {
        let owner = cancelled.organization
        let place = EnvironmentID(organization: owner, environment: object.environment)
        guard object.kind == .flag, var old = self.flag(place, FlagKey(object.subject))?.flag else {
            return []
        }
        var (new, budget) = (old, MergeBudget())
        var (last, spared): (ChangeSet?, [StoredChangeSet]) = (nil, [])
        for stored in self.schedules(of: owner) {
            let (set, parts) = (stored.set, stored.parts.filter { $0.object == object })
            guard !parts.isEmpty else { continue }
            guard last?.wasSubmitted(before: set) != false, budget.spend(on: old) else { break }
            if cancelled.runsBefore(set) {
                guard set.isSwitch, set.isMergeable,
                    let own = new.parts(replacing: parts, of: set, plannedOn: old, in: place)
                else { break }
                spared.append(stored.with(portions: [own]))
                new = new.stating(own, of: set)
            } else if set.id != cancelled.id {
                new = new.stating(parts, of: set)
            }
            (old, last) = (old.stating(parts, of: set), set)
        }
        return spared
    }
}

extension Flag {
    /// The parts that make the edit of such a switch in this version; `nil` for other switches, and after a conflict.
    fileprivate func parts(
        replacing old: [ChangePart],
        of set: ChangeSet,
        plannedOn base: Flag,
        in place: EnvironmentID
    ) -> [ChangePart]? {
        let mine = base.stating(old, of: set)
        let merge = FlagMerge(
            mine: mine.definition,
            theirs: self,
            base: base.withoutTesters(stoppedIn: mine.definition, endedIn: self),
            addsGroups: true
        )
        let isApart = [(mine, base), (self.with(merge.merged), self)].allSatisfy {
            $0.onlyStops(since: $1) || $0.onlyNames(since: $1)
        }
        guard merge.conflicts.isEmpty, isApart else { return nil }
        let new = self.parts(leadingTo: merge.merged, replacing: old, writtenFor: base, in: place)
        return !new.isEmpty && self.stating(new, of: set).definition == merge.merged ? new : nil
    }

    /// Whether it differs from an earlier version that was on only in its lists and rules, and in no share.
    private func onlyNames(since earlier: Flag) -> Bool {
        earlier.isServing && FlagGroups(self).groups == FlagGroups(earlier).groups
            && self.definition.changes(since: earlier.definition).isSubset(of: [.targets, .rules])
    }

    /// Whether it differs from an earlier version only by new exceptions.
    func onlyStops(since earlier: Flag) -> Bool {
        let (old, new) = (FlagShares(earlier), FlagShares(self))
        return self.definition.changes(since: earlier.definition).isSubset(
            of: FlagMerge.recipientFields
        )
            && new.hasExceptions(beyond: old) && new.onlyStops(since: old)
    }
}
