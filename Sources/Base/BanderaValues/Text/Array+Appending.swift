extension [UInt8] {
    /// Appends bytes between two literals, with one check of the array's room and ownership instead of three.
    @inlinable @inline(always)
    package mutating func append(
        _ before: StaticString,
        _ bytes: Span<UInt8>,
        _ after: StaticString
    ) {
        let (start, rest) = (before.utf8CodeUnitCount, after.utf8CodeUnitCount)
        let end = start + bytes.count
        self.append(addingCapacity: end + rest) { room in
            // The three parts fill exactly the room that was asked for.
            unsafe room.withUnsafeMutableBufferPointer { room, count in
                guard let base = room.baseAddress else { return }
                unsafe base.initialize(from: before.utf8Start, count: start)
                unsafe bytes.withUnsafeBufferPointer { bytes in
                    guard let source = bytes.baseAddress else { return }
                    unsafe (base + start).initialize(from: source, count: bytes.count)
                }
                unsafe (base + end).initialize(from: after.utf8Start, count: rest)
                count = end + rest
            }
        }
    }
}
