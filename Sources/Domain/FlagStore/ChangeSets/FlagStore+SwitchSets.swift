internal import BanderaReleases
package import Flags
internal import Merging

/// A scheduled switch states whole lists, with the results of the schedules on which it was planned.
extension FlagStore {
    /// The conflict of such a set with the effects of an earlier schedule that its plan did not have, unless they are merged.
    package func conflict(
        of stored: StoredChangeSet,
        withUnplanned effects: [Effect]
    ) -> ChangeConflict? {
        guard self.movesGroups else { return nil }
        let changes = effects.compactMap(Alteration.init)
        if let conflict = self.conflict(of: stored, passing: changes) { return conflict }
        if stored.isOlderListEdit {
            let lists = Claims(of: stored.parts).joined.objects
            return changes.lazy.map(\.joined).first { lists[$0.object] != nil }?.conflict
        }
        if self.rules.mergesWaitingChanges, stored.set.source == ChangeSet.promotionSource {
            return changes.first { stored.endsException(addedBy: $0) }?.conflict
        }
        guard stored.set.isSwitch else { return nil }
        let claims = Claims(of: stored.parts)
        return changes.lazy.compactMap { change in
            // Its share or its lists would be for other groups than those that its answer named.
            if let claim = claims.objects[change.object], let row = change.row, !claim.endsOff,
                !claim.stated.isDisjoint(with: FlagPatch.lists.union([.rollout])),
                row.before.map(row.after.changedFields(since:))?.contains(
                    where: FlagPatch.lists.contains
                ) == true
            {
                return [change].conflict
            }
            return claims.conflict(with: change, isReviewed: false).flatMap {
                stored.changesLists(of: change.row?.after) ? $0 : nil
            }
        }.first
    }

    /// The conflict of any set with changes of other fields, if an exception of one side would not hold.
    func conflict(
        of stored: StoredChangeSet,
        passing changes: [Alteration],
        isPlanned: Bool = false
    ) -> ChangeConflict? {
        let rows = changes.filter {
            $0.row.map { $0.before?.targeting != $0.after.targeting } == true
        }
        guard self.movesGroups, !rows.isEmpty else { return nil }
        let changed = Dictionary(grouping: rows, by: \.object)
        let parts = Dictionary(
            grouping: stored.parts.filter { changed[$0.object] != nil },
            by: \.object
        )
        return parts.compactMap { object, parts -> ChangeConflict? in
            guard let before = changed[object]?.first?.row?.before,
                let after = changed[object]?.last?.row?.after,
                after.stating(parts, of: stored.set).passesStop(
                    of: after,
                    since: before,
                    isKnown: isPlanned
                )
            else { return nil }
            return changed[object]?.conflict
        }.min { $0.revision < $1.revision }
    }

    /// The same for a switch that was planned on the changes, and on the schedules that still come before it.
    ///
    /// - Parameter merged: those of the schedules that have other parts after the changes.
    func conflict(
        of stored: StoredChangeSet,
        passingPlanned changes: [Alteration],
        merged: [StoredChangeSet]
    ) -> ChangeConflict? {
        guard self.conflict(of: stored, passing: changes, isPlanned: true) != nil else {
            return nil
        }
        let earlier = self.schedules(of: stored.set.organization).prefix {
            $0.set.id != stored.set.id
        }
        .map { old in merged.first { $0.set.id == old.set.id } ?? old }
        let all = StoredChangeSet(stored.set, portions: (earlier + [stored]).flatMap(\.portions))
        return self.conflict(of: all, passing: changes, isPlanned: true)
    }

    /// Whether a set would make changes of an earlier one, or give a share to other groups without it.
    func repeats(_ earlier: StoredChangeSet, with claims: Claims, in later: StoredChangeSet) -> Bool
    {
        guard self.movesGroups, later.set.intent == nil, earlier.set.wasSubmitted(before: later.set)
        else { return false }
        if self.shapesShare(earlier, in: later) { return true }
        // Newer files amend the schedules of older ones themselves.
        if !later.set.source.isEmpty, !later.isSegmentPatch,
            earlier.set.source != ChangeSet.fileSource || later.isOlderListEdit,
            case let lists = Claims(of: later.parts).joined.objects,
            claims.joined.objects.keys.contains(where: { $0.kind == .segment && lists[$0] != nil })
        {
            return true
        }
        guard later.set.isSwitch || later.set.source == ChangeSet.undoSource,
            let object = Claims(of: later.parts).sharedObject(
                with: claims,
                among: FlagPatch.lists.union([.rollout])
            )
        else { return false }
        let place = EnvironmentID(
            organization: later.set.organization,
            environment: object.environment
        )
        return later.changesLists(of: self.flag(place, FlagKey(object.subject))?.flag)
    }

    /// Whether a set changes the groups of a flag whose share a later one sets.
    private func shapesShare(_ earlier: StoredChangeSet, in later: StoredChangeSet) -> Bool {
        let claims = self.changeSets.claims[later.set.organization]?[later.set.id]
        let parts = earlier.parts.filter {
            guard let claim = claims?.objects[$0.object] else { return false }
            return claim.stated.contains(.rollout) && !claim.endsOff
        }
        return Dictionary(grouping: parts, by: \.object).contains { object, parts in
            guard
                let flag = parts[0].place.flatMap({ self.flag($0, FlagKey(object.subject)) })?.flag
            else { return false }
            let own = later.parts.filter { $0.object == object }
            let groups = [flag, flag.stating(parts, of: earlier.set)].map {
                FlagGroups($0.stating(own, of: later.set)).groups.map(\.condition.key)
            }
            return groups[0] != groups[1]
        }
    }
}

extension StoredChangeSet {
    /// Whether it is the edit of a list from before format level 5, which states the whole list too.
    fileprivate var isOlderListEdit: Bool {
        self.set.source == ChangeSet.listSource && !self.isSegmentPatch
    }

    /// Whether its parts would end an exception that a change has added.
    fileprivate func endsException(addedBy change: Alteration) -> Bool {
        guard let row = change.row, let before = row.before,
            case let own = self.parts.filter({ $0.object == change.object }), !own.isEmpty
        else { return false }
        let (old, new) = (FlagShares(before), FlagShares(row.after))
        return new.hasExceptions(beyond: old, FlagShares(row.after.stating(own, of: self.set)))
    }

    /// Whether the patches of its only flag do more than set a share or a state.
    fileprivate func changesLists(of flag: Flag?) -> Bool {
        guard let present = flag?.definition else { return false }
        var stated = present
        for case .updateFlag(_, _, let patch) in self.parts.map(\.command) {
            patch.fill(&stated)
        }
        return !stated.changes(since: present).isDisjoint(with: FlagPatch.lists)
    }
}

extension ChangeSet {
    /// The source of the sets that turn a flag on or off.
    package static let switchSource = "switch"
    /// The source of the sets that add IDs to a segment, or remove them.
    package static let listSource = "list"
    /// The source of those that find everything as they want it.
    package static let confirmationSource = "confirm"
    /// The source of the sets that apply files.
    package static let fileSource = "apply"
    /// The source of the sets that take a change back.
    package static let undoSource = "undo"
    /// The source of promotions.
    package static let promotionSource = "promote"

    var isSwitch: Bool { self.source == Self.switchSource }
}
