/// A hash for tables of this process alone: a few multiplications, and as good as its random seed.
enum QuickHash {
    private static let factor: UInt64 = 0x9E37_79B9_7F4A_7C15

    @inline(__always)
    static func hash(_ text: borrowing String, seed: UInt64) -> UInt64 {
        let span = text.utf8.span
        return unsafe span.withUnsafeBytes { unsafe Self.hash($0, seed) }
    }

    @inline(__always)
    private static func hash(_ bytes: UnsafeRawBufferPointer, _ seed: UInt64) -> UInt64 {
        var hash = Self.mix(seed ^ UInt64(truncatingIfNeeded: bytes.count))
        var position = 0
        while position &+ 8 <= bytes.count {
            let word = unsafe bytes.loadUnaligned(fromByteOffset: position, as: UInt64.self)
            hash = Self.mix(hash ^ word)
            position &+= 8
        }
        var rest: UInt64 = 0
        while position < bytes.count {
            rest = unsafe rest << 8 | UInt64(bytes[position])
            position &+= 1
        }
        return Self.mix(hash ^ rest)
    }

    /// Both halves of the product: every bit of the factor counts.
    @inline(__always)
    private static func mix(_ word: UInt64) -> UInt64 {
        let product = word.multipliedFullWidth(by: Self.factor)
        return product.high ^ product.low
    }
}
