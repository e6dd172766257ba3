internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Merging

/// Finds the IDs that an edit seems to take a flag from, and that keep it because its lists name them.
struct NamedIDs {
    private let flag: Flag
    private let before: Flag
    private let rows: [RankedRow]
    private let old: [RankedRow]

    init(of flag: Flag, since before: Flag) {
        (self.flag, self.before) = (flag, before)
        (self.rows, self.old) = (FlagRanking(flag).rows, FlagRanking(before).rows)
    }

    /// All of them.
    var staying: Set<Value> {
        Set((self.leavingAudience + self.leavingRules + self.joiningStops).map(Value.string))
    }

    /// The values of a field to which the lists among some rows give the flag.
    private func named(_ field: String, in rows: some Sequence<RankedRow>) -> [String] {
        rows.filter { $0.list?.field == field && $0.share > .none }.flatMap(\.ids)
    }

    private var leavingAudience: [String] {
        lazy var groups = [self.before, self.flag].map {
            FlagGroups($0).groups.filter { $0.share > .none }
        }
        return Audience.fields.flatMap { field, list -> Set<String> in
            let kept = self.flag.rolloutAudience[keyPath: list]
            let left =
                kept.isEmpty ? [] : self.before.rolloutAudience[keyPath: list].lacking(in: kept)
            guard !left.isEmpty else { return [] }
            let own = groups[1].filter {
                $0.condition.listedField == field && groups[0].contains($0)
            }
            return Set(left).intersection(
                self.named(field, in: self.rows) + own.flatMap(\.condition[0].texts)
            )
        }
    }

    private var leavingRules: [String] {
        let rules = Set(self.flag.targeting.rules)
        let edited = self.old.filter { row in
            row.share > .none && row.list == nil && row.own.map { rules.contains($0.rule) } == false
        }
        return edited.flatMap(\.listed).flatMap { field, listed in
            let kept = self.rows.filter { $0.list == nil && $0.share > .none }.flatMap {
                $0.listed[field] ?? []
            }
            return listed.subtracting(kept).intersection(self.named(field, in: self.old))
                .intersection(self.named(field, in: self.rows))
        }
    }

    private var joiningStops: [String] {
        let known = self.old.filter(\.isStop)
        return self.rows.enumerated().flatMap { index, row -> Set<String> in
            guard row.isStop, let field = row.field,
                let listed = row.list.map({ Set($0.values) }) ?? row.listed[field]
            else { return [] }
            return listed.intersection(self.named(field, in: self.rows[..<index])).subtracting(
                known.flatMap {
                    $0.list?.field == field ? $0.list?.values ?? [] : Array($0.listed[field] ?? [])
                }
            )
        }
    }
}
