/// Numbers hashes in the order in which they first appear.
///
/// A `Dictionary` would hash each again, and miss the cache once more for each of millions of rows.
struct HashIndex: Sendable {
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

    /// The place of a key; a new one gets the next.
    @inline(__always)
    mutating func place(of key: Int64) -> Int {
        let slot = self.slot(of: key)
        guard self.slots[slot].place < 0 else { return self.slots[slot].place }
        self.slots[slot] = (key, self.count)
        self.count += 1
        if 2 * self.count > self.slots.count { self.grow() }
        return self.count - 1
    }

    private mutating func grow() {
        let old = self.slots
        self.slots = Array(repeating: (0, -1), count: 2 * old.count)
        for entry in old where entry.place >= 0 { self.slots[self.slot(of: entry.key)] = entry }
    }

    @inline(__always)
    private func slot(of key: Int64) -> Int {
        let mask = self.slots.count - 1
        var slot = Int(
            (UInt64(bitPattern: key) &* self.multiplier) &>> UInt64(mask.leadingZeroBitCount)
        )
        while self.slots[slot].place >= 0, self.slots[slot].key != key { slot = (slot + 1) & mask }
        return slot
    }
}
