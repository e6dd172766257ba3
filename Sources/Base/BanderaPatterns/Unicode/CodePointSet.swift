/// A set of Unicode code points.
package struct CodePointSet: Hashable, Sendable {
    static let last: UInt32 = 0x10_FFFF
    static let all = CodePointSet([0...Self.last])

    /// The members, as sorted ranges that do not touch each other.
    package let ranges: [ClosedRange<UInt32>]

    /// Creates the union of ranges in any order.
    init(_ ranges: [ClosedRange<UInt32>]) {
        var merged: [ClosedRange<UInt32>] = []
        for range in ranges.sorted(by: { $0.lowerBound < $1.lowerBound }) {
            if let last = merged.last, range.lowerBound <= last.upperBound + 1 {
                merged[merged.count - 1] = last.lowerBound...max(last.upperBound, range.upperBound)
            } else {
                merged.append(range)
            }
        }
        self.ranges = merged
    }

    /// Creates a set from the first and the last code point of each range, such as `09AZ`.
    init(bounds: String) {
        let points = bounds.unicodeScalars.map(\.value)
        self.init(stride(from: 0, to: points.count, by: 2).map { points[$0]...points[$0 + 1] })
    }

    /// All other code points.
    var inverted: CodePointSet {
        var gaps: [ClosedRange<UInt32>] = []
        var next: UInt32 = 0
        for range in self.ranges {
            if next < range.lowerBound { gaps.append(next...range.lowerBound - 1) }
            next = range.upperBound + 1
        }
        if next <= Self.last { gaps.append(next...Self.last) }
        return CodePointSet(gaps)
    }

    /// A bit for each member below 128.
    var ascii: UInt128 {
        self.ranges.prefix { $0.lowerBound < 128 }.reduce(0) { bits, range in
            let below = UInt128.max >> (127 - min(range.upperBound, 127))
            return bits | below & (UInt128.max << range.lowerBound)
        }
    }

    func contains(_ point: UInt32) -> Bool {
        let index = self.ranges.partitioningIndex { $0.upperBound >= point }
        return index < self.ranges.count && self.ranges[index].lowerBound <= point
    }
}

extension Array {
    /// The index of the first element that satisfies `predicate`, which all later ones do too.
    @inline(always) func partitioningIndex(where predicate: (Element) -> Bool) -> Int {
        var low = 0
        var high = self.count
        while low < high {
            let middle = (low + high) / 2
            if predicate(self[middle]) { high = middle } else { low = middle + 1 }
        }
        return low
    }
}
