internal import BanderaReleases
internal import Flags

/// The merge of the fields that say who gets a flag, by the users that each edit names.
struct RecipientMerge {
    /// A result for some users.
    private struct Grant: Hashable {
        let users: Set<Clause.Key>
        let serve: Serve
    }

    private let rows: RowMerge
    /// Their version in the form that it was stored in.
    private let stored: FlagDefinition
    /// Whether an audience only limits the flag, and stands for no group.
    let hasPlainAudience: Bool

    /// - Parameter addsGroups: as in `FlagMerge`.
    init(mine: Flag, theirs: Flag, base: Flag, addsGroups: Bool) {
        var flags = [mine, theirs, base]
        self.stored = theirs.definition
        self.hasPlainAudience = !addsGroups && !flags.contains(where: \.hasGroupRules)
        if !self.hasPlainAudience, !theirs.isControlled, let aligned = Self.aligned(flags) {
            flags = aligned
        }
        let elements = flags.map(RankedElements.init)
        self.rows = RowMerge(mine: elements[0], theirs: elements[1], base: elements[2])
    }

    /// The three versions with each group in one form; `nil` if they have that already, or cannot be read.
    private static func aligned(_ flags: [Flag]) -> [Flag]? {
        let read = flags.map(FlagGroups.init)
        guard read.allSatisfy(\.isExact) else { return nil }
        let hasAudiences = flags.contains { $0.audience != flags[2].audience }
        var open = read
        for index in open.indices where hasAudiences {
            open[index].openAudience { $0.clauses = $1 }
        }
        // A group at 100 % becomes a rule beside a smaller share, which is no edit of it.
        let rules = open.flatMap { version in open.flatMap(version.rules(replacingGroupsOf:)) }
        let addGroups = read[..<2].allSatisfy {
            $0.changesGroups(of: read[2]) || $0.addsRule(to: read[2])
        }
        guard !rules.isEmpty || hasAudiences && addGroups else { return nil }
        return open.map { version in
            var groups = version
            for rule in rules { groups.replaceGroup(by: rule) }
            return groups.stored()
        }
    }

    private var mine: FlagGroups { self.rows.mine.ranking.groups }
    private var theirs: FlagGroups { self.rows.theirs.ranking.groups }
    private var base: FlagGroups { self.rows.base.ranking.groups }

    /// Gives a flag the merged fields, and returns whether it could; it has both sides' locks and plain audience already.
    func apply(to flag: inout Flag) -> Bool {
        guard [self.mine, self.theirs, self.base].allSatisfy(\.isExact), var groups = self.groups
        else { return false }
        if self.mine.fallbacks != self.base.fallbacks { groups.fallbacks = self.mine.fallbacks }
        var bare = flag
        if self.hasPlainAudience {
            groups.main.share = flag.rollout
        } else {
            bare.audience = groups.flag.audience
        }
        groups.flag = bare
        guard let rows = self.rows.rows(in: groups) else { return false }
        var ranking = FlagRanking(rows, before: groups)
        ranking.moveOverridesBehindWiderStops()
        // The audience of a release stays, so a list that it would limit fails the check of the order.
        let isReleased = flag.release != nil
        flag = ranking.stored { if !isReleased { $0.openAudience { $0.clauses = $1 } } }
        let result = RankedElements(flag)
        // An edit that they have made already must not change the form of the flag.
        let changes = flag.definition.changes(since: self.rows.theirs.ranking.flag.definition)
        if changes.isDisjoint(with: FlagMerge.recipientFields) {
            for field in FlagMerge.recipientFields.inOrder {
                flag.definition.take(field, from: self.stored)
            }
        }
        return result.ranking.groups.isExact && result.keepsOrder(of: rows)
            && self.keepsOverlaps(in: result.ranking.groups)
    }

    /// Whether a result's rules yield to the groups that an edit has put above them; one that has become a rule has no overlap.
    private func keepsOverlaps(in result: FlagGroups) -> Bool {
        let yields = [self.mine, self.theirs, self.base, result].map { groups in
            Dictionary(groups.rules.map { ($0.rule.id, Set($0.yieldsTo.map(\.key))) }) { $1 }
        }
        return yields[3].allSatisfy { id, kept in
            yields[..<2].allSatisfy {
                $0[id, default: []].subtracting(yields[2][id] ?? []).isSubset(of: kept)
            }
        }
    }

