import Experiments
import FlagStore
import Flags
import Markup
import SizeTestKit
import Testing

/// An experiment whose reports arrive day by day.
private struct Days {
    var stored: StoredExperiment
    var now = Timestamp(milliseconds: 0)

    init(windowDays: UInt32 = 7, goal: FlagMetric = .conversion, bandit: BanditPlan? = nil) {
        let plan = ExperimentPlan(goal: goal, bandit: bandit, windowSeconds: windowDays * 86_400)
        self.stored = StoredExperiment(ObservedPhase(plan).experiment)
    }

    var experiment: Experiment {
        var experiment = self.stored.experiment
        experiment.result = experiment.analyzed(self.stored.data, now: self.now)
        return experiment
    }

    var result: ExperimentResult {
        self.stored.experiment.analyzed(self.stored.data, now: self.now)
    }

    func check(_ question: String) -> TrustCheck? {
        ExperimentWording(.english).trustChecks(self.experiment, now: self.now).first {
            $0.question.contains(question)
        }
    }

    mutating func expose(_ units: Range<Int>, arm: Int) {
        self.report(units, arm: arm, UnitRecord(arms: 1 << arm, totals: [EventTotal(count: 1)]))
    }

    mutating func convert(_ units: Range<Int>, arm: Int) {
        self.report(units, arm: arm, UnitRecord(totals: [EventTotal(), EventTotal(count: 1)]))
    }

    /// Each arm has its own units.
    mutating func report(_ units: Range<Int>, arm: Int, _ record: UnitRecord) {
        let (experiment, rows) = (
            self.stored.experiment,
            units.map { Observations.Row(unit: UInt64(2 * $0 + arm), record: record) }
        )
        self.stored.add(
            Observations(
                environment: experiment.environment,
                flag: experiment.flag,
                phase: experiment.phase,
                rows: rows
            ),
            now: self.now.advanced(by: 5_000)
        )
    }

    /// Lets days pass, and a bandit end its periods.
    mutating func wait(days: Int) {
        for _ in 0..<days {
            self.now = self.now.advanced(by: 86_400_000)
            let command = Steering(self.stored.experiment, self.stored.data, now: self.now)
                .command()
            guard let checkpoint = command?.checkpoint, let weights = command?.decision?.weights
            else { continue }
            self.stored.experiment.checkpoints.append(checkpoint)
            self.stored.experiment.plan.variations = weights
        }
    }
}

struct ConversionWindowTests {
    private static let bandit = BanditPlan(periodSeconds: 86_400, floor: 0.1)

    /// 2,000 units per arm; 4 % and 10 % have converted.
    private func earlyLead(windowDays: UInt32 = 7, bandit: BanditPlan? = nil) -> Days {
        var days = Days(windowDays: windowDays, bandit: bandit)
        for arm in 0...1 { days.expose(0..<2_000, arm: arm) }
        days.convert(0..<80, arm: 0)
        days.convert(0..<200, arm: 1)
        return days
    }

