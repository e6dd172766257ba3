internal import BanderaReleases
package import Flags

extension Flag {
    /// Removes IDs from the lists of some variations, wherever they are stored; locks stay.
    package mutating func unlist(
        _ ids: [String],
        of attribute: String,
        where isRemoved: (String) -> Bool
    ) {
        let named = Set(ids)
        self.targeting.overrides.removeAll {
            !$0.isLocked && $0.level >= .plan && $0.level.attribute == attribute
                && named.contains($0.subject) && isRemoved($0.variation)
        }
        for (index, target) in self.targeting.targets.enumerated()
        where target.field == attribute && isRemoved(target.variation) {
            self.targeting.targets[index].values.removeAll(where: named.contains)
        }
        self.targeting.targets.removeAll(where: \.values.isEmpty)
        self.removeFromMovedLists { list, _, id in
            list.field == attribute && named.contains(id) && isRemoved(list.variation)
        }
    }

    /// The lists of the IDs that it has turned off since another version.
    package func stoppedLists(since base: Flag) -> [RankedRow] {
        guard self.targeting != base.targeting else { return [] }
        let known = Set(FlagRanking(base).rows.flatMap(\.listings))
        return FlagRanking(self).rows.filter { $0.list != nil && $0.share == .none }.map { row in
            row.keeping { !known.contains(row.listing($0)) }
        }.filter { !$0.ids.isEmpty }
    }

    /// Takes the IDs that it has turned off out of the lists that give them the flag in another edit, and in the base of both.
    package func keepStops(against edit: inout FlagDefinition, since base: inout Flag) {
        let stops = self.stoppedLists(since: base)
        guard !stops.isEmpty else { return }
        // A target that an override hides is still an element that the other edit can remove.
        let hidden = FlagRanking(self).rows.filter { $0.share > .none }.flatMap(\.listings)
        let kept = Set(hidden.map { [$0[0], $0[1]] })
        var other = base.with(edit)
        for list in stops.compactMap(\.list) {
            let ids = list.values.filter { !kept.contains([list.field, $0]) }
            other.unlist(ids, of: list.field, where: self.isOn)
            base.unlist(ids, of: list.field, where: self.isOn)
        }
        edit = other.definition
    }

    /// Its definition without the IDs that one edit turns off and another no longer names, so that the "off" outlasts that.
    package func withoutTesters(
        stoppedIn mine: FlagDefinition,
        endedIn theirs: Flag
    ) -> FlagDefinition {
        let named = Set(FlagRanking(theirs).rows.flatMap(\.listings).map { [$0[0], $0[1]] })
        var flag = self
        for row in FlagRanking(self.with(mine)).rows where row.share == .none {
            guard let list = row.list else { continue }
            let ended = list.values.filter { !named.contains([list.field, $0]) }
            flag.unlist(ended, of: list.field, where: self.isOn)
        }
        return flag.definition
    }
}
