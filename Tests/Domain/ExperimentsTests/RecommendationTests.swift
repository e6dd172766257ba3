import Experiments
import FlagStore
import Flags
import Raft
import SizeTestKit
import Testing

struct RecommendationTests {
    private let phase = ObservedPhase(ExperimentPlan(goal: .conversion, plannedUnits: 2_000))

    @Test func byTheGoal() {
        #expect(self.phase.result.recommendation == .noExposures)
        #expect(self.phase.with([0, 0], of: 500).result.recommendation == .noOutcomes)
        #expect(self.phase.with([50, 60], of: 500).result.recommendation == .keepMeasuring)
        #expect(self.phase.with([100, 110], of: 1_000).result.recommendation == .inconclusive)
        #expect(self.phase.with([50, 0], of: 500).result.recommendation == .keepControl)
        #expect(self.phase.with([0, 50], of: 500).result.recommendation == .ship)
    }

    @Test func winnerWaitsForItsDaysAndGuardrails() {
        var phase = self.phase.with([50, 120], of: 500)
        phase.experiment.plan.daysMin = 1
        #expect(phase.result.recommendation == .promising && phase.result.leader == "v1")
        phase.now = Timestamp(milliseconds: 86_400_000)
        #expect(phase.result.recommendation == .ship && phase.command()?.checkpoint != nil)
        phase.experiment.plan.guardrails = [Guardrail(query: "up", threshold: 1)]
        #expect(phase.result.recommendation == .promising)
        phase.signals.readings["up"] = .value(2)
        #expect(phase.result.recommendation == .guardrailBreached)
    }

    @Test func badDataOverruleAWinner() {
        var phase = self.phase.with([50, 120], of: 500)
        phase.add(arm: 1, 0, of: 20, first: 0)
        #expect(phase.result.recommendation == .multipleExposures)
        phase.add(arm: 0, 0, of: 300)
        #expect(phase.result.recommendation == .brokenSplit && phase.result.leader.isEmpty)
        #expect(phase.command()?.decision?.cause == .brokenSplit)
    }

    @Test func anOverlapThatBreaksTheSplitIsNamedAsTheCause() {
        var phase = self.phase.with([30, 30], of: 300)
        phase.add(arm: 1, 0, of: 100, first: 0)
        #expect(phase.result.quality.hasBrokenSplit)
        #expect(phase.result.recommendation == .multipleExposures)
    }

    @Test func tiedQuantilesAreUnknown() {
        var phase = ObservedPhase(
            ExperimentPlan(goal: FlagMetric(event: "order", aggregation: .count, quantile: 0.5)),
            percentages: [90, 10]
        )
        phase.add(arm: 0, 2_160, of: 4_500)
        phase.add(arm: 1, 255, of: 500)
        #expect(phase.result.goal[1].finding == .unknown)
    }

    /// The wire format rejects NaN and infinity.
    @Test(arguments: TestSize.sample(UInt64(1)...300, step: 61))
    func extremeDataGiveFiniteResults(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        func pick<Item>(_ items: [Item]) -> Item { items[Int(random.next() % UInt64(items.count))] }
        var metric = FlagMetric(
            event: "x",
            aggregation: pick(FlagMetric.Aggregation.allCases),
            lowerIsBetter: pick([true, false])
        )
        if metric.aggregation == .rate { metric.per = pick(["y", "evaluation"]) }
        if !metric.isRatio { metric.covariate = pick(["", "y"]) }
        var plan = ExperimentPlan(
            goal: metric,
            plannedUnits: pick([0, 1, 2_000_000]),
            alpha: pick([0.0001, 0.2])
        )
        plan.guardrails = [
            Guardrail(metric: metric),
            Guardrail(metric: metric, threshold: pick([-1e12, 0, 0.5, 1e12])),
            Guardrail(
                metric: metric,
                margin: pick([1e-300, 1e12]),
                relative: pick([true, false])
            ),
        ]
        switch seed % 5 {
        case 0: plan.goal?.quantile = pick([0.001, 0.5])
        case 1: plan.goal?.capQuantile = pick([0.001, 0.999])
        case 2: (plan.bandit, plan.guardrails) = (BanditPlan(periodSeconds: 1, floor: 0.01), [])
        default: break
        }
        var phase = ObservedPhase(plan)
        phase.now = Timestamp(milliseconds: 86_400_000)
        for _ in 0..<3 {
            let size: UInt64 = pick([1, 60, 120])
            for arm: UInt64 in 0...1 {
                let totals = (0..<pick([1, 3])).map { _ in
                    EventTotal(
                        count: pick([0, 1, 3, .max]),
                        sum: pick([0, 1, -1, 100, .max, .min])
                    )
                }
                for unit in 0..<size {
                    let record = UnitRecord(
                        arms: 1 << arm,
                        totals: plan.events.map { _ in pick(totals) }
                    )
                    phase.data.add(Observations.Row(unit: arm * 115 + unit, record: record))
                }
            }
            let decision = phase.command()?.decision
            #expect(
                self.isFinite(phase.result.document) && self.isFinite(decision?.document ?? .null)
            )
            if let weights = decision?.weights.map(\.weight), !weights.isEmpty {
                #expect(weights.reduce(0, +) == WeightedVariation.total && !weights.contains(0))
            }
        }
    }

    private func isFinite(_ value: Value) -> Bool {
        switch value {
        case .number(let number): number.isFinite
        case .array(let items): items.allSatisfy(self.isFinite)
        case .object(let fields): fields.map(\.value).allSatisfy(self.isFinite)
        default: true
        }
    }
}
