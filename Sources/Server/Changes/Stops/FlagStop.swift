internal import Advice
internal import BanderaReleases
internal import Declarative
internal import Flags
internal import Merging

/// One thing that keeps a flag off, for everybody or for some.
enum FlagStop: Hashable {
    case disabled
    case paused
    case override(OverrideLevel, subject: String)
    /// An ID in a target.
    case id(String, field: String)
    /// A rule without a name.
    case group(Set<Clause.Key>)
    case rule(name: String, Set<Clause.Key>)

    /// Whether it is the state of the whole flag.
    var isState: Bool { self == .disabled || self == .paused }

    /// The name of its rule, if that has one.
    var name: String? { if case .rule(let name, _) = self { name } else { nil } }

    /// Whether it is one entry of the targets or the rules.
    var isInList: Bool {
        switch self {
        case .id, .group, .rule: true
        case .disabled, .paused, .override: false
        }
    }
}

extension RankedRow {
    /// One for each of its `elements`, if it turns the flag off.
    var stops: [FlagStop] {
        if self.isNamedStop, let rule = self.own?.rule {
            return [.rule(name: rule.id, rule.clauses.key)]
        }
        guard self.turnsOff else { return [] }
        guard let list = self.list else {
            return self.own.map { [.group($0.rule.clauses.key)] } ?? []
        }
        return list.values.map { .id($0, field: list.field) }
    }
}

extension SwitchIntent {
    /// The stops in which a flag can store it, if it turns that off.
    var stops: [FlagStop] {
        guard !self.isForEverybody else { return [.disabled] }
        return self.lists.flatMap { level, ids in
            ids.flatMap {
                [FlagStop.id($0, field: level.attribute), .override(level, subject: $0)]
            }
        } + (self.exception.map { [.group($0.clauses.key)] } ?? [])
    }
}

extension Flag {
    /// Its stops, each with the name that its place has in `ObjectFields`.
    var stops: [FlagStop: String] {
        var stops: [FlagStop: String] = [:]
        if !self.enabled { stops[.disabled] = Field.enabled.rawValue }
        if self.status == .paused { stops[.paused] = Field.status.rawValue }
        for override in self.targeting.overrides where !self.isOn(override.variation) {
            stops[.override(override.level, subject: override.subject)] = ObjectFields.name(
                override.level,
                override.subject
            )
        }
        for row in FlagRanking(self).rows {
            for stop in row.stops { stops[stop] = row.part.rawValue }
        }
        return stops
    }

    /// The conditions of its own rules, by the keys that their stops have.
    var ruleConditions: [Set<Clause.Key>: [Clause]] {
        Dictionary(FlagGroups(self).ownRules.map { ($0.clauses.key, $0.clauses) }) { $1 }
    }

    /// The flag without some stops of its targets and rules.
    func without(_ ended: Set<FlagStop>) -> Flag {
        guard ended.contains(where: \.isInList) else { return self }
        var ranking = FlagRanking(self)
        ranking.rows = ranking.rows.compactMap { row in
            guard row.turnsOff || row.form == .copy && row.share == .none else { return row }
            guard let field = row.list?.field else {
                return row.stops.contains(where: ended.contains) ? nil : row
            }
            return row.keeping { !ended.contains(.id($0, field: field)) }
        }
        return ranking.stored(keepsAudience: true)
    }

    /// The flag without its own versions of some named stops of another; one that is off too stays without the name.
    fileprivate func yielding(to names: Set<String>, of other: Flag) -> Flag {
        guard !names.isEmpty else { return self }
        let stops = Dictionary(other.targeting.rules.map { ($0.id, $0.clauses) }) { $1 }
        var flag = self
        flag.targeting.rules = self.rules(
            withOwn: FlagGroups(self).ownRules.compactMap { rule in
                guard names.contains(rule.id), let stop = stops[rule.id] else { return rule }
                guard self.share(of: rule.serve) == .none else { return nil }
                if stop.implies(rule.clauses) { return rule }
                return rule.clauses.implies(stop) ? nil : Rule(if: rule.clauses, serve: rule.serve)
            }
        )
        return flag
    }
}

extension FlagDefinition {
    /// Gives its lists some stops of the present flag, and puts the rows that another flag brings behind all that it has.
    ///
    /// - Parameters:
    ///   - kept: the fields that it has from `present`, and not from `source`.
    ///   - ignored: the fields that `source` has from `present`.
    mutating func keep(
        _ staying: Set<FlagStop>,
        of present: Flag,
        against source: Flag,
        kept: FieldSet<Flag.Field>,
        ignored: FieldSet<Flag.Field> = []
    ) {
        guard !staying.allSatisfy(\.isState) else { return }
        let ended = Set(present.stops.keys).subtracting(staying)
            .subtracting(Flag(unstored: self).stops.keys)
        let names = Set(staying.compactMap(\.name))
        var target = present.without(ended)
        // Overrides are drift one by one, so one that stays keeps none of the others.
        if !kept.contains(.rules), !ignored.contains(.overrides) {
            let stated = Set(Flag(unstored: self).allOverrides)
            target.removeMovedOverrides { present.isOn($0.variation) && !stated.contains($0) }
        }
        var merge = RankingMerge(from: source.yielding(to: names, of: present), to: target)
        merge.keptRules = names
        self = Flag(unstored: self).yielding(to: names, of: present).definition
        // A source that had edited such a list would have been merged with it.
        (merge.kept, merge.keepsMovedLists) = (kept, kept.contains(.rules))
        for field in [Flag.Field.overrides, .targets] where ignored.contains(field) {
            merge.kept.insert(field)
        }
        merge.freezesOverrides = ignored.contains(.overrides)
        _ = merge.apply(to: &self)
    }
}
