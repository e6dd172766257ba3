package import Flags

/// What a guardrail measures of one unit.
struct UnitScore {
    /// Values are millionths, so that a rare error of a busy unit is not rounded away.
    static let scale: Int64 = 1_000_000

    /// The numerator and the denominator of the metric, in thousandths.
    var x: Int64
    var y: Int64
    var value: Int64
    /// The single values, as those of event 0; only for a percentile without a threshold.
    var values = ValueCounts()
}

/// Reads the scores of units for a guardrail.
///
/// Every score is a ratio: a metric per unit has the denominator 1.
struct ScoreReader: Hashable, Sendable {
    private let reader: MetricReader
    /// For a percentile with a threshold: the score is the share of values beyond this level.
    private let limit: ValueLevel?
    private let isProportion: Bool

    var metric: FlagMetric { self.reader.metric }

    /// `nil` for a query.
    init?(_ guardrail: Guardrail, events: [String]) {
        guard let metric = guardrail.metric else { return nil }
        self.reader = MetricReader(metric, events: events)
        let threshold = metric.quantile == nil ? nil : guardrail.threshold
        self.limit = threshold.flatMap(EventTotal.init(value:)).map { ValueLevel($0.sum) }
        self.isProportion = metric.isProportion
    }

    /// `nil` if the unit has no value, such as no latency.
    func score(of record: UnitRecord) -> UnitScore? {
        var (x, y) = self.reader.value(of: record)
        if !self.metric.isRatio { y = EventTotal.scale }
        guard y > 0 || x != 0 else { return nil }
        let own = Self.ratio(x, y)
        guard let quantile = self.metric.quantile else {
            // One unit in a loop of retries counts as one that fails.
            return UnitScore(x: x, y: y, value: self.isProportion ? min(own, UnitScore.scale) : own)
        }
        let values = self.values(of: record, mean: own / (UnitScore.scale / EventTotal.scale))
        let counts = values.counts(of: 0)
        y = MetricReader.scaled(counts.reduce(0) { $0 + $1.count })
        guard let limit = self.limit else {
            let value =
                (values.quantile(quantile, of: 0) ?? 0) * Double(UnitScore.scale / EventTotal.scale)
            return UnitScore(x: x, y: y, value: Int64(min(max(value, -1e18), 1e18)), values: values)
        }
        let beyond = counts.filter {
            self.metric.lowerIsBetter ? $0.level > limit : $0.level < limit
        }
        x = MetricReader.scaled(beyond.reduce(0) { $0 + $1.count })
        return UnitScore(x: x, y: y, value: Self.ratio(x, y))
    }

    /// The event whose single values it reads, and the highest level on the lower side of its threshold.
    var percentile: (event: Int, edge: ValueLevel?)? {
        guard self.metric.quantile != nil, self.metric.aggregation == .mean else { return nil }
        return (self.reader.event, self.limit?.advanced(by: self.metric.lowerIsBetter ? 0 : -1))
    }

    /// The values that a percentile ranks: the events of a mean, and otherwise the unit's one value.
    ///
    /// Earlier SDKs report only totals, whose events are taken to have the mean.
    private func values(of record: UnitRecord, mean: Int64) -> ValueCounts {
        var (values, rest) = (ValueCounts(), 1 as UInt64)
        if let event = self.percentile?.event {
            rest = record[event].count
            for (level, count) in record.values.counts(of: event) {
                values.add(count, at: level, of: 0)
                rest -= min(rest, count)
            }
        }
        values.add(rest, at: ValueLevel(mean), of: 0)
        return values
    }

    private static func ratio(_ x: Int64, _ y: Int64) -> Int64 {
        let (product, isLarge) = x.multipliedReportingOverflow(by: UnitScore.scale)
        guard isLarge else { return product / max(y, EventTotal.scale) }
        return Int64(
            clamping: Int128(x) * Int128(UnitScore.scale) / Int128(max(y, EventTotal.scale))
        )
    }
}

/// The scores of one guardrail in a group of units.
package struct GroupSummary: Hashable, Sendable {
    /// The units whose scores have the same level.
    package struct Cell: Hashable, Sendable {
        /// Of the scores, in millionths.
        package fileprivate(set) var sum: Int128 = 0
        package fileprivate(set) var units = 0
        package let level: ValueLevel

    }

    /// The factor from the unit of the metric to a score.
    package static let scale = Double(UnitScore.scale)

    package private(set) var sums = MetricSums()
    /// In ascending order; none is empty.
    package private(set) var cells: [Cell] = []
    /// For a percentile without a threshold: the values of all units, as those of event 0.
    package private(set) var values = ValueCounts()

    package init() {}

    /// The group without a part of its units.
    package func removing(_ part: GroupSummary) -> GroupSummary {
        var rest = self
        rest.sums.add(part.sums, sign: -1)
        rest.values.add(part.values, sign: -1)
        for cell in part.cells { rest.add(-cell.units, sum: -cell.sum, at: cell.level) }
        return rest
    }

    /// Adds a unit `sign` times; -1 removes it.
    mutating func add(_ score: UnitScore, sign: Int) {
        self.sums.add((score.x, score.y), sign: sign)
        self.values.add(score.values, sign: sign)
        self.add(sign, sum: Int128(score.value) * Int128(sign), at: ValueLevel(score.value))
    }

    private mutating func add(_ units: Int, sum: Int128, at level: ValueLevel) {
        let index = self.cells.partitioningIndex { $0.level >= level }
        if index == self.cells.count || self.cells[index].level != level {
            self.cells.insert(Cell(level: level), at: index)
        }
        self.cells[index].units += units
        self.cells[index].sum += sum
        if self.cells[index].units == 0 { self.cells.remove(at: index) }
    }
}
