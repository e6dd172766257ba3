internal import BanderaReleases
package import Flags
internal import Merging

/// The segments that the rules of flags name, directly or through other segments.
package struct SegmentReach {
    /// Those whose members a rule keeps from its flag.
    package private(set) var stopping: Set<String> = []
    /// Those whose members a rule gives its flag.
    package private(set) var giving: Set<String> = []
    /// For each of `stopping`, the rules before its first that give a flag to somebody.
    private var ahead: [String: [Rule]] = [:]
    /// The attribute of each of `stopping`.
    private var fields: [String: String] = [:]

    package init(of flags: [Flag], segment: (String) -> SegmentDefinition?) {
        for flag in flags {
            var givers: [Rule] = []
            for rule in flag.targeting.rules {
                let isOff = flag.share(of: rule.serve) == .none
                var open = [(rule.clauses, isOff)]
                while let (clauses, isOff) = open.popLast() {
                    for clause in clauses where clause.comparison == .segment {
                        let stops = clause.isNegated != isOff
                        for key in clause.texts
                        where (stops ? self.stopping.insert(key) : self.giving.insert(key)).inserted
                        {
                            if stops {
                                (self.ahead[key], self.fields[key]) = (givers, segment(key)?.field)
                            }
                            open += (segment(key)?.rules ?? []).map { ($0, stops) }
                        }
                    }
                }
                if !isOff, !rule.isGenerated, rule.movedList == nil { givers.append(rule) }
            }
        }
    }

    /// The segments that stop at least the users whom one did in an earlier version of the flag, if they have its entries.
    package func stops(replacing key: String, of before: SegmentReach) -> Set<String> {
        let known = Set((before.ahead[key] ?? []).map(\.id))
        return self.stopping.filter { stop in
            // `ids(passing:in:)` has those of a rule that only lists some.
            (self.ahead[stop] ?? []).allSatisfy {
                known.contains($0.id) || stop == key && self.lists($0, like: key)
            }
        }
    }

    /// The IDs that its flag names ahead of one of `stopping`.
    package func ids(passing key: String, in flag: Flag) -> Set<Value> {
        let rows = FlagRanking(flag).rows.filter {
            $0.share > .none && !$0.isMoved && $0.list != nil && $0.list?.field == self.fields[key]
        }
        let rules = (self.ahead[key] ?? []).filter { self.lists($0, like: key) }
        return Set(
            rows.flatMap(\.ids).map(Value.string) + rules.flatMap(\.clauses).flatMap(\.values)
        )
    }

    private func lists(_ rule: Rule, like key: String) -> Bool {
        rule.clauses.listedField.map { $0 == self.fields[key] } ?? false
    }

    /// The segments that give the flag in place of one that did in an earlier version, whose exclusions they need.
    package func givers(replacing key: String, of before: SegmentReach) -> Set<String> {
        before.giving.contains(key) && !self.giving.contains(key) ? self.giving : []
    }
}
