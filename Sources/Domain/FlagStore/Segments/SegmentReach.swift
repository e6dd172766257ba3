internal import BanderaReleases
package import Flags
internal import Merging

/// The segments that the rules of flags name, directly or through other segments.
package struct SegmentReach {
    /// Those whose members a rule keeps from its flag.
    package private(set) var stopping: Set<String> = []
    /// Those whose members a rule gives its flag.
    package private(set) var giving: Set<String> = []
    /// For each of `stopping`, the IDs of the rules before its first that give a flag to somebody.
    private var ahead: [String: Set<String>] = [:]

    package init(of flags: [Flag], segment: (String) -> SegmentDefinition?) {
        for flag in flags {
            var givers: Set<String> = []
            for rule in flag.targeting.rules {
                let isOff = flag.share(of: rule.serve) == .none
                var open = [(rule.clauses, isOff)]
                while let (clauses, isOff) = open.popLast() {
                    for clause in clauses where clause.comparison == .segment {
                        let stops = clause.isNegated != isOff
                        for key in clause.texts
                        where (stops ? self.stopping.insert(key) : self.giving.insert(key)).inserted
                        {
                            if stops { self.ahead[key] = givers }
                            open += (segment(key)?.rules ?? []).map { ($0, stops) }
                        }
                    }
                }
                if !isOff, !rule.isGenerated, rule.movedList == nil { givers.insert(rule.id) }
            }
        }
    }

    /// The segments that stop at least the users whom one did in an earlier version of the flag, if they have its entries.
    package func stops(replacing key: String, of before: SegmentReach) -> Set<String> {
        self.stopping.filter { self.ahead[$0]?.isSubset(of: before.ahead[key] ?? []) == true }
    }

    /// The segments that give the flag in place of one that did in an earlier version, whose exclusions they need.
    package func givers(replacing key: String, of before: SegmentReach) -> Set<String> {
        before.giving.contains(key) && !self.giving.contains(key) ? self.giving : []
    }
}

extension Flag {
    /// The values of a field that its overrides and targets give it to, ahead of all rules.
    package func ids(givenIn field: String) -> Set<Value> {
        Set(
            FlagRanking(self).rows.filter {
                $0.share > .none && !$0.isMoved && $0.list?.field == field
            }
            .flatMap(\.ids).map(Value.string)
        )
    }
}
