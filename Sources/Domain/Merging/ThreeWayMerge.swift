/// The merge of two versions of an object, in which each member comes from the side that changed it.
package struct ThreeWayMerge<Key: Hashable, Member: Equatable> {
    /// Has their side of each conflict.
    package var merged: [Key: Member]
    /// The members that both sides changed to different values.
    package private(set) var conflicts: Set<Key> = []

    /// - Parameter isBase: whether a member, or its absence, is that of the version that both sides began with.
    package init(mine: [Key: Member], theirs: [Key: Member], isBase: (Key, Member?) -> Bool) {
        self.merged = theirs
        for key in Set(mine.keys).union(theirs.keys)
        where mine[key] != theirs[key] && !isBase(key, mine[key]) {
            if isBase(key, theirs[key]) {
                self.merged[key] = mine[key]
            } else {
                self.conflicts.insert(key)
            }
        }
    }

    /// Takes a change back: the merge of the versions before it and now, from the one after it.
    package init(undoing before: [Key: Member], _ after: [Key: Member], in present: [Key: Member]) {
        self.init(mine: before, theirs: present) { after[$0] == $1 }
    }
}
