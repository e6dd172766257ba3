internal import BanderaReleases
package import Flags
package import Merging

/// One ID of a flag's targets or overrides, or one of its own rules, in whichever field it is stored.
package enum FlagElement: Hashable, Sendable {
    case target(Target)
    case override(Target)
    case rule(Rule)

    /// The ID, or the name of the rule.
    package var name: String {
        switch self {
        case .target(let list), .override(let list): list.values[0]
        case .rule(let rule): rule.id
        }
    }
}

extension RankedRow {
    /// One for each ID of a list, in their order, or that of a rule.
    package var elements: [FlagElement] {
        self.list?.values.map(self.element) ?? self.own.map { [.rule($0.rule)] } ?? []
    }

    private func element(_ id: String) -> FlagElement {
        let attribute = self.field == Flag.targetingKeyName ? "" : self.field ?? ""
        let list = Target(variation: self.variation ?? "", attribute: attribute, values: [id])
        return self.part == .targets ? .target(list) : .override(list)
    }
}

extension Flag {
    /// The elements that give it to somebody.
    package var grants: Set<FlagElement> {
        Set(FlagRanking(self).rows.filter { $0.share > .none }.flatMap(\.elements))
    }

    /// The flag without some elements, and without the overrides that repeat them.
    package func without(_ elements: Set<FlagElement>) -> Flag {
        var ranking = FlagRanking(self)
        ranking.rows = ranking.rows.compactMap { row in
            guard row.list != nil else {
                return elements.isDisjoint(with: row.elements) ? row : nil
            }
            let ended = Set(row.elements.filter(elements.contains).map(\.name))
            return row.keeping { !ended.contains($0) }
        }
        return ranking.stored { _ in }
    }
}
