internal import BanderaReleases
package import Flags

/// The consequences of a change for the changes that wait: only one that conflicts stops them.
extension FlagStore {
    /// Marks the change sets that conflict with a command's effects, and keeps other proposals current.
    mutating func followWaitingChanges(
        of organization: String,
        after effects: [Effect],
        _ stamp: CommandStamp
    ) -> [Effect] {
        guard self.rules.followsWaitingChanges else { return [] }
        var noted = self.rebaseProposals(of: organization, after: effects)
        for (id, conflict) in self.conflicts(in: organization, with: effects) {
            guard var stored = self.changeSets[organization, id] else { continue }
            (stored.set.conflict, stored.set.revision) = (conflict, stamp.revision)
            noted += self.keep(stored)
        }
        return noted
    }

    /// The waiting change sets that conflict with effects, by ascending ID.
    ///
    /// Scheduled sets do not conflict with each other: 25 % on Monday and 50 % on Tuesday is one plan. A
    /// set prepares the way for a reviewed one only if it is approved, or was in the plan that reviewers saw.
    package func conflicts(
        in organization: String,
        with effects: [Effect]
    ) -> [(id: Revision, conflict: ChangeConflict)] {
        guard let waiting = self.changeSets.claims[organization] else { return [] }
        let changes = Dictionary(grouping: effects.compactMap(Alteration.init), by: \.object)
        guard !changes.isEmpty else { return [] }
        let applied = effects.appliedChangeSet
        let segments = changes.filter { $0.key.kind == .segment }.flatMap(\.value).map {
            (change: $0, dependents: self.unguardedUsers(of: $0.object, in: organization))
        }
        let rollbacks = changes.values.joined().filter {
            $0.row?.isRollback == true && self.rules.protectsRolledBackPrerequisites
        }.map {
            (change: $0, dependents: self.flags(dependingOn: [$0.object], in: organization))
        }
        return waiting.sorted { $0.key < $1.key }.compactMap { id, claims in
            guard let stored = self.changeSets[organization, id] else { return nil }
            let set = stored.set
            let isReviewed = set.isReviewed
            // The smaller side is searched, so that neither a large set nor many sets cost much.
            let objects =
                changes.count <= claims.objects.count
                ? changes.keys.filter { claims.objects[$0] != nil } : Array(claims.objects.keys)
            let shared = objects.flatMap { changes[$0] ?? [] }
            if let applied, applied.at != nil, set.at != nil {
                if (applied.createdAt, applied.id) > (set.plannedAt, id),
                    let conflict = self.conflict(of: stored, withUnplanned: effects)
                {
                    return (id, conflict)
                }
                // Not the IDs: a set gets its ID while it is staged, and nobody sees it.
                let wasShown =
                    applied.createdAt < set.createdAt
                    && segments.allSatisfy { claims.used.contains($0.change.object) }
                if applied.isApproved || !isReviewed || wasShown {
                    // A schedule between the two, with which a switch was planned, can have stopped.
                    guard set.source == ChangeSet.switchSource else { return nil }
                    return self.conflict(of: stored, passing: shared, isPlanned: true).map {
                        (id, $0)
                    }
                }
            }
            var conflicts = shared.compactMap { claims.conflict(with: $0, isReviewed: isReviewed) }
            if conflicts.isEmpty, let conflict = self.conflict(of: stored, passing: shared) {
                conflicts = [conflict]
            }
            for (change, dependents) in isReviewed ? segments : []
            where dependents.contains(where: claims.depends(on:)) {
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
            return conflicts.min { ($0.revision, $0.subject) < ($1.revision, $1.subject) }
                .map { (id, $0) }
        }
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

    /// Carries changes of other fields into the open proposals of their flags.
    private mutating func rebaseProposals(
        of organization: String,
        after effects: [Effect]
    ) -> [Effect] {
        guard self.tenants.read(organization, { $0.proposals.hasUnended }) == true,
            let proposals = self.tenants[organization]?.proposals
        else { return [] }
        var rows: [Revision: [HistoryRow]] = [:]
        for case .flag(let row) in effects {
            if let before = row.before { rows[before.revision, default: []].append(row) }
        }
        let affected = proposals.values.filter { $0.state == .open && rows[$0.basedOn] != nil }
        return affected.sorted { $0.id < $1.id }.compactMap { before in
            var proposal = before
            // A change set can change one flag several times.
            while let row = rows[proposal.basedOn]?.first(where: proposal.isAboutFlag(of:)),
                row.revision > proposal.basedOn, proposal.rebase(over: row, under: self.rules)
            {}
            guard proposal.basedOn != before.basedOn else { return nil }
            _ = self.store(proposal)
            return .proposal(proposal)
        }
    }
}

extension Proposal {
    fileprivate func isAboutFlag(of row: HistoryRow) -> Bool {
        ["flag", "release", "experiment"].contains(self.kind) && self.environment == row.environment
            && self.subject == row.after.key.rawValue
    }

    /// Bases it on the flag after `row`; `false` if the two conflict.
    fileprivate mutating func rebase(over row: HistoryRow, under rules: FormatRules) -> Bool {
        guard let before = row.before, !row.isRollback, row.action != .remove else { return false }
        let changed = FieldSet(row.after.changedFields(since: before))
        guard changed.isDisjoint(with: before.unguardedFields) else { return false }
        guard var flag = self.flag else {
            let claimed = self.kind == "flag" ? Flag.evaluatedFields : Claims.reach
            guard changed.isDisjoint(with: claimed) else { return false }
            self.basedOn = row.revision
            return true
        }
        // A release or an experiment that began or ended decides which fields can be changed.
        let claimed = flag.changes(since: before.definition).union([.archived, .release, .phase])
        guard changed.isDisjoint(with: claimed) else { return false }
        for field in changed.inOrder { flag.take(field, from: row.after.definition) }
        guard (try? flag.validatedInAnyStatus()) != nil else { return false }
        if rules.movesGroups, row.after.passesStop(since: before, with: Flag(unstored: flag)) {
            return false
        }
        (self.flag, self.basedOn) = (flag, row.revision)
        return true
    }
}

extension [Effect] {
    /// These effects and later ones; the row of an applied set stays the last of its revision.
    func followed(by later: [Effect]) -> [Effect] {
        let count = self.count - (self.appliedChangeSet == nil ? 0 : 1)
        return self[..<count] + later + self[count...]
    }

    /// The objects that these effects change.
    package var changedObjects: [ChangedObject] { self.compactMap { Alteration($0)?.object } }

    /// The change set that these effects apply.
    package var appliedChangeSet: ChangeSet? {
        for case .changeSet(let set) in self.reversed() where set.state == .applied { return set }
        return nil
    }
}
