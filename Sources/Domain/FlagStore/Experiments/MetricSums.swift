package import Flags

/// The exact sums of one metric in one arm.
///
/// `x` is the value of a unit in thousandths. `y` is its denominator or its covariate.
package struct MetricSums: Hashable, Sendable {
    package private(set) var units = 0
    /// Units whose `x` is not zero.
    package private(set) var nonzeroUnits = 0
    /// Units whose `y` is not zero.
    package private(set) var unitsWithY = 0
    package private(set) var x: Int128 = 0
    package private(set) var y: Int128 = 0
    package private(set) var xx: Int128 = 0
    package private(set) var yy: Int128 = 0
    package private(set) var xy: Int128 = 0

    package init() {}

    /// Takes sums that a database has computed, in the order of the properties; `nil` unless there are eight.
    package init?(_ sums: [Int128]) {
        guard sums.count == 8 else { return nil }
        (self.units, self.nonzeroUnits, self.unitsWithY) = (
            Int(clamping: sums[0]), Int(clamping: sums[1]), Int(clamping: sums[2])
        )
        (self.x, self.y, self.xx, self.yy, self.xy) = (sums[3], sums[4], sums[5], sums[6], sums[7])
    }

    /// Adds a unit `sign` times; -1 removes it.
    package mutating func add(_ value: (x: Int64, y: Int64), sign: Int = 1) {
        self.units += sign
        guard value != (0, 0) else { return }
        if value.x != 0 { self.nonzeroUnits += sign }
        if value.y != 0 { self.unitsWithY += sign }
        let (x, y) = (Int128(value.x) * Int128(sign), Int128(value.y) * Int128(sign))
        self.x += x
        self.y += y
        self.xx += x * Int128(value.x)
        self.yy += y * Int128(value.y)
        self.xy += x * Int128(value.y)
    }

    /// Adds the units of another group `sign` times; -1 removes them.
    package mutating func add(_ other: MetricSums, sign: Int = 1) {
        self.units += sign * other.units
        self.nonzeroUnits += sign * other.nonzeroUnits
        self.unitsWithY += sign * other.unitsWithY
        let sign = Int128(sign)
        self.x += sign * other.x
        self.y += sign * other.y
        self.xx += sign * other.xx
        self.yy += sign * other.yy
        self.xy += sign * other.xy
    }
}

/// Reads the value of one metric from the records of units.
package struct MetricReader: Hashable, Sendable {
    /// The largest value of a unit, in thousandths.
    package static let limit = Int64(ExperimentLimits.valueMax) * EventTotal.scale

    package let metric: FlagMetric
    let event: Int
    /// The event of the denominator or of the covariate.
    private let second: Int?
    /// The cap of the metric, in thousandths.
    package let cap: Int64

    /// Creates a reader for records with the totals of `events`.
    package init(_ metric: FlagMetric, events: [String]) {
        self.metric = metric
        self.event = events.firstIndex(of: metric.event) ?? events.count
        self.second = events.firstIndex(
            of: metric.aggregation == .rate ? metric.per : metric.covariate
        )
        self.cap = metric.cap.flatMap { EventTotal(value: $0)?.sum } ?? Self.limit
    }

    /// What the unit adds to `MetricSums`.
    package func value(of record: UnitRecord) -> (x: Int64, y: Int64) {
        self.value(of: record[self.event], second: self.second.map { record[$0] } ?? EventTotal())
    }

    /// The same for the totals of the metric's event, and of its denominator or covariate.
    package func value(of total: EventTotal, second: EventTotal) -> (x: Int64, y: Int64) {
        let cap = self.cap
        // The mean, so that a covariate can be reported more than once.
        let covariate = Self.limited(second.sum / Int64(clamping: max(1, second.count)))
        return switch self.metric.aggregation {
        case .share: (total.count > 0 ? EventTotal.scale : 0, covariate)
        case .count: (min(Self.scaled(total.count), cap), covariate)
        case .sum: (min(Self.limited(total.sum), cap), covariate)
        case .mean: Self.ratio(Self.limited(total.sum), per: total.count, cap: cap)
        case .rate: Self.ratio(Self.scaled(total.count), per: second.count, cap: cap)
        }
    }

    /// The cap of a mean or a rate holds for each event of the denominator.
    private static func ratio(_ x: Int64, per events: UInt64, cap: Int64) -> (x: Int64, y: Int64) {
        let (most, isOver) = cap.multipliedReportingOverflow(
            by: Int64(clamping: max(1, events))
        )
        return (isOver ? x : min(x, most), Self.scaled(events))
    }

    private static func limited(_ value: Int64) -> Int64 {
        min(max(value, -Self.limit), Self.limit)
    }

    static func scaled(_ count: UInt64) -> Int64 {
        min(Int64(clamping: count), Self.limit / EventTotal.scale) * EventTotal.scale
    }
}
