internal import Flags

/// Compares one change with the sets that wait, in the order in which they run.
///
/// Scheduled sets do not conflict with each other: 25 % on Monday and 50 % on Tuesday is one plan. A
/// set prepares the way for a reviewed one only if it is approved, or was in the plan that reviewers saw.
struct ConflictSearch {
    private typealias Influence = (change: Alteration, dependents: Set<ChangedObject>)

    /// The sets so far that have other parts afterwards.
    private(set) var merged: [StoredChangeSet] = []
    private let store: FlagStore
    private let effects: [Effect]
    private let changes: [ChangedObject: [Alteration]]
    private let origin: ChangeOrigin
    private let applied: ChangeSet?
    private let merges: Bool
    /// The changed segments whose edit can need less than a release, each with the objects that it then alters.
    private let segments: [Influence]
    /// The rollbacks, each with the flags that need its flag.
    private let rollbacks: [Influence]
    private var stop: NewStop?
    private var block: RepeatedBlock?
    private var lists: ListGuard
    private var merge: WaitingMerge

    /// `nil` if the effects concern no set.
    init?(after effects: [Effect], planned: ChangeOrigin, of owner: String, _ store: FlagStore) {
        let (merges, applied) = (store.rules.mergesWaitingChanges, effects.appliedChangeSet)
        let changes = effects.alterations(joiningSegments: merges)
        let origin = ChangeOrigin(of: effects, planned: planned)
        let stop = NewStop(origin, making: changes, in: applied, of: owner, store)
        let block = RepeatedBlock(origin, in: applied, store)
        guard !changes.isEmpty || stop != nil || block != nil else { return nil }
        (self.store, self.effects, self.changes, self.origin) = (store, effects, changes, origin)
        (self.applied, self.merges, self.stop, self.block) = (applied, merges, stop, block)
        let lists = changes.filter { object, _ in
            let place = EnvironmentID(organization: owner, environment: object.environment)
            return object.kind == .segment
                && (store.approvals(of: place) > 0
                    || !store.guardsEdits(of: object.subject, in: place))
        }
        self.segments = lists.flatMap(\.value).map {
            ($0, store.unguardedUsers(of: $0.object, in: owner))
        }
        self.rollbacks = changes.values.joined().filter {
            $0.row?.isRollback == true && store.rules.protectsRolledBackPrerequisites
        }.map { ($0, Set(store.flags(dependingOn: [$0.object], in: owner))) }
        self.lists = ListGuard(by: merges ? changes : [:], in: store)
        self.merge = WaitingMerge(in: store, by: applied)
    }

    /// Takes the next set, and returns its conflict; `nil` if it still runs.
    mutating func take(_ original: StoredChangeSet, _ stated: Claims) -> ChangeConflict? {
        let claims = self.merges ? stated.joined : stated
        var stored = original
        if self.block != nil {
            guard
                let rest = self.block?.overruling(
                    stored,
                    claims,
                    in: self.store,
                    &self.merge.budget
                )
            else {
                return self.block?.conflict
            }
            stored = rest
        }
        let isStopped = self.stop?.isKnown(to: original.set) == false
        if isStopped, let stop {
            guard let rest = stop.overruling(stored) else { return stop.conflict }
            stored = rest
        }
        if let conflict = self.conflict(of: &stored, claims) { return conflict }
        if isStopped,
            self.stop?.isEnded(by: stored, claims, &self.merge.budget) == true
                || self.stop?.isLeft(by: stored, claims, in: self.store, &self.merge.budget) == true
        {
            return self.stop?.conflict
        }
        if stored != original { self.merged.append(stored) }
        return nil
    }

    /// The conflict of a set with the changes themselves; otherwise it gets the parts that keep both.
    private mutating func conflict(
        of stored: inout StoredChangeSet,
        _ claims: Claims
    ) -> ChangeConflict? {
        let (set, changes) = (stored.set, self.changes)
        // An end that has come can no longer be moved.
        if set.state == .proposed, set.supersedes == self.applied?.id,
            let own = stored.parts.first.flatMap({ changes[claims.object(of: $0)] })
        {
            return own.conflict
        }
        // Later files amend those that wait themselves.
        if self.origin.source != ChangeSet.fileSource || !set.isCopy,
            let conflict = self.lists.conflict(of: stored, claims, &self.merge)
        {
            return conflict
        }
        // The smaller side is searched, so that neither a large set nor many sets cost much.
        let objects =
            changes.count <= claims.objects.count
            ? changes.keys.filter { claims.objects[$0] != nil } : Array(claims.objects.keys)
        let shared = objects.flatMap { changes[$0] ?? [] }
        // A schedule that is moved, also to now, stays the one on which later ones were planned.
        let first = self.origin.succession?.submission
        let isPlannedOn = !set.source.isEmpty && first.map { $0 < (set.plannedAt, set.id) } == true
        let areSchedules = set.at != nil && (self.applied?.at != nil || isPlannedOn)
        let unmerged = stored
        var isMerged = false
        if areSchedules, let submission = first ?? self.applied?.submission {
            let isUnplanned = submission > (set.plannedAt, set.id)
            isMerged =
                self.merges && (isUnplanned && !set.source.isEmpty || stored.isSegmentPatch)
                && self.merge.carry(shared, into: &stored, claims, keepsPatch: true).isEmpty
            if !isMerged, isUnplanned,
                let conflict = self.store.conflict(of: stored, withUnplanned: self.effects)
            {
                return conflict
            }
            // Not the IDs: a set gets its ID while it is staged, and nobody sees it.
            let wasShown =
                submission.time < set.createdAt
                && self.segments.allSatisfy { claims.used.contains($0.change.object) }
            if self.origin.isApproved || !set.isReviewed || wasShown {
                // A schedule between the two, with which a switch was planned, can have stopped.
                guard set.isSwitch, set.intent == nil, !isMerged else { return nil }
                return self.store.conflict(of: stored, passingPlanned: shared, merged: self.merged)
            }
        }
        var conflicts: [ChangeConflict] = []
        if self.merges, !areSchedules {
            conflicts = self.merge.carry(
                shared,
                into: &stored,
                claims,
                keepsPatch: self.origin.isScheduled || self.origin.source == ChangeSet.undoSource
            )
        } else if !isMerged {
            conflicts = shared.compactMap { claims.conflict(with: $0, isReviewed: set.isReviewed) }
            if conflicts.isEmpty, let conflict = self.store.conflict(of: stored, passing: shared) {
                conflicts = [conflict]
            }
        }
        return (conflicts + self.indirectConflicts(of: unmerged, claims)).min {
            ($0.revision, $0.subject) < ($1.revision, $1.subject)
        }
    }

    /// Those with the changes of segments and prerequisites that a set needs.
    private func indirectConflicts(of stored: StoredChangeSet, _ claims: Claims) -> [ChangeConflict]
    {
        var conflicts: [ChangeConflict] = []
        // An edit without approvals must not decide whom a reviewed set reaches.
        let isGuarded = stored.set.isReviewed && !(self.merges && self.origin.isApproved)
        for (change, dependents) in isGuarded ? self.segments : []
        where dependents.contains(where: claims.depends(on:))
            && !(self.merges && stored.set.at != nil && self.store.onlyStops(stored))
        {
            conflicts.append(change.conflict)
        }
        for (change, dependents) in self.rollbacks
        where dependents.contains(where: {
            claims.objects[$0]?.fields.contains(.prerequisites) == true
        }) {
            var conflict = change.conflict
            conflict.isRollback = true
            conflicts.append(conflict)
        }
        return conflicts
    }
}
