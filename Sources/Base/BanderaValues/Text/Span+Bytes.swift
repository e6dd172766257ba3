extension Span<UInt8> {
    /// The eight bytes from `index` on.
    @inlinable @inline(always) package func word(at index: Int) -> UInt64 {
        // The load checks its bounds, and any bytes are a number.
        unsafe self.bytes.unsafeLoadUnaligned(fromByteOffset: index, as: UInt64.self)
    }

    /// Whether the two have the same bytes.
    @inlinable @inline(always) package func hasSameBytes(as other: borrowing Span<UInt8>) -> Bool {
        let count = self.count
        guard count == other.count else { return false }
        // What was copied and left as it was lies in the same place.
        if self.isIdentical(to: other) { return true }
        var index = 0
        while count - index > 8 {
            guard self.word(at: index) == other.word(at: index) else { return false }
            index &+= 8
        }
        // The last eight bytes may overlap those before.
        if count >= 8 { return self.word(at: count - 8) == other.word(at: count - 8) }
        while index < count {
            guard self[index] == other[index] else { return false }
            index &+= 1
        }
        return true
    }
}
