/// A hashing made ready for evaluation.
final class CompiledHashing: Sendable {
    /// `nil` for a hashing of a newer version, which gives no buckets.
    private let algorithm: Hashing.Algorithm?
    private let prefix: String
    private let suffix: String
    private let seed: UInt32
    private let positions: UInt64

    init(_ hashing: Hashing) {
        self.algorithm =
            hashing.positions <= Bucket.count ? Hashing.Algorithm(rawValue: hashing.algorithm) : nil
        self.prefix = hashing.prefix
        self.suffix = hashing.suffix
        self.seed = hashing.seed
        self.positions = UInt64(hashing.positionCount)
    }

    var isKnown: Bool { self.algorithm != nil }

    func bucket(of unit: String) -> Bucket? {
        guard let algorithm = self.algorithm else { return nil }
        return Bucket(position: self.position(of: unit, algorithm), of: self.positions)
    }

    private func position(of unit: String, _ algorithm: Hashing.Algorithm) -> UInt64 {
        switch algorithm {
        case .murmur3, .murmur3CBOR, .murmur3CBORPair:
            return (UInt64(self.murmur3(unit, algorithm)) * self.positions) >> 32
        case .murmur3Modulo:
            return UInt64(self.murmur3(unit, algorithm)) % self.positions
        case .murmur3Signed:
            let magnitude = UInt64(Int32(bitPattern: self.murmur3(unit, algorithm)).magnitude)
            return min(magnitude * self.positions / UInt64(Int32.max), self.positions - 1)
        case .sha1:
            var hash = SHA1()
            hash.update(self.prefix)
            hash.update(unit)
            hash.update(self.suffix)
            let first60Bits = hash.leadingBits() & ~0xF
            return first60Bits.multipliedFullWidth(by: self.positions).high
        case .fnv1a:
            return UInt64(self.fnv1a(unit)) % self.positions
        case .fnv1aTwice:
            // Ten digits fit into a string without an allocation.
            return UInt64(Self.fnv1a(of: String(self.fnv1a(unit)))) % self.positions
        }
    }

    private func murmur3(_ unit: String, _ algorithm: Hashing.Algorithm) -> UInt32 {
        var hash = Murmur3(seed: self.seed)
        let (prefixBytes, restBytes) = (
            self.prefix.utf8.count, unit.utf8.count + self.suffix.utf8.count
        )
        if algorithm == .murmur3CBOR { hash.beginCBORText(bytes: prefixBytes + restBytes) }
        if algorithm == .murmur3CBORPair {
            hash.beginCBORPair()
            hash.beginCBORText(bytes: prefixBytes)
        }
        hash.update(self.prefix)
        if algorithm == .murmur3CBORPair { hash.beginCBORText(bytes: restBytes) }
        hash.update(unit)
        hash.update(self.suffix)
        return hash.finalized()
    }

    private func fnv1a(_ unit: String) -> UInt32 {
        let start = Self.fnv1a(of: self.prefix)
        return Self.fnv1a(of: self.suffix, after: Self.fnv1a(of: unit, after: start))
    }

    /// FNV-1a of UTF-16 code units, as JavaScript sees a string.
    private static func fnv1a(of text: String, after state: UInt32 = 0x811C_9DC5) -> UInt32 {
        text.utf16.reduce(state) { ($0 ^ UInt32($1)) &* 0x0100_0193 }
    }
}

/// The headers of CBOR items in their shortest form (RFC 8949, section 3).
extension Murmur3 {
    fileprivate mutating func beginCBORPair() { self.update(0x82 as UInt8) }

    fileprivate mutating func beginCBORText(bytes count: Int) {
        let (argument, width): (Int, Int) =
            switch count {
            case ..<24: (count, 0)
            case ..<0x100: (24, 1)
            case ..<0x1_0000: (25, 2)
            default: (26, 4)
            }
        self.update(0x60 | UInt8(argument))
        for index in (0..<width).reversed() {
            self.update(UInt8(truncatingIfNeeded: count >> (8 * index)))
        }
    }
}
