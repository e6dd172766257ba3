import Experiments
import FlagStore
import Flags
import Markup
import SizeTestKit
import Testing

/// An experiment with a window of 5 seconds, analyzed a minute after its exposures.
private struct Trial {
    var phase: ObservedPhase

    init(_ goal: String, share: UInt32 = 100) throws {
        var plan = ExperimentPlan(goal: try FlagMetric(text: goal), windowSeconds: 5)
        plan.share = RolloutPercentage(thousandths: share * 1_000)
        self.phase = ObservedPhase(plan)
        self.phase.now = Timestamp(milliseconds: 60_000)
    }

    /// Adds units with one event for each of `values`, so many milliseconds after their exposure.
    mutating func add(_ units: Int, arm: Int?, _ values: [Double] = [], after delay: Int64 = 0) {
        var record = UnitRecord(arms: arm.map { 1 << $0 } ?? 0)
        if arm != nil { record.add(EventTotal(count: 1), to: 0) }
        record.timeline.expose(to: record.arms, at: Timestamp(milliseconds: 1_000))
        for (event, value) in zip(1..., values) {
            let total = EventTotal(count: 1, sum: Int64(value * 1_000))
            record.add(total, to: event)
            record.timeline.add(total, kind: event, at: Timestamp(milliseconds: 1_000 + delay))
        }
        for _ in 0..<units {
            self.phase.data.add(
                Observations.Row(unit: UInt64(self.phase.data.unitCount), record: record)
            )
        }
    }

    mutating func convert(_ hits: Int, of units: Int, arm: Int) {
        self.add(hits, arm: arm, [1])
        self.add(units - hits, arm: arm)
    }
}

extension ObservedPhase {
    fileprivate var analyzed: Experiment {
        var experiment = self.experiment
        experiment.result = self.result
        return experiment
    }

    fileprivate var checks: [TrustCheck] {
        ExperimentWording(.english).trustChecks(self.analyzed, now: self.now)
    }
}

struct BiasTests {
    /// Expects a decision if `cause` is `nil`; otherwise none, and one failed check.
    private func expect(
        _ cause: Bias.Cause?,
        _ phase: ObservedPhase,
        at location: SourceLocation = #_sourceLocation
    ) {
        let (result, isSound) = (phase.result, cause == nil)
        let headline = ExperimentWording(.english).headline(phase.analyzed)
        let isDecided = [.ship, .keepControl].contains(result.recommendation)
        let failed = phase.checks.count { $0.answer == .no }
        #expect(result.biases.map(\.cause) == [cause].compactMap(\.self), sourceLocation: location)
        #expect(isDecided == isSound && failed == (isSound ? 0 : 1), sourceLocation: location)
        #expect(headline.contains("biased") != isSound, sourceLocation: location)
        let finding = ExperimentWording(.english).name(.better, in: result)
        #expect(finding == (isSound ? "better" : "may be biased"), sourceLocation: location)
    }

    @Test(arguments: [UInt64(20), 500]) func manyLateEventsHoldAStep(late: UInt64) throws {
        var step = try ObservedPhase(guarding: "error_rate max=2%").with([0, 0], of: 1_000)
        step.data.lateEvents = late
        self.expect(late > 20 ? .lateEvents : nil, step)
        #expect((step.command(isStepDue: true) == nil) == (late > 20))
        self.expect(nil, step.with([0, 0], of: 2_000))
    }

    @Test func lateEventsOfEarlierStepsAndOfTheEndAreNoBias() throws {
        var step = try ObservedPhase(guarding: "error_rate max=2%").with([0, 0], of: 1_000)
        step.data.lateEvents = 190
        let passed = try #require(step.command(isStepDue: true)?.decision)
        step.experiment.decisions.append(passed)
        step.data.lateEvents = 380
        #expect(step.result.biases.isEmpty)
        step.data.lateEvents = 1_000
        #expect(!step.result.biases.isEmpty)
        step.experiment.stoppedAt = step.now
        #expect(step.result.biases.isEmpty)
    }

    @Test(arguments: [UInt64(20), 150]) func lateEventsCanExplainALead(late: UInt64) throws {
        var trial = try Trial("conversion")
        for arm in 0...1 { trial.convert(200 + 200 * arm, of: 2_000, arm: arm) }
        trial.phase.data.lateEvents = late
        self.expect(late > 20 ? .lateEvents : nil, trial.phase)
    }

