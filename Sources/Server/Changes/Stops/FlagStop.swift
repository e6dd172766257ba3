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

    /// Whether it is the state of the whole flag.
    var isState: Bool { self == .disabled || self == .paused }

    /// Whether it is one entry of the targets or the rules.
    var isInList: Bool {
        switch self {
        case .id, .group: true
        case .disabled, .paused, .override: false
        }
    }
}

extension RankedRow {
    fileprivate var stops: [FlagStop] {
        guard self.turnsOff else { return [] }
        guard let list = self.list else {
            return self.own.map { [.group($0.rule.clauses.key)] } ?? []
        }
        return list.values.map { .id($0, field: list.field) }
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

    /// The flag without some stops of its targets and rules.
    fileprivate func without(_ ended: Set<FlagStop>) -> Flag {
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
}

extension FlagDefinition {
    /// Gives its lists some stops of the present flag, and puts the rows that another flag brings behind all that it has.
    ///
    /// - Parameter kept: the fields that it has from `present`, and not from `source`.
    mutating func keep(
        _ staying: Set<FlagStop>,
        of present: Flag,
        against source: Flag,
        kept: FieldSet<Flag.Field>
    ) {
        guard !staying.allSatisfy(\.isState) else { return }
        let ended = Set(present.stops.keys).subtracting(staying)
            .subtracting(Flag(unstored: self).stops.keys)
        var merge = RankingMerge(from: source, to: present.without(ended))
        // A source that had edited such a list would have been merged with it.
        (merge.kept, merge.keepsMovedLists) = (kept, kept.contains(.rules))
        _ = merge.apply(to: &self)
    }
}
