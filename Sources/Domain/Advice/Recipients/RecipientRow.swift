package import BanderaReleases
internal import FlagStore
package import Flags

/// A group that gets a flag, or an exception.
package struct RecipientRow: Hashable, Sendable {
    /// The place in the flag that it comes from.
    package enum Origin: Sendable {
        case list, lock, rule, group, rollout
    }

    /// The changes of a flag that are searched for those that made its exceptions.
    package static let historyRowsMax: UInt32 = 200
    private static let namesMax = 3

    /// Its share is 0 for an exception.
    package var group: UserGroup
    package let origin: Origin
    /// Its variation, unless that is the off variation, or the one that all who get the flag have by default.
    package internal(set) var variation: String?

    package var isException: Bool { self.group.share == .none }

    /// Whether it is a list of IDs, each of which counts by itself.
    var isList: Bool {
        guard [.none, .all].contains(self.group.share), !self.group.condition.isEmpty else {
            return false
        }
        return [.list, .lock].contains(self.origin) || self.group.condition.listedField == "company"
    }

    /// Whether it is the override or the target of plans, which comes before the exceptions after it.
    var givesToPlans: Bool {
        self.isList && !self.isException && self.group.condition.listedField == "plan"
    }

    /// A row for each of its IDs, or itself.
    package var singles: [RecipientRow] {
        guard self.isList else { return [self] }
        return self.group.condition[0].values.map { self.listing([$0]) }
    }

    package init(_ group: UserGroup, _ origin: Origin) {
        (self.group, self.origin) = (group, origin)
    }

    /// The row of an exception.
    package init(excepting condition: [Clause]) {
        let isList = condition.listedField.flatMap(OverrideLevel.init(naming:)) != nil
        self.init(UserGroup(condition, at: .none), isList ? .list : .rule)
    }

    /// The row of an override, a target or a rule.
    package init?(_ decider: Decider, of flag: Flag) {
        let list = { (attribute: String, ids: [String]) in
            [
                Clause(
                    attribute: attribute.isEmpty ? Flag.targetingKeyName : attribute,
                    .isIn,
                    ids.map(Value.string)
                )
            ]
        }
        let (condition, serve): ([Clause], Serve)
        switch decider {
        case .overrides(let all):
            let level = all[0].level
            condition = level < .plan ? [] : list(level.attribute, all.map(\.subject))
            (serve, self.origin) = (.variation(all[0].variation), all[0].isLocked ? .lock : .list)
        case .target(let target):
            (condition, serve, self.origin) = (
                list(target.attribute, target.values), .variation(target.variation), .list
            )
        case .rule(let rule):
            condition =
                (flag.share(of: rule.serve) == .none ? [] : flag.audience.clauses) + rule.clauses
            (serve, self.origin) = (rule.serve, .rule)
        case .audience, .rollout: return nil
        }
        self.group = UserGroup(condition, at: flag.share(of: serve))
        if case .variation(let name) = serve, flag.isOn(name),
            name != flag.onVariation || flag.isDivided
        {
            self.variation = name
        }
    }

    /// The same row with other IDs.
    package func listing(_ ids: [Value]) -> RecipientRow {
        var row = self
        row.group.condition[0].values = ids
        return row
    }

    /// Its users, such as `company Globex` or `25 % of users where plan in PREMIUM`.
    package func phrase(names: Recipients.Naming) -> Phrase {
        let (clauses, share) = (self.group.condition, self.isException ? .all : self.group.share)
        guard let first = clauses.first else {
            return share == .all ? .everybodyGets : .percentOfUsers(share)
        }
        if self.isList {
            let shown = names(first.attribute, Array(first.texts.prefix(Self.namesMax)))
            let list = Phrase.namedGroup(
                Phrase.noun(first.attribute, count: first.values.count),
                shown.joined(separator: ", ")
            )
            return first.values.count > shown.count
                ? .andMoreNames(list, first.values.count - shown.count) : list
        }
        if clauses.count == 1, first.comparison == .segment, !first.isNegated {
            let keys = names(ClauseOperator.segment.rawValue, first.texts).shortList { $0 }
            return share == .all ? .usersInSegment(keys) : .shareInSegment(share, keys)
        }
        let condition = Phrase.condition(clauses, names: names)
        return share == .all ? .usersWhere(condition) : .shareWhere(share, condition)
    }

    /// Its line in a list, such as `off for company Globex (locked)`.
    package func line(names: Recipients.Naming) -> Phrase {
        let who = self.phrase(names: names)
        let line: Phrase =
            self.isException
            ? .offFor(who) : self.variation.map { .variationFor($0, who) } ?? .onFor(who)
        return self.origin == .lock ? .isLockedRow(line) : line
    }
}

extension [RecipientRow] {
    /// The exceptions whose origin is searched.
    private static let tracedMax = 50
    /// More rows are only counted.
    private static let namedMax = 4

    /// The users of its first rows.
    package func phrase(names: Recipients.Naming) -> Phrase {
        let shown = self.prefix(Self.namedMax).map { $0.phrase(names: names) }
        let list = shown.dropFirst().reduce(shown.first ?? .nobodyGets) { .andAlso($0, $1) }
        return self.count > shown.count ? .andMoreNames(list, self.count - shown.count) : list
    }

    /// For each exception, the change that made it, if that is in a history that begins with the newest.
    package func changes(in history: [HistoryRow]) -> [HistoryRow?] {
        var found = [HistoryRow?](repeating: nil, count: self.count)
        let traced = self.indices.filter { self[$0].isException }.prefix(Self.tracedMax)
        for change in history
        where traced.contains(where: { found[$0] == nil })
            && change.before?.targeting != change.after.targeting
        {
            let earlier = (change.before.map { $0.entries(with: $0.targeting.rules) } ?? []).filter(
                \.isException
            )
            for index in traced where found[index] == nil {
                let own = self[index].group
                if !earlier.contains(where: {
                    $0.group.condition.count == own.condition.count && $0.group.covers(own)
                }) {
                    found[index] = change
                }
            }
        }
        return found
    }
}
