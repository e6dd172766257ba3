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
    /// Whether an audience only limits the flag, and stands for no group.
    let hasPlainAudience: Bool

    /// - Parameter addsGroups: as in `FlagMerge`.
    init(mine: Flag, theirs: Flag, base: Flag, addsGroups: Bool) {
        var flags = [mine, theirs, base]
        self.hasPlainAudience = !addsGroups && !flags.contains(where: \.hasGroupRules)
        if !self.hasPlainAudience, theirs.release == nil, theirs.phase == nil,
            flags.contains(where: { $0.audience != base.audience }),
            case let groups = flags.map(FlagGroups.init), groups.allSatisfy(\.isExact),
            groups[..<2].allSatisfy({
                $0.changesGroups(of: groups[2]) || $0.addsRule(to: groups[2])
            })
        {
            flags = groups.map {
                var open = $0
                open.openAudience { $0.clauses = $1 }
                return open.stored()
            }
        }
        let elements = flags.map(RankedElements.init)
        self.rows = RowMerge(mine: elements[0], theirs: elements[1], base: elements[2])
    }

    private var mine: FlagGroups { self.rows.mine.ranking.groups }
    private var theirs: FlagGroups { self.rows.theirs.ranking.groups }
    private var base: FlagGroups { self.rows.base.ranking.groups }

    /// Gives a flag the merged fields, and says how the edits met; it has both sides' locks and plain audience already.
    func apply(to flag: inout Flag) -> EditOverlap {
        guard [self.mine, self.theirs, self.base].allSatisfy(\.isExact), var groups = self.groups
        else { return .conflict }
        if self.mine.fallbacks != self.base.fallbacks { groups.fallbacks = self.mine.fallbacks }
        var bare = flag
        if self.hasPlainAudience {
            groups.main.share = flag.rollout
        } else {
            bare.audience = groups.flag.audience
        }
        groups.flag = bare
        guard let rows = self.rows.rows(in: groups) else { return .conflict }
        var ranking = FlagRanking(rows, before: groups)
        ranking.moveOverridesBehindWiderStops()
        // The audience of a release stays, so a list that it would limit fails the check of the order.
        let isReleased = flag.release != nil
        flag = ranking.stored { if !isReleased { $0.openAudience { $0.clauses = $1 } } }
        let result = RankedElements(flag)
        return result.ranking.groups.isExact && result.keepsOrder(of: rows)
            && self.keepsOverlaps(in: result.ranking.groups) ? self.overlap : .conflict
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
        guard theirs.flag.release == nil, theirs.flag.phase == nil,
            [mine, theirs, base].allSatisfy({
                $0.flag.targeting.weights.isEmpty && $0.dormant.isEmpty
            })
        else { return nil }
        let all = ListMerge(
            mine: mine.serving,
            theirs: theirs.serving,
            base: base.serving,
            id: \.condition.key
        ).merged
        let mains = [theirs, mine].map(\.main.condition.key)
        var groups = theirs
        // As with the switch, the rollout is for everybody, or else for the smallest share.
        groups.main =
            all.first(where: \.condition.isEmpty)
            ?? mains.compactMap { key in all.first { $0.condition.key == key } }.min {
                $0.share < $1.share
            }
            ?? all.first ?? UserGroup(theirs.main.condition, at: .none)
        groups.others = all.filter { $0 != groups.main }
        return groups
    }

    /// Edits meet where they name the same users, whether as a list, a rule or a group.
    var overlap: EditOverlap {
        let countsGroups = !self.hasPlainAudience && self.mine.changesGroups(of: self.theirs)
        let (mine, theirs) = (
            self.edits(of: self.rows.mine, countingGroups: countsGroups),
            self.edits(of: self.rows.theirs, countingGroups: countsGroups)
        )
        // A group that replaces those it covers is part of my edit, even if it had its share before.
        let (own, other) = (self.mine.serving, self.theirs.serving)
        let kept = Set(self.mine.ownRules.map(\.id))
        let ended =
            self.base.serving.filter { !own.contains($0) }
            + self.base.ownRules.filter { !kept.contains($0.id) }.map {
                UserGroup($0.clauses, at: self.base.flag.share(of: $0.serve))
            }
        let lowered = self.base.serving.filter { group in
            countsGroups && own.contains(group) && !other.contains { $0.covers(group) }
        }
        if lowered.contains(where: { group in
            ended.contains { $0.share > .none && group.covers($0) }
        }) {
            return .conflict
        }
        // So is a group that it has named at 0 %.
        let main = self.mine.main
        if countsGroups, main.share == .none, main.condition.key != self.base.main.condition.key,
            other.contains(where: { $0.condition.key == main.condition.key })
        {
            return .conflict
        }
        // Both may have replaced a group, each by another one.
        let groups = Set(self.base.serving.map(\.condition.key))
        return mine.compactMap { users, own in
            theirs[users].map { other in
                if own.isEmpty, other.isEmpty { return .none }
                return groups.contains(users) ? .conflict : EditOverlap(own, other)
            }
        }.max() ?? .none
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
                        Grant(users: Self.listing(field, id), serve: content.serve)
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
                users: Self.listing($0.level.attribute, $0.subject),
                serve: .variation($0.variation)
            )
        }
        return locks
            + groups.groups.filter { countsGroups && $0.share > .none }.map {
                Grant(users: $0.condition.key, serve: groups.serve($0.share))
            }
    }

    private static func listing(_ field: String, _ id: String) -> Set<Clause.Key> {
        [Clause(attribute: field, .isIn, [.string(id)])].key
    }
}

extension FlagGroups {
    /// The groups with a share, without the flag's audience.
    fileprivate var serving: [UserGroup] { ([self.main] + self.others).filter { $0.share > .none } }

    fileprivate func changesGroups(of other: FlagGroups) -> Bool {
        self.main != other.main || self.others != other.others || self.dormant != other.dormant
            || self.fallbacks != other.fallbacks || self.flag.audience != other.flag.audience
            || self.flag.targeting.weights != other.flag.targeting.weights
    }

    /// Whether it has a new rule that gives the flag to somebody.
    fileprivate func addsRule(to other: FlagGroups) -> Bool {
        let known = Set(other.ownRules)
        return self.ownRules.contains {
            self.flag.share(of: $0.serve) > .none && !known.contains($0)
        }
    }
}
