internal import BanderaReleases
package import Flags

/// The edits of the switch to lists and exceptions.
///
/// The state machine uses them from format level 5 on, so a change of their results needs a new level.
extension FlagRanking {
    /// An exception that a new list would have to pass, although it outranks that list.
    package struct PassedStop: Error {
        package let stop: RankedRow
        /// The first ID of the list.
        package let id: String
    }

    /// Whether a list keeps its users as a rule; a release's audience and an override for everybody precede all rules.
    package var canMoveLists: Bool {
        (self.flag.release == nil || self.flag.audience.isEverybody)
            && !self.flag.targeting.overrides.contains {
                $0.level < .plan && !$0.isLocked
            }
    }

    /// Gives a variation to users or companies that have no override; those that are listed only move up.
    ///
    /// - Parameter isNamed: whether a person has named a rule, which is then no exception.
    package mutating func name(
        _ ids: [String],
        at level: OverrideLevel,
        as variation: String,
        isNamed: @escaping (Rule) -> Bool
    ) throws(PassedStop) {
        let list = Target(
            variation: variation,
            attribute: level == .user ? "" : level.attribute,
            values: self.flag.withoutOverride(ids, at: level)
        )
        var rest = RankedRow(list, .target, of: self.flag)
        rest.isNew = true
        while let index = self.rows.lastIndex(where: {
            $0.level == level && !$0.ids.isDisjoint(with: rest.ids)
        }) {
            let listed = self.rows[index].ids
            let named = rest.keeping(listed.contains)
            rest = rest.keeping { !listed.contains($0) }
            let goesFirst = self.outranking(named, isNamed)
            guard
                self.rows[index].variation != variation
                    || self.isHeldBack(named, at: index, unless: goesFirst)
            else { continue }
            self.rows[index] = self.rows[index].keeping { !named.ids.contains($0) }
            try self.insert(named, before: index, behind: goesFirst)
        }
        guard !rest.ids.isEmpty else { return }
        try self.insert(rest, before: self.rows.endIndex, behind: self.outranking(rest, isNamed))
    }

    /// Makes an exception with the ID and the condition of a rule, in place of the rules that give the flag to the same group.
    ///
    /// A rule with a name stays behind it, and so remains its author's, or that of their files.
    package mutating func except(_ rule: Rule, isNamed: @escaping (Rule) -> Bool) {
        let key = rule.clauses.key
        let isSame = { (row: RankedRow) in row.own?.rule.clauses.key == key }
        self.rows.removeAll {
            $0.share > .none && isSame($0) && $0.own.map { isNamed($0.rule) } == false
        }
        // A company that an override hides takes its place too, for the time after that override.
        self.rows = self.rows.map { [flag = self.flag] in
            $0.form == .target && $0.level == .company && $0.share > .none
                ? $0.stored(as: .target, in: flag) : $0
        }
        var stop = rule
        stop.serve = self.groups.serve(.none)
        let row = RankedRow(FlagGroups.OwnRule(stop), in: self.groups)
        let goesFirst = self.outranking(row, isNamed)
        if let index = self.rows.firstIndex(where: { $0.isException(unless: isNamed) && isSame($0) }
        ) {
            if self.isHeldBack(row, at: index, unless: goesFirst) {
                self.raise(index, behind: goesFirst)
            }
        } else {
            self.rows.append(row)
            self.raise(self.rows.endIndex - 1, behind: goesFirst)
        }
    }

    /// Adds a list, unless it would give the flag to users of an exception that outranks it.
    private mutating func insert(
        _ row: RankedRow,
        before index: Int,
        behind goesFirst: (RankedRow) -> Bool
    ) throws(PassedStop) {
        let fixed =
            self.canMoveLists ? [] : self.rows[..<index].filter { $0.own != nil && goesFirst($0) }
        self.rows.insert(row, at: index)
        let passed = self.raise(index, behind: goesFirst)
        guard row.share > .none, let stop = (fixed + passed).first else { return }
        throw PassedStop(stop: stop, id: row.list?.values.first ?? "")
    }

    private func outranking(
        _ row: RankedRow,
        _ isNamed: @escaping (Rule) -> Bool
    ) -> (RankedRow) -> Bool {
        { [moves = self.canMoveLists] in $0.outranks(row, movesCompanies: moves, isNamed: isNamed) }
    }

    /// Whether a row is behind an opposing one that need not go first.
    private func isHeldBack(
        _ row: RankedRow,
        at index: Int,
        unless goesFirst: (RankedRow) -> Bool
    ) -> Bool {
        self.rows[..<index].contains { $0.opposes(row) && !goesFirst($0) }
    }

    /// Moves a row up to those that go first; only its own users can get other values.
    ///
    /// - Returns: the opposing rows that it had to pass although they go first.
    @discardableResult
    private mutating func raise(_ index: Int, behind goesFirst: (RankedRow) -> Bool) -> [RankedRow]
    {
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
}

extension RankedRow {
    /// Whether it is a rule without a name that turns the flag off for a group.
    package func stopsGroup(unless isNamed: (Rule) -> Bool) -> Bool {
        guard self.isStop, let rule = self.own?.rule else { return false }
        return !rule.clauses.isEmpty && !isNamed(rule)
    }

    /// Whether it is such a rule, and yields to no other group.
    package func isException(unless isNamed: (Rule) -> Bool) -> Bool {
        self.stopsGroup(unless: isNamed) && self.own?.yieldsTo.isEmpty == true
    }

    /// The order of the switch: users, stopped companies, exceptions, companies, exceptions of plans, and the rest.
    ///
    /// - Parameter movesCompanies: whether the targets of companies can go behind an exception.
    package func outranks(_ row: RankedRow, movesCompanies: Bool, isNamed: (Rule) -> Bool) -> Bool {
        if row.level == .user { return false }
        if self.level == .user { return true }
        if row.level == .company {
            return self.stopsGroup(unless: isNamed) && self.opposes(row)
                && !["plan", "company"].contains(self.field)
        }
        guard let list = self.list else {
            return row.list != nil && self.isException(unless: isNamed)
        }
        guard self.level == .company else {
            return !Audience.fields.contains { $0.attribute == list.field }
        }
        return row.field == "plan"
            || row.listed["company"] == nil && (self.form == .override || !movesCompanies)
    }
}
