package import Flags

/// The sufficient statistics of one metric, by arm.
package struct MetricSummary: Hashable, Sendable {
    package private(set) var sums: [MetricSums]
    /// Only for the metric of a guardrail that can have extreme units; otherwise empty.
    package private(set) var histograms: [UnitHistogram]
    /// The units whose value exceeds the cap of the metric.
    package private(set) var clippedUnits: [Int]
    /// The sums of the units that have a value and no exposure.
    package private(set) var unexposedSums = MetricSums()
    /// The part of these that is known to be eligible for an arm.
    package private(set) var eligibleSums = MetricSums()
    private let reader: MetricReader

    init(_ metric: FlagMetric, events: [String], arms: Int, isGuarded: Bool) {
        self.reader = MetricReader(metric, events: events)
        self.sums = Array(repeating: MetricSums(), count: arms)
        self.histograms = Array(
            repeating: UnitHistogram(metric),
            count: isGuarded && metric.aggregation != .share ? arms : 0
        )
        self.clippedUnits = Array(repeating: 0, count: arms)
    }

    /// The metric that it summarizes.
    package var metric: FlagMetric { self.reader.metric }

    /// Adds a unit to an arm `sign` times; -1 removes it.
    mutating func add(_ record: UnitRecord, to arm: Int, sign: Int) {
        let value = self.reader.value(of: record)
        self.sums[arm].add(value, sign: sign)
        if !self.histograms.isEmpty { self.histograms[arm].add(value, sign: sign) }
        if self.reader.clips(record) { self.clippedUnits[arm] += sign }
    }

    /// Adds a unit without an exposure `sign` times; -1 removes it.
    mutating func addUnexposed(_ record: UnitRecord, isEligible: Bool, sign: Int) {
        let value = self.reader.value(of: record)
        guard value.x != 0 else { return }
        self.unexposedSums.add(value, sign: sign)
        if isEligible { self.eligibleSums.add(value, sign: sign) }
    }

    /// Adds other units of the same metric.
    mutating func add(_ other: MetricSummary) {
        for arm in self.sums.indices {
            self.sums[arm].add(other.sums[arm])
            if !self.histograms.isEmpty { self.histograms[arm].add(other.histograms[arm]) }
            self.clippedUnits[arm] += other.clippedUnits[arm]
        }
    }
}

extension FlagMetric {
    /// The same metric without its cap.
    package var uncapped: FlagMetric {
        var metric = self
        metric.cap = nil
        return metric
    }

    /// For the mean of a cost, such as latency: its number of values per evaluation.
    package var reportingRate: FlagMetric? {
        guard self.aggregation == .mean, self.lowerIsBetter else { return nil }
        return FlagMetric(
            event: self.event,
            aggregation: .rate,
            per: BuiltInEvent.evaluation.rawValue
        )
    }
}

extension Guardrail {
    /// Whether its cap keeps the metric from ever exceeding the maximum.
    package var isDisabledByCap: Bool {
        guard let metric = self.metric, metric.lowerIsBetter, let cap = metric.cap,
            let threshold = self.threshold
        else { return false }
        return cap <= threshold
    }
}
