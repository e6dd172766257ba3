internal import BanderaReleases
internal import Flags
internal import Merging

/// An "off" that decides even where it changes nothing, and no merge can see it.
///
/// A scheduled one counts only there: where it changes the flag, it can begin a pause that a later schedule ends.
struct NewStop {
    private var intent: SwitchIntent
    private let object: ChangedObject
    private let before: Flag
    private let after: Flag
    /// Those of its conditions for which the flag was off already.
    private lazy var repeated = self.intent.conditions.filter(FlagShares(self.before).excepts)
    private lazy var shares = FlagShares(self.after)
    /// For a scheduled one: itself, and the last schedule before it that has turned the same users off.
    private var schedules: [ChangeSet] = []
    /// That of the sets which it stops.
    private(set) var conflict: ChangeConflict

    /// `nil` for other changes.
    ///
    /// - Parameter set: `nil` if it is only planned.
    init?(
        _ origin: ChangeOrigin,
        making changes: [ChangedObject: [Alteration]],
        in set: ChangeSet?,
        of organization: String,
        _ store: FlagStore
    ) {
        guard origin.isScheduled ? set != nil : origin.succession == nil,
            let intent = origin.intent, !intent.isOn, let object = origin.flag,
            case let place = EnvironmentID(
                organization: organization,
                environment: object.environment
            ),
            let flag = store.flag(place, FlagKey(object.subject))?.flag
        else { return nil }
        (self.intent, self.object) = (intent, object)
        self.before = changes[object]?.first?.row?.before ?? flag
        self.after = changes[object]?.last?.row?.after ?? flag
        self.conflict = ChangeConflict(of: object, by: set, in: store)
        self.conflict.fields = [(intent.isForEverybody ? Flag.Field.enabled : .targets).rawValue]
        guard origin.isScheduled, let set else { return }
        let keys = Set(self.repeated.map(\.key))
        guard intent.isForEverybody ? !self.before.enabled : !keys.isEmpty || !self.segments.isEmpty
        else { return nil }
        for (level, ids) in intent.lists {
            let kept = ids.filter { keys.contains([Clause](listing: $0, of: level.attribute).key) }
            if level == .user { self.intent.users = kept } else { self.intent.companies = kept }
        }
        let earlier = store.stops(of: flag.key, in: place).filter { other in
            guard other.id != set.id, other.at != nil, let own = other.intent else { return false }
            return intent.isForEverybody
                ? own.isForEverybody : own.conditions.contains { keys.contains($0.key) }
        }
        self.schedules = [set] + (earlier.max { $0.revision < $1.revision }.map { [$0] } ?? [])
    }

    /// The segments of its exception.
    private var segments: [String] { self.intent.exception?.clauses.segmentKeys ?? [] }

    /// Whether waiting files or a promotion would take members out of one of its segments, and so give them the flag.
    func isLeft(
        by stored: StoredChangeSet,
        _ claims: Claims,
        in store: FlagStore,
        _ budget: inout MergeBudget
    ) -> Bool {
        guard stored.set.isCopy else { return false }
        let name = self.object.environment
        let place = EnvironmentID(organization: stored.set.organization, environment: name)
        let keys = self.segments.filter {
            store.segments(of: place).keys(within: $0).contains {
                claims.objects[ChangedObject(.segment, $0, in: name)] != nil
            }
        }
        guard !keys.isEmpty else { return false }
        guard budget.spend(on: self.after) else { return true }
        let index = store.segments(of: place, after: stored)
        let old = SegmentReach(of: self.after, in: index.base)
        let new = SegmentReach(of: self.result(of: stored), in: index)
        return keys.contains { !new.members(leaving: $0, since: old).isEmpty }
            || !budget.spend(searching: index.readCount)
    }

    /// Whether the author of a waiting set could know it, and so ends it on purpose.
    func isKnown(to set: ChangeSet) -> Bool {
        !self.schedules.isEmpty && self.schedules.allSatisfy { $0.wasSubmitted(before: set) }
    }

    /// A waiting switch without the IDs that this turns off; `nil` if none is left.
    func overruling(_ stored: StoredChangeSet) -> StoredChangeSet? {
        guard let own = stored.set.intent, own.isOn, stored.parts.first?.object == self.object
        else { return stored }
        var rest = stored
        rest.set.intent = own.without(
            users: Set(self.intent.users),
            companies: Set(self.intent.companies)
        )
        return rest.set.intent?.lists.isEmpty == true ? nil : rest
    }

    /// Whether a waiting set would end what it has only repeated, or lock one of its IDs on.
    mutating func isEnded(
        by stored: StoredChangeSet,
        _ claims: Claims,
        _ budget: inout MergeBudget
    ) -> Bool {
        guard let claim = claims.objects[self.object] else { return false }
        guard !self.intent.isForEverybody else {
            return !self.before.enabled
                && (stored.set.intent?.addsUsers
                    ?? (claim.stated.contains(.enabled) && self.result(of: stored).enabled))
        }
        guard stored.set.intent == nil else { return false }
        let places = claim.overrides.intersection(
            self.intent.lists.flatMap { level, ids in
                ids.map { Override.Place(level: level, subject: $0) }
            }
        )
        guard
            !places.isEmpty
                || !claim.stated.isDisjoint(with: [.targets, .rules]) && !self.repeated.isEmpty
        else { return false }
        guard budget.spend(on: self.after) else { return true }
        let result = self.result(of: stored)
        let (old, new) = (self.shares, FlagShares(result))
        return self.repeated.contains { new.ends($0, of: old) }
            || result.targeting.overrides.contains {
                $0.isLocked && result.isOn($0.variation) && places.contains($0.place)
            }
    }

    private func result(of stored: StoredChangeSet) -> Flag {
        var flag = self.after
        let parts = stored.parts.filter { $0.object == self.object }
        for case .restoreFlag(_, _, let past, _) in parts.map(\.command) { flag.definition = past }
        return flag.stating(parts, of: stored.set)
    }
}
