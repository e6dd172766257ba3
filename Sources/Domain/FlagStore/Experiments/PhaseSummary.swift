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
    /// The metrics of the plan, and those of its guardrails without their caps and as reporting rates.
    private var metrics: [MetricSummary]
    /// The same of the units in several arms, which count here in each of their treatment arms.
    private var overlaps: [MetricSummary]
    /// The position of `ExperimentPhase.eligibleError` in the records.
    private let eligibleError: Int

    /// Creates the summary of no units.
    package init(_ plan: ExperimentPlan) {
        let (events, arms) = (plan.events, plan.variations.count)
        let summed = plan.guardrails.compactMap(\.summedMetric)
        let guarded = summed.filter { $0.quantile == nil }.flatMap {
            [$0, $0.uncapped, $0.reportingRate].compactMap(\.self)
        }
        var seen: Set<FlagMetric> = []
        self.armUnits = Array(repeating: 0, count: arms)
        self.metrics = (plan.metrics + summed + guarded).filter { seen.insert($0).inserted }.map {
            MetricSummary($0, events: events, arms: arms, isGuarded: guarded.contains($0))
        }
        self.overlaps = self.metrics
        self.eligibleError = events.count
    }

    /// The statistics of a metric of the plan, or of one that is derived from a guardrail's.
    ///
    /// - Parameter withOverlap: whether a treatment arm includes its units that were in other arms too.
    package func statistics(of metric: FlagMetric, withOverlap: Bool = false) -> MetricSummary {
        guard let index = self.metrics.firstIndex(where: { $0.metric == metric }) else {
            return MetricSummary(metric, events: [], arms: self.armUnits.count, isGuarded: false)
        }
        var statistics = self.metrics[index]
        if withOverlap { statistics.add(self.overlaps[index]) }
        return statistics
    }

    /// The sums of each arm for a metric of the plan.
    package func sums(of metric: FlagMetric) -> [MetricSums] { self.statistics(of: metric).sums }

    /// Adds a unit `sign` times; -1 removes it.
    ///
    /// Its arms must be those of the plan.
    package mutating func add(_ record: UnitRecord, sign: Int = 1) {
        self.repeatedExposures += Int64(sign) * max(0, Int64(UInt32(clamping: record[0].count)) - 1)
        if let arm = record.arm {
            self.armUnits[arm] += sign
            for index in self.metrics.indices {
                self.metrics[index].add(record, to: arm, sign: sign)
            }
        } else if record.arms == 0 {
            self.unexposedUnits += sign
            let isEligible = record[self.eligibleError].count > 0
            for index in self.metrics.indices {
                self.metrics[index].addUnexposed(record, isEligible: isEligible, sign: sign)
            }
        } else {
            self.multipleExposures += sign
            for arm in self.armUnits.indices.dropFirst() where record.arms >> arm & 1 == 1 {
                for index in self.overlaps.indices {
                    self.overlaps[index].add(record, to: arm, sign: sign)
                }
            }
        }
    }
}
