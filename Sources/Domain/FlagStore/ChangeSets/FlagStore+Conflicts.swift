package import Flags

/// The consequences of a change for the changes that wait: only one that conflicts stops them.
extension FlagStore {
    /// Marks the change sets that conflict with a command's effects, and keeps the other waiting changes current.
    mutating func followWaitingChanges(
        of organization: String,
        after effects: [Effect],
        planned: ChangeOrigin = ChangeOrigin(),
        _ stamp: CommandStamp
    ) -> [Effect] {
        guard self.rules.followsWaitingChanges else { return [] }
        var noted = self.rebaseProposals(of: organization, after: effects)
        let (conflicts, merged) = self.consequences(in: organization, of: effects, planned: planned)
        for stored in merged { noted += self.replaceParts(of: stored) }
        for (id, conflict) in conflicts {
            guard var stored = self.changeSets[organization, id] else { continue }
            (stored.set.conflict, stored.set.revision) = (conflict, stamp.revision)
            noted += self.keep(stored)
        }
        return noted
    }

    /// Stores a waiting set with other parts.
    mutating func replaceParts(of stored: StoredChangeSet) -> [Effect] {
        let set = stored.set
        let known = self.changeSets[set.organization, set.id]?.portions ?? []
        // The record store knows portions by their offsets.
        let keepsOffsets = known.map(\.count) == stored.portions.map(\.count)
        var effects: [Effect] =
            (keepsOffsets ? [] : [.changeSetForgotten(set.id)]) + [.changeSet(set)]
        var offset = 0
        for (index, parts) in stored.portions.enumerated() {
            var portion = ChangeSetPortion(organization: set.organization, offset: UInt32(offset))
            portion.parts = parts
            offset += parts.count
            guard !keepsOffsets || parts != known[index] else { continue }
            effects.append(.changeSetPortion(portion, of: set.id))
        }
        self.changeSets.replaceParts(of: stored)
        return effects
    }

