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

    /// Adds the units of another group.
    package mutating func add(_ other: MetricSums) {
        self.units += other.units
        self.nonzeroUnits += other.nonzeroUnits
        self.unitsWithY += other.unitsWithY
        self.x += other.x
        self.y += other.y
        self.xx += other.xx
        self.yy += other.yy
        self.xy += other.xy
    }

    /// Gives each unit the value `sign · 2^exponent`; in a ratio, for each event of its denominator, or once.
    mutating func replaceValues(sign: Int128, exponent: Int, isRatio: Bool) {
        let scale = Int128(EventTotal.scale)
        let single = Int128(isRatio ? self.units - self.unitsWithY : self.units) * scale
        self.x = sign * ((single + (isRatio ? self.y : 0)) << exponent)
        self.xx = (single * scale + (isRatio ? self.yy : 0)) << (2 * exponent)
        self.xy = sign * ((isRatio ? self.yy : self.y * scale) << exponent)
    }

    /// The same sums if each unit had the denominator `y`.
    package func withDenominator(_ y: Int128) -> MetricSums {
        var sums = self
        sums.unitsWithY = self.units
        sums.y = Int128(self.units) * y
        (sums.yy, sums.xy) = (sums.y * y, self.x * y)
        return sums
    }

    /// Divides `x` and `y` of each unit by `2^exponent`.
    mutating func divide(exponent: Int) {
        self.x >>= exponent
        self.y >>= exponent
        self.xx >>= 2 * exponent
        self.yy >>= 2 * exponent
        self.xy >>= 2 * exponent
    }
}

/// Reads the value of one metric from the records of units.
package struct MetricReader: Hashable, Sendable {
    private static let limit = Int64(ExperimentLimits.valueMax) * EventTotal.scale

    package let metric: FlagMetric
    private let event: Int
    /// The event of the denominator or of the covariate.
    private let second: Int?
    private let cap: Int64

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
        guard self.metric.quantile != nil, self.metric.cap != nil else {
            return self.value(of: record, cap: self.cap)
        }
        // A guardrail on a percentile: whether the unit is beyond the threshold, and whether it has a value.
        let (x, y) = self.value(of: record, cap: Self.limit)
        let denominator = self.metric.isRatio ? y : EventTotal.scale
        guard denominator > 0 else { return (0, 0) }
        let excess = Int128(x) * Int128(EventTotal.scale) - Int128(self.cap) * Int128(denominator)
        let isBeyond = self.metric.lowerIsBetter ? excess > 0 : excess < 0
        return (isBeyond ? EventTotal.scale : 0, EventTotal.scale)
    }

    /// Whether the cap of the metric lowers the value of the unit.
    func clips(_ record: UnitRecord) -> Bool {
        self.metric.cap != nil && self.value(of: record) != self.value(of: record, cap: Self.limit)
    }

    private func value(of record: UnitRecord, cap: Int64) -> (x: Int64, y: Int64) {
        let total = record[self.event]
        let second = self.second.map { record[$0] } ?? EventTotal()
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

    private static func scaled(_ count: UInt64) -> Int64 {
        min(Int64(clamping: count), Self.limit / EventTotal.scale) * EventTotal.scale
    }
}
