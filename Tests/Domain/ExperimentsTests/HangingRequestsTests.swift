import Experiments
import FlagStore
import Flags
import Markup
import Raft
import SizeTestKit
import Testing

/// Evaluations that no report follows: requests that hang, and extra reads of the flag.
struct HangingRequestsTests {
    private static let later = Timestamp(milliseconds: 120_000)
    private var random = SplitMix64(seed: 1)

    private mutating func happens(_ chance: Double) -> Bool {
        Double(self.random.next(in: 0...9_999)) < chance * 10_000
    }

    /// Adds units whose requests each read the flag `reads` times, and report the first event with a chance.
    private mutating func serve(
        _ step: inout ObservedPhase,
        arm: Int,
        units: Int = 1_500,
        requests: Int = 1,
        reads: UInt64 = 1,
        reporting chance: Double = 1,
        retries: Bool = false
    ) {
        for _ in 0..<units {
            var (attempts, reports): (UInt64, UInt64) = (0, 0)
            while retries ? reports < requests : attempts < requests {
                attempts += 1
                if self.happens(chance) { reports += 1 }
            }
            let values = EventTotal(count: reports, sum: Int64(reports) * 100 * EventTotal.scale)
            let record = UnitRecord(
                arms: 1 << arm,
                totals: [EventTotal(count: attempts * reads), values]
            )
            step.data.add(Observations.Row(unit: UInt64(step.data.unitCount), record: record))
        }
    }

    private func expectHold(_ step: ObservedPhase, saying text: String = "too few values") throws {
        var step = step
        step.now = Self.later
        let decision = try #require(step.command(isStepDue: true)?.decision)
        step.experiment.decisions.append(decision)
        #expect(decision.action == .warn && step.command(isStepDue: true) == nil)
        let alert = ExperimentWording(.english).sentence(decision, of: step.experiment)
        #expect(alert.contains(text) && alert.contains("skip the step"), "\(alert)")
    }

    @Test(arguments: TestSize.sample([1, 20]))
    mutating func hangsHoldAStepWithoutAControlGroup(requests: Int) throws {
        var step = try ObservedPhase(guarding: "latency max=300ms", percent: 100)
        var healthy = step
        self.serve(&step, arm: 1, requests: requests, reporting: 0.5)
        #expect(step.command(isStepDue: true) == nil, "the values may be under way")
        try self.expectHold(step)
        self.serve(&healthy, arm: 1, requests: requests, reads: 3, reporting: 0.98)
        #expect(healthy.status == .passed)
    }

