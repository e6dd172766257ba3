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
    private let flag: Flag
    /// For each of `stopping`, the rules before its first that give the flag to somebody.
    private var ahead: [String: [Rule]] = [:]

    package init(of flag: Flag, in segments: SegmentIndex) {
        (self.flag, self.segments) = (flag, segments)
        var givers: [Rule] = []
        for rule in flag.targeting.rules {
            let isOff = flag.share(of: rule.serve) == .none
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
            .compactMap { self.lists(limiting: $0, to: field) }
        return (lists.joined() + [self.testers(of: field)]).reduce(into: []) {
            $0.formUnion($1.count < ids.count ? ids.intersection($1) : $1.intersection(ids))
        }
    }

    /// The IDs that pass one of `stopping`, and did not pass a segment of an earlier version; `nil` if any ID can.
    func ids(passing stop: String, replacing key: String, of before: SegmentReach) -> Set<Value>? {
        guard let field = before.segments[key]?.field, self.segments[stop]?.field == field else {
            return nil
        }
        let known = (before.ahead[key] ?? []).map(\.clauses)
        var ids: Set<Value> = []
        for rule in self.ahead[stop] ?? [] {
            if known.contains(rule.clauses) || known.contains(where: rule.clauses.implies) {
                let named = rule.clauses.filter { $0.comparison == .segment && !$0.isNegated }
                for name in named.flatMap(\.texts) where self.segments[name]?.field == field {
                    ids.formUnion(self.segments.ids(joining: name, since: before.segments))
                }
            } else if let lists = self.lists(limiting: rule, to: field) {
                for list in lists { ids.formUnion(list) }
            } else if rule.movedList == nil {
                return nil
            }
        }
        if self.flag.targeting != before.flag.targeting { ids.formUnion(self.testers(of: field)) }
        return ids.subtracting(before.ids(passing: key, among: ids))
    }

    /// The IDs to which its targets and overrides give the flag.
    private func testers(of field: String) -> Set<Value> {
        let rows = FlagRanking(self.flag).rows.filter {
            $0.share > .none && !$0.isMoved && $0.list?.field == field
        }
        return Set(rows.flatMap(\.ids).map(Value.string))
    }

    /// Lists of IDs that have all users of a rule; `nil` if it names none.
    private func lists(limiting rule: Rule, to field: String) -> [Set<Value>]? {
        rule.clauses.lazy.compactMap { clause -> [Set<Value>]? in
            if clause.listedField == field { return [Set(clause.values)] }
            guard clause.comparison == .segment, !clause.isNegated,
                clause.texts.allSatisfy({ self.segments.isList($0, of: field) })
            else { return nil }
            return clause.texts.map { self.segments.entries(.included, of: $0) }
        }.first
    }
}
