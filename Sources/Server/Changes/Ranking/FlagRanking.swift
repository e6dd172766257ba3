internal import Advice
internal import BanderaReleases
internal import Flags

/// The overrides, targets and own rules of a flag as one list, whose first match decides; locks are left out.
///
/// SDKs evaluate overrides before targets, and those before rules. `stored()` serves any other order with that form:
/// a list behind a rule becomes a rule, and a target before a wider override is repeated as an override.
struct FlagRanking {
    var rows: [RankedRow] = []
    let groups: FlagGroups
    /// The flag as it was read.
    let flag: Flag
    /// Whether an override that has become a rule is stored as an override again, where it can be.
    var restoresOverrides = false

    init(_ flag: Flag) {
        self.flag = flag
        self.groups = FlagGroups(flag)
        let overrides = flag.rankedOverrides.filter { !$0[0].isLocked }.map {
            Target(
                variation: $0[0].variation,
                attribute: $0[0].level.attribute,
                values: $0.map(\.subject)
            )
        }
        for list in overrides {
            let copied = Set(
                flag.targeting.targets.filter {
                    $0.field == list.field && $0.variation == list.variation
                }.flatMap(\.values)
            )
            self.rows += [
                RankedRow(list, .override, of: flag).keeping { !copied.contains($0) },
                RankedRow(list, .copy, of: flag).keeping(copied.contains),
            ].filter { !$0.ids.isEmpty }
        }
        self.rows += flag.targeting.targets.map { list in
            let overridden = flag.targeting.overrides.filter { $0.level.attribute == list.field }
                .map(\.subject)
            return RankedRow(list, .target, of: flag, overridden: Set(overridden))
        }
        for own in self.groups.rules {
            // An audience limits a rule, but no list.
            guard let list = own.rule.movedList, own.yieldsTo.isEmpty,
                flag.audience.isEverybody || !flag.isOn(list.variation)
            else {
                self.rows.append(RankedRow(own, in: self.groups))
                continue
            }
            var row = RankedRow(
                list,
                own.rule.movedFrom == .targets ? .target : .movedOverride,
                of: flag
            )
            row.isMoved = true
            self.rows.append(row)
        }
    }

    /// Whether a list keeps its users as a rule; a release's audience and an override for everybody precede all rules.
    var canMoveLists: Bool {
        (self.flag.release == nil || self.flag.audience.isEverybody)
            && !self.flag.targeting.overrides.contains {
                $0.level < .plan && !$0.isLocked
            }
    }

    /// Whether a row is behind an opposing one that need not go first.
    func isHeldBack(_ row: RankedRow, at index: Int, unless goesFirst: (RankedRow) -> Bool) -> Bool
    {
        self.rows[..<index].contains { $0.opposes(row) && !goesFirst($0) }
    }

    /// Moves a row up to those that go first; only its own users can get other values.
    ///
    /// - Returns: the opposing rows that it had to pass although they go first.
    @discardableResult
    mutating func raise(_ index: Int, behind goesFirst: (RankedRow) -> Bool) -> [RankedRow] {
        let row = self.rows.remove(at: index)
        let end = self.rows[..<index].lastIndex(where: goesFirst).map { $0 + 1 } ?? 0
        var ahead: [RankedRow] = []
        var passed: [RankedRow] = []
        for other in self.rows[..<end] {
            if goesFirst(other) || !other.opposes(row), !passed.contains(where: other.conflicts) {
                ahead.append(other)
            } else {
                passed.append(other)
            }
        }
        self.rows.replaceSubrange(..<end, with: ahead + [row] + passed)
        return passed.filter { goesFirst($0) && $0.opposes(row) }
    }

    /// Whether another flag has its rows and groups, and differs only in orders that decide nothing.
    func isRearranged(in other: Flag) -> Bool {
        let ranking = FlagRanking(other)
        let contents = [self, ranking].map { ranking in
            let rows = ranking.rows
            return (
                Set(rows.flatMap { row in row.listings.map { $0 + [row.part.rawValue] } }),
                Set(rows.compactMap(\.own?.rule)),
                ranking.flag.targeting.overrides.filter(\.isLocked),
                ranking.flag.audience
            )
        }
        guard contents[0] == contents[1],
            case let rules = other.rules(withOwn: self.groups.ownRules),
            rules == self.flag.targeting.rules || rules == self.groups.stored().targeting.rules
        else { return false }
        let ranks = Ranks(self.rows)
        let rows = ranking.rows.flatMap { row in row.parts { ranks.ids[Ranks.Entry($0, of: row)] } }
        let positions = rows.map { ranks[$0] ?? 0 }
        return rows.indices.allSatisfy { second in
            !(0..<second).contains {
                positions[$0] > positions[second] && rows[$0].conflicts(with: rows[second])
            }
        }
    }

