internal import Flags

/// Things by id, of which those that are over are kept up to a number: what was over first goes
/// first.
struct RecentItems<Item: Weighed & Sendable>: Sendable {
    private var items: WeighedDictionary<Revision, Item> = [:]
    /// The ids of what is over, in the order in which it ended.
    private var ended: [Revision] = []

    init() {}

    var count: Int { self.items.count }

    var weight: Int { self.items.weight }

    /// How many are over.
    var endedCount: Int { self.ended.count }

    /// Whether any is not over.
    var hasUnended: Bool { self.count > self.endedCount }

    /// In no order.
    var values: some Sequence<Item> { self.items.values }

    /// Sorted by id.
    var sorted: [Item] {
        self.items.keys.sorted().compactMap { self.items[$0] }
    }

    subscript(id: Revision) -> Item? { self.items[id] }

    /// Forgets those for which `isGone` holds.
    mutating func removeAll(where isGone: (Item) -> Bool) {
        for (id, item) in self.items where isGone(item) { self.items[id] = nil }
        self.ended.removeAll { self.items[$0] == nil }
    }

    /// Adds or replaces.
    mutating func set(_ item: Item, for id: Revision) { self.items[id] = item }

    /// Undoes `end` for this id.
    mutating func reopen(_ id: Revision) { self.ended.removeAll { $0 == id } }

    /// Notes that what is there by this id is over, later than all others that are.
    ///
    /// Gives the id of what had to go for it; `nil` when there was room.
    mutating func end(_ id: Revision, keeping countMax: Int) -> Revision? {
        self.ended.append(id)
        guard self.ended.count > countMax else { return nil }
        let oldest = self.ended.removeFirst()
        self.items.removeValue(forKey: oldest)
        return oldest
    }
}
