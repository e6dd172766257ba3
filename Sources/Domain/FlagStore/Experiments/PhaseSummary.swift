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
    package private(set) var guardrails: GuardrailSummary
    private let readers: [MetricReader]
    /// By reader, then by arm.
    private var sums: [[MetricSums]]

    /// Creates the summary of no units.
    package init(_ plan: ExperimentPlan) {
        let events = plan.events
        var seen: Set<FlagMetric> = []
        self.armUnits = plan.variations.map { _ in 0 }
        self.guardrails = GuardrailSummary(plan)
        self.readers = plan.metrics.filter { seen.insert($0).inserted }.map {
            MetricReader($0, events: events)
        }
        self.sums = self.readers.map { _ in plan.variations.map { _ in MetricSums() } }
    }

    /// The sums of each arm for a metric of the plan.
    package func sums(of metric: FlagMetric) -> [MetricSums] {
        self.readers.firstIndex { $0.metric == metric }.map { self.sums[$0] }
            ?? self.armUnits.map { _ in MetricSums() }
    }

    /// Adds units of which only one metric is known; without an arm, they were exposed to several.
    package mutating func add(_ sums: MetricSums, of metric: FlagMetric, to arm: Int?) {
        guard let arm else {
            self.multipleExposures += sums.units
            return
        }
        self.armUnits[arm] += sums.units
        for index in self.readers.indices where self.readers[index].metric == metric {
            self.sums[index][arm].add(sums)
        }
    }

    /// Adds a unit `sign` times; -1 removes it.
    ///
    /// Its arms must be those of the plan.
    package mutating func add(_ record: UnitRecord, sign: Int = 1) {
        self.repeatedExposures += Int64(sign) * max(0, Int64(UInt32(clamping: record[0].count)) - 1)
        self.guardrails.add(record, sign: sign)
        if let arm = record.arm {
            self.armUnits[arm] += sign
            for index in self.readers.indices {
                self.sums[index][arm].add(self.readers[index].value(of: record), sign: sign)
            }
        } else if record.arms == 0 {
            self.unexposedUnits += sign
        } else {
            self.multipleExposures += sign
        }
    }
}
