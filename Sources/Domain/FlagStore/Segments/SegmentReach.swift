internal import BanderaReleases
package import Flags
internal import Merging

/// The whole segments that the rules of a flag name, directly or through other segments.
package struct SegmentReach {
    /// Those whose members a rule keeps from the flag.
    package private(set) var stopping: Set<String> = []
    /// Those whose members a rule gives the flag.
    package private(set) var giving: Set<String> = []
    let segments: SegmentIndex
    let flag: Flag

    package init(of flag: Flag, in segments: SegmentIndex) {
        (self.flag, self.segments) = (flag, segments)
        // Behind an exception for its whole segment, a rule gives the flag to nobody.
        var excepted: Set<String> = []
        // Behind a rule that gives it to a whole segment, a negation of that keeps it from nobody.
        var given: Set<String> = []
        for rule in flag.targeting.rules {
            let share = flag.share(of: rule.serve)
            let isOff = share == .none
            let named = rule.clauses.filter { $0.comparison == .segment && !$0.isNegated }
            guard isOff || !named.contains(where: { excepted.isSuperset(of: $0.texts) }) else {
                continue
            }
            let whole = rule.clauses.count == 1 ? named.flatMap(\.texts) : []
            if isOff { excepted.formUnion(whole) } else if share == .all { given.formUnion(whole) }
            let own = rule.clauses.filter {
                isOff
                    || $0.comparison == .segment
                        && !($0.isNegated && given.isSuperset(of: $0.texts))
            }
            var open = [(own, isOff)]
            while let (clauses, isOff) = open.popLast() {
                for clause in clauses where clause.comparison == .segment {
                    let stops = clause.isNegated != isOff
                    for key in clause.texts
                    where (stops ? self.stopping.insert(key) : self.giving.insert(key)).inserted {
                        open += segments.rules(of: key).map { ($0, stops) }
                    }
                }
            }
        }
    }

    /// Those of some IDs that the flag names ahead of one of `stopping`.
    package func ids(passing key: String, among ids: Set<Value>) -> Set<Value> {
        guard !ids.isEmpty, let field = self.segments[key]?.field else { return [] }
        let block = SegmentBlock(of: key, in: self.flag, self.segments)
        return ids.members(of: self.lists(of: field, passing: block))
    }

    /// The lists of a field's values that get the flag although a segment stops it.
    func lists(of field: String, passing block: SegmentBlock) -> [Set<Value>] {
        let plain = block.ahead.filter { $0.clauses.count == 1 && $0.shields.isEmpty }
        return plain.flatMap { self.lists(limiting: $0.clauses, to: field) ?? [] } + [
            self.testers(of: field)
        ]
    }

    /// Whether the members of one of `stopping` can get the flag because only some of its rules negate the segment.
    package func leaks(_ key: String) -> Bool {
        let block = SegmentBlock(of: key, in: self.flag, self.segments)
        return block.reachesRollout && !block.ahead.isEmpty
    }

    /// The values of other attributes that the flag names ahead of one of `stopping`, such as companies ahead of users.
    package func others(passing key: String) -> Set<Value> {
        let field = self.segments[key]?.field
        return Set(self.testers.lazy.filter { $0[0] != field }.map { .string($0[1]) })
    }

    /// Those of some IDs of one of `giving` for which the flag is off by name.
    package func ids(
        exceptedFrom key: String,
        among ids: @autoclosure () -> Set<Value>
    ) -> Set<Value> {
        let stopped = self.exceptions(of: self.segments[key]?.field ?? "")
        return stopped.isEmpty ? [] : stopped.intersection(ids())
    }

    /// The values of a field for which the flag is off by name.
    func exceptions(of field: String) -> Set<Value> {
        let rows = FlagRanking(self.flag).rows.filter {
            $0.share == .none && $0.list?.field == field
        }
        return Set(rows.flatMap(\.ids).map(Value.string))
    }

    /// Those of some IDs that the flag also names outside one of `giving`.
    package func ids(givenBesides key: String, among ids: Set<Value>) -> Set<Value> {
        guard !ids.isEmpty, let field = self.segments[key]?.field else { return [] }
        let members = { (keys: Set<String>) in
            keys.filter { $0 != key && self.segments[$0]?.field == field }.flatMap { other in
                ids.intersection(self.segments.ids(of: other))
                    .subtracting(self.segments.entries(.excluded, of: other))
            }
        }
        return ids.intersection(self.testers(of: field)).union(members(self.giving))
            .subtracting(members(self.stopping))
    }

    /// The members who have left a segment since an earlier version, and can get the flag without it; null stands for those of a rule.
    package func members(leaving key: String, since before: SegmentReach) -> Set<Value> {
        let keys = before.segments.keys(within: key)
        return keys.reduce(into: []) {
            $0.formUnion(self.ownMembers(leaving: $1, since: before, of: keys))
        }
    }

    /// The same without those of the segments within it.
    ///
    /// - Parameter keys: the segments whose members are stopped with it.
    private func ownMembers(
        leaving key: String,
        since before: SegmentReach,
        of keys: Set<String>
    ) -> Set<Value> {
        guard self.segments.isChanged(key), let field = self.segments[key]?.field else { return [] }
        let (old, new) = (before.segments, self.segments)
        let rules = [old, new].map { $0.rules(of: key) }
        var left = new.ids(leaving: key)
        left.formUnion(
            new.entries(.excluded, of: key).filter {
                !rules[0].isEmpty || old.ids(of: key).contains($0)
            }
        )
        left = left.filter { id in
            !old.entries(.excluded, of: key).contains(id)
                && !self.stopping.contains { new[$0]?.field == field && new.lists(id, in: $0) }
        }
        left.subtract(self.ids(exceptedFrom: key, among: left))
        left.subtract(before.ids(passing: key, among: left))
        let losesRule = rules[0].contains { rule in !rules[1].contains(where: rule.implies) }
        guard losesRule || !left.isEmpty else { return [] }
        let groups = FlagGroups(self.flag)
        let conditions =
            (groups.groups.filter { $0.share > .none }.map(\.condition)
            + groups.ownRules.filter { self.flag.share(of: $0.serve) > .none }.map(\.clauses))
            .filter {
                !$0.contains {
                    $0.comparison == .segment && !$0.isNegated && keys.isSuperset(of: $0.texts)
                }
            }
        let isOpen =
            conditions.contains { self.lists(limiting: $0, to: field) == nil }
            || self.testers.contains { ![field, Flag.targetingKeyName].contains($0[0]) }
        if !isOpen {
            left = self.ids(givenBesides: key, among: left).union(
                self.values(of: field).intersection(left)
            )
        }
        return losesRule && (isOpen || !conditions.isEmpty) ? left.union([.null]) : left
    }

    /// Whether it gives the flag by a rule of a segment, as its own rule or its audience, and an earlier version did not.
    func hasRule(ofSegment key: String, unlike before: SegmentReach) -> Bool {
        let rules = Set(before.segments.rules(of: key).map(\.key))
        guard !rules.isEmpty else { return false }
        let conditions = [self.flag, before.flag].map { flag in
            Set(
                flag.targeting.rules.filter { flag.share(of: $0.serve) > .none }.map(\.clauses.key)
                    + [flag.rolloutAudience.clauses.key]
            )
        }
        return !conditions[0].subtracting(conditions[1]).isDisjoint(with: rules)
    }

    /// Whether one of `giving` lists a value of a field.
    package func lists(_ id: Value, of field: String) -> Bool {
        self.giving.contains {
            self.segments[$0]?.field == field && self.segments.lists(id, in: $0)
        }
    }

    /// The values of a field that its lists, rules and audience give the flag without a segment.
    package func values(of field: String) -> Set<Value> {
        let rules = self.flag.targeting.rules.filter { self.flag.share(of: $0.serve) > .none }
        let clauses = rules.flatMap(\.clauses) + self.flag.rolloutAudience.clauses
        return self.testers(of: field).union(
            clauses.filter { $0.listedField == field }.flatMap(\.values)
        )
    }

    /// The field and the value of each user or group to which its targets and overrides give the flag.
    var testers: Set<[String]> {
        let rows = FlagRanking(self.flag).rows.filter { $0.share > .none && !$0.isMoved }
        return Set(rows.flatMap { row in row.ids.map { [row.list?.field ?? "", $0] } })
    }

    func testers(of field: String) -> Set<Value> {
        Set(self.testers.lazy.filter { $0[0] == field }.map { .string($0[1]) })
    }

    /// Lists of IDs that have all users of a rule; `nil` if it names none.
    func lists(limiting condition: [Clause], to field: String) -> [Set<Value>]? {
        condition.lazy.compactMap { clause -> [Set<Value>]? in
            if clause.listedField == field { return [Set(clause.values)] }
            guard clause.comparison == .segment, !clause.isNegated,
                clause.texts.allSatisfy({ self.segments.isList($0, of: field) })
            else { return nil }
            return clause.texts.map {
                self.segments.ids(of: $0).subtracting(self.segments.entries(.excluded, of: $0))
            }
        }.first
    }
}

extension Set<Value> {
    /// Those that one of some lists has.
    func members(of lists: [Set<Value>]) -> Set<Value> {
        lists.reduce(into: []) {
            $0.formUnion($1.count < self.count ? self.intersection($1) : $1.intersection(self))
        }
    }
}

extension FlagStore {
    /// Whether a rule keeps a flag from the members of a whole segment.
    package func isBlocklist(_ key: String, in place: EnvironmentID) -> Bool {
        let index = self.segments(of: place)
        return self.flags(reachedFrom: [.segment(key)], in: place).contains {
            self.flag(place, $0).map { SegmentReach(of: $0.flag, in: index).stopping.contains(key) }
                == true
        }
    }
}
