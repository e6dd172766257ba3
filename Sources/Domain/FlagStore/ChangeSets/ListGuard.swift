internal import BanderaReleases
internal import Flags
internal import Merging

/// The IDs that one change edits, which stop the waiting sets after which a flag would no longer heed them.
///
/// A person has chosen the rules of their own set, so only a blocked ID that it names ahead of its blocklist stops that,
/// or a launch that passes a negated one, which no rule keeps off.
struct ListGuard {
    private let store: FlagStore
    private let changes: [ChangedObject: [Alteration]]
    /// For each flag, the changed segments that it uses; `nil` until a set has needed them.
    private var segments: [ChangedObject: [ChangedObject]]?
    /// The results of `reachesRollout` so far.
    private var rollouts: [ChangedObject: Bool] = [:]

    init(by changes: [ChangedObject: [Alteration]], in store: FlagStore) {
        (self.store, self.changes) = (store, changes.filter { $0.key.kind == .segment })
    }

    /// The conflict of a waiting set with them.
    mutating func conflict(
        of stored: StoredChangeSet,
        _ claims: Claims,
        _ merge: inout WaitingMerge
    ) -> ChangeConflict? {
        guard !self.changes.isEmpty, !stored.isSegmentPatch else { return nil }
        let isByHand = !stored.set.isCopy
        let owner = stored.set.organization
        let used = self.segments ?? self.usedSegments(in: owner)
        self.segments = used
        var flags = self.flags(among: used, changedBy: claims, of: owner)
        for (object, claim) in claims.objects
        where claim.stated.contains(.rollout) && self.reachesRollout(object, of: owner) {
            flags.insert(object)
        }
        guard !flags.isEmpty else { return nil }
        let parts = Dictionary(
            grouping: stored.parts.filter { flags.contains($0.object) },
            by: \.object
        )
        var indexes: [String: SegmentIndex] = [:]
        // The budget makes the order matter.
        for object in flags.sorted(by: {
            ($0.environment, $0.subject) < ($1.environment, $1.subject)
        }) {
            let place = EnvironmentID(organization: owner, environment: object.environment)
            guard let flag = self.store.flag(place, FlagKey(object.subject))?.flag,
                !isByHand || parts[object] != nil
            else { continue }
            let after = indexes[place.environment] ?? self.store.segments(of: place, after: stored)
            indexes[place.environment] = after
            for segment in used[object] ?? [] {
                let changes = self.changes[segment] ?? []
                let difference = merge.difference(by: changes, in: place)
                guard !difference.isEmpty, difference.root != nil else { continue }
                let old = SegmentReach(of: flag, in: after.base)
                // A list that gives a flag only loses its IDs with the flag's rules, or with its own change.
                guard
                    old.stopping.contains(segment.subject)
                        || !isByHand && (parts[object] != nil || after.isChanged(segment.subject))
                else { continue }
                var conflict = changes.conflict
                conflict.isBeyondMergeLimit = !merge.budget.spend(on: flag)
                guard !conflict.isBeyondMergeLimit else { return conflict }
                let read = after.readCount
                let result = flag.stating(parts[object] ?? [], of: stored.set)
                let all = SegmentBypass.all(from: old, to: SegmentReach(of: result, in: after))
                let isChosen =
                    isByHand
                    && !(self.reachesRollout(object, of: owner) && result.isServing
                        && FlagShares(result).exceeds(FlagShares(flag)))
                for bypass in isChosen ? all.compactMap(\.byName) : all
                where bypass.key == segment.subject && (bypass.isStop || !isByHand) {
                    if difference.isPassed(
                        by: bypass,
                        in: after,
                        isPromotion: stored.set.source == ChangeSet.promotionSource
                    ) {
                        return conflict
                    }
                }
                conflict.isBeyondMergeLimit = !merge.budget.spend(searching: after.readCount - read)
                guard !conflict.isBeyondMergeLimit else { return conflict }
            }
        }
        return nil
    }

    /// Whether the members of a changed segment that stops a flag go on to its rollout.
    private mutating func reachesRollout(_ object: ChangedObject, of owner: String) -> Bool {
        if let known = self.rollouts[object] { return known }
        let place = EnvironmentID(organization: owner, environment: object.environment)
        guard let segments = self.segments?[object],
            let flag = self.store.flag(place, FlagKey(object.subject))?.flag
        else { return false }
        let index = self.store.segments(of: place)
        let keys = SegmentReach(of: flag, in: index).stopping.intersection(segments.map(\.subject))
        let reaches = keys.contains { SegmentBlock(of: $0, in: flag, index).reachesRollout }
        self.rollouts[object] = reaches
        return reaches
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

    /// The flags to which a set gives other lists or rules, or another version of one of their other segments.
    private func flags(
        among used: [ChangedObject: [ChangedObject]],
        changedBy claims: Claims,
        of owner: String
    ) -> Set<ChangedObject> {
        let others = claims.objects.keys.filter { $0.kind == .segment && self.changes[$0] == nil }
        let edited = claims.objects.filter {
            !$1.stated.isDisjoint(with: [.rules, .targets]) || !$1.overrides.isEmpty
        }
        return Set(self.store.flags(dependingOn: others, in: owner) + edited.keys)
            .filter { used[$0] != nil }
    }
}

extension ChangeSet {
    /// Whether it copies files or another environment, whose author has not seen the IDs of this one.
    var isCopy: Bool { [Self.fileSource, Self.promotionSource].contains(self.source) }
}

extension FlagStore {
    /// The segments of an environment with those that a set states.
    func segments(
        of place: EnvironmentID,
        after stored: StoredChangeSet
    ) -> SegmentIndex {
        let stated = stored.parts.filter { $0.place == place }.compactMap(\.command.statedSegment)
        return self.segments(of: place).with(stated)
    }
}
