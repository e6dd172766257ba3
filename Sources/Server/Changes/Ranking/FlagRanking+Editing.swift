internal import Advice
internal import BanderaReleases
internal import Flags
internal import Merging

/// The edits of the switch to lists and exceptions.
extension FlagRanking {
    /// Gives a variation to users or companies that have no override; those that are listed only move up.
    mutating func name(
        _ ids: [String],
        at level: OverrideLevel,
        as variation: String
    ) throws(FlagSwitch.Obstacle) {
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
            guard
                self.rows[index].variation != variation
                    || self.isHeldBack(named, at: index, unless: self.outranking(named))
            else { continue }
            self.rows[index] = self.rows[index].keeping { !named.ids.contains($0) }
            try self.insert(named, before: index)
        }
        if !rest.ids.isEmpty { try self.insert(rest, before: self.rows.endIndex) }
    }

    /// Makes an exception, in place of the rules that give the flag to the same group.
    mutating func except(_ condition: [Clause]) {
        let key = condition.key
        let isSame = { (row: RankedRow) in row.own?.rule.clauses.key == key }
        self.rows.removeAll { $0.share > .none && isSame($0) }
        // A company that an override hides takes its place too, for the time after that override.
        self.rows = self.rows.map { [flag = self.flag] in
            $0.form == .target && $0.level == .company && $0.share > .none
                ? $0.stored(as: .target, in: flag) : $0
        }
        let row = RankedRow(
            FlagGroups.OwnRule(Rule(if: condition, serve: self.groups.serve(.none))),
            in: self.groups
        )
        let goesFirst = self.outranking(row)
        if let index = self.rows.firstIndex(where: { $0.isException && isSame($0) }) {
            if self.isHeldBack(row, at: index, unless: goesFirst) {
                self.raise(index, behind: goesFirst)
            }
        } else {
            self.rows.append(row)
            self.raise(self.rows.endIndex - 1, behind: goesFirst)
        }
    }

    /// Adds a list, unless it would give the flag to users of an exception that outranks it.
    private mutating func insert(_ row: RankedRow, before index: Int) throws(FlagSwitch.Obstacle) {
        let goesFirst = self.outranking(row)
        let fixed =
            self.canMoveLists ? [] : self.rows[..<index].filter { $0.own != nil && goesFirst($0) }
        self.rows.insert(row, at: index)
        let passed = self.raise(index, behind: goesFirst)
        guard row.share > .none, let decider = (fixed + passed).first?.decider
        else { return }
        throw FlagSwitch.Obstacle(
            decider: decider,
            kind: .passed(company: row.list?.values.first ?? "")
        )
    }

    private func outranking(_ row: RankedRow) -> (RankedRow) -> Bool {
        { [canMove = self.canMoveLists] in $0.outranks(row, movesCompanies: canMove) }
    }
}
