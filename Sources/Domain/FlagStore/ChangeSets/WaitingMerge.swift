internal import BanderaReleases
internal import Flags
internal import Merging

/// Carries one change into the waiting sets that edit other elements of its flags and segments.
///
/// It takes the sets in the order in which they run, because most were planned on the results of earlier schedules.
struct WaitingMerge: Sendable {
    /// An earlier schedule and its parts for one object, before and after the merge.
    struct Step {
        let set: ChangeSet
        let old: [ChangePart]
        let merged: ChangeSet
        let new: [ChangePart]
    }

    var budget = MergeBudget()
    let store: FlagStore
    /// Whether the change is the scheduled replacement of a list.
    let isReplacement: Bool
    /// The segments before and after the change, once a merge has needed them.
    var segments: [ChangedObject: (before: SegmentVersion, after: SegmentVersion)] = [:]
    /// The same for the IDs that have joined and left them.
    var differences: [ChangedObject: ListDifference] = [:]
    /// The changes of flags, once an intent has needed them.
    private var edits: [ChangedObject: FlagEdit] = [:]
    private var steps: [ChangedObject: [Step]] = [:]
    /// The bytes of the organization's unfinished sets, once a merge has needed them.
    private var unfinishedBytes: Int?

    /// - Parameter set: the one that has made the change, if there is one.
    init(in store: FlagStore, by set: ChangeSet?) {
        (self.store, self.isReplacement) = (store, set?.at != nil && set?.replacesList == true)
    }

    /// Gives a set the parts that keep both edits, and returns the conflicts that remain.
    ///
    /// - Parameters:
    ///   - changes: those of the objects that the set claims; both have whole segments.
    ///   - keepsPatch: whether they are no decision against a patch or an "off", because a schedule or an undo has made them.
    mutating func carry(
        _ changes: [Alteration],
        into stored: inout StoredChangeSet,
        _ claims: Claims,
        keepsPatch: Bool = false
    ) -> [ChangeConflict] {
        let changed = Dictionary(grouping: changes, by: \.object)
        guard !changed.isEmpty else { return [] }
        let own = Dictionary(
            grouping: stored.parts.filter { changed[claims.object(of: $0)] != nil },
            by: claims.object
        )
        var merged: [ChangedObject: [ChangePart]] = [:]
        var conflicts: [ChangeConflict] = []
        let original = stored.set
        var set = original
        // The budget makes the order matter.
        for (object, changes) in changed.sorted(by: { $0.value[0].revision < $1.value[0].revision })
        {
            let parts = own[object] ?? []
            if let patch = SegmentPatch(parts) {
                merged[object] =
                    keepsPatch
                    ? parts + self.removals(by: patch, after: changes, &conflicts)
                    : self.parts(parts, of: patch, after: changes, &conflicts)
                continue
            }
            let refusals = self.budget.refusals
            let found = changes.compactMap { claims.conflict(with: $0, isReviewed: set.isReviewed) }
            // A command without a base states its values, whatever happens until it runs.
            let isEdit = claims.objects[object]?.isEdit == true || !set.source.isEmpty
            let new =
                object.kind == .flag
                ? self.flagParts(
                    parts,
                    of: &set,
                    after: changes,
                    despite: found,
                    isEdit: isEdit,
                    keepsStops: keepsPatch
                )
                : isEdit ? self.segmentParts(parts, of: set, after: changes) : nil
            if let new, self.keepsMeaning(new, of: set, claims.objects[object], after: changes) {
                merged[object] = new
            } else {
                conflicts += self.marked(
                    found.isEmpty ? [changes.conflict] : found,
                    since: refusals
                )
            }
        }
        guard conflicts.isEmpty else { return conflicts }
        let rewritten = merged.filter { own[$0] != $1 }
        let refusals = self.budget.refusals
        guard rewritten.isEmpty || self.rewrite(&stored, with: rewritten, claims) else {
            return self.marked(rewritten.keys.compactMap { changed[$0]?.conflict }, since: refusals)
        }
        stored.set.intent = set.intent
        for (object, new) in merged where set.at != nil {
            self.steps[object, default: []].append(
                Step(set: original, old: own[object] ?? [], merged: set, new: new)
            )
        }
        return []
    }

