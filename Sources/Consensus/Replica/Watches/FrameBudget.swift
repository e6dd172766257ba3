internal import Flags

/// Cuts lists into parts that each fit comfortably into one frame or answer.
package enum FrameBudget {
    /// How many of the elements from `start` on go into the next part: at least one, if there is one.
    package static func count<Element>(
        of elements: [Element],
        from start: Int = 0,
        max: Int,
        bytesMax: Int = ReplicaLimits.watchFrameBytesMax,
        size: (Element) -> Int
    ) -> Int {
        var bytes = 0
        var end = start
        while end < elements.count, end - start < max {
            bytes += size(elements[end])
            guard end == start || bytes <= bytesMax else { break }
            end += 1
        }
        return end - start
    }
}

extension Flag {
    /// At least as many bytes as its largest value takes on the wire.
    var valueBytesMax: Int {
        (self.variations.map(\.packedBytesMax).max() ?? 0) + self.key.packedBytesMax + 64
    }
}

extension Change {
    /// At least as many bytes as it takes on the wire, with the programs that event streams add.
    var packedBytesMax: Int {
        switch self.item {
        case .flag(let flag): flag.packedBytesMax + flag.definition.programBytes + Self.headBytesMax
        case .segment(let segment):
            segment.packedBytesMax + segment.definition.programBytes + Self.headBytesMax
        case .segmentRemoved(let key): key.packedBytesMax + Self.headBytesMax
        }
    }

    /// What stands beside the thing itself, but for the environment.
    private static var headBytesMax: Int { 256 }
}
