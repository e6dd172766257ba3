internal import BanderaReleases
internal import Flags

/// The IDs that people edit with one change, which stop the waiting files after which a flag would no longer heed them.
struct ListGuard {
    private let store: FlagStore
    private let changes: [ChangedObject: [Alteration]]
    /// For each flag, the changed segments that it uses; `nil` until a set has needed them.
    private var segments: [ChangedObject: [ChangedObject]]?

    init(by changes: [ChangedObject: [Alteration]], in store: FlagStore) {
        (self.store, self.changes) = (store, changes.filter { $0.key.kind == .segment })
    }

    /// The conflict of a set of files with them.
    mutating func conflict(
        of stored: StoredChangeSet,
        _ claims: Claims,
        _ merge: inout WaitingMerge
    ) -> ChangeConflict? {
        guard !self.changes.isEmpty else { return nil }
        let owner = stored.set.organization
        let used = self.segments ?? self.usedSegments(in: owner)
        self.segments = used
        let candidates =
            used.count < claims.objects.count ? Array(used.keys) : Array(claims.objects.keys)
        let flags = Set(
            candidates.filter { object in
                guard used[object] != nil, let claim = claims.objects[object] else { return false }
                return !claim.stated.isDisjoint(with: [.rules, .targets])
                    || !claim.overrides.isEmpty
            }
        )
        guard !flags.isEmpty else { return nil }
        let parts = Dictionary(
            grouping: stored.parts.filter { flags.contains($0.object) },
            by: \.object
        )
        // The budget makes the order matter.
        for object in flags.sorted(by: {
            ($0.environment, $0.subject) < ($1.environment, $1.subject)
        }) {
            let place = EnvironmentID(organization: owner, environment: object.environment)
            guard let flag = self.store.flag(place, FlagKey(object.subject))?.flag else { continue }
            for segment in used[object] ?? [] {
                let changes = self.changes[segment] ?? []
                let difference = merge.difference(by: changes, in: place)
                guard !difference.isEmpty else { continue }
                var conflict = changes.conflict
                conflict.isBeyondMergeLimit = !merge.budget.spend(on: flag)
                guard !conflict.isBeyondMergeLimit else { return conflict }
                let result = flag.stating(parts[object] ?? [], of: stored.set)
                if self.passes(result, since: flag, difference, in: place) { return conflict }
            }
        }
        return nil
    }

    private func usedSegments(in owner: String) -> [ChangedObject: [ChangedObject]] {
        var used: [ChangedObject: [ChangedObject]] = [:]
        for segment in self.changes.keys.sorted(by: { $0.subject < $1.subject }) {
            for flag in self.store.flags(dependingOn: [segment], in: owner) {
                used[flag, default: []].append(segment)
            }
        }
        return used
    }

    /// Whether a new version of a flag would not heed the change of a segment.
    private func passes(
        _ result: Flag,
        since flag: Flag,
        _ difference: ListDifference,
        in place: EnvironmentID
    ) -> Bool {
        guard let root = difference.root else { return false }
        let segment = { self.store.segment(place, $0)?.definition }
        let before = SegmentReach(of: [flag], segment: segment)
        let after = SegmentReach(of: [result], segment: segment)
        // A new segment in its place was written without the change.
        if !after.givers(replacing: root.key, of: before).isSubset(of: before.giving) {
            return true
        }
        guard difference.addsMembers, before.stopping.contains(root.key) else { return false }
        return !after.stops(replacing: root.key, of: before).contains(root.key)
            || after.ids(passing: root.key, in: result).subtracting(
                before.ids(passing: root.key, in: flag)
            )
            .contains(where: difference.hasJoined)
    }
}
