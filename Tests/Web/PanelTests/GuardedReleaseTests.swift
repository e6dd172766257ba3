import BanderaValues
import ClusterTestKit
import Flags
import Markup
import Testing
import VirtualCluster

@testable import Panel

struct GuardedReleaseTests {
    private func start() throws -> User {
        let admin = try Acme.start()
        try admin.createFlag("shop", ["rollout_percentage": 0])
        return admin
    }

    /// The plan of the release that the form starts.
    private func plan(_ form: Visitor.Form) throws -> JSON {
        let admin = try self.start()
        _ = try admin.visitor().act("release-start", form.merging(["key": "shop"]) { $1 })
        return try admin.get("\(Acme.production)/releases")["releases"][0]["plan"]
    }

    @Test func theGuardedPlanIsChosenAndShowsItsLimit() throws {
        let page = try self.start().visitor().page("releases/new?flag=shop").text
        #expect(page.contains("value=\"guarded\" checked"))
        #expect(page.ranges(of: "Errors above <input name=\"limit\" value=\"2\"").count == 1)
    }

    @Test(arguments: ["2,5", "2.5 %"])
    func aSentenceReplacesTheGuardrailsOfTheGuardedPlan(limit: String) throws {
        let plan = try self.plan([
            "plan": "guarded", "card": "guarded", "guardrail": "error_rate", "test": "threshold",
            "limit": limit, "limit_unit": "%", "off_for_company": "on", "require_proof": "on",
        ])
        #expect(plan["guardrails"].each("threshold") == [0.025])
        #expect(plan["guardrails"][0]["off_for_company"] == true)
        #expect(plan["require_proof"] == true)
    }

    @Test func aSentenceWithoutALimitIsNoGuardrail() throws {
        let plan = try self.plan([
            "plan": "guarded", "card": "guarded", "guardrail": "p95(latency)", "test": "margin",
            "limit": "", "limit_unit": "%",
        ])
        #expect(plan["steps"].array.count == 5)
        #expect(plan["guardrails"].array.isEmpty)
    }

    @Test func aSentenceSaysOnlyWhatItCanReadBack() {
        let slower = GuardrailSentence.slower
        var guardrail = Guardrail(metric: slower.metric, margin: 0.07, relative: true)
        #expect(GuardrailSentence.allCases.filter { $0.says(guardrail) } == [slower])
        #expect(slower.limit(of: guardrail) == "7")
        guardrail.pauseOnPrediction = true
        #expect(!slower.says(guardrail))
        #expect(!slower.says(Guardrail(metric: slower.metric, margin: 50)))
    }

    @Test func theChartsOfAReleaseShowItsLimitItsStepAndItsRollback() throws {
        let admin = try self.start()
        try admin.run("release start shop --steps 50%:1h,100% --guardrail", "error_rate max=2%")
        let id = try #require(try admin.get("\(Acme.production)/releases")["releases"][0]["id"].int)
        let units = (0..<200).map { number -> JSON in
            let hasFeature = number.isMultiple(of: 2)
            let errors: [JSON] = hasFeature ? [["name": "error", "flag": "shop"]] : []
            return [
                "context": ["targetingKey": "u\(number)"], "events": JSON(errors),
                "exposures": [["flag": "shop", "variant": hasFeature ? "on" : "off"]],
            ]
        }
        try admin.limited(to: "server_sdk").send(
            "POST",
            "\(Acme.production)/observations",
            ["id": "first", "units": JSON(units), "wait_for_commit": true]
        )
        try admin.cluster.wait(for: "the rollback") {
            try admin.flag("shop")["status"] == "rolled_back"
        }
        admin.cluster.advance(by: .seconds(3))

        let page = try admin.visitor().page("experiments/\(id)").text
            .replacing("\u{A0}", with: " ").replacing("\u{202F}", with: " ")
        let parts = [
            "With the feature <b>100 %", "Without it <b>0 %", ">limit 2 %</text>", ">50 %</text>",
            ">rollback</text>",
        ]
        #expect(parts.filter { !page.contains($0) } == [])
        #expect(!page.contains("<h3>Mean latency"))
    }

    @Test func theEvidenceNamesACompanyAsText() throws {
        let admin = try self.start()
        try admin.run("release start shop --steps 50%:1h,100% --guardrail", "error_rate max=2%")
        let id = try #require(try admin.get("\(Acme.production)/releases")["releases"][0]["id"].int)
        let units = (0..<400).map { number -> JSON in
            let (hasFeature, isHarmed) = (number.isMultiple(of: 2), number < 60)
            let errors: [JSON] = hasFeature && isHarmed ? [["name": "error", "flag": "shop"]] : []
            return [
                "context": [
                    "targetingKey": "u\(number)", "company": isHarmed ? "<globex>" : "initech",
                ],
                "events": JSON(errors),
                "exposures": [["flag": "shop", "variant": hasFeature ? "on" : "off"]],
            ]
        }
        try admin.limited(to: "server_sdk").send(
            "POST",
            "\(Acme.production)/observations",
            ["id": "first", "units": JSON(units), "wait_for_commit": true]
        )
        try admin.cluster.wait(for: "the rollback") {
            try admin.flag("shop")["status"] == "rolled_back"
        }
        let page = try admin.visitor().page("experiments/\(id)").text
        #expect(page.contains("&lt;globex&gt;") && !page.contains("<globex>"))
    }

    @Test(
        arguments: [0, 1, 24, 25, 150, 719, 720, 10_000, 600_000] as [Int64],
        [0, 30] as [Int64]
    )
    func theWindowOfAReleaseCoversIt(minutes: Int64, daysAgo: Int64) {
        let start = Timestamp(milliseconds: 1_800_000_059_000)
        let end = start.advanced(by: minutes * 60_000)
        let now = end.advanced(by: daysAgo * 86_400_000)
        let window = UsageWindow(from: start, through: end, now: now)
        #expect((5...24).contains(window.count))
        #expect(window.step(of: start) != nil && window.step(of: end) == window.count - 1)
        #expect((window.resolution == .minute) == (minutes < 720 && daysAgo == 0))
    }

    @Test func aChartHasRoomForItsLimitAndLeavesOutNamesThatOverlap() {
        var chart = LineChart(
            "Errors",
            lines: [LineChart.Line("on", [0.1, 0.2], summary: "")],
            points: [LineChart.Place("a", at: 0), LineChart.Place("b", at: 100)],
            language: .english,
            text: { "\($0)" }
        )
        chart.limit = (2, "limit")
        chart.stages = [("first", 0.0), ("second", 4), ("third", 100)].map {
            LineChart.Place($0.0, at: $0.1)
        }
        let svg = chart.html.text
        #expect(svg.contains("class=\"limit\" x2=\"100%\" y1=\"26\""))
        #expect(svg.ranges(of: "class=\"stage\"").count == 3)
        #expect(["first", "second", "third"].filter { svg.contains($0) } == ["second", "third"])
    }
}
