import Flags
import Markup
import Testing
import TimeZones

@testable import Panel

struct ExperimentChartTests {
    private static let ends = [-1e12, -3, -0.21, -0.0004, 0, 1e-12, 0.04, 0.11, 0.8, 250, 1e20]

    @Test(arguments: Self.ends, Self.ends)
    func axisContainsZeroAndTheInterval(_ one: Double, _ other: Double) {
        let (lower, upper) = (min(one, other), max(one, other))
        let ticks = IntervalScale([ResultInterval(estimate: lower, lower: lower, upper: upper)])
            .ticks
        #expect(ticks.contains(0) && (2...6).contains(ticks.count))
        #expect(ticks.contains { $0 <= lower } && ticks.contains { $0 >= upper })
    }

    @Test(arguments: [Double.nan, .infinity, -.infinity, .greatestFiniteMagnitude])
    func extremeValuesStayOnTheAxis(_ value: Double) {
        let scale = IntervalScale([ResultInterval(estimate: value, lower: -value, upper: value)])
        #expect(["0.0", "100.0"].contains(scale.position(value, from: 0, to: 100)))
    }

    @Test(arguments: [(0.5, "better"), (0.000_01, "")])
    func daysAreColoredUnlessTheSplitIsBroken(sampleRatioPValue: Double, tone: String) {
        let start = Timestamp(milliseconds: 0)
        var experiment = Experiment(
            id: Revision(1),
            environment: EnvironmentID(organization: "acme", environment: "production"),
            flag: FlagKey("pay"),
            plan: ExperimentPlan(),
            phase: Revision(1),
            phaseStartedAt: start,
            startedAt: start,
            startedBy: "ana",
            revision: Revision(1)
        )
        let arms = [ArmResult.Finding.unknown, .undecided, .better].map { finding in
            ArmResult(
                variation: "on",
                units: 500,
                finding: finding,
                lift: finding == .unknown
                    ? nil : ResultInterval(estimate: 0.1, lower: 0, upper: 0.2)
            )
        }
        experiment.checkpoints = zip([Int64(1), 2, 5], arms).map {
            Experiment.Checkpoint(time: start.advanced(by: $0 * 86_400_000 + 40), goal: [$1])
        }
        experiment.stoppedAt = start.advanced(by: 500_000_000)
        let quality = DataQuality(
            arms: [],
            sampleRatioPValue: sampleRatioPValue,
            multipleExposures: 0,
            repeatedExposures: 0,
            unexposedUnits: 0,
            lateEvents: 0,
            droppedEvents: 0
        )
        experiment.result = ExperimentResult(
            recommendation: .ship,
            goal: [arms[2]],
            guardrails: [],
            quality: quality
        )

        let format = ReaderFormat(language: .english, region: "", zone: .utc, now: start)
        let chart = ConfidenceChart(experiment, variation: "on", format: format)
        #expect(chart.points.map(\.label) == ["2", "5", "end"])
        #expect(chart.points.map(\.tone) == ["", tone, tone])
        #expect(chart.svg(label: "").text.ranges(of: "y1=\"190.0\" y2=\"19.0\"").count == 3)
    }

    @Test(arguments: ObjectHistoryRow.Kind.allCases)
    func auditLogNamesEveryKind(_ kind: ObjectHistoryRow.Kind) {
        #expect(AuditWords.kinds.contains { $0.id == kind.rawValue })
    }
}