    /// Some conflicts with the limit of merges as their cause, if the budget has had further refusals.
    private func marked(_ conflicts: [ChangeConflict], since refusals: Int) -> [ChangeConflict] {
        conflicts.map { found in
            var conflict = found
            conflict.isBeyondMergeLimit = !found.isRollback && self.budget.refusals > refusals
            return conflict
        }
    }

    /// The changes of a flag as intents meet them; `nil` unless it is there before and after them.
    private mutating func edit(by changes: [Alteration]) -> FlagEdit? {
        if let known = self.edits[changes[0].object] { return known }
        self.edits[changes[0].object] = FlagEdit(changes)
        return self.edits[changes[0].object]
    }

    /// The parts for a flag after its changes, or `nil` if they conflict; the set loses an intent that would pass a new stop.
    private mutating func flagParts(
        _ parts: [ChangePart],
        of set: inout ChangeSet,
        after changes: [Alteration],
        despite found: [ChangeConflict],
        isEdit: Bool,
        keepsStops: Bool
    ) -> [ChangePart]? {
        if set.intent != nil, let edit = self.edit(by: changes) {
            guard edit.takeStops(outOf: &set, unless: keepsStops) else { return nil }
            if edit.leaves(set, despite: found, isNoDecision: keepsStops, &self.budget) {
                return parts
            }
        }
        if !found.isEmpty, let edit = self.edit(by: changes),
            edit.keepsStop(parts, of: set) || edit.onlyResumes(parts, of: set)
        {
            return parts
        }
        let rows = changes.compactMap(\.row)
        // Files have many edits, and do what they would if they were sent now: they end no "off", and can repeat an edit.
        let isOfFiles = set.source == ChangeSet.fileSource
        let mayRepeat = isOfFiles && !found.isEmpty
        guard var base = rows.first?.before, let last = rows.last,
            mayRepeat
                || !last.after.definition.changes(since: base.definition).isDisjoint(
                    with: FlagMerge.fields
                )
        else { return found.isEmpty ? parts : nil }
        var (parts, theirs) = (parts, last.after)
        var stated = parts.editedFields ?? []
        let steps = self.steps(before: set, of: changes[0].object)
        // The share of a switch is for the groups that its answer named.
        let hasOtherGroups =
            set.isSwitch && stated.contains(.rollout)
            && FlagGroups(base).groups.map(\.condition.key)
                != FlagGroups(theirs).groups.map(\.condition.key)
        let statesLists =
            hasOtherGroups || set.intent != nil
            || !stated.isDisjoint(with: FlagPatch.lists.union([.overrides]))
        guard statesLists || mayRepeat, isEdit || stated == [.overrides],
            self.budget.spend(on: theirs, steps: steps.map(\.set))
        else {
            let isApart =
                found.isEmpty && (!statesLists || steps.allSatisfy { $0.old == $0.new })
                && !theirs.stating(parts, of: set).passesStop(of: theirs, since: base)
            return isApart ? parts : nil
        }
        var repeated: [Rule] = []
        for step in steps {
            let next = theirs.stating(step.new, of: step.merged)
            // An "off" that the change has made already is no schedule's to end.
            guard step.merged.intent?.isOn != false || next != theirs else {
                repeated += step.merged.intent?.exception.map { [$0] } ?? []
                continue
            }
            (base, theirs) = (base.stating(step.old, of: step.set), next)
        }
        if let intent = set.intent,
            theirs.switched(by: intent)?.passesStop(of: theirs, since: base) != false
        {
            guard let own = base.parts(doing: intent, insteadOf: parts, of: set) else { return nil }
            (parts, stated, set.intent) = (own, own.editedFields ?? [], nil)
        }
        var mine = base.stating(parts, of: set).definition
        guard found.isEmpty || self.maySettle(found, with: rows, leadingTo: mine, of: set) else {
            return nil
        }
        if set.isSwitch, set.intent == nil, stated.contains(.rules),
            !repeated.allSatisfy({ FlagShares(base.with(mine)).excepts($0.clauses) })
        {
            return nil
        }
        var common = base
        let asked = mine
        // The end of an access runs for the other users, if somebody ends it early for some.
        let isEnd = set.at != nil && set.source.isEmpty && base.with(mine).onlyEnds(since: base)
        if isOfFiles || isEnd { theirs.keepStops(against: &mine, since: &common) }
        // The end of an access can be scheduled before its start.
        var other = theirs
        let isStop = set.isSwitch && base.with(mine).onlyStops(since: base)
        if keepsStops, isStop {
            base.with(mine).keepStops(against: &other.definition, since: &common)
        }
        let merge = FlagMerge(
            mine: mine,
            theirs: other,
            base: set.isSwitch
                ? base.withoutTesters(stoppedIn: mine, endedIn: other) : common.definition,
            addsGroups: set.isSwitch
        )
        let isSpent =
            merge.merged == theirs.definition
            && (!merge.repetitions.isEmpty || mine != asked || isEnd)
            && (!(isOfFiles || isEnd) || set.count <= parts.count)
        guard merge.conflicts.isEmpty, !isSpent,
            isOfFiles || isStop || isEnd || set.intent != nil
                || merge.repetitions.isSubset(of: [.enabled, .status])
        else { return nil }
        guard set.intent == nil else { return parts }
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
        // It is planned again, and its run turns no flag on for others.
        if let intent = set.intent,
            !intent.isOn || intent.companies.isEmpty
                || self.edit(by: changes)?.isApart(from: intent) == true
        {
            return true
        }
        let result = after.stating(parts, of: set)
        if set.isSwitch, result.hasMovedLists,
            self.store.listsCompanyInVain(result, of: set.organization, after: after, since: before)
        {
            return false
        }
        guard set.intent == nil else { return true }
        let turnsOn =
            result.isServing
            && !self.steps(before: set, of: changes[0].object)
                .reduce(after) { $0.stating($1.new, of: $1.merged) }.isServing
        guard !set.isMergeable || turnsOn else { return true }
        guard self.budget.spend(on: after) else { return false }
        let (old, new) = (FlagShares(before), FlagShares(after))
        guard !set.isSwitch else {
            // It must not turn the flag on for users whom it has not named.
            return set.isMergeable ? !new.exceeds(old) : new.onlyStops(since: old)
        }
        // A promotion raises no share of its target, gives none to other users, and takes none that is new.
        return result.yielding(to: new.lowered(since: old), of: new).targeting == result.targeting
            && (after.rollout <= before.rollout || result.hasOnlyShares(of: [after]))
            && (after.hasOnlyShares(of: [before]) || new.isKept(by: FlagShares(result)))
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

    /// The earlier schedules on whose results a set was planned; one without a source was written for the present.
    func steps(before set: ChangeSet, of object: ChangedObject) -> [Step] {
        guard set.at != nil, !set.source.isEmpty else { return [] }
        return (self.steps[object] ?? []).filter { $0.set.wasSubmitted(before: set) }
    }

    /// Replaces the parts of some objects, unless the set would exceed a limit.
    private mutating func rewrite(
        _ stored: inout StoredChangeSet,
        with parts: [ChangedObject: [ChangePart]],
        _ claims: Claims
    ) -> Bool {
        let old = stored.parts.filter { parts[claims.object(of: $0)] != nil }
        let growth =
            parts.values.joined().reduce(0) { $0 + $1.command.listBytes }
            - old.reduce(0) { $0 + $1.command.listBytes }
        let keepsPlaces = Dictionary(grouping: old, by: claims.object).allSatisfy {
            parts[$0]?.count == $1.count
        }
        guard keepsPlaces || self.budget.spend(on: stored.set) else { return false }
        var open = parts
        let portions = stored.portions.map { portion in
            portion.flatMap { part -> [ChangePart] in
                let object = claims.object(of: part)
                guard let rest = open[object] else { return [part] }
                open[object] = keepsPlaces ? Array(rest.dropFirst()) : []
                return keepsPlaces ? Array(rest.prefix(1)) : rest
            }
        }
        var result = stored.with(portions: portions.filter { !$0.isEmpty })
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
        (stored, self.unfinishedBytes) = (result, all + growth)
        return true
    }
}
