import BanderaClientProtocol
import Flags
import Markup
import Testing

@testable import Panel

@Suite struct MonitoringTests {
    /// 2 February 2026, 02:40 UTC.
    private static let now = Timestamp(milliseconds: 1_770_000_000_000)

    private static func health(
        _ states: [NodeHealth],
        leader: UInt64?,
        condition: NodeCondition = .unknown
    ) -> ClusterHealth {
        let nodes = zip(UInt64(1)..., states).map { id, health in
            NodeStatus(
                id: id,
                name: "node-\(id)",
                region: "MX",
                zone: "",
                role: .follower,
                term: 1,
                commit: 1,
                applied: 1,
                health: health,
                clientAddress: "",
                peerAddress: "",
                lastHeardMilliseconds: 0,
                condition: health == .lagging ? condition : .unknown
            )
        }
        return ClusterHealth(
            status: StatusResponse(nodes: nodes, leader: leader, cluster: "c", answeredBy: 1),
            language: .english
        )
    }

    private static func figures(_ evaluations: UInt64, _ variation: String = "on") -> UsageFigures {
        var counts = UsageCounts()
        counts.evaluations = evaluations
        let row = UsageRow(
            environment: EnvironmentID(organization: "acme", environment: "production"),
            flag: FlagKey("a"),
            variation: variation,
            dimension: .total,
            value: "",
            start: Self.now,
            counts: counts
        )
        return UsageFigures(row, offVariation: "off")
    }

    @Test func healthNamesItsCause() {
        #expect(Self.health([.healthy], leader: 1).level == .good)
        #expect(Self.health([.healthy, .healthy, .unreachable], leader: 1).level == .warn)
        #expect(Self.health([.healthy, .lagging, .lagging], leader: 1).level == .warn)
        let blocked = [
            (Self.health([.healthy, .healthy, .unreachable], leader: 3), "no leader"),
            (Self.health([.lagging, .unreachable, .unreachable], leader: nil), "no quorum"),
            (
                Self.health([.healthy, .lagging, .lagging], leader: 1, condition: .diskFull),
                "no quorum"
            ),
        ]
        for (health, cause) in blocked {
            #expect(health.level == .bad && health.headline.hasSuffix(cause))
        }
    }

    @Test func aNodeThatIsCutOffSpeaksOnlyForItself() {
        let alone = Self.health([.lagging, .unreachable, .unreachable], leader: nil)
        #expect(alone.headline == "This node reaches no quorum")
        #expect(alone.consequence.hasPrefix("This is only this node's view"))
        #expect(alone.state(of: alone.status.nodes[1]) == "unreachable from this node")
        let electing = Self.health([.lagging, .lagging, .lagging], leader: nil)
        #expect(electing.headline == "Changes are blocked: no leader")
    }

    @Test func everyWindowEndsWithNow() {
        for window in UsageSpan.allCases.map({ $0.window(at: Self.now) }) {
            #expect(window.step(of: Self.now) == window.count - 1)
            #expect(window.starts.compactMap(window.step) == Array(0..<window.count))
            #expect(window.step(of: window.start(window.count)) == nil)
            #expect(window.step(of: Timestamp(milliseconds: .min)) == nil)
        }
    }

    @Test func rankingLosesNoUsage() {
        var summary = UsageSummary(UsageSpan.day.window(at: Self.now))
        for (name, count) in [("c", 5), ("a", 1), ("b", 5), (UsageRow.others, 9)] {
            summary.add(Self.figures(UInt64(count)), at: Self.now, to: name)
        }
        summary.rank(keeping: 2)
        #expect(summary.groups.map(\.name) == ["b", "c"])
        #expect(summary.trend(of: summary.rest).last == 10)
        #expect(summary.total.evaluations == 20 && summary.isRecent)
    }

    @Test func adoptionCountsKnownVariationsOnly() {
        let sum = UsageFigures(
            sumOf: ["on", "off", "", UsageRow.others].map { Self.figures(1, $0) }
        )
        #expect(sum.adoptionPercent == 25)
        #expect(UsageFigures().adoptionPercent == nil)
        #expect(
            UsageFigures(sumOf: [Self.figures(.max), Self.figures(.max)]).adoptionPercent == 100
        )
    }

    @Test func reportPeriodsFollowTheCalendar() {
        let periods = ReportPeriod.recent(at: Self.now)
        #expect(
            [0, 2, 12, 13].map { periods[$0].id } == ["2026-02", "2025-12", "2026-Q1", "2025-Q4"]
        )
        #expect(periods[2].name(in: .spanish) == "diciembre de 2025")
        for period in periods {
            #expect(period.window.start(0)..<period.window.start(1) == period.range)
            #expect(period.previous.range.upperBound == period.range.lowerBound)
        }
    }

    @Test(
        arguments: [[], [nil], [0], [1, nil, 2], [.nan, .infinity, -1], [1e300, 1e-300]]
            as [[Double?]]
    )
    func chartsDrawAnyValues(values: [Double?]) {
        var chart = LineChart(
            "<t>",
            lines: [LineChart.Line("<t>", values, summary: "<t>")],
            points: [0, 50, 100].map { LineChart.Place("<t>", at: $0) },
            language: .english,
            text: { _ in "<t>" }
        )
        chart.isLastOpen = true
        let html = chart.html.text + Sparkline(values).small.text + Sparkline(values).columns.text
        #expect(!html.contains("nan") && !html.contains("inf") && !html.contains("<t>"))
    }
}
