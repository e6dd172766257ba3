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
    /// - Parameter planned: the origin of a change that is only planned.
    package func consequences(
        in organization: String,
        of effects: [Effect],
        planned: ChangeOrigin
    ) -> (conflicts: [(id: Revision, conflict: ChangeConflict)], merged: [StoredChangeSet]) {
        guard let waiting = self.changeSets.claims[organization] else { return ([], []) }
        guard var search = ConflictSearch(after: effects, planned: planned, of: organization, self)
        else { return ([], []) }
        let order = waiting.keys.map {
            (at: self.changeSets[organization, $0]?.set.at ?? self.time, id: $0)
        }
        let found = order.sorted(by: <).compactMap {
            _,
            id -> (id: Revision, conflict: ChangeConflict)? in
            guard let stored = self.changeSets[organization, id], let claims = waiting[id] else {
                return nil
            }
            return search.take(stored, claims).map { (id, $0) }
        }
        return (found.sorted { $0.id < $1.id }, search.merged)
    }

    /// A segment, the segments that contain it, and the drafts that use any of them.
    func unguardedUsers(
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
