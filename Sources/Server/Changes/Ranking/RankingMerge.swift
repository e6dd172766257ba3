internal import Advice
internal import BanderaReleases
internal import Flags
internal import Merging

/// The merge of a promotion: the target keeps its exceptions, each before the rows that it preceded there.
struct RankingMerge {
    let target: FlagRanking
    let source: FlagRanking
    let targetRanks: Ranks
    let sourceRanks: Ranks
    /// The fields that stay as they are in the target.
    var kept: FieldSet<Flag.Field> = []
    /// The fields that were included by name, whose exceptions end.
    var included: FieldSet<Flag.Field> = []
    /// Whether the lists that the target stores as rules stay, whichever field they belong to.
    var keepsMovedLists = false
    /// Whether the overrides were excluded by name, so that they yield to nothing.
    var freezesOverrides = false
    /// The names of the target's rules that stay like its exceptions.
    var keptRules: Set<String> = []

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
        let mixed = ranking.rows.flatMap(self.parts)
        // A list that is stored as a rule goes with its own field.
        var rows = mixed.filter {
            !$0.isMoved || self.keepsMovedLists && self.targetRanks[$0] != nil
                || (self.kept.contains($0.part) ? self.targetRanks : self.sourceRanks)[$0] != nil
        }
        let present = Ranks(rows.filter { $0.form != .copy })
        let own = self.target.rows.filter { $0.form != .copy && self.stays($0) }.compactMap(
            present.lacking
        )
        // The source's lists and exceptions arrive even if the target's rules stay for their percentages.
        let carried = self.source.rows
            .filter { ($0.isMoved || $0.isException) && !self.kept.contains($0.part) }
            .compactMap(present.lacking).map(self.withoutStopped)
        // As with the switch, an exception replaces the rules for its group.
        let ended = Set(own.filter(\.isException).compactMap { $0.own?.rule.clauses.key })
        rows.removeAll { row in
            row.share > .none && self.targetRanks[row] == nil
                && row.own.map { ended.contains($0.rule.clauses.key) } == true
        }
        let added = (own + carried).flatMap(self.parts).map { self.translating($0, into: ranking) }
        let isComplete = added.isEmpty && rows.count == mixed.count
        ranking.rows = added + rows
        if self.sort(&ranking, added: added.count) || !isComplete {
            flag = ranking.stored(keepsAudience: flag.release != nil)
        }
        // One order has several stored forms then, and a repeated promotion must not change it.
        let hasForms =
            flag.targeting != definition.targeting
            || (self.target.rows + self.source.rows).contains { $0.isMoved || $0.form == .copy }
        if hasForms, self.target.isRearranged(in: flag) {
            for field in [Flag.Field.overrides, .targets, .rules] {
                flag.definition.take(field, from: self.target.flag.definition)
            }
        }
        definition = flag.definition
        return own.filter(\.turnsOff).recipientRows(of: self.target.flag)
    }

    /// The exceptions that the source brings.
    var newExceptions: [RecipientRow] {
        self.source.rows.filter { $0.turnsOff && !self.kept.contains($0.part) }
            .compactMap(self.targetRanks.lacking).recipientRows(of: self.source.flag)
    }

    /// The rows of the target that a result lacks: those that turn the flag off, and the pilots that have had it.
    func ended(in result: FlagDefinition) -> [RecipientRow] {
        let ranking = FlagRanking(Flag(unstored: result))
        let rows = self.target.rows.filter { row in
            guard row.form != .copy else { return false }
            guard row.part != .overrides else { return row.share == .none }
            let isPilot = row.own.map { self.target.groups.isWholeGroup($0.rule) } ?? true
            return row.share == .none
                ? row.own?.rule.isRolloutCondition != true
                : isPilot && self.target.flag.status != .draft
        }
        .compactMap(Ranks(ranking.rows).lacking).recipientRows(of: self.target.flag)
        return rows.filter(\.isException) + rows.groups(lackingIn: ranking.flag)
    }

    /// Whether the result needs a row of the target, whichever flag its rules are from.
    func stays(_ row: RankedRow) -> Bool {
        row.turnsOff && !self.included.contains(row.part)
            || row.own.map { self.keptRules.contains($0.rule.id) } == true
            || row.isMoved && (self.keepsMovedLists || self.kept.contains(row.part))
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

    /// A list that is on, without the IDs that stay off.
    private func withoutStopped(_ row: RankedRow) -> RankedRow {
        guard row.share > .none, !self.included.contains(.targets) else { return row }
        return row.keeping {
            let stopped = Ranks.Entry(field: row.field ?? "", id: $0, part: .targets, isOn: false)
            return self.targetRanks.ids[stopped] == nil
        }
    }

    /// Divides a list among the rows that have its IDs in both flags.
    func parts(of row: RankedRow) -> [RankedRow] {
        row.parts { id in
            [self.targetRanks, self.sourceRanks].map { $0.ids[Ranks.Entry(id, of: row)] }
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