    /// The groups of both sides; `nil` if weights, a release or an experiment tie them together.
    private var groups: FlagGroups? {
        let (mine, theirs, base) = (self.mine, self.theirs, self.base)
        guard !self.hasPlainAudience, mine.changesGroups(of: base), mine.changesGroups(of: theirs)
        else {
            return theirs
        }
        guard theirs.changesGroups(of: base) else { return mine }
        guard !theirs.flag.isControlled,
            [mine, theirs, base].allSatisfy(\.flag.targeting.weights.isEmpty)
        else { return nil }
        let raised = self.raisedGroups
        // While the rollout is 0 % in all versions, an edit of its group says who will get it.
        let isWaiting = [mine, theirs, base].allSatisfy { $0.main.share == .none }
        let lists = [mine, theirs, base].map {
            $0.serving + (isWaiting && !$0.main.condition.isEmpty ? [$0.main] : [])
        }
        let all = ListMerge(
            mine: lists[0] + raised.map(\.old),
            theirs: lists[1],
            base: lists[2],
            id: \.condition.key
        ).merged.filter { group in
            !raised.contains { $0.new == group } || !mine.serving.contains { $0.covers(group) }
        }
        let mains = [theirs, mine].map(\.main.condition.key)
        let isRule = theirs.main.share > .none && mine.wholeKeys.contains(mains[0])
        var groups = theirs
        // As with the switch, the rollout is for everybody, or else for the smallest share.
        groups.main =
            all.first(where: \.condition.isEmpty)
            ?? mains.compactMap { key in all.first { $0.condition.key == key } }.min {
                $0.share < $1.share
            }
            ?? all.first ?? UserGroup(isRule ? [] : theirs.main.condition, at: .none)
        groups.others = all.filter { $0 != groups.main }
        return groups
    }

    /// The groups that they have raised, and that my edit has only put under a wider one.
    private var raisedGroups: [(old: UserGroup, new: UserGroup)] {
        guard !self.hasPlainAudience, self.mine.flag.audience == self.base.flag.audience else {
            return []
        }
        let (mine, theirs) = (self.mine.serving, self.theirs.serving)
        let own = self.mine.wholeKeys.union(mine.map(\.condition.key))
        return self.base.serving.compactMap { old in
            guard !own.contains(old.condition.key), mine.contains(where: { $0.covers(old) }) else {
                return nil
            }
            return theirs.first { $0.share > old.share && $0.condition.isSame(as: old.condition) }
                .map { (old, $0) }
        }
    }

    /// Edits meet where they name the same users, whether as a list, a rule or a group.
    var overlap: EditOverlap {
        let countsGroups = !self.hasPlainAudience && self.mine.changesGroups(of: self.theirs)
        let (mine, theirs) = (
            self.edits(of: self.rows.mine, countingGroups: countsGroups),
            self.edits(of: self.rows.theirs, countingGroups: countsGroups)
        )
        // Both may have replaced a group, each by another one.
        let groups = Set(self.base.serving.map(\.condition.key))
        let raised = Set(self.raisedGroups.map(\.old.condition.key))
        return mine.compactMap { users, own in
            theirs[users].map { other in
                if own.isEmpty && other.isEmpty || raised.contains(users)
                    || self.areApart(exception: own, rule: other, in: self.theirs)
                    || self.areApart(exception: other, rule: own, in: self.mine)
                {
                    return .none
                }
                return groups.contains(users) ? .conflict : EditOverlap(own, other)
            }
        }.max() ?? .none
    }

    /// Whether one edit adds or ends an exception, and the other only changes the rule or widens the group behind it; an end still needs that rule.
    private func areApart(exception: Set<Grant>, rule: Set<Grant>, in side: FlagGroups) -> Bool {
        let isOff = { (serve: Serve) in self.base.flag.share(of: serve) == .none }
        guard exception.count == 1, exception.allSatisfy({ isOff($0.serve) }), rule.count == 1,
            let grant = rule.first, !isOff(grant.serve)
        else { return false }
        let own = self.base.ownRules.filter { $0.clauses.key == grant.users }
        guard let old = own.first(where: { $0.serve == grant.serve }) else {
            let group = self.base.groups.first { $0.condition.key == grant.users }
            return own.contains { isOff($0.serve) }
                && side.groups.contains {
                    $0.share == group?.share && group.map($0.covers) == true
                }
        }
        return !own.contains { isOff($0.serve) }
            || side.ownRules.contains { $0.serve == old.serve && old.clauses.implies($0.clauses) }
    }

