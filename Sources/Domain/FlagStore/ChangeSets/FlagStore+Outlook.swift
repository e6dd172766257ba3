package import Flags
internal import HashTreeCollections

/// A schedule starts from the results of the earlier ones: a flag that starts on Monday can pause on Tuesday.
extension FlagStore {
    /// The waiting sets that change one of `objects` at or before a time, in the order in which they run.
    package func changeSets(
        of organization: String,
        changing objects: Set<ChangedObject>,
        until time: Timestamp
    ) -> [StoredChangeSet] {
        (self.changeSets.claims[organization] ?? [:]).compactMap { id, claims in
            guard let stored = self.changeSets[organization, id], let at = stored.set.at,
                at <= time, claims.objects.keys.contains(where: objects.contains)
            else { return nil }
            return stored
        }
        .sorted { ($0.set.at ?? time, $0.set.id) < ($1.set.at ?? time, $1.set.id) }
    }

    /// A copy of the state after a waiting set, as if it were approved; `nil` if the set would fail.
    ///
    /// - Parameter present: the state that its edits are based on.
    package func anticipating(_ stored: StoredChangeSet, from present: FlagStore) -> FlagStore? {
        let set = stored.set
        let next = Revision(self.applied.rawValue + 1)
        let stamp = CommandStamp(revision: next, time: self.time, actor: set.author)
        guard let author = try? self.authorStamp(of: set, reason: set.reason, stamp) else {
            return nil
        }
        var run = ChangeSetRun(set.count, of: set.organization, on: self, author)
        for part in stored.parts {
            let part = self.anticipating(part, source: set.source, from: present)
            guard (try? run.apply(part)) != nil else { return nil }
        }
        return run.store
    }

    /// A part that is based on `present`, as it will run in this later state.
    package func anticipating(
        _ part: ChangePart,
        source: String,
        from present: FlagStore
    ) -> ChangePart {
        guard part.basedOn != nil, source.isEmpty else { return ChangePart(part.command) }
        return ChangePart((try? self.rebased(part.command, since: present)) ?? part.command)
    }
}
