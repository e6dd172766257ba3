import Experiments
import Flags
import SizeTestKit
import Testing

struct PercentileGuardrailTests {
    @Test(
        arguments: TestSize.sample(
            [(40, GuardrailResult.Status.passed), (500, .undecided), (1_000, .breached)],
            step: 2
        )
    )
    func theShareOfSlowRequestsDecides(slow: Int, status: GuardrailResult.Status) throws {
        var phase = try ObservedPhase(guarding: "p95(latency) max=500ms")
        phase.add(arm: 0, 4_000, of: 4_000, value: 100, times: 3)
        // Requests at the threshold are within it. Without single values, those of a unit count at their mean.
        phase.add(arm: 1, 4_000 - slow, of: 4_000 - slow, value: 500, times: 3)
        phase.add(arm: 1, slow, of: slow, value: 501)
        #expect(
            phase.status == status
                && phase.result.guardrails[0].value == Double(slow) / Double(12_000 - 2 * slow)
        )
        #expect(phase.sentence.contains("At most 5 % of the requests may be beyond 500 ms."))
    }

    @Test func aMinimumCountsTheUnitsBelowIt() throws {
        var phase = try ObservedPhase(guarding: "p10(feedback) min=3")
        phase.add(arm: 1, 700, of: 700, value: 5)
        phase.add(arm: 1, 300, of: 300, value: 1)
        #expect(phase.status == .breached)
    }

    @Test func anEventThatNobodyReportsDoesNotPass() throws {
        let phase = try ObservedPhase(guarding: "p95(count(retry)) max=3").with([0, 0], of: 5_000)
        #expect(phase.status == .unknown && phase.result.guardrails[0].unreported)
    }
}
