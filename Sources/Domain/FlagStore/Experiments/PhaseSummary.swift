package import Flags

/// The sufficient statistics of a phase.
///
/// They depend only on the records of its units.
package struct PhaseSummary: Hashable, Sendable {
    /// The number of units in each arm.
    package private(set) var armUnits: [Int]
    /// Units that were exposed to several arms.
    package private(set) var multipleExposures = 0
    /// Units with outcomes and without an exposure.
    package private(set) var unexposedUnits = 0
    /// Exposures after the first one of a unit.
    package private(set) var repeatedExposures: Int64 = 0
    private let readers: [MetricReader]
    /// By metric, then by arm.
    private var sums: [[MetricSums]]
    /// The same for the metrics of guardrails that can have extreme units; otherwise empty.
    private var histograms: [[UnitHistogram]]

    /// Creates the summary of no units.
    package init(_ plan: ExperimentPlan) {
        let (events, arms) = (plan.events, plan.variations.count)
        self.armUnits = Array(repeating: 0, count: arms)
        self.readers = plan.metrics.map { MetricReader($0, events: events) }
        self.histograms = plan.metrics.map { metric in
            let isNeeded =
                metric.aggregation != .share && plan.guardrails.contains { $0.metric == metric }
            return Array(repeating: UnitHistogram(metric), count: isNeeded ? arms : 0)
        }
        self.sums = self.readers.map { _ in Array(repeating: MetricSums(), count: arms) }
    }

    /// The sums of each arm for a metric of the plan.
    package func sums(of metric: FlagMetric) -> [MetricSums] {
        self.readers.firstIndex { $0.metric == metric }.map { self.sums[$0] }
            ?? self.armUnits.map { _ in MetricSums() }
    }

    /// The histogram of each arm for the metric of a guardrail; empty for a share.
    package func histograms(of metric: FlagMetric) -> [UnitHistogram] {
        self.readers.firstIndex { $0.metric == metric }.map { self.histograms[$0] } ?? []
    }

    /// Adds a unit `sign` times; -1 removes it.
    ///
    /// Its arms must be those of the plan.
    package mutating func add(_ record: UnitRecord, sign: Int = 1) {
        self.repeatedExposures += Int64(sign) * max(0, Int64(UInt32(clamping: record[0].count)) - 1)
        guard let arm = record.arm else {
            if record.arms == 0 {
                self.unexposedUnits += sign
            } else {
                self.multipleExposures += sign
            }
            return
        }
        self.armUnits[arm] += sign
        for index in self.readers.indices {
            let value = self.readers[index].value(of: record)
            self.sums[index][arm].add(value, sign: sign)
            if !self.histograms[index].isEmpty {
                self.histograms[index][arm].add(value, sign: sign)
            }
        }
    }
}
