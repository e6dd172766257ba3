package import BanderaReleases
package import Flags

/// A list of IDs with one variation, or a rule, in a `FlagRanking`.
package struct RankedRow {
    /// The way in which a flag stores a row.
    package enum Form {
        case override
        /// An override that repeats a target, so that it precedes a wider override.
        case copy
        /// An override that has become a rule, behind an exception.
        case movedOverride
        case target
        case rule
    }

    package let form: Form
    package let share: RolloutPercentage
    /// `nil` for a list.
    package let own: FlagGroups.OwnRule?
    /// `nil` for a rule; an override for everybody has one empty ID.
    package private(set) var list: Target?
    /// Whether the flag stored it as a rule, in place of an override or a target.
    package var isMoved = false
    /// Whether it is a list that can join a neighbor.
    package var isNew = false
    /// For each field, the only values for which it can decide.
    package private(set) var listed: [String: Set<String>]

    /// - Parameter overridden: the IDs for which an override decides.
    package init(_ list: Target, _ form: Form, of flag: Flag, overridden: Set<String> = []) {
        self.form = form
        self.share = flag.share(of: .variation(list.variation))
        self.own = nil
        self.list = list
        self.listed = [list.field: Set(list.values).subtracting(overridden)]
    }

    package init(_ own: FlagGroups.OwnRule, in groups: FlagGroups) {
        let rule = own.rule
        self.form = .rule
        self.share = groups.flag.share(of: rule.serve)
        self.own = own
        self.isMoved = rule.isMovedList
        self.listed = Dictionary(
            rule.clauses.compactMap { clause in clause.listedField.map { ($0, Set(clause.texts)) } }
        ) { $0.intersection($1) }
    }

    /// The field of a context, if it only lists values of one.
    package var field: String? { self.list?.field ?? self.own?.rule.clauses.listedField }

    /// The level at which a list is an override, or could be repeated as one.
    package var level: OverrideLevel? {
        self.form == .target
            ? self.list?.level : OverrideLevel.allCases.first { $0.attribute == self.list?.field }
    }

    /// The part of the flag that people have put it in.
    package var part: Flag.Field {
        switch self.form {
        case .override, .movedOverride: .overrides
        case .copy, .target: .targets
        case .rule: self.own?.rule.movedFrom ?? .rules
        }
    }

    /// Whether it turns the flag off for its users, and is no limit of the rollout.
    package var isStop: Bool { self.share == .none && self.own?.rule.isRolloutCondition != true }

    /// The IDs for which a list can decide.
    package var ids: Set<String> { self.list.flatMap { self.listed[$0.field] } ?? [] }

    /// The same list with some of its IDs.
    package func keeping(_ isKept: (String) -> Bool) -> RankedRow {
        var row = self
        row.list?.values.removeAll { !isKept($0) }
        row.listed = self.listed.mapValues { $0.filter(isKept) }
        return row
    }

    /// Each ID of a list with its field and variation.
    package var listings: [[String]] { self.list?.values.map(self.listing) ?? [] }

    /// One of those.
    package func listing(_ id: String) -> [String] { [self.field ?? "", id, self.variation ?? ""] }

    /// The same list in another form, whose IDs no override hides.
    package func stored(as form: Form, in flag: Flag) -> RankedRow {
        guard let list = self.list else { return self }
        var row = RankedRow(list, form, of: flag)
        (row.isMoved, row.isNew) = (self.isMoved, self.isNew)
        return row
    }

    /// The target that a copy hides.
    package func repeatedTarget(in flag: Flag) -> RankedRow? {
        guard var list = self.list else { return nil }
        if self.level == .user { list.attribute = "" }
        var row = RankedRow(list, .target, of: flag, overridden: Set(list.values))
        row.isNew = true
        return row
    }

    /// Divides a list by a key of its IDs; the later parts can join the first again.
    package func parts<Key: Hashable>(by key: (String) -> Key) -> [RankedRow] {
        guard let list = self.list else { return [self] }
        var order: [Key] = []
        var parts: [Key: Set<String>] = [:]
        for id in list.values {
            let key = key(id)
            if parts[key] == nil { order.append(key) }
            parts[key, default: []].insert(id)
        }
        return order.compactMap { parts[$0] }.enumerated().map { index, ids in
            var part = self.keeping(ids.contains)
            part.isNew = self.isNew || index > 0
            return part
        }
    }

    /// Adds the IDs of another list.
    package mutating func join(_ other: RankedRow) {
        let known = Set(self.list?.values ?? [])
        self.list?.values += (other.list?.values ?? []).filter { !known.contains($0) }
        self.listed.merge(other.listed) { $0.union($1) }
    }

    /// Whether some user can get another value if two rows change places.
    package func conflicts(with other: RankedRow) -> Bool {
        (self.variation == nil || self.variation != other.variation) && self.overlaps(other)
    }

    /// Whether some user can gain or lose the flag if it changes places with a row that is on or off for all its users.
    package func opposes(_ other: RankedRow) -> Bool {
        (self.share != other.share || self.own?.yieldsTo.isEmpty == false) && self.overlaps(other)
    }

    /// The IDs of a list that must stay behind some rows.
    package func ids(behind rows: [RankedRow]) -> Set<String> {
        var found: Set<String> = []
        for row in rows where row.conflicts(with: self) {
            guard let named = self.field.flatMap({ row.listed[$0] }) else { return self.ids }
            found.formUnion(named.intersection(self.ids))
        }
        return found
    }

    /// `nil` unless all its users get the same one.
    package var variation: String? {
        guard let own = self.own else { return self.list?.variation }
        guard case .variation(let name) = own.rule.serve, own.yieldsTo.isEmpty else { return nil }
        return name
    }

    /// Whether both can decide for one user.
    func overlaps(_ other: RankedRow) -> Bool {
        !other.listed.values.contains(where: \.isEmpty)
            && !self.listed.contains { field, ids in
                ids.isEmpty || other.listed[field]?.isDisjoint(with: ids) == true
            }
    }
}
