internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Service

/// Warnings about the waiting edits of a list that do the opposite of a request, and run all the same.
extension PlanningContext {
    /// The schedules after a time, in their order, and the proposals without one; `nil` is now.
    func waitingSets(
        of owner: String,
        after time: Timestamp?
    ) -> (schedules: [StoredChangeSet], proposals: [StoredChangeSet]) {
        let earlier = time.map { self.store.schedules(of: owner, until: $0).count } ?? 0
        let proposals = self.store.changeSets(of: owner)
            .filter { $0.state == .proposed && $0.at == nil && $0.conflict == nil }
            .reversed().compactMap { self.store.changeSet($0.id, of: owner) }
        return (Array(self.store.schedules(of: owner).dropFirst(earlier)), proposals)
    }

    /// Says that a set will add some IDs, or remove or exclude them.
    ///
    /// - Parameter isEdit: whether the request does the opposite for them, and could do so right after the set.
    func reminder(
        of set: ChangeSet,
        making patch: SegmentPatch,
        adding: Bool,
        _ ids: [String],
        isEdit: Bool = false
    ) -> Phrase {
        let time =
            set.at.map { Phrase.atTime(self.scheduledTime($0, of: set.organization)) }
            ?? .afterApproval
        let others = patch.count - ids.count
        var detail = others > 0 ? Phrase.withOtherIDs(time, others) : time
        if others > 0, isEdit, let at = set.at { detail = .repeatThen(detail, at.rfc3339) }
        let leaving: Phrase = patch.excluded.contains(ids[0]) ? .setExcludesID : .setRemovesID
        return (adding ? .setAddsID : leaving)(
            set.id,
            ids.shortList { TextRules.abridged($0) },
            detail,
            set.at == nil ? Phrase.rejectCommand(set.id, patch.environment) : .cancelCommand(set.id)
        )
    }

    /// Says that a waiting replacement of a list does not know the IDs that a patch adds, or a later `add` its scheduled exclusions; `nil` if there are none.
    func reminder(
        of stored: StoredChangeSet,
        outlastedBy patch: SegmentPatch,
        isScheduled: Bool
    ) -> Phrase? {
        if isScheduled, !patch.excluded.isEmpty, let id = patch.id(opposing: stored) {
            return .exclusionOutlastsAdd(stored.set.id, TextRules.abridged(id))
        }
        guard !patch.added.isEmpty, let first = stored.parts.first?.command.segmentPatch,
            first.isExclusive, first.environment == patch.environment, first.key == patch.key
        else { return nil }
        let known = IDSet(SegmentPatch(stored.parts)?.ids ?? [])
        let ids = patch.added.filter { !known.contains($0) }
        guard !ids.isEmpty else { return nil }
        return .outlastReplacement(stored.set.id, ids.shortList { TextRules.abridged($0) })
    }

    /// Names the last schedule of a colleague that keeps a flag from some IDs, if a patch for a later time ends that, or that has the time of its opposite.
    func warnings(
        aboutEndingSchedulesBy patch: SegmentPatch,
        _ terms: ChangeTerms,
        givesFlags: Bool
    ) throws(Status) -> [Phrase] {
        let owner = patch.environment.organization
        let time = try ScheduledTime(terms.at, of: owner, in: self)?.time
        var open = patch
        for stored in try self.schedules(before: terms, of: owner).reversed()
        where givesFlags || stored.set.at == time {
            guard let other = SegmentPatch(stored.parts), other.environment == patch.environment,
                other.key == patch.key
            else { continue }
            let (set, ids) = (stored.set, open.ids(opposing: other))
            guard ids.isEmpty || set.author == self.caller.actor else {
                let warning = Phrase.endsEditOf(
                    ids.shortList { TextRules.abridged($0) },
                    set.author,
                    set.id
                )
                return [
                    set.reason.isEmpty
                        ? warning : .withItsReason(warning, TextRules.abridged(set.reason))
                ]
            }
            open = open.without(IDSet(other.ids.lacking(in: ids)))
        }
        return []
    }

    /// Whether the caller has confirmed some IDs since the last change of their segment, made or waiting.
    func hasConfirmed(_ ids: [String], of key: String, in place: EnvironmentID) -> Bool {
        let lookup = { self.store.segment(place, $0) }
        let waiting = self.store.changeSets(of: place.organization).first {
            $0.isWaiting && $0.segments.contains(key)
        }
        let last = max(lookup(key)?.stamped(lookup).revision ?? .zero, waiting?.id ?? .zero)
        return self.store.confirmations(of: key, in: place).contains {
            $0.author == self.caller.actor && $0.revision > last
                && ($0.hasConfirmedMore && !ChangeSet.canConfirm(ids)
                    || ids.allSatisfy(IDSet($0.confirmedIDs + $0.confirmedExclusions).contains))
        }
    }

    /// Names the sets that will remove an ID which files list.
    ///
    /// - Parameter listed: the IDs of a segment in the files; `nil` if they lack it.
    func reminders(
        of owner: String,
        removing listed: (ChangedObject) -> [String]?
    ) -> [(Revision, Phrase)] {
        guard self.store.hasWaitingChanges(in: owner) else { return [] }
        var lists: [ChangedObject: IDSet] = [:]
        let (schedules, proposals) = self.waitingSets(of: owner, after: nil)
        return (schedules + proposals).compactMap { stored in
            guard let patch = SegmentPatch(stored.parts), !patch.removed.isEmpty,
                let object = stored.parts.first?.object
            else { return nil }
            let ids = lists[object] ?? IDSet(listed(object) ?? [])
            lists[object] = ids
            let lost = patch.removed.filter(ids.contains)
            guard !lost.isEmpty else { return nil }
            return (
                stored.set.id, self.reminder(of: stored.set, making: patch, adding: false, lost)
            )
        }
    }

