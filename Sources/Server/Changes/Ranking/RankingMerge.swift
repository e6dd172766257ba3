internal import Advice
internal import BanderaReleases
internal import Flags

/// The merge of a promotion: the target keeps its exceptions, each before the rows that it preceded there.
struct RankingMerge {
    private let target: FlagRanking
    private let source: FlagRanking
    private let targetRanks: Ranks
    private let sourceRanks: Ranks
    /// The fields that stay as they are in the target.
    var kept: FieldSet<Flag.Field> = []
    /// The fields that were included by name, whose exceptions end.
    var included: FieldSet<Flag.Field> = []
    /// Whether the overrides were excluded by name, so that they yield to nothing.
    var freezesOverrides = false

    init(from source: Flag, to target: Flag) {
        self.target = FlagRanking(target)
        self.source = FlagRanking(source)
        self.targetRanks = Ranks(self.target.rows)
        self.sourceRanks = Ranks(self.source.rows)
    }

    /// Completes a definition that has each field from one of the flags, and returns the exceptions that it lacked.
    func apply(to definition: inout FlagDefinition) -> [RecipientRow] {
        var flag = self.target.flag
        flag.definition = definition
        self.endOpposingLists(of: &flag)
        var ranking = FlagRanking(flag)
        let given = ranking.rows.flatMap(self.parts)
        // A list that is stored as a rule goes with its own field.
        ranking.rows = given.filter {
            !$0.isMoved
                || (self.kept.contains($0.part) ? self.targetRanks : self.sourceRanks)[$0] != nil
        }
        let present = Ranks(ranking.rows.filter { $0.form != .copy })
        let own = self.target.rows.filter { self.stays($0) }.compactMap(present.lacking)
        let carried = self.source.rows.filter { $0.isMoved && !self.kept.contains($0.part) }
            .compactMap(present.lacking)
        // As with the switch, an exception replaces the rules for its group.
        let ended = Set(own.filter(\.isException).compactMap { $0.own?.rule.clauses.key })
        ranking.rows.removeAll { row in
            row.share > .none && self.targetRanks[row] == nil
                && row.own.map { ended.contains($0.rule.clauses.key) } == true
        }
        var isChanged = ranking.rows.count != given.count
        for row in (own + carried).flatMap(self.parts) {
            let added = self.translating(row, into: ranking)
            ranking.rows.append(added)
            ranking.raise(
                ranking.rows.endIndex - 1,
                behind: self.preceding(added, canMove: ranking.canMoveLists)
            )
            isChanged = true
        }
        for index in ranking.rows.indices where ranking.rows[index].turnsOff {
            let goesFirst = self.preceding(ranking.rows[index], canMove: ranking.canMoveLists)
            guard ranking.isHeldBack(ranking.rows[index], at: index, unless: goesFirst) else {
                continue
            }
            ranking.raise(index, behind: goesFirst)
            isChanged = true
        }
        definition =
            (isChanged ? ranking.stored(keepsAudience: flag.release != nil) : flag).definition
        return own.filter(\.turnsOff).recipientRows(of: self.target.flag)
    }

    /// The exceptions that the source brings.
    var newExceptions: [RecipientRow] {
        self.source.rows.filter { $0.turnsOff && !self.kept.contains($0.part) }
            .compactMap(self.targetRanks.lacking).recipientRows(of: self.source.flag)
    }

    /// The rows of the target that a result lacks: those that turn the flag off, and the pilots that have it now.
    func ended(in result: FlagDefinition) -> [RecipientRow] {
        let ranking = FlagRanking(Flag(unstored: result))
        // A group can change its form, and a rule without a name its ID.
        let groups = Set(ranking.flag.recipientRows.map(\.group.condition.key))
        return self.target.rows.filter { row in
            guard row.part != .overrides, row.form != .copy else { return false }
            let isPilot = row.own.map { self.target.groups.isWholeGroup($0.rule) } ?? true
            return row.share == .none
                ? row.own?.rule.isRolloutCondition != true : isPilot && self.target.flag.isServing
        }
        .compactMap(Ranks(ranking.rows).lacking).recipientRows(of: self.target.flag)
        .filter { $0.isException || !groups.contains($0.group.condition.key) }
    }

    /// Whether the result needs a row of the target, whichever flag its rules are from.
    private func stays(_ row: RankedRow) -> Bool {
        row.turnsOff && !self.included.contains(row.part)
            || row.isMoved && self.kept.contains(row.part)
    }

