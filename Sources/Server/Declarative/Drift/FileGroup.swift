internal import Advice
internal import BanderaReleases
internal import Flags
internal import Merging

/// The group that files state with their audience and rollout, in a flag to which others have added groups.
struct FileGroup {
    private enum Place: Equatable {
        case main, absent
        case other(Int)
        /// A group at 100 % is a rule beside a smaller share.
        case rule(Int)
    }

    /// Its users and their share in the flag; if the flag lacks it, those that it is to have, at 0 %.
    let audience: Audience
    let share: RolloutPercentage
    private let flag: Flag
    /// Those of the flag, without its audience.
    private let groups: FlagGroups
    private let place: Place

    /// `nil` if the flag's audience and rollout are that group alone, or if its groups cannot be edited one by one.
    ///
    /// - Parameters:
    ///   - stated: the audiences that the group can have, the latest first.
    ///   - wanted: the audience that the files give it.
    ///   - isStated: whether files have written a rule.
    ///   - hasStatedShare: whether the flag's rollout is the one of those files.
    init?(
        in flag: Flag,
        stated: [Audience],
        wanted: Audience,
        isStated: (Rule) -> Bool,
        hasStatedShare: Bool
    ) {
        var groups = FlagGroups(flag)
        guard groups.isExact, !flag.isControlled, flag.targeting.weights.isEmpty,
            !flag.hasGroupRules || flag.audience.isEverybody
        else { return nil }
        let pilots = groups.rules.indices.filter {
            groups.isWholeGroup(groups.rules[$0].rule) && !isStated(groups.rules[$0].rule)
        }
        groups.openAudience { $0.clauses = $1 }
        let places = stated.lazy.compactMap { audience -> (Place, Audience)? in
            let isSame = { (condition: [Clause]) in condition.isSame(as: audience.clauses) }
            if isSame(groups.main.condition) { return (.main, audience) }
            return groups.others.firstIndex { isSame($0.condition) }.map { (.other($0), audience) }
                ?? pilots.first { isSame(groups.rules[$0].rule.clauses) }.map {
                    (.rule($0), audience)
                }
        }
        // Others can have edited the lists of the group, or replaced them.
        let (lists, rest) = groups.main.condition.audienceAndRest
        let isEdited = rest.isEmpty && (hasStatedShare || lists.sharesEntry(with: stated[0]))
        (self.place, self.audience) =
            places.first ?? (isEdited ? (.main, lists) : (.absent, wanted))
        guard
            self.place != .main || flag.hasGroupRules
                || flag.audience.isEverybody && !pilots.isEmpty
        else { return nil }
        self.share =
            switch self.place {
            case .main: groups.main.share
            case .other(let index): groups.others[index].share
            case .rule: .all
            case .absent: .none
            }
        (self.flag, self.groups) = (flag, groups)
    }

    var isMain: Bool { self.place == .main }

    var isAbsent: Bool { self.place == .absent }

    /// The rule that stores it, unless the flag's groups generate that.
    var rule: Rule? {
        if case .rule(let index) = self.place { self.groups.rules[index].rule } else { nil }
    }

    /// The flag in which the group has other users or another share; the groups of others stay.
    func flag(with audience: Audience, at share: RolloutPercentage) -> Flag {
        let (old, new) = (self.audience.clauses, UserGroup(audience.clauses, at: share))
        guard share != self.share || !self.isAbsent && !old.isSame(as: new.condition) else {
            return self.flag
        }
        var groups = self.groups
        for (index, own) in groups.rules.enumerated() where !self.isAbsent {
            groups.rules[index].yieldsTo = own.yieldsTo.map {
                $0.isSame(as: old) ? new.condition : $0
            }
        }
        switch self.place {
        case .main: groups.main = new
        case .other(let index): groups.others[index] = new
        case .rule(let index) where share == .all && !new.condition.isEmpty:
            groups.rules[index].rule = Rule(if: new.condition, serve: groups.serve(.all))
        case .rule(let index):
            groups.rules.remove(at: index)
            groups.others.append(new)
        case .absent: groups.others.append(new)
        }
        // As with the switch, the rollout is for everybody if that is a group.
        if let index = groups.others.firstIndex(where: { $0.condition.isEmpty && $0.share > .none })
        {
            (groups.main, groups.others[index]) = (groups.others[index], groups.main)
        }
        groups.others.removeAll { [main = groups.main] in
            $0.share == .none && (!self.groups.others.contains($0) || $0 == new)
                || $0.condition.isSame(as: main.condition) && $0.share <= main.share
        }
        return groups.stored()
    }
}

extension Audience {
    /// Whether both name one plan, role, company or region.
    func sharesEntry(with other: Audience) -> Bool {
        Self.fields.contains { !Set(self[keyPath: $1]).isDisjoint(with: other[keyPath: $1]) }
    }
}
