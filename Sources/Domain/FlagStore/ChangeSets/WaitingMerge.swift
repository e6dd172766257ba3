internal import BanderaReleases
internal import Flags
internal import Merging

/// Carries one change into the waiting sets that edit other elements of its flags and segments.
///
/// It takes the sets in the order in which they run, because most were planned on the results of earlier schedules.
struct WaitingMerge {
    /// The parts of an earlier schedule for one object, before and after the merge.
    private struct Step {
        let set: ChangeSet
        let old: [ChangePart]
        let new: [ChangePart]
    }

    private let store: FlagStore
    private var budget = MergeBudget()
    private var steps: [ChangedObject: [Step]] = [:]
    /// The bytes of the organization's unfinished sets, once a merge has needed them.
    private var unfinishedBytes: Int?

    init(in store: FlagStore) { self.store = store }

    /// Gives a set the parts that keep both edits, and returns the conflicts that remain.
    ///
    /// - Parameter changes: those of the objects that the set claims.
    mutating func carry(
        _ changes: [Alteration],
        into stored: inout StoredChangeSet,
        _ claims: Claims
    ) -> [ChangeConflict] {
        let changed = Dictionary(grouping: changes, by: \.object)
        guard !changed.isEmpty else { return [] }
        let own = Dictionary(
            grouping: stored.parts.filter { changed[$0.object] != nil },
            by: \.object
        )
        var merged: [ChangedObject: [ChangePart]] = [:]
        var conflicts: [ChangeConflict] = []
        // The budget makes the order matter.
        for (object, changes) in changed.sorted(by: { $0.value[0].revision < $1.value[0].revision })
        {
            let (set, parts) = (stored.set, own[object] ?? [])
            let found = changes.compactMap { claims.conflict(with: $0, isReviewed: set.isReviewed) }
            // A command without a base states its values, whatever happens until it runs.
            let isEdit = claims.objects[object]?.isEdit == true || !set.source.isEmpty
            let new =
                object.kind == .flag
                ? self.flagParts(parts, of: set, after: changes, despite: found, isEdit: isEdit)
                : isEdit ? self.segmentParts(parts, of: set, after: changes) : nil
            if let new, self.keepsMeaning(new, of: set, claims.objects[object], after: changes) {
                merged[object] = new
            } else {
                conflicts += found.isEmpty ? [changes.conflict] : found
            }
        }
        guard conflicts.isEmpty else { return conflicts }
        let rewritten = merged.filter { own[$0] != $1 }
        guard rewritten.isEmpty || self.rewrite(&stored, with: rewritten) else {
            return rewritten.keys.compactMap { changed[$0]?.conflict }
        }
        for (object, new) in merged where stored.set.at != nil {
            self.steps[object, default: []].append(
                Step(set: stored.set, old: own[object] ?? [], new: new)
            )
        }
        return []
    }

    /// The parts for a flag after its changes; `nil` if they conflict.
    private mutating func flagParts(
        _ parts: [ChangePart],
        of set: ChangeSet,
        after changes: [Alteration],
        despite found: [ChangeConflict],
        isEdit: Bool
    ) -> [ChangePart]? {
        let rows = changes.compactMap(\.row)
        guard var base = rows.first?.before, let last = rows.last,
            !last.after.definition.changes(since: base.definition).isDisjoint(
                with: FlagMerge.fields
            )
        else { return found.isEmpty ? parts : nil }
        var theirs = last.after
        let stated = parts.editedFields ?? []
        let steps = self.steps(before: set, of: changes[0].object)
        // The share of a switch is for the groups that its answer named.
        let hasOtherGroups =
            set.isSwitch && stated.contains(.rollout)
            && FlagGroups(base).groups.map(\.condition.key)
                != FlagGroups(theirs).groups.map(\.condition.key)
        let statesLists =
            hasOtherGroups || !stated.isDisjoint(with: FlagPatch.lists.union([.overrides]))
        guard statesLists, isEdit || stated == [.overrides],
            self.budget.spend(on: theirs, steps: steps.count)
        else {
            let isApart =
                found.isEmpty && (!statesLists || steps.allSatisfy { $0.old == $0.new })
                && !theirs.stating(parts, of: set).passesStop(of: theirs, since: base)
            return isApart ? parts : nil
        }
        for step in steps {
            base = base.stating(step.old, of: step.set)
            theirs = theirs.stating(step.new, of: step.set)
        }
        let mine = base.stating(parts, of: set).definition
        guard found.isEmpty || self.maySettle(found, with: rows, leadingTo: mine, of: set) else {
            return nil
        }
        let merge = FlagMerge(
            mine: mine,
            theirs: theirs,
            base: base.definition,
            addsGroups: set.isSwitch
        )
        guard merge.conflicts.isEmpty, merge.repetitions.isSubset(of: [.enabled, .status]),
            merge.repetitions.isEmpty || merge.merged != theirs.definition
        else { return nil }
        // The removal of an override fails if they have moved it.
        if !stated.contains(.overrides) || theirs.targeting.overrides == base.targeting.overrides,
            theirs.stating(parts, of: set).definition == merge.merged
        {
            return parts
        }
        let new = theirs.parts(
            leadingTo: merge.merged,
            replacing: parts,
            writtenFor: base,
            in: last.environment
        )
        return !new.isEmpty && theirs.stating(new, of: set).definition == merge.merged ? new : nil
    }

