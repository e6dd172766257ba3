import Experiments
import FlagStore
import Flags
import Testing

struct BreakdownTests {
    private func groups(_ segment: String = "", _ hits: [Int], of units: Int) -> CohortValues {
        var groups = CohortValues()
        for (arm, hits) in hits.enumerated() {
            for (x, size) in [(EventTotal.scale, hits), (0, units - hits)] {
                groups[UnitGroup(segment: segment, variation: "v\(arm)"), default: GroupValues()]
                    .add((x, 0), units: size, keepsValue: false)
            }
        }
        return groups
    }

    @Test func aVariationThatThePlanLacksIsShown() {
        let phase = ObservedPhase(ExperimentPlan(goal: .conversion))
        var breakdown = Breakdown(comparing: phase.experiment.plan)
        breakdown.add(.conversion, self.groups("", [10, 20, 90], of: 100))
        #expect(
            breakdown.results[0].arms.map(\.value) == [0.1, 0.2, 0.9] && breakdown.comparisons == 2
        )
    }

    @Test func oneSegmentHasTheFiguresOfTheExperiment() {
        let phase = ObservedPhase(ExperimentPlan(goal: .conversion)).with([500, 620], of: 5_000)
        var breakdown = Breakdown(comparing: phase.experiment.plan)
        breakdown.add(.conversion, self.groups("", [500, 620], of: 5_000))
        #expect(
            breakdown.results.map(\.arms) == [phase.result.goal]
                && phase.result.goal[1].finding == .better
        )
    }

    @Test func moreSegmentsNeedMoreEvidence() throws {
        let phase = ObservedPhase(ExperimentPlan(goal: .conversion)).with([500, 620], of: 5_000)
        var all = self.groups("lucky", [500, 620], of: 5_000)
        for index in 0..<150 {
            all.merge(self.groups("s\(index)", [100, 100], of: 1_000)) { $1 }
        }
        var breakdown = Breakdown(comparing: phase.experiment.plan)
        breakdown.add(.conversion, all)
        let (first, last) = (
            try #require(breakdown.results.first), try #require(breakdown.results.last)
        )
        #expect(
            breakdown.comparisons == 101 && last.segment == Breakdown.others
                && last.arms[0].units == 51_000
        )
        #expect(
            first.arms[1].finding == .undecided
                && first.arms[1].pValue == min(1, 101 * (phase.result.goal[1].pValue ?? 0))
        )
    }

    @Test func theFormsOfUnicodeStayApart() {
        let names = ["Pen\u{303}a", "Pe\u{F1}a"]
        var groups = CohortValues()
        for segment in names {
            for variation in names {
                groups[UnitGroup(segment: segment, variation: variation), default: GroupValues()]
                    .add((0, 0), keepsValue: false)
            }
        }
        var breakdown = Breakdown(comparing: nil)
        breakdown.add(.conversion, groups)
        #expect(breakdown.results.map(\.segment).isSame(as: names))
        for result in breakdown.results {
            #expect(result.arms.map(\.variation).isSame(as: names))
            #expect(result.arms.map(\.units) == [1, 1])
        }
    }

    @Test func withoutRandomizationNothingIsCompared() {
        var breakdown = Breakdown(comparing: nil)
        breakdown.add(.conversion, self.groups("", [100, 900], of: 1_000))
        #expect(
            breakdown.results[0].arms.map(\.value) == [0.1, 0.9]
                && breakdown.results[0].arms[1].pValue == nil && breakdown.comparisons == 0
        )
    }

    @Test func theEngineDecidesOnlyWithUnitsWhoseWindowHasEnded() {
        let phase = ObservedPhase(ExperimentPlan(goal: .conversion)).with([10, 10], of: 100)
        let all = self.groups("", [5_000_000, 5_100_000], of: 50_000_000)
        let open = phase.experiment.reanalyzed(phase.result, all: all, closed: [:], now: phase.now)
        #expect(
            open.isFromEngine && open.quality.units == 100_000_000
                && open.recommendation == .promising
        )
        #expect(
            phase.experiment.reanalyzed(phase.result, all: all, closed: all, now: phase.now)
                .recommendation == .ship
        )
    }

    @Test func savedMetricsKeepTheirDirection() throws {
        let saved = SavedMetrics([("refunds", "rate(refund/order) lower")])
        #expect(
            try saved.resolve([Guardrail(text: "@refunds max=2%")]) == [
                Guardrail(text: "rate(refund/order) max=2%")
            ]
        )
        #expect(try saved.resolve(FlagMetric(text: "@refunds")).lowerIsBetter)
        #expect(throws: FlagsError.self) { try saved.resolve([Guardrail(text: "@refunds min=2%")]) }
        #expect(throws: FlagsError.self) { try saved.resolve(FlagMetric(text: "@typo")) }
        #expect(throws: FlagsError.self) { try FlagMetric(text: "@refunds cap=5") }
    }
}
