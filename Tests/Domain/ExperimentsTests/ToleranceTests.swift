import Experiments
import FlagStore
import Flags
import SizeTestKit
import Testing

/// Guardrails without a limit, and their evidence.
struct ToleranceTests {
    @Test(
        arguments: TestSize.sample(
            [
                ("latency", [100, 150], 0), ("latency", [100, 150], 1),
                ("latency margin=10%", [100, 150], 0),
                ("sum(revenue) higher", [10, 5], 1), ("sum(revenue) higher", [10, 5], 0),
            ] as [(String, [Int64], Int)]
        ),
        TestSize.sample([1, 5])
    )
    func outliersHideNoRegression(scenario: (String, [Int64], Int), outliers: Int) throws {
        let (text, values, arm) = scenario
        var step = try ObservedPhase(guarding: text)
        for arm in 0...1 { step.add(arm: arm, 3_000, of: 3_000, value: values[arm]) }
        step.add(arm: arm, outliers, of: outliers, value: 600_000)
        #expect(step.status == .breached)
        let isHidden = (arm == 0) == text.hasPrefix("latency")
        #expect(step.sentence.contains("outliers hide the harm") == isHidden)
    }

    @Test(arguments: TestSize.sample([0, 1]))
    func anOutlierNeitherWidensTheToleranceNorIsIgnored(arm: Int) throws {
        var step = try ObservedPhase(guarding: "latency")
        for arm in 0...1 { step.add(arm: arm, 3_000, of: 3_000, value: 100) }
        #expect(step.sentence.contains("The tolerance is 10 ms; greater harm is ruled out."))
        step.add(arm: arm, 1, of: 1, value: 600_000)
        #expect(step.status == .undecided)
        #expect(try #require(step.result.guardrails[0].tolerance) < 10.2)
    }

    @Test(.fullSize, arguments: [0, 1])
    func aHealthCheckNeitherHidesNorCausesABreach(arm: Int) throws {
        var step = try ObservedPhase(guarding: "error_rate")
        step.add(arm: arm, 0, of: 1, times: 1_000_000)
        #expect(step.with([200, 400], of: 2_000).status == .breached)
        #expect([.passed, .undecided].contains(step.with([800, 800], of: 8_000).status))
    }

    @Test(arguments: TestSize.sample(["conversion", "sum(spend) higher"]))
    func halfOfRarePurchasesIsNotTolerated(text: String) throws {
        let step = try ObservedPhase(guarding: text).with([38, 27], of: 3_750)
        let result = step.result.guardrails[0]
        #expect(result.status == .undecided && !step.sentence.contains("not below"))
        let expected: Double = 0.2 * 38 / 3_750
        #expect(abs(try #require(result.tolerance) - expected) < 1e-12)
    }

    @Test func aControlGroupWithoutErrorsToleratesAQuarterPoint() throws {
        let step = try ObservedPhase(guarding: "error_rate").with([0, 0], of: 4_000)
        #expect(step.status == .passed && step.sentence.contains("tolerance is 0.25 points"))
    }

    @Test func theDefaultNeedsAThousandUnits() throws {
        let step = try ObservedPhase(guarding: "latency").with([999, 999], of: 999)
        #expect(step.status == .undecided)
        #expect(step.with([1, 1], of: 1).status == .passed)
    }

    @Test func aThresholdShowsTheControlGroup() throws {
        let step = try ObservedPhase(guarding: "error_rate max=2%")
        let outage = step.with([130, 120], of: 1_000).sentence
        #expect(outage.contains("13 % in the control group") && outage.contains("about as bad"))
        #expect(step.with([30, 120], of: 1_000).status == .breached)
    }

    @Test func boundsOfARateEndAtAHundredPercent() throws {
        let step = try ObservedPhase(guarding: "error_rate max=2%").with([0, 59], of: 60)
        #expect(step.result.guardrails[0].bounds?.upper == 1)
    }
}
