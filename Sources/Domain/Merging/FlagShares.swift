package import BanderaReleases
package import Flags

/// The share that a flag states for each ID, rule and group, whatever their order; locks are left out.
///
/// The state machine uses this from format level 5 on, so a change of its results needs a new level.
package struct FlagShares {
    /// The groups that have less than all, except everybody; those of a flag that is off count only with a share.
    package let limited: [UserGroup]
    private var grants: [Set<Clause.Key>: UserGroup] = [:]
    private var exceptions: Set<Set<Clause.Key>> = []
    /// Its rules and groups, without the lists of IDs.
    private let groups: [UserGroup]

    package init(_ flag: Flag) {
        let ranking = FlagRanking(flag)
        var groups = ranking.groups.groups
        self.limited = groups.filter {
            ($0.share > .none || flag.isServing) && $0.share < .all && !$0.condition.isEmpty
        }
        var ids: [UserGroup] = []
        for row in ranking.rows {
            let conditions =
                row.list.map { list in list.values.map { [Clause](listing: $0, of: list.field) } }
                ?? row.own.map { [$0.rule.clauses] } ?? []
            if row.isStop {
                self.exceptions.formUnion(conditions.map(\.key))
            } else if row.list != nil {
                ids += conditions.map { UserGroup($0, at: row.share) }
            } else if row.share > .none {
                groups += conditions.map { UserGroup(flag.audience.clauses + $0, at: row.share) }
            }
        }
        self.groups = groups
        self.grants = Dictionary((ids + groups).map { ($0.condition.key, $0) }) {
            $0.share >= $1.share ? $0 : $1
        }
    }

    /// The keys of all its conditions.
    package var named: Set<Set<Clause.Key>> { self.exceptions.union(self.grants.keys) }

    /// Those for which another version has another share, or an exception where this has none, or the reverse.
    package func keys(differingFrom other: FlagShares) -> Set<Set<Clause.Key>> {
        self.exceptions.symmetricDifference(other.exceptions).union(
            self.grants.mapValues(\.share).keys(differingFrom: other.grants.mapValues(\.share))
        )
    }

    /// The share for exactly this condition.
    package func share(of condition: [Clause]) -> RolloutPercentage {
        self.grants[condition.key]?.share ?? .none
    }

    /// Whether it has an exception for exactly this condition.
    package func excepts(_ condition: [Clause]) -> Bool { self.exceptions.contains(condition.key) }

    /// Whether it lacks the exception of an earlier version for a condition, or newly names those users ahead of it.
    package func ends(_ condition: [Clause], of earlier: FlagShares) -> Bool {
        !self.excepts(condition) || self.share(of: condition) > earlier.share(of: condition)
    }

    /// Whether it neither names the users of a condition, nor gives the flag to all of them.
    package func leavesOpen(_ condition: [Clause]) -> Bool {
        self.grants[condition.key] == nil && !self.excepts(condition)
            && !self.groups.contains { $0.share == .all && condition.implies($0.condition) }
    }

    /// Whether it gives a larger share to some ID, rule or group than another version.
    package func exceeds(_ other: FlagShares) -> Bool {
        self.grants.contains { $1.share > other.grants[$0]?.share ?? .none }
    }

    /// Whether another version gives at least its shares to the users of each of its rules and groups.
    package func isKept(by other: FlagShares) -> Bool {
        self.groups.allSatisfy { own in
            own.share == .none || other.groups.contains { $0.covers(own) }
        }
    }

    /// Whether it has an exception that all of some other versions lack.
    package func hasExceptions(beyond others: FlagShares...) -> Bool {
        self.exceptions.contains { key in !others.contains { $0.exceptions.contains(key) } }
    }

    /// The IDs, rules and groups that an earlier version served or limited, and that it leaves open; each at 0 %.
    package func ended(since earlier: FlagShares) -> [UserGroup] {
        (earlier.grants.values.filter { $0.share > .none }
            + earlier.limited.filter { $0.share == .none })
            .filter { !$0.condition.isEmpty && self.leavesOpen($0.condition) }
            .map { UserGroup($0.condition, at: .none) }
    }

    /// Those, and the groups that it limits and the earlier version did not.
    package func lowered(since earlier: FlagShares) -> [UserGroup] {
        let known = Set(earlier.limited.map(\.condition.key))
        return self.ended(since: earlier)
            + self.limited.filter { !known.contains($0.condition.key) }
    }

    /// Whether it differs from an earlier version only by new exceptions.
    package func onlyStops(since earlier: FlagShares) -> Bool {
        earlier.exceptions.isSubset(of: self.exceptions)
            && self.grants.mapValues(\.share).keys(differingFrom: earlier.grants.mapValues(\.share))
                .allSatisfy { self.grants[$0] == nil && self.exceptions.contains($0) }
    }
}

extension Flag {
    /// Whether each of its groups has no more than one of some other versions gives to those users.
    package func hasOnlyShares(of others: [Flag]) -> Bool {
        let known = others.flatMap { FlagGroups($0).groups }
        return FlagGroups(self).groups.allSatisfy { group in
            group.share == .none || known.contains { $0.covers(group) }
        }
    }

    /// The flag without the targets and rules that would raise some groups of `target` above their shares.
    ///
    /// - Parameter fields: those that stay whole.
    package func yielding(
        to held: [UserGroup],
        of target: FlagShares,
        except fields: FieldSet<Field> = []
    ) -> Flag {
        guard !held.isEmpty else { return self }
        var flag = self
        let lists = held.flatMap(\.condition).filter { $0.listedField != nil }
        // What the target has itself raises nobody.
        for (field, clauses) in Dictionary(grouping: lists, by: \.attribute)
        where !fields.contains(.targets) {
            let ids = clauses.flatMap(\.texts).filter {
                target.share(of: [Clause](listing: $0, of: field)) < .all
            }
            flag.unlist(ids, of: field, where: self.isOn)
        }
        flag.targeting.overrides = self.targeting.overrides
        guard !fields.contains(.rules) else { return flag }
        let rules = FlagGroups(flag).ownRules.filter { rule in
            let own = UserGroup(
                self.audience.clauses + rule.clauses,
                at: self.share(of: rule.serve)
            )
            return rule.isMovedList || target.share(of: own.condition) >= own.share
                || !held.contains(where: own.raises)
        }
        flag.targeting.rules = flag.rules(withOwn: rules)
        return flag
    }
}

extension UserGroup {
    /// Whether it gives more to all users of another group, or to all of a plan, role, region or ID that the other lists.
    fileprivate func raises(_ other: UserGroup) -> Bool {
        guard self.share > other.share else { return false }
        guard let field = self.condition.listedField,
            other.condition.contains(where: { $0.listedField == field })
        else { return other.condition.implies(self.condition) }
        return !self.condition.excludes(other.condition)
    }
}

extension [Clause] {
    /// The condition for one value of a field.
    package init(listing id: String, of field: String) {
        self = [Clause(attribute: field, .isIn, [.string(id)])]
    }
}
