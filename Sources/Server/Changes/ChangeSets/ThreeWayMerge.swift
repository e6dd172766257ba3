internal import Flags

/// The merge of two versions of an object, in which each member comes from the side that changed it.
struct ThreeWayMerge<Key: Hashable, Member: Equatable> {
    /// Has their side of each conflict.
    var merged: [Key: Member]
    /// The members that both sides changed to different values.
    private(set) var conflicts: Set<Key> = []

    /// - Parameter isBase: whether a member, or its absence, is that of the version that both sides began with.
    init(mine: [Key: Member], theirs: [Key: Member], isBase: (Key, Member?) -> Bool) {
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
    init(undoing before: [Key: Member], _ after: [Key: Member], in present: [Key: Member]) {
        self.init(mine: before, theirs: present) { after[$0] == $1 }
    }
}

extension Documented {
    /// Reads the object that has these members.
    init(members: [String: Value]) throws {
        let fields = members.sorted { $0.key < $1.key }.map { Value.Field(name: $0, value: $1) }
        try self.init(document: .object(fields))
    }
}
