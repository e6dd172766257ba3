internal import Advice
internal import BanderaReleases
internal import Flags

/// A list of IDs with one variation, or a rule, in a `FlagRanking`.
struct RankedRow {
    /// The way in which a flag stores a row.
    enum Form {
        case override
        /// An override that repeats a target, so that it precedes a wider override.
        case copy
        /// An override that has become a rule, behind an exception.
        case movedOverride
        case target
        case rule
    }

    let form: Form
    let share: RolloutPercentage
    /// `nil` for a list.
    let own: FlagGroups.OwnRule?
    /// `nil` for a rule; an override for everybody has one empty ID.
    private(set) var list: Target?
    /// Whether it is a rule without a name that turns the flag off for a group.
    private let stopsGroup: Bool
    /// Whether the flag stored it as a rule, in place of an override or a target.
    var isMoved = false
    /// Whether it is a list that can join a neighbor.
    var isNew = false
    /// For each field, the only values for which it can decide.
    private var listed: [String: Set<String>]

    /// - Parameter overridden: the IDs for which an override decides.
    init(_ list: Target, _ form: Form, of flag: Flag, overridden: Set<String> = []) {
        self.form = form
        self.share = flag.share(of: .variation(list.variation))
        self.own = nil
        self.list = list
        self.stopsGroup = false
        self.listed = [list.field: Set(list.values).subtracting(overridden)]
    }

    init(_ own: FlagGroups.OwnRule, in groups: FlagGroups) {
        let rule = own.rule
        self.form = .rule
        self.share = groups.flag.share(of: rule.serve)
        self.own = own
        self.isMoved = rule.isMovedList
        self.stopsGroup = groups.isException(rule) && !rule.isNamed
        self.listed = Dictionary(
            rule.clauses.compactMap { clause in clause.listedField.map { ($0, Set(clause.texts)) } }
        ) { $0.intersection($1) }
    }

    /// The field of a context, if it only lists values of one.
    var field: String? { self.list?.field ?? self.own?.rule.clauses.listedField }

    /// The level at which a list is an override, or could be repeated as one.
    var level: OverrideLevel? {
        self.form == .target
            ? self.list?.level : OverrideLevel.allCases.first { $0.attribute == self.list?.field }
    }

    /// The part of the flag that people have put it in.
    var part: Flag.Field {
        switch self.form {
        case .override, .movedOverride: .overrides
        case .copy, .target: .targets
        case .rule: self.own?.rule.movedFrom ?? .rules
        }
    }

    /// Whether it is a rule without a name that turns the flag off for a group, and yields to no other.
    var isException: Bool { self.stopsGroup && self.own?.yieldsTo.isEmpty == true }

    /// Whether it is an exception, or a target that is off.
    var turnsOff: Bool { self.isException || self.form == .target && self.share == .none }

    /// The row for messages.
    var decider: Decider? { self.list.map(Decider.target) ?? self.own.map { .rule($0.rule) } }

    /// The IDs for which a list can decide.
    var ids: Set<String> { self.list.flatMap { self.listed[$0.field] } ?? [] }

    /// The same list with some of its IDs.
    func keeping(_ isKept: (String) -> Bool) -> RankedRow {
        var row = self
        row.list?.values.removeAll { !isKept($0) }
        row.listed = self.listed.mapValues { $0.filter(isKept) }
        return row
    }

    /// Each ID of a list with its field and variation.
    var listings: [[String]] { self.list?.values.map(self.listing) ?? [] }

    func listing(_ id: String) -> [String] { [self.field ?? "", id, self.variation ?? ""] }

    /// The same list in another form, whose IDs no override hides.
    func stored(as form: Form, in flag: Flag) -> RankedRow {
        guard let list = self.list else { return self }
        var row = RankedRow(list, form, of: flag)
        (row.isMoved, row.isNew) = (self.isMoved, self.isNew)
        return row
    }

    /// The target that a copy hides.
    func repeatedTarget(in flag: Flag) -> RankedRow? {
        guard var list = self.list else { return nil }
        if self.level == .user { list.attribute = "" }
        var row = RankedRow(list, .target, of: flag, overridden: Set(list.values))
        row.isNew = true
        return row
    }

    /// Divides a list by a key of its IDs; the later parts can join the first again.
    func parts<Key: Hashable>(by key: (String) -> Key) -> [RankedRow] {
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
    mutating func join(_ other: RankedRow) {
        let known = Set(self.list?.values ?? [])
        self.list?.values += (other.list?.values ?? []).filter { !known.contains($0) }
        self.listed.merge(other.listed) { $0.union($1) }
    }

    /// Whether some user can get another value if two rows change places.
    func conflicts(with other: RankedRow) -> Bool {
        (self.variation == nil || self.variation != other.variation) && self.overlaps(other)
    }

    /// Whether some user can gain or lose the flag if it changes places with a row that is on or off for all its users.
    func opposes(_ other: RankedRow) -> Bool {
        (self.share != other.share || self.own?.yieldsTo.isEmpty == false) && self.overlaps(other)
    }

    /// The IDs of a list that must stay behind some rows.
    func ids(behind rows: [RankedRow]) -> Set<String> {
        var found: Set<String> = []
        for row in rows where row.conflicts(with: self) {
            guard let named = self.field.flatMap({ row.listed[$0] }) else { return self.ids }
            found.formUnion(named.intersection(self.ids))
        }
        return found
    }

    /// The order of the switch: users, stopped companies, exceptions, companies, exceptions of plans, and the rest.
    ///
    /// - Parameter movesCompanies: whether the targets of companies can go behind an exception.
    func outranks(_ row: RankedRow, movesCompanies: Bool) -> Bool {
        if row.level == .user { return false }
        if self.level == .user { return true }
        if row.level == .company {
            return self.stopsGroup && self.opposes(row)
                && !["plan", "company"].contains(self.field)
        }
        guard let list = self.list else { return row.list != nil && self.isException }
        guard self.level == .company else {
            return !Audience.fields.contains { $0.attribute == list.field }
        }
        return row.field == "plan"
            || row.listed["company"] == nil && (self.form == .override || !movesCompanies)
    }

    /// `nil` unless all its users get the same one.
    var variation: String? {
        guard let own = self.own else { return self.list?.variation }
        guard case .variation(let name) = own.rule.serve, own.yieldsTo.isEmpty else { return nil }
        return name
    }

    private func overlaps(_ other: RankedRow) -> Bool {
        !other.listed.values.contains(where: \.isEmpty)
            && !self.listed.contains { field, ids in
                ids.isEmpty || other.listed[field]?.isDisjoint(with: ids) == true
            }
    }
}

extension [RankedRow] {
    /// The same rows for messages.
    func recipientRows(of flag: Flag) -> [RecipientRow] {
        self.compactMap(\.decider).compactMap { RecipientRow($0, of: flag) }
    }
}
