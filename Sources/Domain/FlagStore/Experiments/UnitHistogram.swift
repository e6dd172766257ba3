internal import Flags

/// The sums of one metric in one arm, by the orders of magnitude of each unit's value and denominator.
///
/// They give the exact sums under a cap that is chosen after the data, without a visit to each unit.
package struct UnitHistogram: Hashable, Sendable {
    /// The orders of magnitude of a unit: order `n` reaches up to `4ⁿ / 1024`.
    fileprivate struct Orders: Hashable {
        /// The sign of the value.
        var sign: Int8
        /// For a mean or a rate, of the value per event.
        var value: Int8
        /// Of the events in the denominator.
        var weight: Int8
    }

    private struct Cell: Hashable {
        let orders: Orders
        var sums = MetricSums()
    }

    /// The orders beyond which a unit is extreme.
    package struct Caps: Sendable {
        fileprivate var value: Int8
        fileprivate var weight: Int8

        /// The same caps without the one on values.
        package var ofWeights: Caps { Caps(value: .max, weight: self.weight) }
        /// The same caps without the one on denominators.
        package var ofValues: Caps { Caps(value: self.value, weight: .max) }
    }

    private static let orderOfOne: Int8 = 5

    private let metric: FlagMetric
    /// Sorted and never empty, so that equal units give equal histograms.
    private var cells: [Cell] = []

    init(_ metric: FlagMetric) { self.metric = metric }

    /// Adds a unit `sign` times; -1 removes it.
    mutating func add(_ value: (x: Int64, y: Int64), sign: Int) {
        let events = max(self.metric.isRatio ? value.y : 0, EventTotal.scale)
        let orders = Orders(
            sign: Int8(value.x.signum()),
            value: Self.order(of: abs(value.x), per: events),
            weight: Self.order(of: events, per: EventTotal.scale)
        )
        let index = self.makeCell(orders)
        self.cells[index].sums.add(value, sign: sign)
        if self.cells[index].sums.units == 0 { self.cells.remove(at: index) }
    }

    /// Adds the units of another group.
    mutating func add(_ other: UnitHistogram) {
        for cell in other.cells {
            let index = self.makeCell(cell.orders)
            self.cells[index].sums.add(cell.sums)
        }
    }

    /// Inserts a cell if it is missing, and returns its position.
    private mutating func makeCell(_ orders: Orders) -> Int {
        let index = self.cells.firstIndex { $0.orders.rank >= orders.rank } ?? self.cells.count
        if index == self.cells.count || self.cells[index].orders != orders {
            self.cells.insert(Cell(orders: orders), at: index)
        }
        return index
    }

    /// The caps that this arm and `other` share.
    package func caps(with other: UnitHistogram) -> Caps {
        let cells = self.cells + other.cells
        let value = Self.usualOrder(\.value, in: cells.filter { $0.orders.sign != 0 })
        return Caps(
            // Amounts have longer tails than counts. Events are whole, so their cap is at least 1.
            value: self.metric.usesValues ? value + 2 : max(value, Self.orderOfOne),
            weight: Self.usualOrder(\.weight, in: cells) + 1
        )
    }

    /// The sums with larger values winsorized and larger denominators scaled down, and the number of such units.
    package func sums(within caps: Caps) -> (sums: MetricSums, cappedUnits: Int) {
        var (total, cappedUnits) = (MetricSums(), 0)
        for cell in self.cells {
            var (sums, orders) = (cell.sums, cell.orders)
            if orders.value > caps.value {
                sums.replaceValues(
                    sign: Int128(orders.sign),
                    exponent: 2 * Int(caps.value - Self.orderOfOne),
                    isRatio: self.metric.isRatio
                )
            }
            if orders.weight > caps.weight {
                sums.divide(exponent: 2 * Int(orders.weight - caps.weight))
            }
            if sums != cell.sums { cappedUnits += sums.units }
            total.add(sums)
        }
        return (total, cappedUnits)
    }

    /// The highest order apart from the top tenth of the units, or the top ten if they are a minority.
    private static func usualOrder(_ order: (Orders) -> Int8, in cells: [Cell]) -> Int8 {
        let units = cells.reduce(0) { $0 + $1.sums.units }
        var skipped = max(units / 10, min(10, (units - 1) / 2))
        for cell in cells.sorted(by: { order($0.orders) > order($1.orders) }) {
            skipped -= cell.sums.units
            if skipped < 0 { return order(cell.orders) }
        }
        return 0
    }

    private static func order(of amount: Int64, per divisor: Int64) -> Int8 {
        let below = max(0, amount * 1_024 - 1) / divisor
        return Int8((Int64.bitWidth - below.leadingZeroBitCount + 1) / 2)
    }
}

extension UnitHistogram.Orders {
    fileprivate var rank: Int { Int(self.sign) << 16 + Int(self.value) << 8 + Int(self.weight) }
}
