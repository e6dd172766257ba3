import ClusterTestKit
import Testing
import VirtualCluster

struct ReleasePlanTests {
    private let plans = "\(Acme.path)/release-plans"
    private let shop = "\(Acme.flags)/shop"
    private let steps: JSON = [
        "steps": [["rollout_percentage": 10, "hold": "1h"], ["rollout_percentage": 100]]
    ]

    @Test func aSavedPlanKeepsTheConditionsOfSkippedSteps() throws {
        let admin = try self.start()
        let steps = "5%:2h, 10%:1h:approvals=1, 100%"
        let saved = try admin.output(
            "release plan save -o table",
            ["Día a día", "--steps", steps, "--guardrail", "error_rate max=2%"]
        )
        #expect(saved.contains("saved release plan Día a día"))
        let words = try admin.output("release plan list -o table").split(
            whereSeparator: \.isWhitespace
        )
        #expect(words.joined(separator: " ").contains("\(steps) error_rate max=2%"))
        let dryRun = try admin.output(
            "release start shop --dry-run -o table --steps",
            ["5%:2h, 100%"]
        )
        #expect(dryRun.contains("lose"))
        #expect(try admin.outcome("release start shop --plan quick --steps 100%").status == 2)
        try admin.run("release start shop --plan", "DÍA A DÍA")
        let plan = try admin.run("release show shop")["plan"]
        let fitted: JSON = [
            ["rollout_percentage": 20, "hold": "2h", "approvals": 1], ["rollout_percentage": 100],
        ]
        #expect(plan["steps"] == fitted)
        #expect(plan["guardrails"].array.count == 1)
        try admin.run("release plan remove", "Día a día")
        let names = try admin.run("release plan list")["release_plans"].each("name")
        #expect(names == ["guarded", "careful", "quick"])
    }

    @Test func aPlanIsFittedAndStartedOverHTTP() throws {
        let admin = try self.start()
        try admin.request("PUT", "\(self.plans)/slow", ["plan": self.steps]).success()
        #expect(try admin.send("DELETE", "\(self.plans)/slow?dry_run")["dry_run"] == true)
        let fitted = try admin.get("\(self.shop)/release-plans/slow")
        #expect(fitted["plan"]["steps"][0] == ["rollout_percentage": 20, "hold": "1h"])
        let headers = ["If-Match": fitted["flag_revision"].string]
        try admin.request("POST", "\(self.shop)/release", fitted["plan"], headers: headers)
            .success()
        try admin.createFlag("done")
        let finished = try admin.request("GET", "\(Acme.flags)/done/release-plans/slow")
        #expect(finished.text.contains("no step left"))
    }

    @Test func aStartWithoutStepsIsGuardedAtEveryDoor() throws {
        let admin = try self.start()
        try admin.createFlag("cart", ["rollout_percentage": 20])
        let preview = try admin.send("POST", "\(self.shop)/release-preview", [:])
        #expect(preview["steps"].array.count == 5)
        try admin.request("POST", "\(self.shop)/release", [:]).success()
        try admin.run("release start cart")
        let plan = try admin.run("release show shop")["plan"]
        #expect(try plan == admin.run("release show cart")["plan"])
        #expect(plan["steps"][0]["rollout_percentage"] == 20 && plan["guardrails"].array.count == 1)
    }

    @Test func plansAreValidatedAndLimitedToFifty() throws {
        let admin = try Acme.start()
        func save(_ name: String, _ plan: JSON) throws -> VirtualResponse {
            try admin.request("PUT", "\(self.plans)/\(name)", ["plan": plan])
        }
        try save("slow", self.steps).success()
        try save("Careful", self.steps).problem(400)
        try save(String(repeating: "x", count: 61), self.steps).problem(400)
        try save("empty", ["steps": []]).problem(400)
        try save("late", ["steps": [["rollout_percentage": 100, "approvals": 1]]]).problem(400)
        for number in 0..<49 { try save("p\(number)", self.steps).success() }
        #expect(try save("more", self.steps).text.contains("at most 50"))
        try save("SLOW", self.steps).success()
    }

    @Test func thePreviewIsTheSameOverHTTPAndOnTheCommandLine() throws {
        let admin = try self.start()
        let path = "\(self.shop)/release-preview"
        // A start in the future makes the times independent of the clock.
        let day = admin.futureDay
        try admin.updateFlag("shop", ["start_date": "\(day)T00:00:00Z"])
        let preview = try admin.send("POST", path, self.steps)
        #expect(try admin.run("release preview shop --steps", "10%:1h, 100%") == preview)
        #expect(preview["steps"].each("step") == [1, 2])
        #expect(preview["steps"][0]["earliest_start"].string.hasPrefix("\(day)T00"))
        #expect(preview["steps"][1]["earliest_start"].string.hasPrefix("\(day)T01"))
        try admin.request("POST", path, ["steps": [["rollout_percentage": 101]]]).problem(400)
        try admin.request("POST", "\(Acme.flags)/missing/release-preview", self.steps).problem(404)
    }

    private func start() throws -> User {
        let admin = try Acme.start()
        try admin.createFlag("shop", ["rollout_percentage": 20])
        return admin
    }
}
