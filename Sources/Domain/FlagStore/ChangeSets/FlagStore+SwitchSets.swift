package import Flags
internal import Merging

/// A scheduled switch states whole lists, with the results of the schedules before it, so it runs only after exactly those.
extension FlagStore {
    /// The conflict of such a set with the effects of an earlier schedule that its plan did not have.
    package func conflict(
        of stored: StoredChangeSet,
        withUnplanned effects: [Effect]
    ) -> ChangeConflict? {
        guard self.movesGroups else { return nil }
        let changes = effects.compactMap(Alteration.init)
        if let conflict = self.conflict(of: stored, passing: changes) { return conflict }
        guard stored.set.isSwitch else { return nil }
        let claims = Claims(of: stored.parts)
        return changes.lazy.compactMap { change in
            claims.conflict(with: change, isReviewed: false).flatMap {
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

    /// Whether such a set would make changes of an earlier one.
    func repeats(_ earlier: StoredChangeSet, with claims: Claims, in later: StoredChangeSet) -> Bool
    {
        guard self.movesGroups, later.set.isSwitch,
            (earlier.set.plannedAt, earlier.set.id) < (later.set.createdAt, later.set.id),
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
}

extension StoredChangeSet {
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
    /// The source of promotions.
    package static let promotionSource = "promote"

    var isSwitch: Bool { self.source == Self.switchSource }

    /// The time of its first submission, before anybody moved it or took it over.
    var plannedAt: Timestamp { self.firstCreatedAt ?? self.createdAt }
}
