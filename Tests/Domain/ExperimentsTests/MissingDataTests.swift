import Experiments
import FlagStore
import Flags
import Markup
import SizeTestKit
import Testing

struct MissingDataTests {
    private func text(_ phase: ObservedPhase, _ language: Language = .english) -> String {
        var experiment = phase.experiment
        experiment.result = phase.result
        let wording = ExperimentWording(language)
        return wording.headline(experiment) + " " + wording.reason(experiment)
    }

    @Test(arguments: [[0, 0], [50, 50], [0, 50], [500, 500]])
    func onlyABalancedCovariateAdjusts(missing: [Int]) {
        var phase = ObservedPhase(
            ExperimentPlan(goal: FlagMetric(event: "order", aggregation: .sum, covariate: "before"))
        )
        for unit in 0..<1_000 {
            let (arm, index) = (unit % 2, unit / 2)
            let value = EventTotal(count: 1, sum: Int64(75 + index % 50) * EventTotal.scale)
            var record = UnitRecord(arms: 1 << arm, totals: [EventTotal(count: 1), value])
            if index >= missing[arm] { record.add(value, to: 2) }
            phase.data.add(Observations.Row(unit: UInt64(unit), record: record))
        }
        let isUsable = missing[0] == missing[1] && missing[0] < 500
        #expect(phase.result.goal[1].finding == .undecided)
        #expect(self.text(phase).contains("adjusted") == isUsable)
        #expect(self.text(phase, .spanish).contains("Se ignora") != isUsable)
    }

    @Test func tiesAreUnknownAtThePlannedSize() {
        let goal = FlagMetric(event: "order", aggregation: .sum, quantile: 0.5)
        var phase = ObservedPhase(ExperimentPlan(goal: goal, plannedUnits: 500))
        phase.add(arm: 0, 300, of: 300, value: 3)
        phase.add(arm: 1, 300, of: 300, value: 6)
        #expect(self.text(phase).hasPrefix("The result is unknown"))
        #expect(self.text(phase).hasSuffix("Compare the mean instead."))
    }

    @Test func plannedSizeOfAMeanCountsUnitsWithValues() {
        let phase = ObservedPhase(ExperimentPlan(goal: .feedback, plannedUnits: 1_000))
        #expect(phase.with([63, 63], of: 500).result.recommendation == .keepMeasuring)
        #expect(self.text(phase.with([63, 63], of: 500)).contains("126 of"))
        #expect(phase.with([500, 500], of: 600).result.recommendation == .inconclusive)
    }

    @Test(arguments: TestSize.sample([nil, 0.1] as [Double?]))
    func unreportedCustomEventDoesNotPass(threshold: Double?) {
        let metric = FlagMetric(event: "errors", aggregation: .count, lowerIsBetter: true)
        let step = ObservedPhase(
            ExperimentPlan(guardrails: [Guardrail(metric: metric, threshold: threshold)])
        )
        let silent = step.with([0, 0], of: 2_000)
        #expect(silent.status == .unknown)
        #expect(self.text(silent).contains("No exposed unit has reported the event errors."))
        #expect(step.with([1, 0], of: 4_000).status == .passed)
    }

    @Test(arguments: Language.allCases, [UInt64(0), 5])
    func missingExposuresNameTheUnit(language: Language, dropped: UInt64) {
        var phase = ObservedPhase(ExperimentPlan(goal: .conversion))
        phase.experiment.plan.unit = "compnay"
        phase.data.droppedEvents = dropped
        #expect(self.text(phase, language).contains("compnay"))
    }

    @Test func zerosAreNotCalledMissing() {
        var phase = ObservedPhase(ExperimentPlan(goal: .feedback))
        for arm in 0...1 { phase.add(arm: arm, 100, of: 100, value: 0) }
        #expect(self.text(phase).contains("rounded to thousandths"))
    }

    @Test func correctionIsNamedBesideAnIntervalWithoutZero() {
        let phase = ObservedPhase(ExperimentPlan(goal: .conversion), percentages: [25, 25, 25, 25])
            .with([100, 100, 100], of: 1_000)
        let texts = stride(from: 140, to: 170, by: 3).map { (hits: Int) -> String in
            var whole = phase
            whole.add(arm: 3, hits, of: 1_000)
            return self.text(whole)
        }
        #expect(texts.contains { $0.contains("correction for several variations") })
    }
}
