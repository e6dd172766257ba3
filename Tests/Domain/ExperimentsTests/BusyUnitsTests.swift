import Experiments
import FlagStore
import Flags
import Markup
import Raft
import SizeTestKit
import Testing

/// Maximums in steps where a few units have much of the traffic.
struct BusyUnitsTests {
    /// Eight units with 30 % of the requests, and the first decision of ten looks.
    private func firstDecision(seed: UInt64, busyErrors: [Double]) throws -> SteeringDecision? {
        var random = SplitMix64(seed: seed)
        var step = try ObservedPhase(guarding: "error_rate max=3%")
        let arms = (0..<8).map { _ in Int(random.next(in: 0...1)) }
        func errors(of requests: Int, rate: Double) -> Int {
            (0..<requests).count { _ in Double(random.next(in: 0...999)) < rate * 1_000 }
        }
        for _ in 0..<10 {
            for (unit, arm) in arms.enumerated() {
                let failed = UInt64(errors(of: 30, rate: busyErrors[arm]))
                let totals = [EventTotal(count: 30), EventTotal(count: failed)]
                let record = UnitRecord(arms: 1 << arm, totals: totals)
                step.data.add(Observations.Row(unit: .max - UInt64(unit), record: record))
            }
            for arm in 0...1 { step.add(arm: arm, errors(of: 280, rate: 0.01), of: 280) }
            if let decision = step.command()?.decision { return decision }
        }
        return nil
    }

    @Test(.fullSize) func harmRaisesAnAlarmAndChanceDoesNot() throws {
        func alarms(_ busyErrors: [Double]) throws -> Int {
            try (1...60).compactMap { try self.firstDecision(seed: $0, busyErrors: busyErrors) }
                .count
        }
        #expect(try alarms([0.01, 0.5]) >= 57)
        #expect(try alarms([0.01, 0.01]) <= 3)
        #expect(try alarms([0.05, 0.05]) <= 3)
    }

    @Test(
        arguments: TestSize.sample(["error_rate max=3%", "latency max=200ms"]),
        TestSize.sample([1, 2])
    )
    func theWarningHasTheFigures(text: String, units: Int) throws {
        var step = try ObservedPhase(guarding: text)
        for arm in 0...1 {
            step.add(arm: arm, text.hasPrefix("latency") ? 8_000 : 8, of: 8_000, value: 100)
        }
        step.add(arm: 1, units, of: units, value: 1_500, times: 1_500)
        // A mean can be that of one outlier, so it warns only when it holds the step.
        let decision = try step.requireDecision(isStepDue: text.hasPrefix("latency"))
        #expect(decision.action == .warn && step.command(isStepDue: true) == nil)
        #expect(step.sentence.contains("not proven") && step.sentence.contains("Measured"))
        step.add(arm: 0, units, of: units, value: 1_500, times: 1_500)
        #expect(step.result.guardrails[0].reason == .outage)
    }
}