    /// Names the waiting edits that take an ID out of a list of a flag, and no longer end its access once a switch names it.
    func warnings(
        aboutNaming switches: [FlagSwitch],
        in flag: Flag,
        of place: EnvironmentID,
        _ terms: ChangeTerms
    ) throws(Status) -> [Phrase] {
        let owner = place.organization
        guard !flag.targeting.segmentKeys.isEmpty, self.store.hasWaitingChanges(in: owner) else {
            return []
        }
        let lists = SegmentReach(of: flag, in: self.store.segments(of: place))
            .giving
        let (schedules, proposals) = self.waitingSets(
            of: owner,
            after: try ScheduledTime(terms.at, of: owner, in: self)?.time
        )
        return (schedules + proposals).compactMap { stored in
            guard let patch = SegmentPatch(stored.parts), patch.environment == place,
                lists.contains(patch.key)
            else { return nil }
            let field = self.store.segment(place, patch.key)?.definition.field
            let named = IDSet(
                switches.map(\.group.condition).filter { $0.listedField == field }.flatMap {
                    $0.first?.texts ?? []
                }
            )
            let ids = (patch.removed + patch.excluded).filter(named.contains)
            return ids.isEmpty
                ? nil
                : .outlastsRemoval(
                    stored.set.id,
                    ids.shortList { TextRules.abridged($0) },
                    patch.key,
                    flag.key
                )
        }
    }

    /// Names the later sets that were to do the opposite of a proposal, and have run before its approval.
    func warnings(aboutLate patch: SegmentPatch, of set: ChangeSet) -> [Phrase] {
        let lookup = { self.store.segment(patch.environment, $0) }
        let later = self.store.confirmations(of: patch.key, in: patch.environment).filter {
            $0.id > set.id
        }
        guard set.at == nil, !later.isEmpty, let list = lookup(patch.key)?.definition.joined(lookup)
        else { return [] }
        let members = IDSet(list.included)
        let edited = IDSet(
            patch.added.filter { !members.contains($0) } + patch.removed.filter(members.contains)
        )
        return later.compactMap { other in
            let ids = other.confirmedIDs.filter(edited.contains)
            return ids.isEmpty
                ? nil : .comesTooLate(other.id, ids.shortList { TextRules.abridged($0) })
        }
    }

    /// Warns if a proposed replacement of a list is older than the list, whose new members it leaves.
    func warnings(aboutOutlasted patch: SegmentPatch, of set: ChangeSet) -> [Phrase] {
        let lookup = { self.store.segment(patch.environment, $0) }
        guard patch.isExclusive, set.at == nil,
            let last = lookup(patch.key)?.stamped(lookup).revision, last > set.id
        else { return [] }
        return [.replacementIsOlder(patch.key, last)]
    }

    /// A patch for a time without the IDs that newer schedules of that time decide otherwise: it will run after them.
    func yielding(
        _ patch: SegmentPatch,
        of set: ChangeSet,
        at time: Timestamp
    ) -> (patch: SegmentPatch, warnings: [Phrase]) {
        var (rest, warnings) = (patch, [Phrase]())
        for stored in self.store.schedules(of: set.organization, until: time)
        where stored.set.at == time && stored.set.plannedAt > set.plannedAt {
            let ids = SegmentPatch(stored.parts).map(rest.ids(opposing:)) ?? []
            guard !ids.isEmpty, ids.count < rest.count else { continue }
            rest = rest.without(IDSet(ids))
            warnings.append(.yieldsToNewer(ids.shortList { TextRules.abridged($0) }, stored.set.id))
        }
        return (rest, warnings)
    }

    /// Names the schedules that a set passes on its way to another time, if they do the opposite for an ID.
    func warnings(
        aboutMoving set: ChangeSet,
        to time: Timestamp,
        opposing: (StoredChangeSet) -> String?
    ) -> [Phrase] {
        guard set.at != nil else { return [] }
        return self.store.schedules(of: set.organization).compactMap { stored in
            guard stored.set.id != set.id, let at = stored.set.at,
                stored.set.runsBefore(set) != (at <= time)
                    || at == time && stored.set.plannedAt > set.plannedAt,
                let id = opposing(stored)
            else { return nil }
            let warning: Phrase = at <= time ? .nowRunsAfter : .nowRunsBefore
            return warning(stored.set.id, TextRules.abridged(id))
        }
    }
}

extension SegmentPatch {
    /// The first of its IDs for which a set does the opposite.
    func id(opposing stored: StoredChangeSet) -> String? {
        SegmentPatch(stored.parts).flatMap { self.ids(opposing: $0).first }
    }

    /// Those of its IDs for which another does the opposite.
    fileprivate func ids(opposing other: SegmentPatch) -> [String] {
        guard other.environment == self.environment, other.key == self.key else { return [] }
        let (added, removed) = (IDSet(other.added), IDSet(other.removed + other.excluded))
        return self.added.filter(removed.contains)
            + (self.removed + self.excluded).filter(added.contains)
    }
}
