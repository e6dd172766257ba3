internal import Advice
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Merging

/// The users that a version of a flag names, whatever form it has for them: targets, rules, groups or segments.
struct FlagUsers {
    /// A condition without the values of one of its lists, with the share that it gives.
    struct Place: Hashable {
        /// That of the list; empty if the condition has none.
        let field: String
        var others: Set<Clause.Key> = []
        let share: RolloutPercentage
    }

    private let reach: SegmentReach
    private let segments: SegmentIndex
    /// The values that are not in the lists of segments; null stands for a condition without a list.
    private var stated: [Place: Set<Value>] = [:]
    /// The shares of its places.
    private var shares: Set<RolloutPercentage> = [.all]
    /// The share of everybody; weights give some of them another value.
    private let common: RolloutPercentage

    init(of flag: Flag, in segments: SegmentIndex) {
        (self.reach, self.segments) = (SegmentReach(of: flag, in: segments), segments)
        let ranking = FlagRanking(flag)
        let everybody = flag.isDivided ? nil : ranking.groups.groups.first { $0.condition.isEmpty }
        self.common = everybody?.share ?? .none
        for row in ranking.rows {
            if let list = row.list {
                self.stated[Place(field: list.field, share: row.share), default: []]
                    .formUnion(list.values.map(Value.string))
            } else if let rule = row.own?.rule {
                self.add(rule.clauses, at: row.share)
            }
        }
        for group in ranking.groups.groups where group.share > .none {
            self.add(group.condition, at: group.share)
        }
        for share in [RolloutPercentage.none, .all] {
            for key in self.keys(at: share) {
                for rule in segments.rules(of: key) {
                    self.add(rule, at: share)
                }
            }
        }
    }

    private mutating func add(_ condition: [Clause], at share: RolloutPercentage) {
        // The members of a segment stand for its rule, which can have another name.
        guard !condition.isEmpty, condition.segmentKeys.isEmpty else { return }
        self.shares.insert(share)
        let lists = condition.filter { $0.listedField != nil }
        for list in lists {
            let others = condition.filter { $0 != list }.key
            self.stated[Place(field: list.attribute, others: others, share: share), default: []]
                .formUnion(list.values)
        }
        if lists.isEmpty {
            self.stated[Place(field: "", others: condition.key, share: share)] = [.null]
        }
    }

    /// The segments whose members get a share.
    private func keys(at share: RolloutPercentage) -> Set<String> {
        share == .none ? self.reach.stopping : share == .all ? self.reach.giving : []
    }

    private func has(_ value: Value, in place: Place) -> Bool {
        self.stated[place]?.contains(value) == true
            || place.others.isEmpty
                && self.keys(at: place.share).contains {
                    self.segments[$0]?.field == place.field && self.segments.lists(value, in: $0)
                }
    }

    /// Whether the users of a value gain the flag since an earlier version: it gives them more, or no longer keeps it from them.
    func gains(_ value: Value, in place: Place, since before: FlagUsers) -> Bool {
        guard place.share > .none else {
            return before.has(value, in: place) && !self.has(value, in: place)
        }
        return self.has(value, in: place) && place.share > before.common
            && !before.shares.contains {
                $0 >= place.share
                    && before.has(
                        value,
                        in: Place(field: place.field, others: place.others, share: $0)
                    )
            }
    }

    /// The IDs that a later version takes out of a list, and that this one lacks in the lists that it has in its place.
    func ids(endedEarlyOf later: FlagUsers, since before: FlagUsers) -> Set<Value> {
        guard !self.reach.giving.isSubset(of: before.reach.giving) else { return [] }
        return Set(
            before.reach.giving.subtracting(self.reach.giving).flatMap { key -> Set<Value> in
                guard later.segments.isChanged(key), let field = before.segments[key]?.field else {
                    return []
                }
                return before.segments.ids(of: key).subtracting(later.segments.ids(of: key)).filter
                {
                    self.common < .all && !self.has($0, in: Place(field: field, share: .all))
                }
            }
        )
    }

    /// All values whose users gain the flag since the version of its `segments.base`.
    func gains(since before: FlagUsers) -> [Place: Set<Value>] {
        var found = self.stated.filter { $0.key.share > .none }
            .merging(before.stated.filter { $0.key.share == .none }) { $1 }
        let base = self.segments.base
        for share in [RolloutPercentage.none, .all] {
            let (old, new) = (before.keys(at: share), self.keys(at: share))
            for key in share == .all ? new : old
            where self.segments.isChanged(key) || old.contains(key) != new.contains(key) {
                guard let field = self.segments[key]?.field else { continue }
                let ids =
                    share == .none
                    ? base.ids(of: key)
                    : self.segments.members(of: [key], lackingIn: old.intersection([key]))
                        .union(base.entries(.excluded, of: key))
                found[Place(field: field, share: share), default: []].formUnion(ids)
            }
        }
        return Dictionary(
            uniqueKeysWithValues: found.map { place, values in
                (place, values.filter { self.gains($0, in: place, since: before) })
            }
        )
    }
}