    @Test(arguments: TestSize.sample([1, 20]))
    mutating func anEarlierControlGroupShowsThatValuesAreSampled(requests: Int) throws {
        var first = try ObservedPhase(guarding: "latency max=300ms")
        for arm in 0...1 { self.serve(&first, arm: arm, requests: requests, reporting: 0.2) }
        var last = try ObservedPhase(guarding: "latency max=300ms", percent: 100)
        last.experiment.decisions = [try #require(first.command(isStepDue: true)?.decision)]
        var hanging = last
        self.serve(&last, arm: 1, reporting: 0.2)
        #expect(last.status == .passed)
        self.serve(&hanging, arm: 1, reporting: 0.1)
        try self.expectHold(hanging)
    }

    @Test(
        arguments: TestSize.sample(["latency margin=10%", "latency max=300ms"]),
        TestSize.sample([1, 5] as [UInt64])
    )
    mutating func retriesHideNoHangs(text: String, reads: UInt64) throws {
        var step = try ObservedPhase(guarding: text)
        self.serve(&step, arm: 0)
        var harmless = step
        self.serve(&step, arm: 1, reads: reads, reporting: 0.4, retries: true)
        try self.expectHold(step)
        self.serve(&harmless, arm: 1, reads: reads)
        #expect(harmless.status == .passed)
    }

    @Test(arguments: TestSize.sample([(0.9, 3_600), (0.67, 60)]))
    mutating func valuesUnderWayHoldNoFeatureThatReadsMoreOften(share: Double, seconds: Int) throws
    {
        var step = try ObservedPhase(guarding: "latency max=300ms")
        step.now = Timestamp(milliseconds: Int64(seconds) * 1_000)
        self.serve(&step, arm: 0, reporting: share)
        self.serve(&step, arm: 1, reads: 3, reporting: share)
        #expect(step.status == .passed)
    }

    /// The first alert of a due step at 100 % whose values arrive late, or its pass.
    private mutating func firstDecision(delay: Int, hangs: Double) throws -> SteeringDecision? {
        var step = try ObservedPhase(guarding: "latency max=300ms", percent: 100)
        let perSecond = 10
        var arrivals: [Int: [UInt64]] = [:]
        for second in 1...400 {
            for unit in (0..<perSecond).map({ UInt64(second * perSecond + $0) }) {
                step.add(arm: 1, 0, of: 1, first: Int(unit))
                let wait = Double(delay) * (0.5 + Double(self.random.next(in: 0...100)) / 100)
                if !self.happens(hangs) { arrivals[second + Int(wait), default: []].append(unit) }
            }
            for unit in arrivals[second] ?? [] {
                let record = UnitRecord(totals: [EventTotal(), EventTotal(count: 1, sum: 100_000)])
                step.data.add(Observations.Row(unit: unit, record: record))
            }
            step.now = Timestamp(milliseconds: Int64(second) * 1_000)
            guard second >= 60, second.isMultiple(of: 5) else { continue }
            if let decision = step.command(isStepDue: true)?.decision { return decision }
        }
        return nil
    }

    @Test(arguments: TestSize.sample([4, 8, 20])) mutating func lateReportsAreToldFromHangs(
        delay: Int
    ) throws {
        let harmless = try self.firstDecision(delay: delay, hangs: 0)
        let hanging = try self.firstDecision(delay: delay, hangs: 0.25)
        #expect(harmless?.cause == .passed && hanging?.isBlind == true)
    }

    @Test(arguments: [(3_600, 1.0, false), (60, 0.7, true)])
    mutating func aDelayIsAllowedForOnlyOnce(seconds: Int, share: Double, warns: Bool) throws {
        var first = try ObservedPhase(guarding: "latency max=300ms")
        first.now = Timestamp(milliseconds: Int64(seconds) * 1_000)
        for arm in 0...1 { self.serve(&first, arm: arm, reporting: share) }
        var last = try ObservedPhase(guarding: "latency max=300ms", percent: 100)
        last.experiment.decisions = [try #require(first.command(isStepDue: true)?.decision)]
        (last.experiment.phaseStartedAt, last.now) = (first.now, first.now.advanced(by: 60_000))
        self.serve(&last, arm: 1, reporting: 0.55)
        #expect(last.status == .undecided && (last.command(isStepDue: true) != nil) == warns)
    }

    @Test mutating func equalGroupsAreRarelyHeld() throws {
        var held = 0
        for _ in 0..<TestSize.count(20, small: 4) {
            var step = try ObservedPhase(guarding: "latency max=300ms")
            var isHeld = false
            for _ in 0..<4 {
                for arm in 0...1 {
                    self.serve(&step, arm: arm, units: 60, reporting: 0.5, retries: true)
                }
                isHeld = isHeld || step.status != .passed
            }
            if isHeld { held += 1 }
        }
        #expect(held <= 1)
    }

    @Test(
        .fullSize,
        arguments: ["error_rate", "error_rate max=2%", "error_rate margin=1pp"],
        [false, true]
    )
    func extraEvaluationsHideNoErrors(text: String, hasBot: Bool) throws {
        func step(errors: Int) throws -> ObservedPhase {
            var step = try ObservedPhase(guarding: text)
            step.add(arm: 0, 30, of: 6_000)
            step.add(arm: 1, 0, of: 6_000, times: 4)
            step.add(arm: 1, errors, of: 6_000, first: 6_000)
            if hasBot { step.add(arm: 0, 0, of: 1, times: 100_000) }
            return step
        }
        if text == "error_rate" {
            #expect(try step(errors: 180).status == .breached)
        } else {
            try self.expectHold(step(errors: 180), saying: "A unit has 5 evaluations")
        }
        if !hasBot { #expect(try step(errors: 24).status == .passed) }
    }

    @Test func aFeatureThatNeverAnswersIsRolledBack() throws {
        var step = try ObservedPhase(guarding: "latency").with([2_000, 0], of: 2_000)
        #expect(step.command() == nil, "the values may be under way")
        step.experiment.result = step.result
        #expect(ExperimentWording(.english).headline(step.experiment).contains("may hide harm"))
        (step.experiment.result, step.now) = (nil, Self.later)
        #expect(step.command()?.decision?.action == .rollback)
    }

    @Test func guardrailsOnErrorsAloneGetAdvice() {
        let (wording, errors) = (ExperimentWording(.english), Guardrail(metric: .errorRate))
        #expect(wording.blindSpot(of: [errors])?.contains("latency") == true)
        #expect(wording.blindSpot(of: [errors, Guardrail(metric: .latency)]) == nil)
    }
}
