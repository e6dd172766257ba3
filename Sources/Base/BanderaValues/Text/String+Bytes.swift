/// Byte-wise string comparison.
///
/// Swift treats canonically equivalent strings as equal, such as `é` and `e` followed by a
/// combining accent. Storage and evaluation treat them as different strings.
extension String {
    /// Returns whether both strings have the same UTF-8 bytes.
    @inlinable @inline(__always) public func isSame(as other: String) -> Bool {
        #if _pointerBitWidth(_64) && _endian(little) && !os(Android)
        // A string is two words. One of up to 15 bytes can hold them itself, which a bit says, and then has
        // only one form. The bits are only compared.
        let own = unsafe unsafeBitCast(self, to: (UInt64, UInt64).self)
        let others = unsafe unsafeBitCast(other, to: (UInt64, UInt64).self)
        if own == others { return true }
        if own.1 & others.1 & 1 << 61 != 0 { return false }
        #endif
        return self.utf8.count == other.utf8.count && self.matches(other)
    }

    /// Calls `body` with the UTF-8, which `utf8.span` gets by two calls into the runtime.
    @inlinable @inline(__always)
    package func withBytes<Result>(_ body: (Span<UInt8>) -> Result) -> Result {
        // The buffer is the string's own, and outlives the call.
        unsafe self.utf8.withContiguousStorageIfAvailable { unsafe body($0.span) }
            ?? body(Array(self.utf8).span)
    }

    // Without the effects, callers in other modules retain both strings: 8 ns of each evaluation.
    @usableFromInline @_effects(readonly)
    func matches(_ other: String) -> Bool {
        let isSame = unsafe self.utf8.withContiguousStorageIfAvailable { own in
            unsafe other.utf8.withContiguousStorageIfAvailable {
                unsafe own.span.hasSameBytes(as: $0.span)
            }
        }
        guard case let isSame?? = isSame else { return self.utf8.elementsEqual(other.utf8) }
        return isSame
    }
}

extension [String] {
    /// Returns whether both arrays contain byte-identical strings in the same order.
    public func isSame(as other: [String]) -> Bool {
        guard self.count == other.count else { return false }
        if self.span.isIdentical(to: other.span) { return true }
        for index in self.indices where !self[index].isSame(as: other[index]) { return false }
        return true
    }
}

extension String? {
    /// Whether both have the same bytes, or neither is there.
    package func isSame(as other: String?) -> Bool {
        switch (self, other) {
        case (nil, nil): true
        case (let text?, let other?): text.isSame(as: other)
        default: false
        }
    }
}