    @Test(arguments: TestSize.sample([0, 1]), [0, 180]) func lateOutcomesEraseALead(
        winner: Int,
        late: Int
    ) throws {
        var trial = try Trial("conversion")
        trial.convert(400, of: 2_000, arm: winner)
        trial.convert(200, of: 2_000 - late, arm: 1 - winner)
        trial.add(late, arm: 1 - winner, [1], after: 8_000)
        self.expect(late > 0 ? .outcomesAfterWindow : nil, trial.phase)
    }

    @Test(arguments: [0, 190]) func earlyOutcomesMustBeAlike(inTreatment: Int) throws {
        var trial = try Trial("conversion")
        for (arm, early) in [200, inTreatment].enumerated() {
            trial.convert(200 + 200 * arm, of: 2_000 - early, arm: arm)
            trial.add(early, arm: arm, [1], after: -500)
        }
        self.expect(inTreatment == 0 ? .outcomesBeforeExposure : nil, trial.phase)
    }

    @Test(arguments: TestSize.sample([140, 5_000])) func lostExposuresExplainALead(
        unexposed: Int
    ) throws {
        var trial = try Trial("conversion")
        trial.convert(100, of: 1_860, arm: 0)
        trial.convert(240, of: 2_000, arm: 1)
        trial.add(unexposed, arm: nil, [1])
        self.expect(.unexposedUnits, trial.phase)
    }

    @Test(arguments: TestSize.sample([(UInt32(100), 20), (100, 5_000), (50, 200)]))
    func outcomesOfOutsidersAreNormal(share: UInt32, unexposed: Int) throws {
        var trial = try Trial("conversion", share: share)
        for arm in 0...1 { trial.convert(100 + 140 * arm, of: 2_000, arm: arm) }
        trial.add(unexposed, arm: nil, [1])
        self.expect(nil, trial.phase)
    }

    @Test(arguments: [0, 0.45]) func aCovariateAloneMakesNoWinner(effect: Double) throws {
        var trial = try Trial("sum(order) covariate=cart")
        for value in stride(from: 10.0, through: 30, by: 1) {
            trial.add(95, arm: 0, [value, value])
            trial.add(95, arm: 1, [value + effect, value + effect - 0.45])
        }
        self.expect(effect == 0 ? .covariate : nil, trial.phase)
    }

    @Test(arguments: TestSize.sample(["p90", "24"]), [1, 80]) func aCapMayRemoveOnlyNoise(
        cap: String,
        large: Int
    ) throws {
        var trial = try Trial("sum(order) cap=\(cap)")
        trial.add(large, arm: 0, [50_000])
        trial.add(2_000 - large, arm: 0, [20])
        trial.add(2_000, arm: 1, [24])
        self.expect(large > 1 ? .cap : nil, trial.phase)
        #expect(trial.phase.checks.contains { $0.detail.contains("at most 24") })
    }

    @Test(arguments: [0, 900]) func aMeanNeedsEqualSharesWithAValue(kept: Int) throws {
        var trial = try Trial("mean(order)")
        for (arm, small) in [900, kept].enumerated() {
            trial.add(200, arm: arm, [100])
            trial.add(small, arm: arm, [20 + 10 * Double(arm)])
            trial.add(1_800 - small, arm: arm)
        }
        self.expect(kept == 0 ? .unitsWithoutValue : nil, trial.phase)
        #expect(trial.phase.checks.contains { $0.detail.contains("1,100 of 2,000 / ") })
    }

    @Test func aBanditWithoutOutcomesSaysSo() throws {
        var trial = try Trial("click")
        trial.phase.experiment.plan.bandit = BanditPlan(periodSeconds: 10, floor: 0.1)
        for arm in 0...1 { trial.add(2_000, arm: arm) }
        #expect(trial.phase.result.recommendation == .noOutcomes)
        trial.phase.experiment.checkpoints = [
            Experiment.Checkpoint(time: Timestamp(milliseconds: 10_000), goal: [])
        ]
        #expect(trial.phase.result.recommendation == .noOutcomes)
        #expect(trial.phase.checks[0].detail.hasPrefix("Only the current period"))
    }

    @Test func anEarlierFormatStoresNoBiases() throws {
        var trial = try Trial("conversion")
        for arm in 0...1 { trial.convert(200 + 200 * arm, of: 2_000, arm: arm) }
        (trial.phase.data.lateEvents, trial.phase.experiment.stoppedAt) = (500, trial.phase.now)
        let command = try #require(trial.phase.command())
        #expect(Command.tenancy(TenancyCommand(kind: .steer(command))).format == FormatLevel.events)
        #expect(command.result?.biases.isEmpty == false)
        #expect(command.known(at: FormatLevel.epochs).result?.biases == [])
    }
}
