/// The cases of letters, from the table that all SDKs share.
package enum LetterCase {
    /// Code points that Unicode folds to a lowercase letter without lowering them, such as the final sigma.
    private static let variants: KeyValuePairs<UInt32, UInt32> = [
        0xB5: 0x3BC, 0x17F: 0x73, 0x345: 0x3B9, 0x3C2: 0x3C3, 0x3D0: 0x3B2, 0x3D1: 0x3B8,
        0x3D5: 0x3C6, 0x3D6: 0x3C0, 0x3F0: 0x3BA, 0x3F1: 0x3C1, 0x3F5: 0x3B5, 0x1C80: 0x432,
        0x1C81: 0x434, 0x1C82: 0x43E, 0x1C83: 0x441, 0x1C84: 0x442, 0x1C85: 0x442, 0x1C86: 0x44A,
        0x1C87: 0x463, 0x1C88: 0xA64B, 0x1E9B: 0x1E61, 0x1FBE: 0x3B9,
    ]
    /// The capital I with a dot, which has a lowercase letter but no simple case folding.
    private static let dottedI: UInt32 = 0x130

    /// The pairs of code points with the same simple case folding, sorted by the first.
    private static let pairs: [(point: UInt32, other: UInt32)] = {
        var groups: [UInt32: [UInt32]] = [:]
        for (variant, lower) in Self.variants { groups[lower, default: [lower]].append(variant) }
        for row in caseFoldingRows where row.first != Self.dottedI {
            for point in stride(from: row.first, through: row.last, by: Int(row.step)) {
                let lower = Self.lowercase(point)
                groups[lower, default: [lower]].append(point)
            }
        }
        var pairs: [(point: UInt32, other: UInt32)] = []
        for group in groups.values {
            for point in group {
                for other in group where other != point { pairs.append((point, other)) }
            }
        }
        return pairs.sorted { $0.point < $1.point }
    }()

    /// The simple lowercase mapping of a code point.
    package static func lowercase(_ point: UInt32) -> UInt32 {
        let index = caseFoldingRows.partitioningIndex { $0.last >= point }
        guard index < caseFoldingRows.count else { return point }
        let row = caseFoldingRows[index]
        guard row.first <= point, (point - row.first) % row.step == 0 else { return point }
        return UInt32(Int32(point) + row.delta)
    }

    /// The code points that a pattern which ignores case takes for those in `range`.
    static func otherCases(of range: ClosedRange<UInt32>) -> [UInt32] {
        let start = Self.pairs.partitioningIndex { $0.point >= range.lowerBound }
        return Self.pairs[start...].prefix { $0.point <= range.upperBound }.map(\.other)
    }
}

/// Every `step`-th code point from `first` to `last`, whose lowercase letter is `delta` away.
struct CaseFoldingRow {
    let first: UInt32
    let last: UInt32
    let step: UInt32
    let delta: Int32

    init(_ first: UInt32, _ last: UInt32, _ step: UInt32, _ delta: Int32) {
        self.first = first
        self.last = last
        self.step = step
        self.delta = delta
    }
}
