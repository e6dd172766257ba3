/// The merge of two edits of a list, item by item.
///
/// The state machine uses its items from format level 3 on, so they are frozen.
package struct ListMerge<Item: Equatable, ID: Hashable> {
    /// Has my order, and my side of each conflict.
    package let merged: [Item]
    private let mine: [ID: Item]
    private let theirs: [ID: Item]
    private let base: [ID: Item]

    package init(mine: [Item], theirs: [Item], base: [Item], id: (Item) -> ID) {
        func index(_ items: [Item]) -> [ID: Item] {
            Dictionary(zip(items.map(id), items)) { first, _ in first }
        }
        let (own, old, other) = (index(mine), index(base), index(theirs))
        (self.mine, self.base, self.theirs) = (own, old, other)
        guard mine != base else {
            self.merged = theirs
            return
        }
        // Their new items follow the item that precedes them in their list.
        var (added, last): ([ID?: [Item]], ID?) = ([:], nil)
        for item in theirs {
            if own[id(item)] != nil {
                last = id(item)
            } else if old[id(item)] == nil {
                added[last, default: []].append(item)
            }
        }
        var items = added[nil] ?? []
        for item in mine {
            if let kept = item == old[id(item)] ? other[id(item)] : item { items.append(kept) }
            items += added.removeValue(forKey: id(item)) ?? []
        }
        self.merged = items
    }

    /// The IDs of the items that each side has added, changed or removed.
    var edits: (mine: Set<ID>, theirs: Set<ID>) {
        (self.mine.keys(differingFrom: self.base), self.theirs.keys(differingFrom: self.base))
    }

    var overlap: EditOverlap {
        let (mine, theirs) = self.edits
        return mine.intersection(theirs).map { EditOverlap(self.mine[$0], self.theirs[$0]) }.max()
            ?? .none
    }
}

/// The way in which two edits meet.
package enum EditOverlap: Comparable, Sendable {
    /// They changed different elements.
    case none
    /// Both gave an element the same value.
    case repetition
    case conflict

    /// The overlap on an element that both have changed.
    init<Value: Equatable>(_ mine: Value, _ theirs: Value) {
        self = mine == theirs ? .repetition : .conflict
    }
}

extension Dictionary where Value: Equatable {
    func keys(differingFrom other: Self) -> Set<Key> {
        Set(self.filter { other[$0] != $1 }.keys).union(other.keys.filter { self[$0] == nil })
    }
}