    /// The flag that serves its rows in their order.
    ///
    /// - Parameter keepsAudience: whether the flag's audience stays, and limits the lists that become rules.
    func stored(keepsAudience: Bool = false) -> Flag {
        let (lists, rules) = self.listsAndRules
        var groups = self.groups
        groups.rules = rules.compactMap(\.own)
        if !keepsAudience, rules.contains(where: { $0.list != nil && $0.share > .none }) {
            groups.openAudience()
        }
        var own = groups.rules[...]
        groups.rules = Self.joined(rules).flatMap { row in
            row.list.map { Rule.moving($0, from: row.part).map(FlagGroups.OwnRule.init) }
                ?? [own.removeFirst()]
        }
        var flag = groups.ownRules == self.groups.ownRules ? self.flag : groups.stored()
        flag.targeting.targets = Self.joined(lists.filter { $0.form == .target }).compactMap(\.list)
        flag.targeting.overrides.removeAll { !$0.isLocked }
        for rows in [lists.filter { $0.form != .target }, Self.copies(among: lists)] {
            var more = flag
            for row in rows {
                guard let level = row.level, let list = row.list else { continue }
                more.override(list.values, at: level, with: list.variation)
            }
            if more.targeting.overrides.count <= FlagsLimits.overridesPerFlagMax { flag = more }
        }
        return flag
    }

    /// The rows that can be overrides and targets, and those that must be rules.
    private var listsAndRules: (lists: [RankedRow], rules: [RankedRow]) {
        var lists: [RankedRow] = []
        var rules: [RankedRow] = []
        var moved: [String: Set<String>] = [:]
        for var row in self.rows {
            guard let field = row.list?.field else {
                rules.append(row)
                continue
            }
            if let taken = moved[field] { row = row.keeping { !taken.contains($0) } }
            let behind =
                row.form == .movedOverride && !self.restoresOverrides
                ? row.ids : row.ids(behind: rules)
            if !behind.isEmpty, row.level ?? .user >= .plan {
                rules.append(row.keeping(behind.contains))
                moved[field, default: []].formUnion(behind)
                row = row.keeping { !behind.contains($0) }
            }
            row.isNew = row.isNew || row.isMoved
            lists.append(row)
        }
        return (lists, rules)
    }

    /// The targets that precede a wider, opposing override, unless a copy would also pass one that precedes them.
    private static func copies(among lists: [RankedRow]) -> [RankedRow] {
        var behind: [RankedRow] = []
        for (index, row) in lists.enumerated().reversed() {
            guard let level = row.level else { continue }
            let isWider = { (other: RankedRow) in other.level ?? .user < level }
            if row.form == .target {
                guard behind.contains(where: { isWider($0) && $0.opposes(row) }),
                    row.isNew
                        || !lists[..<index].contains(where: {
                            $0.form != .target && isWider($0) && $0.conflicts(with: row)
                        })
                else { continue }
            }
            behind.append(row)
        }
        return behind.reversed().filter { $0.form == .target }
    }

    /// Joins each new list with one of its variation that only lists of other IDs separate from it.
    private static func joined(_ separate: [RankedRow]) -> [RankedRow] {
        var rows = separate.filter { $0.list?.values.isEmpty != true }
        for index in rows.indices.reversed() where rows[index].isNew && rows[index].list != nil {
            let row = rows[index]
            let isNear = { (other: Int) in
                rows[other].list?.field == row.field && !rows[other].conflicts(with: row)
            }
            let near =
                Array(rows[..<index].indices.reversed().prefix(while: isNear))
                + rows[(index + 1)...].indices.prefix(while: isNear).reversed()
            guard
                let peer = near.first(where: {
                    rows[$0].variation == row.variation && rows[$0].part == row.part
                })
            else { continue }
            rows[peer].join(row)
            rows.remove(at: index)
        }
        return rows
    }
}
