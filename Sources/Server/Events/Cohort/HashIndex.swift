/// Numbers hashes in the order in which they first appear.
///
/// A `Dictionary` would hash each again, and miss the cache once more for each of millions of rows.
struct HashIndex: Sendable {
    /// The keys whose slots fit into the nearest cache.
    static let batchSize = 256

    /// Random, so that nobody can choose keys that collide.
    private let multiplier = UInt64.random(in: 0 ... .max) | 1
    /// A place of -1 is free.
    private var slots = [(key: Int64, place: Int)](repeating: (0, -1), count: 16)
    private var count = 0

    /// The place of a key, if it has one.
    subscript(key: Int64) -> Int? {
        let place = self.slots[self.slot(of: key)].place
        return place < 0 ? nil : place
    }

    /// The places of many keys; new ones get the next.
    mutating func places(of keys: [Int64]) -> [Int] {
        var places: [Int] = []
        places.reserveCapacity(keys.count)
        for start in stride(from: 0, to: keys.count, by: Self.batchSize) {
            let part = keys[start...].prefix(Self.batchSize)
            // No branch depends on these reads, so the processor waits for their cache misses together.
            let firsts = part.map { self.slots[self.firstSlot(of: $0)] }
            for (key, first) in zip(part, firsts) {
                places.append(
                    first.key == key && first.place >= 0 ? first.place : self.place(of: key)
                )
            }
        }
        return places
    }

    private func firstSlot(of key: Int64) -> Int {
        Int(
            (UInt64(bitPattern: key) &* self.multiplier)
                &>> UInt64((self.slots.count - 1).leadingZeroBitCount)
        )
    }

    /// The place of a key; a new one gets the next.
    @inline(__always)
    mutating func place(of key: Int64) -> Int {
        let slot = self.slot(of: key)
        guard self.slots[slot].place < 0 else { return self.slots[slot].place }
        self.slots[slot] = (key, self.count)
        self.count += 1
        if 3 * self.count > 2 * self.slots.count { self.grow() }
        return self.count - 1
    }

    private mutating func grow() {
        let old = exchange(&self.slots, with: [])
        self.slots.reserveHugePages(for: 2 * old.count)
        self.slots += repeatElement((key: Int64(0), place: -1), count: 2 * old.count)
        for entry in old where entry.place >= 0 { self.slots[self.slot(of: entry.key)] = entry }
    }

    @inline(__always)
    private func slot(of key: Int64) -> Int {
        let mask = self.slots.count - 1
        var slot = self.firstSlot(of: key)
        while self.slots[slot].place >= 0, self.slots[slot].key != key { slot = (slot + 1) & mask }
        return slot
    }
}
