import Experiments
import FlagStore
import Flags
import SizeTestKit
import Testing

/// Harm that the plain figures of a guardrail do not show.
struct HiddenHarmTests {
    /// Expects that a due step does not advance, and raises one alert with this text.
    private func expectHold(_ step: ObservedPhase, saying text: String) throws {
        var step = step
        let decision = try #require(step.command(isStepDue: true)?.decision)
        step.experiment.decisions.append(decision)
        #expect(decision.isBlind && step.command(isStepDue: true) == nil)
        #expect(step.sentence.contains(text), "\(step.sentence)")
    }

    @Test(
        arguments: TestSize.sample(
            [(1_500, .breached), (170, .breached), (30, .passed)]
                as [(Int, GuardrailResult.Status)],
            step: 2
        )
    )
    func aBusyUnitDilutesNoErrorRate(errors: Int, status: GuardrailResult.Status) throws {
        var step = try ObservedPhase(guarding: "error_rate max=5%").with([0, errors], of: 3_000)
        step.add(arm: 1, 0, of: 1, times: 1_000_000)
        #expect(step.status == status)
    }

    @Test(arguments: TestSize.sample(["latency max=300ms", "latency margin=50ms"]))
    func botsDiluteNoLatency(text: String) throws {
        var step = try ObservedPhase(guarding: text)
        for arm in 0...1 {
            step.add(arm: arm, 1_200, of: 1_200, value: arm == 0 ? 100 : 1_050)
            step.add(arm: arm, 20, of: 20, value: 5, times: 6_000)
        }
        #expect(step.status == .breached)
    }

    @Test(
        .fullSize,
        arguments: ["error_rate max=2%", "error_rate margin=2pp"],
        [0, 1] as [UInt64]
    )
    func unitsThatFallBackCount(text: String, errors: UInt64) throws {
        var step = try ObservedPhase(guarding: text, percent: 5)
        step.add(arm: 0, 0, of: 19_000)
        step.add(arm: 1, 0, of: 900)
        let record = UnitRecord(
            arms: 0b11,
            totals: [EventTotal(count: 2), EventTotal(count: errors)]
        )
        for unit: UInt64 in 0..<100 {
            step.data.add(Observations.Row(unit: .max - unit, record: record))
        }
        #expect(step.status == (errors == 0 ? .passed : .breached))
    }

    @Test(arguments: TestSize.sample(["latency cap=2s max=3s", "latency cap=100ms"]))
    func aCapHidesNoHarm(text: String) throws {
        var step = try ObservedPhase(guarding: text)
        for arm in 0...1 { step.add(arm: arm, 2_000, of: 2_000, value: arm == 0 ? 300 : 30_000) }
        try self.expectHold(step, saying: "The cap hides a breach")
    }

    @Test(arguments: TestSize.sample(["latency cap=2s", "latency cap=2s max=300ms"]))
    func aCapOnOutliersLetsAStepPass(text: String) throws {
        var step = try ObservedPhase(guarding: text)
        for arm in 0...1 { step.add(arm: arm, 3_000, of: 3_000, value: 100) }
        step.add(arm: 1, 3, of: 3, value: 600_000)
        #expect(step.status == .passed)
    }

    @Test(
        arguments: TestSize.sample(["latency", "latency max=300ms"]),
        TestSize.sample([0, 200, 1_700])
    )
    func unitsWithoutAValueHoldAStep(text: String, values: Int) throws {
        let step = try ObservedPhase(guarding: text)
        try self.expectHold(step.with([2_000, values], of: 2_000), saying: "too few values")
        let even = step.with([1_210, 1_200], of: 2_000)
        #expect(even.status == .passed && even.sentence.contains(" with a value)"))
        #expect(step.with([20, 20], of: 2_000).status == .unknown)
    }

    @Test(arguments: TestSize.sample(["latency", "latency max=300ms"]), [UInt64(14), 19])
    func returningUnitsWithHangingRequestsHoldAStep(text: String, answered: UInt64) throws {
        var step = try ObservedPhase(guarding: text)
        step.add(arm: 0, 2_000, of: 2_000, times: 20)
        step.add(arm: 1, 2_000, of: 2_000, times: answered)
        guard answered == 14 else { return #expect(step.status == .passed) }
        try self.expectHold(step, saying: "too few values")
    }

    @Test func aMeanBreachesIfNobodyBuys() throws {
        let step = try ObservedPhase(guarding: "mean(order_value) higher")
        #expect(step.with([1_000, 0], of: 1_000).status == .breached)
        #expect(step.with([5, 0], of: 1_000).status == .unknown)
    }

    @Test func theEvidenceNamesTheFeatureAndAnUnreportedMean() throws {
        let step = try ObservedPhase(guarding: "latency").with([0, 0], of: 100)
        #expect(step.with([1, 1], of: 1).sentence.contains("with the feature"))
        #expect(step.sentence.contains("No exposed unit has reported the event latency"))
    }

    @Test func headlinesFitTheStateOfARelease() throws {
        func headline(_ step: ObservedPhase) -> String {
            var experiment = step.experiment
            experiment.result = step.result
            return ExperimentWording(.english).headline(experiment)
        }
        let starting = try ObservedPhase(guarding: "error_rate max=2%", percent: 100)
        #expect(headline(starting) == "This step waits for its first exposures.")
        var completed = try ObservedPhase(guarding: "latency", percent: 100)
        completed.experiment.stoppedAt = completed.now
        #expect(headline(completed) == "No guardrail stopped the release.")
    }

    @Test(arguments: [1e-12, -1e-12])
    func zeroHasNoSign(value: Double) {
        #expect(ExperimentWording(.english).difference(value, of: .latency) == "0 ms")
    }
}