    /// The waiting sets that conflict with effects, by ascending ID, and those that have other parts after a merge with them.
    ///
    /// Scheduled sets do not conflict with each other: 25 % on Monday and 50 % on Tuesday is one plan. A
    /// set prepares the way for a reviewed one only if it is approved, or was in the plan that reviewers saw.
    ///
    /// - Parameter planned: the origin of a change that is only planned.
    package func consequences(
        in organization: String,
        of effects: [Effect],
        planned: ChangeOrigin
    ) -> (conflicts: [(id: Revision, conflict: ChangeConflict)], merged: [StoredChangeSet]) {
        guard let waiting = self.changeSets.claims[organization] else { return ([], []) }
        let merges = self.rules.mergesWaitingChanges
        let changes = effects.alterations(joiningSegments: merges)
        let origin = ChangeOrigin(of: effects, planned: planned)
        let applied = effects.appliedChangeSet
        var stop = NewStop(origin, making: changes, in: applied, of: organization, self)
        guard !changes.isEmpty || stop != nil else { return ([], []) }
        let segments = changes.filter { $0.key.kind == .segment }.flatMap(\.value).map {
            (change: $0, dependents: self.unguardedUsers(of: $0.object, in: organization))
        }
        let rollbacks = changes.values.joined().filter {
            $0.row?.isRollback == true && self.rules.protectsRolledBackPrerequisites
        }.map {
            (change: $0, dependents: self.flags(dependingOn: [$0.object], in: organization))
        }
        var lists = ListGuard(by: merges ? changes : [:], in: self)
        var merge = WaitingMerge(in: self)
        var merged: [StoredChangeSet] = []
        let order = waiting.keys.map {
            (at: self.changeSets[organization, $0]?.set.at ?? self.time, id: $0)
        }
        let found = order.sorted(by: <).compactMap {
            _,
            id -> (id: Revision, conflict: ChangeConflict)? in
            guard let original = self.changeSets[organization, id],
                let claims = merges ? waiting[id]?.joined : waiting[id]
            else { return nil }
            var stored = original
            if let stop {
                guard let rest = stop.overruling(original) else { return (id, stop.conflict) }
                stored = rest
            }
            let set = stored.set
            // An end that has come can no longer be moved.
            if set.state == .proposed, set.supersedes == applied?.id,
                let own = stored.parts.first.flatMap({ changes[claims.object(of: $0)] })
            {
                return (id, own.conflict)
            }
            // Later files amend those that wait themselves.
            if origin.source != ChangeSet.fileSource || !set.isCopy,
                let conflict = lists.conflict(of: stored, claims, &merge)
            {
                return (id, conflict)
            }
            let isReviewed = set.isReviewed
            // The smaller side is searched, so that neither a large set nor many sets cost much.
            let objects =
                changes.count <= claims.objects.count
                ? changes.keys.filter { claims.objects[$0] != nil } : Array(claims.objects.keys)
            let shared = objects.flatMap { changes[$0] ?? [] }
            // A schedule that is moved, also to now, stays the one on which later ones were planned.
            let first = origin.succession?.submission
            let isPlannedOn = !set.source.isEmpty && first.map { $0 < (set.plannedAt, id) } == true
            let areSchedules = set.at != nil && (applied?.at != nil || isPlannedOn)
            var rebased = stored
            var isMerged = false
            if areSchedules, let submission = first ?? applied?.submission {
                let isUnplanned = submission > (set.plannedAt, id)
                isMerged =
                    merges && (isUnplanned && !set.source.isEmpty || stored.isSegmentPatch)
                    && merge.carry(shared, into: &rebased, claims, keepsPatch: true).isEmpty
                if !isMerged, isUnplanned,
                    let conflict = self.conflict(of: stored, withUnplanned: effects)
                {
                    return (id, conflict)
                }
                // Not the IDs: a set gets its ID while it is staged, and nobody sees it.
                let wasShown =
                    submission.time < set.createdAt
                    && segments.allSatisfy { claims.used.contains($0.change.object) }
                if origin.isApproved || !isReviewed || wasShown {
                    if rebased != original { merged.append(rebased) }
                    // A schedule between the two, with which a switch was planned, can have stopped.
                    guard set.isSwitch, set.intent == nil, !isMerged else { return nil }
                    return self.conflict(of: stored, passingPlanned: shared, merged: merged).map {
                        (id, $0)
                    }
                }
            }
            var conflicts: [ChangeConflict] = []
            if merges, !areSchedules {
                conflicts = merge.carry(
                    shared,
                    into: &rebased,
                    claims,
                    keepsPatch: origin.isScheduled || origin.source == ChangeSet.undoSource
                )
            } else if !isMerged {
                conflicts = shared.compactMap { claims.conflict(with: $0, isReviewed: isReviewed) }
                if conflicts.isEmpty, let conflict = self.conflict(of: stored, passing: shared) {
                    conflicts = [conflict]
                }
            }
            // An edit without approvals must not decide whom a reviewed set reaches.
            for (change, dependents) in isReviewed && !(merges && origin.isApproved) ? segments : []
            where dependents.contains(where: claims.depends(on:))
                && !(merges && set.at != nil && self.onlyStops(stored))
            {
                conflicts.append(change.conflict)
            }
            for (change, dependents) in rollbacks
            where dependents.contains(where: {
                claims.objects[$0]?.fields.contains(.prerequisites) == true
            }) {
                var conflict = change.conflict
                conflict.isRollback = true
                conflicts.append(conflict)
            }
            if conflicts.isEmpty, stop?.isEnded(by: rebased, claims, &merge.budget) == true {
                return stop.map { (id, $0.conflict) }
            }
            if conflicts.isEmpty, rebased != original { merged.append(rebased) }
            return conflicts.min { ($0.revision, $0.subject) < ($1.revision, $1.subject) }
                .map { (id, $0) }
        }
        return (found.sorted { $0.id < $1.id }, merged)
    }

    /// A segment, the segments that contain it, and the drafts that use any of them.
    private func unguardedUsers(
        of segment: ChangedObject,
        in organization: String
    ) -> Set<ChangedObject> {
        let name = segment.environment
        var reached: Set = [segment]
        let place = EnvironmentID(organization: organization, environment: name)
        _ = self.hasUser(ofSegment: segment.subject, in: place) { key, status in
            if status == nil { reached.insert(ChangedObject(.segment, key, in: name)) }
            if status == .draft { reached.insert(ChangedObject(.flag, key, in: name)) }
            return false
        }
        return reached
    }
}

extension [Effect] {
    /// These effects and later ones; the row of an applied set stays the last of its revision.
    func followed(by later: [Effect]) -> [Effect] {
        let count = self.count - (self.appliedChangeSet == nil ? 0 : 1)
        return self[..<count] + later + self[count...]
    }

    /// Their changes, by object.
    func alterations(joiningSegments joins: Bool) -> [ChangedObject: [Alteration]] {
        Dictionary(
            grouping: self.compactMap(Alteration.init).map { joins ? $0.joined : $0 },
            by: \.object
        )
    }

    /// The objects that these effects change.
    package var changedObjects: [ChangedObject] { self.compactMap { Alteration($0)?.object } }

    /// The change set that these effects apply.
    package var appliedChangeSet: ChangeSet? {
        for case .changeSet(let set) in self.reversed() where set.state == .applied { return set }
        return nil
    }
}
