/// An incremental SHA-1 hasher (RFC 3174), for buckets and not for security.
///
/// The hasher is a value type, so you can copy its state after a common prefix and reuse it.
struct SHA1: Sendable {
    private static let blockBytes: UInt64 = 64

    private var state: (UInt32, UInt32, UInt32, UInt32, UInt32) = (
        0x6745_2301, 0xEFCD_AB89, 0x98BA_DCFE, 0x1032_5476, 0xC3D2_E1F0
    )
    /// The unfinished block, as big-endian words.
    private var block = SIMD16<UInt32>.zero
    private var length: UInt64 = 0

    /// Adds the UTF-8 bytes of `text` to the hash.
    mutating func update(_ text: String) {
        text.withBytes { bytes in
            for index in bytes.indices { self.append(bytes[index]) }
        }
    }

    /// Returns the first 64 bits of the hash of all input so far.
    func leadingBits() -> UInt64 {
        var hash = self
        hash.append(0x80)
        // The rest of the block is zero, which is the padding. The length needs its last 8 bytes.
        if hash.length % Self.blockBytes > Self.blockBytes - 8 { hash.compress() }
        let bits = self.length &* 8
        hash.block[14] = UInt32(bits >> 32)
        hash.block[15] = UInt32(truncatingIfNeeded: bits)
        hash.compress()
        return UInt64(hash.state.0) << 32 | UInt64(hash.state.1)
    }

    private mutating func append(_ byte: UInt8) {
        let offset = Int(self.length % Self.blockBytes)
        self.block[offset / 4] |= UInt32(byte) << (24 - offset % 4 * 8)
        self.length &+= 1
        if self.length.isMultiple(of: Self.blockBytes) { self.compress() }
    }

    /// Mixes the block into the state and clears it (section 6.2).
    private mutating func compress() {
        var words = self.block
        var (a, b, c, d, e) = self.state
        for round in 0..<80 {
            let slot = round & 15
            if round >= 16 {
                let earlier: UInt32 = words[(slot + 13) & 15] ^ words[(slot + 8) & 15]
                words[slot] = Self.rotated(earlier ^ words[(slot + 2) & 15] ^ words[slot], by: 1)
            }
            let next: UInt32 = Self.rotated(a, by: 5) &+ Self.mixed(b, c, d, in: round)
            (a, b, c, d, e) = (next &+ e &+ words[slot], a, Self.rotated(b, by: 30), c, d)
        }
        self.state.0 &+= a
        self.state.1 &+= b
        self.state.2 &+= c
        self.state.3 &+= d
        self.state.4 &+= e
        self.block = .zero
    }

    /// The function of a round plus its constant (section 5).
    private static func mixed(_ b: UInt32, _ c: UInt32, _ d: UInt32, in round: Int) -> UInt32 {
        switch round {
        case ..<20: (b & c | ~b & d) &+ 0x5A82_7999
        case ..<40: (b ^ c ^ d) &+ 0x6ED9_EBA1
        case ..<60: (b & c | (b | c) & d) &+ 0x8F1B_BCDC
        default: (b ^ c ^ d) &+ 0xCA62_C1D6
        }
    }

    private static func rotated(_ word: UInt32, by count: UInt32) -> UInt32 {
        word << count | word >> (32 - count)
    }
}
