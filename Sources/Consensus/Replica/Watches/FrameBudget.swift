internal import Flags

/// Cuts lists into parts that each fit comfortably into one frame or answer.
package enum FrameBudget {
    /// The size of the part that begins at `start`: at least one element, if there is one.
    package static func part<Element>(
        of elements: [Element],
        from start: Int = 0,
        max: Int,
        bytesMax: Int = ReplicaLimits.watchFrameBytesMax,
        size: (Element) -> Int
    ) -> (count: Int, bytes: Int) {
        var bytes = 0
        var end = start
        while end < elements.count, end - start < max {
            let total = bytes + size(elements[end])
            guard end == start || total <= bytesMax else { break }
            bytes = total
            end += 1
        }
        return (end - start, bytes)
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