    /// The grants that a side has added or removed, by their users; none if it has only changed their form.
    private func edits(
        of side: RankedElements,
        countingGroups countsGroups: Bool
    ) -> [Set<Clause.Key>: Set<Grant>] {
        let keys = side.contents.keys(differingFrom: self.rows.base.contents)
        let versions = [side, self.rows.base]
        let elements = versions.map { Self.grants(of: $0, keys) }
        let all = zip(versions, elements).map {
            $1.union(Self.grants(besideRowsOf: $0.ranking.groups, countingGroups: countsGroups))
        }
        var edits = Dictionary(elements.joined().map { ($0.users, Set<Grant>()) }) { first, _ in
            first
        }
        for grant in all[0].symmetricDifference(all[1]) {
            edits[grant.users, default: []].insert(grant)
        }
        return edits
    }

    private static func grants(
        of side: RankedElements,
        _ keys: Set<RankedElements.Key>
    ) -> Set<Grant> {
        Set(
            keys.compactMap { key in
                side.contents[key].map { content in
                    switch key {
                    case .override(let field, let id), .target(let field, let id):
                        Grant(users: [Clause](listing: id, of: field).key, serve: content.serve)
                    case .rule: Grant(users: content.clauses.key, serve: content.serve)
                    }
                }
            }
        )
    }

    /// The grants of locks and groups.
    private static func grants(
        besideRowsOf groups: FlagGroups,
        countingGroups countsGroups: Bool
    ) -> [Grant] {
        let locks = groups.flag.targeting.overrides.filter(\.isLocked).map {
            Grant(
                users: [Clause](listing: $0.subject, of: $0.level.attribute).key,
                serve: .variation($0.variation)
            )
        }
        return locks
            + groups.groups.filter { countsGroups && $0.share > .none }.map {
                Grant(users: $0.condition.key, serve: groups.serve($0.share))
            }
    }
}

extension FlagGroups {
    /// The groups with a share, without the flag's audience.
    fileprivate var serving: [UserGroup] { ([self.main] + self.others).filter { $0.share > .none } }

    /// The keys of the conditions whose users a rule gives the flag, like a group at 100 %.
    fileprivate var wholeKeys: Set<Set<Clause.Key>> {
        Set(self.ownRules.filter { $0.serve == self.serve(.all) }.map(\.clauses.key))
    }

    fileprivate func changesGroups(of other: FlagGroups) -> Bool {
        self.main != other.main || self.others != other.others
            || self.fallbacks != other.fallbacks || self.flag.audience != other.flag.audience
            || self.flag.targeting.weights != other.flag.targeting.weights
    }

    /// Its rules that are only another form of the groups of another version.
    fileprivate func rules(replacingGroupsOf other: FlagGroups) -> [Rule] {
        guard other.flag.targeting.weights.isEmpty else { return [] }
        let ended = Set(other.serving.filter { $0.share == .all }.map(\.condition.key))
            .subtracting(self.serving.map(\.condition.key) + other.ownRules.map(\.clauses.key))
        return self.ownRules.filter {
            $0.serve == self.serve(.all) && !$0.isMovedList && ended.contains($0.clauses.key)
        }
    }

    /// Stores its group at 100 % with the condition of a rule as that rule.
    fileprivate mutating func replaceGroup(by rule: Rule) {
        let isReplaced = { (group: UserGroup) in
            group.share == .all && group.condition.isSame(as: rule.clauses)
        }
        guard self.serving.contains(where: isReplaced) else { return }
        self.others.removeAll(where: isReplaced)
        if isReplaced(self.main) {
            self.main = self.others.isEmpty ? UserGroup([], at: .none) : self.others.removeLast()
        }
        self.rules.append(OwnRule(rule))
    }

    /// Whether it has a new rule that gives the flag to somebody.
    fileprivate func addsRule(to other: FlagGroups) -> Bool {
        let known = Set(other.ownRules)
        return self.ownRules.contains {
            self.flag.share(of: $0.serve) > .none && !known.contains($0)
        }
    }
}
