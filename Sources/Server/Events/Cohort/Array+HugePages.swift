internal import Glibc

extension Array {
    /// Reserves room that is read at random; with pages of 4 KiB, each read would first miss the cache of addresses.
    mutating func reserveHugePages(for capacity: Int) {
        var grown = Self()
        grown.reserveCapacity(capacity)
        let (page, bytes) = (2 << 20, capacity * MemoryLayout<Element>.stride)
        grown.withUnsafeBytes {
            let start = (Int(bitPattern: $0.baseAddress) + page - 1) / page * page
            // Smaller arrays share their memory with other objects.
            guard bytes >= 4 * page else { return }
            madvise(UnsafeMutableRawPointer(bitPattern: start), bytes - page, MADV_HUGEPAGE)
        }
        grown.append(contentsOf: self)
        self = grown
    }
}
