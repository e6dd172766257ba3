/// Protobuf's variable-length integers, for bytes that protobuf-c does not handle.
@usableFromInline
package enum Varint {
    /// Passes the bytes of a number to `put`; there are at most ten.
    @inlinable package static func write(_ number: UInt64, to put: (UInt8) -> Void) {
        var rest = number
        while rest >= 0x80 {
            put(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        put(UInt8(rest))
    }

    /// Reads a number; `nil` if the bytes end within it, or it has more than ten.
    @inlinable package static func read(from next: () -> UInt8?) -> UInt64? {
        var (number, shift) = (UInt64(0), UInt64(0))
        while shift < 64, let byte = next() {
            number |= UInt64(byte & 0x7F) &<< shift
            if byte < 0x80 { return number }
            shift += 7
        }
        return nil
    }
}