    /// Takes the flag from the IDs that stay off, and ends the overrides whose target has ended or is now off.
    private func endOpposingLists(of flag: inout Flag) {
        let wanted = flag
        let overrides = flag.targeting.overrides
        let own = Set(self.target.flag.targeting.overrides)
        for row in self.target.rows where row.turnsOff && self.stays(row) {
            guard let list = row.list else { continue }
            flag.unlist(list.values, of: list.field, where: wanted.isOn)
        }
        let left = own.union(flag.targeting.overrides)
        flag.targeting.overrides = overrides.filter(left.contains)
        guard !self.freezesOverrides, self.kept.contains(.overrides), !self.kept.contains(.targets)
        else { return }
        flag.targeting.overrides.removeAll { override in
            let isOn = wanted.isOn(override.variation)
            let same = Ranks.Entry(
                field: override.level.attribute,
                id: override.subject,
                part: .targets,
                isOn: isOn
            )
            var opposite = same
            opposite.isOn.toggle()
            let hasEnded = self.targetRanks.ids[same] != nil && self.sourceRanks.ids[same] == nil
            let isOpposed =
                self.targetRanks.ids[opposite] == nil && self.sourceRanks.ids[opposite] != nil
            return !override.isLocked
                && (isOn ? hasEnded || isOpposed : hasEnded && self.included.contains(.targets))
        }
    }

    /// Two rows keep their order in the target, or else that in the source; otherwise they have that of the switch.
    private func preceding(_ row: RankedRow, canMove: Bool) -> (RankedRow) -> Bool {
        let own = self.targetRanks[row]
        let given = self.sourceRanks[row]
        return { other in
            if let own, let rank = self.targetRanks[other],
                !self.included.contains(row.part) || self.kept.contains(other.part)
            {
                return rank < own
            }
            if self.freezesOverrides, [.override, .copy].contains(other.form) { return true }
            if let given, let rank = self.sourceRanks[other] { return rank < given }
            return other.outranks(row, movesCompanies: canMove || own != nil)
        }
    }

    /// Divides a list among the rows that have its IDs in both flags.
    private func parts(of row: RankedRow) -> [RankedRow] {
        guard let list = row.list else { return [row] }
        var order: [[Int?]] = []
        var parts: [[Int?]: Set<String>] = [:]
        for id in list.values {
            let ranks = [self.targetRanks, self.sourceRanks].map {
                $0.ids[Ranks.Entry(id, of: row)]
            }
            if parts[ranks] == nil { order.append(ranks) }
            parts[ranks, default: []].insert(id)
        }
        return order.compactMap { parts[$0] }.enumerated().map { index, ids in
            var part = row.keeping(ids.contains)
            part.isNew = index > 0
            return part
        }
    }

    /// A row with the variations of the result.
    private func translating(_ row: RankedRow, into ranking: FlagRanking) -> RankedRow {
        let flag = ranking.flag
        let other = row.variation.flatMap {
            $0 != self.target.flag.onVariation && flag.isOn($0) ? $0 : nil
        }
        let variation = row.share == .none ? flag.offVariation : other ?? flag.onVariation
        if var own = row.own {
            if case .variation = own.rule.serve { own.rule.serve = .variation(variation) }
            return RankedRow(own, in: ranking.groups)
        }
        guard var list = row.list else { return row }
        list.variation = variation
        var translated = RankedRow(list, row.form, of: flag)
        translated.isNew = true
        return translated
    }
}

/// The positions of the IDs and rules of a `FlagRanking`.
private struct Ranks {
    struct Entry: Hashable {
        let field: String
        let id: String
        let part: Flag.Field
        var isOn: Bool
    }

    private(set) var ids: [Entry: Int] = [:]
    /// Exceptions are known by their condition, because an edit keeps the ID of a rule.
    private var exceptions: [Set<Clause.Key>: Int] = [:]
    private var rules: [String: Int] = [:]

    init(_ rows: [RankedRow]) {
        for (index, row) in rows.enumerated().reversed() {
            for id in row.list?.values ?? [] { self.ids[Entry(id, of: row)] = index }
            guard let rule = row.own?.rule else { continue }
            if row.isException {
                self.exceptions[rule.clauses.key] = index
            } else {
                self.rules[rule.id] = index
            }
        }
    }

    /// The position of a rule, or of the first ID of a list.
    subscript(row: RankedRow) -> Int? {
        guard let rule = row.own?.rule else {
            return row.list?.values.first.flatMap { self.ids[Entry($0, of: row)] }
        }
        return row.isException ? self.exceptions[rule.clauses.key] : self.rules[rule.id]
    }

    /// The part of a row that has no position.
    func lacking(_ row: RankedRow) -> RankedRow? {
        guard row.list != nil else { return self[row] == nil ? row : nil }
        let rest = row.keeping { self.ids[Entry($0, of: row)] == nil }
        return rest.list?.values.isEmpty == true ? nil : rest
    }
}

extension Ranks.Entry {
    fileprivate init(_ id: String, of row: RankedRow) {
        self.init(field: row.field ?? "", id: id, part: row.part, isOn: row.share > .none)
    }
}