    @Test(
        arguments: TestSize.sample([
            FlagMetric.conversion,
            FlagMetric(event: "order", aggregation: .count, capQuantile: 0.99),
        ])
    )
    func outcomesBeforeTheExposureAreExcludedAndShown(goal: FlagMetric) {
        var days = Days(goal: goal)
        for arm in 0...1 { days.convert(1_200..<2_000, arm: arm) }
        days.wait(days: 1)
        for arm in 0...1 {
            days.expose(0..<2_000, arm: arm)
            days.convert(0..<200 + 100 * arm, arm: arm)
        }
        days.wait(days: 8)
        #expect(
            days.result.goal.map(\.value) == [0.1, 0.15] && days.result.recommendation == .ship
        )
        #expect(days.check("outcomes")?.answer == .yes)
        #expect(days.check("outcomes")?.detail.contains("before the exposure: 1,600") == true)
    }

    @Test func nothingIsDecidedWhileLateOutcomesCanReverseIt() {
        var days = self.earlyLead()
        days.wait(days: 5)
        #expect(
            days.result.recommendation == .promising && days.check("outcomes")?.answer == .notYet
        )
        #expect(ExperimentWording(.english).reason(days.experiment).hasSuffix("can reverse them."))
        var stopped = days
        stopped.stored.experiment.stoppedAt = days.now
        stopped.wait(days: 9)
        #expect(
            stopped.result.recommendation == .promising && stopped.check("outcomes")?.answer == .no
        )
        days.convert(80..<320, arm: 0)
        #expect(days.result.recommendation == .keepMeasuring)
        days.wait(days: 3)
        #expect(days.result.recommendation == .keepControl && !days.result.provisional)
    }

    @Test func aDecisionLeavesOutUnitsWithAnOpenWindow() {
        var days = self.earlyLead()
        days.wait(days: 8)
        for arm in 0...1 { days.expose(2_000..<9_000, arm: arm) }
        #expect(
            days.result.recommendation == .ship && days.result.goal.map(\.value) == [0.04, 0.1]
        )
        #expect(days.result.quality.openUnits == 14_000 && days.result.measuredUnits == 4_000)
    }

    @Test(arguments: [nil, Self.bandit]) func aWindowThatIsTooShortIsTold(bandit: BanditPlan?) {
        var days = self.earlyLead(windowDays: 1, bandit: bandit)
        days.wait(days: 3)
        days.convert(80..<100, arm: 0)
        #expect(
            days.result.quality.outcomesAfterWindow == 20 && days.check("outcomes")?.answer == .yes
        )
        days.convert(100..<320, arm: 0)
        #expect(days.result.recommendation == .promising && days.check("outcomes")?.answer == .no)
    }

    @Test func aBanditCrownsTheArmWhoseOutcomesComeAPeriodLater() {
        var days = Days(bandit: Self.bandit)
        var late = 0..<0
        for first in stride(from: 0, to: 7_500, by: 1_500) {
            let sizes = days.stored.experiment.plan.variations.map {
                1_500 * Int($0.weight) / Int(WeightedVariation.total)
            }
            for arm in 0...1 { days.expose(first..<first + sizes[arm], arm: arm) }
            days.convert(first..<first + sizes[0] / 10, arm: 0)
            days.convert(first..<first + sizes[1] / 25, arm: 1)
            days.convert(late, arm: 1)
            late = first + sizes[1] / 25..<first + sizes[1] / 5
            days.wait(days: 1)
            #expect(days.result.leader != "v0")
        }
        #expect(days.result.leader == "v1" && days.result.recommendation == .promising)
        #expect(days.result.goal.map { (($0.value ?? 0) * 100).rounded() } == [10, 20])
        #expect(days.stored.experiment.plan.variations.map(\.weight) == [10_000, 90_000])
    }

    @Test func aBanditMovesTrafficWithoutNewUnits() {
        var days = self.earlyLead(bandit: Self.bandit)
        days.wait(days: 20)
        #expect(days.stored.experiment.checkpoints.count == 2 && !days.result.provisional)
        #expect(days.stored.experiment.plan.variations.map(\.weight) == [10_000, 90_000])
    }

    @Test func movedUnitsAndChangesTakeTheTrustAway() {
        var days = self.earlyLead()
        var bypass = UnitRecord()
        bypass.timeline.add(
            EventTotal(),
            kind: UnitTimeline.bypass(serving: 1),
            at: Timestamp(milliseconds: 5_000)
        )
        days.wait(days: 8)
        #expect(days.check("separate")?.answer == .yes)
        var changed = days
        changed.stored.experiment.disruptions = [
            Experiment.Disruption(time: days.now, flag: "checkout", fields: ["status"])
        ]
        #expect(changed.check("separate")?.answer == .unknown)
        #expect(changed.check("separate")?.detail.contains("flag checkout (status)") == true)
        days.report(0..<1, arm: 0, bypass)
        #expect(days.check("separate")?.answer == .unknown && days.result.recommendation == .ship)
        days.report(0..<2_000, arm: 0, bypass)
        #expect(days.check("separate")?.answer == .no && days.result.quality.movedUnits == 2_000)
        #expect(days.result.recommendation == .multipleExposures && days.result.leader.isEmpty)
    }

    @Test func theReportNamesAnEarlierMethodAndTheTuning() {
        let days = self.earlyLead(windowDays: 0)
        #expect(days.result.recommendation == .ship && days.check("outcomes")?.answer == .unknown)
        #expect(days.check("outcomes")?.detail.contains("keeps its method") == true)
        #expect(days.check("any time")?.detail.contains("tuned for 5,000 units") == true)
    }
}
