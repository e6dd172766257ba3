package import BanderaReleases
package import Flags

/// The overrides, targets and own rules of a flag as one list, whose first match decides; locks are left out.
///
/// SDKs evaluate overrides before targets, and those before rules. `stored()` serves any other order with that form:
/// a list behind a rule becomes a rule, and a target before a wider override is repeated as an override.
///
/// The state machine uses both from format level 5 on, so a change of their results needs a new level.
package struct FlagRanking {
    package var rows: [RankedRow] = []
    package let groups: FlagGroups
    /// The flag as it was read.
    package let flag: Flag
    /// Whether an override that has become a rule is stored as an override again, where it can be.
    package var restoresOverrides = false

    package init(_ flag: Flag) {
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

    /// Other rows in place of the lists and own rules of some groups.
    init(_ rows: [RankedRow], before groups: FlagGroups) {
        var bare = groups
        bare.rules = []
        (self.rows, self.groups, self.flag) = (rows, bare, bare.stored())
    }

    /// SDKs evaluate the narrowest override first, so one that follows a wider stop must become a rule.
    package mutating func moveOverridesBehindWiderStops() {
        var stops: [RankedRow] = []
        for (index, row) in self.rows.enumerated() {
            guard let level = row.level else { continue }
            if row.share == .none {
                stops.append(row)
            } else if row.form == .override,
                stops.contains(where: { $0.level ?? .user < level && $0.opposes(row) })
            {
                self.rows[index] = row.stored(as: .movedOverride, in: self.flag)
            }
        }
    }

    /// The flag that serves its rows in their order.
    ///
    /// - Parameter openAudience: runs if a list that gives the flag becomes a rule, which an audience would limit.
    package func stored(openingAudience openAudience: (inout FlagGroups) -> Void) -> Flag {
        let (lists, rules) = self.listsAndRules
        var groups = self.groups
        groups.rules = rules.compactMap(\.own)
        if rules.contains(where: { $0.list != nil && $0.share > .none }) { openAudience(&groups) }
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

extension Flag {
    /// The overrides by level and variation: the locked ones from the highest level down, then the others from the lowest up.
    package var rankedOverrides: [[Override]] {
        guard !self.targeting.overrides.isEmpty else { return [] }
        let ranks = Dictionary(grouping: self.targeting.overrides) {
            $0.isLocked ? $0.level.depth : 2 * OverrideLevel.user.depth + 1 - $0.level.depth
        }
        return ranks.sorted { $0.key < $1.key }.flatMap { _, overrides in
            Dictionary(grouping: overrides, by: \.variation).sorted { $0.key < $1.key }.map(\.value)
        }
    }
}
