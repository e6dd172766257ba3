internal import FlagStore
package import Flags
internal import Statistics

extension DataQuality {
    /// The p-value below which the split counts as broken.
    package static let sampleRatioAlpha = 0.001

    init(_ plan: ExperimentPlan, _ data: PhaseData) {
        let summary = data.summary
        self.init(
            arms: zip(plan.variations, summary.armUnits).map {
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
    }

    /// The units of all arms.
    package var units: UInt64 { self.arms.reduce(0) { $0 &+ $1.units } }

    /// Whether the sizes of the arms contradict their weights.
    package var hasBrokenSplit: Bool { self.sampleRatioPValue ?? 1 < Self.sampleRatioAlpha }

    /// Whether at least 10 units, and more than 1 %, were exposed to several arms.
    package var hasManyMultipleExposures: Bool {
        self.multipleExposures >= 10 && self.multipleExposures > self.units / 100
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
