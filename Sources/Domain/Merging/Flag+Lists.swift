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
}
