package import BanderaClientProtocol
package import Experiments
internal import Flags

/// Answers a `CohortQuery` from the rows of all nodes: first all members, then all outcomes.
package struct CohortJoin: Sendable {
    /// The numbers of a row in `LocalEventsResponse.units`.
    static let width = 6

    private struct Unit {
        var first: Int64
        var segment: Int32
        var variation: Int32
        var totals = SIMD4<Int64>()
    }

    private struct Group: Hashable {
        let segment: Int32
        let variation: Int32
        let totals: SIMD4<Int64>
    }

    private let query: CohortQuery
    private var units: [Int64: Unit] = [:]
    /// As bytes, because engines do not equate the forms of Unicode.
    private var labels = [Array(UnitGroup.mixed.utf8)]
    private var numbers = [Array(UnitGroup.mixed.utf8): Int32(0)]

    package init(_ query: CohortQuery) { self.query = query }

    /// The number of members so far.
    package var unitCount: Int { self.units.count }

    /// Takes a page of `EventReading.members`.
    package mutating func add(members page: LocalEventsResponse) {
        let numbers = page.labels.map { self.number(of: $0) }
        let hasVariations = self.query.members.needsVariation
        let none = self.number(of: "")
        page.forEachUnit { key, time, first, second, _, _ in
            let new = Unit(
                first: time,
                segment: numbers[first],
                variation: hasVariations ? numbers[second] : none
            )
            guard let index = self.units.index(forKey: key) else {
                self.units[key] = new
                return
            }
            var unit = self.units.values[index]
            if unit.variation != new.variation { unit.variation = 0 }
            if time < unit.first
                || time == unit.first
                    && self.labels[Int(new.segment)].lexicographicallyPrecedes(
                        self.labels[Int(unit.segment)]
                    )
            {
                (unit.first, unit.segment) = (time, new.segment)
            }
            self.units.values[index] = unit
        }
    }

    /// Takes a page of `EventReading.outcomes`.
    package mutating func add(outcomes page: LocalEventsResponse) {
        let totals = self.query.totals
        let events = page.labels.map { name in
            (
                mask: SIMD4<Int64>(totals.map { $0?.name == name ? 1 : 0 }),
                window: self.query.window(of: name)
            )
        }
        page.forEachUnit { key, time, name, _, count, sum in
            guard let index = self.units.index(forKey: key) else { return }
            if let window = events[name].window,
                !(0..<window).contains(time &- self.units.values[index].first)
            {
                return
            }
            self.units.values[index].totals &+= events[name].mask &* SIMD4(count, sum, count, sum)
        }
    }

    /// The number of units in each group.
    package var groups: [UnitGroup: Int] {
        var counts: [Group: Int] = [:]
        let (isShare, end) = (
            self.query.metric.aggregation == .share, self.query.joinedBefore.milliseconds
        )
        for var unit in self.units.values where unit.first < end {
            if isShare { unit.totals[0] = min(unit.totals[0], 1) }
            counts[
                Group(segment: unit.segment, variation: unit.variation, totals: unit.totals),
                default: 0
            ] += 1
        }
        let texts = self.labels.map { String(decoding: $0, as: UTF8.self) }
        return counts.reduce(into: [:]) { groups, entry in
            let (segment, variation) = (
                texts[Int(entry.key.segment)], texts[Int(entry.key.variation)]
            )
            groups[UnitGroup(segment, variation, entry.key.totals), default: 0] += entry.value
        }
    }

    private mutating func number(of label: String) -> Int32 {
        let bytes = Array(label.utf8)
        if let known = self.numbers[bytes] { return known }
        self.numbers[bytes] = Int32(self.labels.count)
        self.labels.append(bytes)
        return Int32(self.labels.count - 1)
    }
}

extension UnitGroup {
    init(_ segment: String, _ variation: String, _ totals: SIMD4<Int64>) {
        self.init(
            segment: segment,
            variation: variation,
            first: EventTotal(count: UInt64(clamping: totals[0]), sum: totals[1]),
            second: EventTotal(count: UInt64(clamping: totals[2]), sum: totals[3])
        )
    }
}

extension LocalEventsResponse {
    /// Visits the rows of `units` whose labels exist.
    fileprivate func forEachUnit(_ visit: (Int64, Int64, Int, Int, Int64, Int64) -> Void) {
        let (size, labels) = (8 * CohortJoin.width, 0..<Int64(self.labels.count))
        self.units.withUnsafeBytes { bytes in
            for start in stride(from: 0, through: bytes.count - size, by: size) {
                func number(_ index: Int) -> Int64 {
                    Int64(
                        littleEndian: bytes.loadUnaligned(
                            fromByteOffset: start + 8 * index,
                            as: Int64.self
                        )
                    )
                }
                guard labels.contains(number(2)), labels.contains(number(3)) else { continue }
                visit(number(0), number(1), Int(number(2)), Int(number(3)), number(4), number(5))
            }
        }
    }
}
