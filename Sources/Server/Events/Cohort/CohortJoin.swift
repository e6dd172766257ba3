package import BanderaClientProtocol
package import Experiments
internal import FlagStore
internal import Flags

/// Answers a `CohortQuery` from the tallies of all nodes, and then from the outcomes that they could not add up.
package struct CohortJoin: Sendable {
    /// The numbers of a row in `LocalEventsResponse.units`.
    static let width = 6

    /// The cells of one unit together.
    private struct Unit {
        /// Its totals are those that have no segment of their own.
        var whole: UnitTally.Cell
        /// The cell that they count for.
        var home: Int
    }

    private let query: CohortQuery
    private var tally = UnitTally()
    /// Filled once the tally is complete, with the place of each cell's unit.
    private var units: [Unit] = []
    private var index = HashIndex()
    private var owners: [Int] = []

    package init(_ query: CohortQuery) { self.query = query }

    /// Whether it has more units than a node may hold.
    package var isFull: Bool { self.tally.cells.count > EventLimits.joinedUnitsMax }

    /// Takes a page of tallies, or of the member events of a node that makes none.
    package mutating func add(members page: LocalEventsResponse) {
        let hasVariations = self.query.members.needsVariation
        let events = page.cells(labels: self.tally.add(page))
        self.tally.add(
            events.map {
                UnitTally.Cell(
                    unit: $0.unit,
                    segment: $0.segment,
                    variation: hasVariations ? $0.variation : UnitTally.none,
                    joined: $0.joined
                )
            }
        )
    }

    /// Takes a page of one of the query's `events`, after all members.
    package mutating func add(outcomes page: LocalEventsResponse, of position: Int) {
        let window = self.query.window(of: self.query.events[position])
        let mask: SIMD4<Int64> = position == 0 ? [1, 1, 0, 0] : [0, 0, 1, 1]
        let events = page.cells(labels: self.tally.add(page))
        guard !self.query.splitsUnits else {
            return self.tally.add(
                events.map {
                    UnitTally.Cell(unit: $0.unit, segment: $0.segment, totals: $0.totals &* mask)
                }
            )
        }
        self.gatherUnits()
        for event in events {
            guard let place = self.index[event.unit] else { continue }
            if let window, !(0..<window).contains(event.joined &- self.units[place].whole.joined) {
                continue
            }
            self.units[place].whole.totals &+= event.totals &* mask
        }
    }

    /// The values of the metric, after all pages.
    package mutating func finish() -> CohortValues {
        self.gatherUnits()
        let reader = MetricReader(self.query.metric, events: [])
        let (keepsValues, splitsUnits) = (self.query.metric.needsUnitValues, self.query.splitsUnits)
        var (groups, places) = ([(UnitGroup, GroupValues)](), HashIndex())
        for (number, cell) in self.tally.cells.enumerated() {
            let unit = self.units[self.owners[number]]
            let isOwn = splitsUnits && cell.segment != UnitTally.none
            guard unit.whole.joined < self.query.joinedBefore.milliseconds,
                isOwn || unit.home == number
            else { continue }
            let totals =
                (isOwn ? cell.totals : .zero) &+ (unit.home == number ? unit.whole.totals : .zero)
            let place = places.place(of: unit.whole.variation &+ cell.segment &* 2)
            if place == groups.count {
                groups.append(
                    (
                        UnitGroup(
                            segment: self.label(cell.segment),
                            variation: self.label(unit.whole.variation)
                        ), GroupValues()
                    )
                )
            }
            let value = reader.value(
                of: EventTotal(count: UInt64(clamping: totals[0]), sum: totals[1]),
                second: EventTotal(count: UInt64(clamping: totals[2]), sum: totals[3])
            )
            groups[place].1.add(value, keepsValue: keepsValues)
        }
        return groups.reduce(into: [:]) { $0[$1.0, default: GroupValues()].add($1.1) }
    }

    private mutating func gatherUnits() {
        guard self.owners.isEmpty else { return }
        let (cells, splitsUnits) = (self.tally.cells, self.query.splitsUnits)
        self.owners = self.index.places(of: cells.map(\.unit))
        self.units.reserveHugePages(for: cells.count)
        for (number, var cell) in cells.enumerated() {
            if splitsUnits, cell.segment != UnitTally.none { cell.totals = .zero }
            let place = self.owners[number]
            guard place < self.units.count else {
                self.units.append(Unit(whole: cell, home: number))
                continue
            }
            self.units[place].whole.add(cell)
            if self.precedes(cell, cells[self.units[place].home]) {
                self.units[place].home = number
            }
        }
    }

    /// By bytes in the end, as the engines compare.
    private func precedes(_ a: UnitTally.Cell, _ b: UnitTally.Cell) -> Bool {
        if self.query.splitsUnits, a.segment == UnitTally.none || b.segment == UnitTally.none {
            return b.segment == UnitTally.none
        }
        return a.joined != b.joined
            ? a.joined < b.joined
            : self.label(a.segment).utf8.lexicographicallyPrecedes(self.label(b.segment).utf8)
    }

    private func label(_ hash: Int64) -> String { self.tally.text(of: hash) }
}

extension LocalEventsResponse {
    /// The rows of `units` whose labels exist, each as the cell of a member with both outcomes.
    fileprivate func cells(labels: [Int64]) -> [UnitTally.Cell] {
        var cells: [UnitTally.Cell] = []
        self.units.forEachRow(width: CohortJoin.width) { row in
            let (segment, variation) = (Int(row[2]), Int(row[3]))
            guard labels.indices.contains(segment), labels.indices.contains(variation) else {
                return
            }
            cells.append(
                UnitTally.Cell(
                    unit: row[0],
                    segment: labels[segment],
                    variation: labels[variation],
                    joined: row[1],
                    totals: SIMD4(row[4], row[5], row[4], row[5])
                )
            )
        }
        return cells
    }
}

extension [UInt8] {
    /// Visits rows of up to eight little-endian numbers.
    fileprivate func forEachRow(width: Int, _ visit: (SIMD8<Int64>) -> Void) {
        self.withUnsafeBytes { bytes in
            var row = SIMD8<Int64>()
            for start in stride(from: 0, through: bytes.count - 8 * width, by: 8 * width) {
                for index in 0..<width {
                    row[index] = Int64(
                        littleEndian: bytes.loadUnaligned(
                            fromByteOffset: start + 8 * index,
                            as: Int64.self
                        )
                    )
                }
                visit(row)
            }
        }
    }
}