    /// Whether the merged parts of a set still do what was asked, if that was more than its difference shows.
    private mutating func keepsMeaning(
        _ parts: [ChangePart],
        of set: ChangeSet,
        _ claim: Claims.Claim?,
        after changes: [Alteration]
    ) -> Bool {
        guard set.isSwitch || set.source == ChangeSet.promotionSource,
            claim?.stated.isDisjoint(with: FlagPatch.lists) == false,
            let before = changes.first?.row?.before, let after = changes.last?.row?.after,
            !after.definition.changes(since: before.definition).isDisjoint(
                with: FlagMerge.recipientFields
            )
        else { return true }
        let result = after.stating(parts, of: set)
        let turnsOn =
            result.isServing
            && !self.steps(before: set, of: changes[0].object)
                .reduce(after) { $0.stating($1.new, of: $1.set) }.isServing
        guard !set.isMergeable || turnsOn else { return true }
        guard self.budget.spend(on: after) else { return false }
        let (old, new) = (FlagShares(before), FlagShares(after))
        guard !set.isSwitch else {
            // It must not turn the flag on for users whom it has not named.
            return set.isMergeable ? !new.exceeds(old) : new.onlyStops(since: old)
        }
        // A promotion raises no share of its target, and gives none to other users.
        return result.yielding(to: new.lowered(since: old), of: new).targeting == result.targeting
            && (after.rollout <= before.rollout || result.hasOnlyShares(of: [after]))
    }

    /// Whether a merge may settle the conflicts by field; it cannot see a value that a set states without changing it.
    private func maySettle(
        _ conflicts: [ChangeConflict],
        with rows: [HistoryRow],
        leadingTo mine: FlagDefinition,
        of set: ChangeSet
    ) -> Bool {
        guard let before = rows.first?.before, let after = rows.last?.after else { return false }
        // Reviewers saw a draft as it was, unless others have approved that it serves, as they would.
        if set.isReviewed, before.status == .draft,
            mine.status == .draft || mine.status != after.status
                || !rows.contains(where: self.store.changesServedValues)
        {
            return false
        }
        var open = FlagMerge.fields
        open.set(.enabled, mine.enabled == after.enabled)
        open.set(.status, mine.status == after.status)
        open.set(.rollout, set.isSwitch || mine.rollout != before.rollout)
        let names = Set(open.inOrder.map(\.rawValue))
        return conflicts.allSatisfy {
            !$0.isRollback && !$0.fields.isEmpty && names.isSuperset(of: $0.fields)
        }
    }

    /// The same for a segment.
    private mutating func segmentParts(
        _ parts: [ChangePart],
        of set: ChangeSet,
        after changes: [Alteration]
    ) -> [ChangePart]? {
        guard parts.count == 1, case .putSegment(let place, let mine) = parts[0].command,
            self.budget.spend(on: mine),
            var base = changes.first?.segments?.before.definition,
            var theirs = changes.last?.segments?.after.definition
        else { return nil }
        if let step = self.steps(before: set, of: changes[0].object).last {
            guard case .putSegment(_, let old) = step.old.last?.command,
                case .putSegment(_, let new) = step.new.last?.command
            else { return nil }
            (base, theirs) = (old, new)
        }
        return self.store.segment(merging: mine, with: theirs, since: base).map {
            [ChangePart(.putSegment(place, $0), basedOn: parts[0].basedOn)]
        }
    }

    /// The earlier schedules on whose results a set was planned; one without a source was written for the present.
    private func steps(before set: ChangeSet, of object: ChangedObject) -> [Step] {
        guard set.at != nil, !set.source.isEmpty else { return [] }
        return (self.steps[object] ?? []).filter {
            ($0.set.plannedAt, $0.set.id) < (set.createdAt, set.id)
        }
    }

    /// Replaces the parts of some objects, unless the set would exceed a limit.
    private mutating func rewrite(
        _ stored: inout StoredChangeSet,
        with parts: [ChangedObject: [ChangePart]]
    ) -> Bool {
        let old = stored.parts.filter { parts[$0.object] != nil }
        let growth =
            parts.values.joined().reduce(0) { $0 + $1.command.listBytes }
            - old.reduce(0) { $0 + $1.command.listBytes }
        var (result, open) = (stored, parts)
        if Dictionary(grouping: old, by: \.object).allSatisfy({ parts[$0]?.count == $1.count }) {
            for (index, portion) in stored.portions.enumerated() {
                result.replacePortion(
                    at: index,
                    with: portion.map { open[$0.object]?.removeFirst() ?? $0 }
                )
            }
        } else {
            // The record store knows portions by their offsets, and divides large ones.
            let new = stored.parts.flatMap {
                parts[$0.object] == nil ? [$0] : open.removeValue(forKey: $0.object) ?? []
            }
            guard stored.set.bytes <= ChangeSetLimits.portionBytes, stored.portions.count == 1,
                new.count <= ChangeSetLimits.portionPartsMax
            else { return false }
            result.replacePortion(at: 0, with: new)
        }
        let all =
            self.unfinishedBytes
            ?? self.store.changeSets.unfinished(of: stored.set.organization).reduce(0) {
                $0 + Int($1.set.bytes)
            }
        result.set.bytes = UInt64(max(0, Int(stored.set.bytes) + growth))
        guard
            growth <= 0
                || result.set.bytes <= ChangeSetLimits.bytesMax
                    && all + growth <= ChangeSetLimits.unfinishedBytesMax
        else { return false }
        result.set.counts = []
        for portion in result.portions { result.set.summarize(portion) }
        (stored, self.unfinishedBytes) = (result, all + growth)
        return true
    }
}

extension FlagStore {
    /// A waiting edit of a segment after another; `nil` if they meet, or if the result is invalid.
    func segment(
        merging mine: SegmentDefinition,
        with theirs: SegmentDefinition,
        since base: SegmentDefinition
    ) -> SegmentDefinition? {
        let merge = SegmentMerge(mine: mine, theirs: theirs, base: base)
        guard merge.overlap == .none, (try? merge.merged.validate(at: self.evaluationLevel)) != nil
        else { return nil }
        return merge.merged
    }
}
