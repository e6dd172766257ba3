package import Flags

/// The last revision at which a flag or segment may have left an environment without a trace.
package struct LastRemoval: Documented, Hashable {
    package let environment: EnvironmentID
    package let revision: Revision

    init(in environment: EnvironmentID, at revision: Revision) {
        self.environment = environment
        self.revision = revision
    }

    /// `environment` and `revision`.
    package var document: Value {
        .document([
            "environment": .string(self.environment.description),
            "revision": .revision(self.revision),
        ])
    }

    /// Reads `document`.
    package init(document: Value) throws(FlagsError) {
        let reader = try DocumentReader(document, "a last removal", ["environment", "revision"])
        self.environment = try reader.environment("environment")
        self.revision = try reader.revision("revision")
    }
}

/// What has changed since a revision, from the state alone.
extension FlagStore {
    /// The flags and segments that have changed after `revision`, as they are now, in order of revision.
    ///
    /// - Returns: `nil` if something may have been removed since, or if there are more than `countMax`.
    package func changes(
        in id: EnvironmentID,
        after revision: Revision,
        countMax: Int
    ) -> [Change]? {
        guard let state = self.states[id] else { return nil }
        // An environment that was created at level 3 has no record until its first removal.
        guard self.rules.recordsRemovals || state.lastRemoval > .zero,
            max(state.lastRemoval, state.environment.revision) <= revision
        else { return nil }
        var changes: [Change] = []
        for stored in state.segments.values where stored.compiled.segment.revision > revision {
            guard changes.count < countMax else { return nil }
            let segment = stored.segment
            changes.append(
                Change(revision: segment.revision, environment: id, item: .segment(segment))
            )
        }
        for stored in state.flags.values where stored.compiled.flag.revision > revision {
            guard changes.count < countMax else { return nil }
            let flag = stored.flag
            changes.append(
                Change(
                    revision: flag.revision,
                    environment: id,
                    item: .flag(flag),
                    isUrgent: self.alert(flag.revision)?.kind.isRollback == true
                )
            )
        }
        return changes.sorted { $0.revision < $1.revision }
    }

    /// Records a removal, from format level 3 on.
    mutating func noteRemoval(in id: EnvironmentID, at revision: Revision) -> [Effect] {
        guard self.rules.recordsRemovals else { return [] }
        self.states[id]?.lastRemoval = revision
        return [.lastRemoval(LastRemoval(in: id, at: revision))]
    }
}
