import Experiments
import FlagStore
import Flags
import SizeTestKit
import Testing

struct GuardrailStatusTests {
    private func step(_ guardrail: Guardrail, percent: UInt32 = 50) -> ObservedPhase {
        ObservedPhase(
            ExperimentPlan(guardrails: [guardrail]),
            percentages: [100 - percent, percent]
        )
    }

    @Test(.fullSize) func comparisonWithoutAMargin() {
        let step = self.step(Guardrail(metric: .errorRate))
        #expect(step.with([0, 3], of: 49).status == .unknown)
        #expect(step.with([0, 0], of: 100).status == .undecided)
        #expect(step.with([0, 1], of: 2_000).status == .undecided)
        #expect(step.with([0, 1], of: 5_000).status == .passed)
        #expect(step.with([20, 20], of: 200).status == .undecided)
        #expect(step.with([120, 120], of: 12_000).status == .passed)
        #expect(step.with([30, 46], of: 3_000).status == .undecided)
        #expect(step.with([30, 65], of: 3_000).status == .predicted)
        #expect(step.with([30, 70], of: 3_000).status == .breached)
        #expect(self.step(Guardrail(metric: .errorRate), percent: 100).status == .notApplicable)
    }

    @Test(.fullSize) func margins() {
        let absolute = self.step(Guardrail(metric: .errorRate, margin: 0.05))
        #expect(absolute.with([30, 70], of: 3_000).status == .passed)
        #expect(absolute.with([30, 200], of: 3_000).status == .breached)
        let relative = self.step(Guardrail(metric: .errorRate, margin: 0.5, relative: true))
        #expect(relative.with([300, 300], of: 2_000).status == .passed)
        #expect(relative.with([0, 0], of: 4_000).status == .passed)
        #expect(relative.with([0, 30], of: 2_000).status == .breached)
    }

    @Test(arguments: [
        Guardrail(metric: .errorRate, threshold: 0.02), Guardrail(metric: .errorRate),
        Guardrail(metric: .latency, threshold: 300),
    ])
    func oneExtremeUserNeitherHidesNorCausesABreach(guardrail: Guardrail) {
        let isLatency = guardrail.metric == .latency
        func status(isHarmful: Bool) -> GuardrailResult.Status {
            var step = self.step(guardrail)
            step.add(arm: 0, isLatency ? 300 : 3, of: 300, value: 100)
            step.add(
                arm: 1,
                isLatency ? 299 : isHarmful ? 150 : 3,
                of: 299,
                value: isHarmful ? 900 : 100
            )
            // A loop of retries, or a request that hung for five minutes.
            var record = UnitRecord(arms: 1 << 1, totals: [EventTotal(count: 1)])
            record.add(
                EventTotal(count: isLatency ? 1 : 1_000, sum: 300_000 * EventTotal.scale),
                to: 1
            )
            step.data.add(Observations.Row(unit: .max, record: record))
            return step.status
        }
        #expect(status(isHarmful: true) == .breached)
        #expect(status(isHarmful: false) == (isLatency ? .undecided : .predicted))
    }

    @Test func meansAndRatesTakeACap() throws {
        var step = self.step(try Guardrail(text: "latency cap=200ms max=300ms"))
        step.add(arm: 1, 100, of: 100, value: 900, times: 3)
        #expect(step.result.guardrails[0].value == 200)
        #expect(try FlagMetric(text: "error_rate cap=1").cap == 1)
        #expect(throws: FlagsError.self) { try FlagMetric(text: "latency cap=p99") }
    }

    @Test func thresholdUsesItsOwnVariance() {
        let step = self.step(Guardrail(metric: .conversion, threshold: 0.99))
        #expect(step.with([60, 60], of: 60).status == .undecided)
        #expect(step.with([2_000, 2_000], of: 2_000).status == .passed)
        let rare = self.step(Guardrail(metric: .conversion, threshold: 0.005))
        #expect(rare.with([20, 10], of: 4_000).status != .breached)
    }

    @Test(arguments: TestSize.sample([FlagMetric.Aggregation.share, .count, .sum]), [nil, 0.03])
    func missingConversionsBreachOnlyIfTheControlHasSome(
        aggregation: FlagMetric.Aggregation,
        threshold: Double?
    ) {
        let step = self.step(
            Guardrail(
                metric: FlagMetric(event: "order", aggregation: aggregation),
                threshold: threshold
            )
        )
        #expect(step.with([50, 0], of: 1_000).status == .breached)
        #expect(step.with([0, 0], of: 1_000).status == .unknown)
    }

    @Test func meansCountZerosButNotMissingValues() {
        #expect(self.step(Guardrail(metric: .latency)).with([0, 0], of: 2_000).status == .unknown)
        var step = self.step(Guardrail(metric: .feedback))
        step.add(arm: 0, 100, of: 500, value: 1)
        step.add(arm: 1, 100, of: 500, value: 0)
        #expect(step.status == .breached)
    }

    @Test(
        arguments: [
            (nil, .unknown), (.problem("timeout"), .unknown), (.invalid("syntax"), .unknown),
            (.value(1), .passed), (.value(1.1), .breached), (.value(.infinity), .breached),
            (.value(-.infinity), .passed), (.partial(0), .unknown), (.partial(2), .breached),
        ] as [(Signals.Reading?, GuardrailResult.Status)]
    )
    func queries(reading: Signals.Reading?, status: GuardrailResult.Status) {
        var step = self.step(Guardrail(query: "up", threshold: 1))
        step.signals.readings["up"] = reading
        #expect(step.status == status && step.result.guardrails[0].value?.isFinite != false)
    }

    @Test func steeringWaitsWarnsOnceAndRollsBack() throws {
        var step = self.step(Guardrail(metric: .errorRate, margin: 0.01))
        #expect(step.command(isStepDue: true) == nil)
        step = step.with([30, 30], of: 3_000)
        #expect(step.command() == nil && step.command(isStepDue: true)?.decision?.cause == .passed)
        step = step.with([0, 35], of: 35)
        let warning = try #require(step.command()?.decision)
        #expect(warning.action == .warn)
        step.experiment.decisions.append(warning)
        #expect(step.command(isStepDue: true) == nil)
        #expect(step.with([0, 20], of: 20).command()?.decision?.action == .rollback)
    }
}
