import Experiments
import FlagStore
import Flags
import Markup
import Testing

@Suite("Experiments in plain words")
struct ExperimentWordingTests {
    private let wording = ExperimentWording(.english)
    private let now = Timestamp(milliseconds: 0)

    /// An analyzed experiment with the variations `old` and `new`.
    private func experiment(units: [Int], converted: [Int], daysMin: UInt32 = 0) -> Experiment {
        let plan = ExperimentPlan(
            variations: WeightedVariation.equal(["old", "new"]),
            goal: .conversion,
            daysMin: daysMin
        )
        var data = PhaseData(plan)
        for arm in units.indices {
            for unit in 0..<units[arm] {
                let totals = [
                    EventTotal(count: 1), EventTotal(count: unit < converted[arm] ? 1 : 0),
                ]
                data.add(
                    Observations.Row(
                        unit: UInt64(2 * unit + arm),
                        record: UnitRecord(arms: 1 << arm, totals: totals)
                    )
                )
            }
        }
        var experiment = Experiment(
            id: Revision(1),
            environment: EnvironmentID(organization: "acme", environment: "production"),
            flag: FlagKey("f"),
            plan: plan,
            phase: Revision(1),
            phaseStartedAt: self.now,
            startedAt: self.now,
            startedBy: "ana",
            revision: Revision(1)
        )
        experiment.result = experiment.analyzed(data, now: self.now)
        return experiment
    }

    @Test(
        "Only the better variation is a winner without objection, and only after the minimum days"
    )
    func winner() {
        let clear = self.experiment(units: [500, 500], converted: [50, 150])
        #expect(self.wording.reason(clear).contains(#"30 % with "new" and 10 % with "old""#))
        #expect(self.wording.objection(to: "new", in: clear) == nil)
        #expect(self.wording.objection(to: "old", in: clear) != nil)
        var second = clear
        second.result?.leader = "newer"
        #expect(self.wording.objection(to: "new", in: second) == nil)
        let early = self.experiment(units: [500, 500], converted: [50, 150], daysMin: 7)
        #expect(self.wording.reason(early).hasSuffix("at least 7 days."))
        #expect(self.wording.objection(to: "new", in: early) != nil)
    }

    @Test("A broken split names no winner", arguments: Language.allCases)
    func brokenSplit(language: Language) {
        let wording = ExperimentWording(language)
        let broken = self.experiment(units: [800, 400], converted: [80, 200])
        #expect(!(wording.headline(broken) + wording.reason(broken)).contains("new"))
        #expect(wording.trustChecks(broken, now: self.now).first?.answer == .no)
        #expect(wording.objection(to: "new", in: broken) != nil)
    }

    @Test("Nothing is rounded to zero or to certainty")
    func unknown() {
        let empty = self.experiment(units: [0, 0], converted: [0, 0])
        #expect(self.wording.trustChecks(empty, now: self.now).first?.answer == .unknown)
        #expect(self.wording.value(nil, of: .latency) == "unknown")
        #expect(self.wording.value(0.000_012_3, of: .errorRate) == "0.00123 %")
        #expect(self.wording.chance(1) == "> 99.9 %")
    }
}
