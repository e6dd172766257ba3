internal import FlagStore
package import Flags
internal import Statistics

extension DataQuality {
    /// The p-value below which the split counts as broken.
    package static let sampleRatioAlpha = 0.001

    init(_ experiment: Experiment, _ data: PhaseData, now: Timestamp) {
        let (plan, summary) = (experiment.plan, data.summary)
        // The weights of a bandit hold only for its current period.
        let period =
            plan.hasPeriodCohorts ? data.attribution?.goalSums(in: experiment.currentPeriod) : nil
        self.init(
            arms: zip(plan.variations, period?.map(\.units) ?? summary.armUnits).map {
                ArmSize(
                    variation: $0.variation,
                    share: Double($0.weight) / Double(WeightedVariation.total),
                    units: UInt64($1)
                )
            },
            multipleExposures: UInt64(summary.multipleExposures),
            repeatedExposures: UInt64(summary.repeatedExposures),
            unexposedUnits: UInt64(summary.unexposedUnits),
            lateEvents: data.lateEvents,
            droppedEvents: data.droppedEvents
        )
        self.sampleRatioPValue = self.sampleRatio?.pValue
        guard let attribution = data.attribution else { return }
        self.outcomesBeforeExposure = attribution.outcomesBeforeExposure
        self.outcomesAfterWindow = attribution.outcomesAfterWindow
        guard let bandit = plan.bandit else {
            self.movedUnits = UInt64(attribution.movedUnits)
            return
        }
        self.reassignedUnits = UInt64(attribution.movedUnits) + self.multipleExposures
        self.multipleExposures = 0
        // A period begins with exposures by the weights of the last one.
        if !experiment.checkpoints.isEmpty,
            now.milliseconds(since: experiment.splitStartedAt) < Int64(bandit.periodSeconds) * 100
        {
            self.sampleRatioPValue = nil
        }
    }

    /// The units of all arms.
    package var units: UInt64 { self.arms.reduce(0) { $0 &+ $1.units } }

    /// Whether the sizes of the arms contradict their weights.
    package var hasBrokenSplit: Bool { self.sampleRatioPValue ?? 1 < Self.sampleRatioAlpha }

    /// Whether at least 10 units, and more than 1 %, got several variations.
    package var hasManyMultipleExposures: Bool {
        let count = self.multipleExposures &+ self.movedUnits
        return count >= 10 && count > self.units / 100
    }

    /// Whether the units in several arms, which no arm counts, are most of those that the split lacks.
    var isSplitBrokenByOverlap: Bool {
        let whole = self.arms.filter { $0.share > 0 }.map { Double($0.units) / $0.share }.max() ?? 0
        return self.hasManyMultipleExposures
            && 2 * Double(self.multipleExposures) >= whole - Double(self.units)
    }

    /// The test of the split; `nil` while an arm is too small for it.
    var sampleRatio: SampleRatio? {
        let test = SampleRatio(
            counts: self.arms.map { Double($0.units) },
            weights: self.arms.map(\.share)
        )
        return test?.smallestExpectedCount ?? 0 >= 8 ? test : nil
    }
}
