package import Flags

/// The merge of two edits of a segment, by ID and by rule.
package struct SegmentMerge {
    /// Means nothing after a conflict.
    package private(set) var merged: SegmentDefinition
    package private(set) var overlap = EditOverlap.none

    /// - Parameter isCopy: whether my edit brings a whole list, whose new IDs stay out if they have excluded them.
    package init(
        mine: SegmentDefinition,
        theirs: SegmentDefinition,
        base: SegmentDefinition,
        isCopy: Bool = false
    ) {
        self.merged = theirs
        for field in [\SegmentDefinition.name, \.description, \.attribute]
        where mine[keyPath: field] != base[keyPath: field] {
            self.merged[keyPath: field] = mine[keyPath: field]
            guard theirs[keyPath: field] != base[keyPath: field] else { continue }
            self.note(EditOverlap(mine[keyPath: field], theirs[keyPath: field]))
        }
        // IDs are compared byte by byte, as in evaluations.
        let lists = [\SegmentDefinition.included, \.excluded].map {
            ListMerge(mine: mine[keyPath: $0], theirs: theirs[keyPath: $0], base: base[keyPath: $0])
            {
                Array($0.utf8)
            }
        }
        let rules = ListMerge(mine: mine.rules, theirs: theirs.rules, base: base.rules) { $0 }
        (self.merged.included, self.merged.excluded) = (lists[0].merged, lists[1].merged)
        self.merged.rules = rules.merged
        let (included, excluded) = (lists[0].edits, lists[1].edits)
        let own = included.mine.union(excluded.mine)
        let other = included.theirs.union(excluded.theirs)
        lazy var members = Set(lists[0].merged.map { Array($0.utf8) })
        lazy var stopped = Set(lists[1].merged.map { Array($0.utf8) })
        for id in own.intersection(other) {
            let made = [(included.mine, excluded.mine), (included.theirs, excluded.theirs)]
                .map { [$0.contains(id), $1.contains(id)] }
            // Its removal and its exclusion agree.
            if made[0] != made[1], !members.contains(id), stopped.contains(id) { continue }
            if isCopy, made == [[true, false], [false, true]], stopped.contains(id) { continue }
            self.note(EditOverlap(made[0], made[1]))
        }
        // A rule has no ID, so two versions of one look like its removal by both.
        if rules.overlap != .none { self.note(EditOverlap(mine.rules, theirs.rules)) }
        // IDs mean other users under another attribute.
        if mine.attribute != theirs.attribute,
            !(mine.attribute == base.attribute ? own : other).isEmpty
        {
            self.note(.conflict)
        }
    }

    private mutating func note(_ overlap: EditOverlap) { self.overlap = max(self.overlap, overlap) }
}
