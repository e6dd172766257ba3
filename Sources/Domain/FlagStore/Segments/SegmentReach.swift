internal import BanderaReleases
package import Flags
internal import Merging

/// The whole segments that the rules of a flag name, directly or through other segments.
package struct SegmentReach {
    /// The users who newly get a flag ahead of a segment that stops it.
    package struct Lead: Hashable {
        /// Those who are named by the segment's attribute.
        package fileprivate(set) var ids: Set<Value> = []
        /// Whether a rule that names no such IDs is new or has come ahead, or a list has a new group of users, such as a company.
        package fileprivate(set) var hasNewRule = false
        /// Whether it has that effect because the segment's own rule has a further limit.
        package fileprivate(set) var isNarrower = false
        /// Whether such a rule was ahead already and has other users, or lists have more single users.
        package fileprivate(set) var hasMoreUsers = false

        /// Whether it is sure to take nobody from the segment.
        var isEmpty: Bool { self.ids.isEmpty && !self.hasNewRule && !self.hasMoreUsers }
    }

    /// Those whose members a rule keeps from the flag.
    package private(set) var stopping: Set<String> = []
    /// Those whose members a rule gives the flag.
    package private(set) var giving: Set<String> = []
    let segments: SegmentIndex
    let flag: Flag
    /// For each of `stopping`, the rules before its first that give the flag to somebody.
    private var ahead: [String: [Rule]] = [:]
    /// For those that it names itself, the other clauses of each rule that does so.
    private var limits: [String: [[Clause]]] = [:]

    package init(of flag: Flag, in segments: SegmentIndex) {
        (self.flag, self.segments) = (flag, segments)
        var givers: [Rule] = []
        for rule in flag.targeting.rules {
            let isOff = flag.share(of: rule.serve) == .none
            // Behind an exception for its whole segment, a rule gives the flag to nobody.
            let isHidden = { [limits = self.limits] (clause: Clause) in
                clause.comparison == .segment && !clause.isNegated
                    && clause.texts.allSatisfy { limits[$0]?.contains([]) == true }
            }
            guard isOff || !rule.clauses.contains(where: isHidden) else { continue }
            for clause in rule.clauses
            where isOff && clause.comparison == .segment && !clause.isNegated {
                for key in clause.texts {
                    self.limits[key, default: []].append(rule.clauses.filter { $0 != clause })
                }
            }
            var open = [(rule.clauses, isOff)]
            while let (clauses, isOff) = open.popLast() {
                for clause in clauses where clause.comparison == .segment {
                    let stops = clause.isNegated != isOff
                    for key in clause.texts
                    where (stops ? self.stopping.insert(key) : self.giving.insert(key)).inserted {
                        if stops { self.ahead[key] = givers }
                        open += (segments[key]?.joined(with: []).rules ?? []).map { ($0, stops) }
                    }
                }
            }
            if !isOff, !rule.isGenerated || rule.movedList != nil { givers.append(rule) }
        }
    }

    /// Those of some IDs that the flag names ahead of one of `stopping`.
    package func ids(passing key: String, among ids: Set<Value>) -> Set<Value> {
        guard !ids.isEmpty, let field = self.segments[key]?.field else { return [] }
        let lists = (self.ahead[key] ?? []).filter { $0.clauses.count == 1 }
            .compactMap { self.lists(limiting: $0.clauses, to: field) }
        return (lists.joined() + [self.testers(of: field)]).reduce(into: []) {
            $0.formUnion($1.count < ids.count ? ids.intersection($1) : $1.intersection(ids))
        }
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
        let field = self.segments[key]?.field
        let rows = FlagRanking(self.flag).rows.filter {
            $0.share == .none && $0.list?.field == field
        }
        let stopped = Set(rows.flatMap(\.ids).map(Value.string))
        return stopped.isEmpty ? [] : stopped.intersection(ids())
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
        guard self.segments.isChanged(key), let field = self.segments[key]?.field else { return [] }
        let (old, new) = (before.segments, self.segments)
        let rules = [old, new].map { $0[key]?.joined(with: []).rules ?? [] }
        var left = old.ids(of: key).subtracting(new.ids(of: key))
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
                !$0.contains { $0.comparison == .segment && !$0.isNegated && $0.texts == [key] }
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

    /// The users who are ahead of one of `stopping`, and were not ahead of a segment of an earlier version.
    func lead(over stop: String, replacing key: String, of before: SegmentReach) -> Lead {
        guard let field = before.segments[key]?.field, self.segments[stop]?.field == field else {
            return Lead(hasNewRule: true)
        }
        if let limits = self.limits[stop], let old = before.limits[key],
            !old.allSatisfy({ limits.contains(where: ($0 + before.flag.audience.clauses).implies) })
        {
            return Lead(hasNewRule: true, isNarrower: true)
        }
        let known = before.ahead[key] ?? []
        var lead = Lead()
        for rule in self.ahead[stop] ?? [] {
            if known.contains(rule) || known.contains(where: { rule.clauses.implies($0.clauses) }) {
                let named = rule.clauses.filter { $0.comparison == .segment && !$0.isNegated }
                for name in named.flatMap(\.texts) where self.segments[name]?.field == field {
                    lead.ids.formUnion(self.segments.ids(joining: name))
                }
            } else if let lists = self.lists(limiting: rule.clauses, to: field) {
                for list in lists { lead.ids.formUnion(list) }
            } else if rule.movedList != nil || known.contains(where: { $0.id == rule.id }) {
                lead.hasMoreUsers = true
            } else {
                return Lead(hasNewRule: true)
            }
        }
        if self.flag.targeting != before.flag.targeting {
            let added = self.testers.subtracting(before.testers)
            lead.ids.formUnion(added.filter { $0[0] == field }.map { .string($0[1]) })
            let others = Set(added.map { $0[0] }).subtracting([field])
            guard others.isSubset(of: [Flag.targetingKeyName]) else {
                return Lead(hasNewRule: true)
            }
            if !others.isEmpty { lead.hasMoreUsers = true }
        }
        lead.ids.subtract(before.ids(passing: key, among: lead.ids))
        return lead
    }

    /// Whether it gives the flag by a rule of a segment, as its own rule or its audience, and an earlier version did not.
    func hasRule(ofSegment key: String, unlike before: SegmentReach) -> Bool {
        let rules = Set((before.segments[key]?.joined(with: []).rules ?? []).map(\.key))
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
    private var testers: Set<[String]> {
        let rows = FlagRanking(self.flag).rows.filter { $0.share > .none && !$0.isMoved }
        return Set(rows.flatMap { row in row.ids.map { [row.list?.field ?? "", $0] } })
    }

    private func testers(of field: String) -> Set<Value> {
        Set(self.testers.lazy.filter { $0[0] == field }.map { .string($0[1]) })
    }

    /// Lists of IDs that have all users of a rule; `nil` if it names none.
    private func lists(limiting condition: [Clause], to field: String) -> [Set<Value>]? {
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

extension FlagStore {
    /// Whether a rule keeps a flag from the members of a whole segment.
    package func isBlocklist(_ key: String, in place: EnvironmentID) -> Bool {
        let index = SegmentIndex { self.segment(place, $0) }
        return self.flags(reachedFrom: [.segment(key)], in: place).contains {
            self.flag(place, $0).map { SegmentReach(of: $0.flag, in: index).stopping.contains(key) }
                == true
        }
    }
}
