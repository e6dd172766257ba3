import BanderaValues
import Drills
import Markup
import Testing

struct DrillPlanTests {
    private func plan(_ json: String) throws -> DrillPlan {
        try DrillPlan(document: JSONReader.value(Array(json.utf8)))
    }

    @Test func whatIsNotSaidIsStandard() throws {
        let plan = try self.plan(#"{"drill": "x-1", "faults": [{"kill": "leader", "for": "5s"}]}"#)
        #expect(plan.title == LocalizedText(en: "x-1", es: "x-1"))
        #expect(plan.objectives == .standard)
        #expect(plan.nodes == 3)
        #expect(plan.steps.first?.duration == 5_000)
        #expect(plan.needsPermission)
    }

    @Test func aDrillHasObjectivesOfItsOwn() throws {
        let plan = try self.plan(
            """
            {"drill": "x", "faults": [{"transfer": "leader"}], "title": {"en": "A", "es": "B"},
             "objectives": {"without_writes": "none", "writes_accepted": 0, "converged": "1m"},
             "stop_when": {"evaluations_failed": 7}}
            """
        )
        #expect(plan.objectives.limits[.withoutWrites] == nil)
        #expect(plan.objectives.limits[.writesAccepted] == 0)
        #expect(plan.objectives.limits[.converged] == 60_000)
        #expect(plan.objectives.limits[.writesLost] == 0)
        #expect(plan.stopWhen.limits[.evaluationsFailed] == 7)
        #expect(plan.title[.spanish] == "B")
        #expect(!plan.needsPermission)
    }

    @Test func roundTripsApplyToRegionsOfAnyName() throws {
        let plan = try self.plan(
            #"{"drill": "x", "round_trips": ["40ms", "70ms", "50ms"], "faults": [{"transfer": "leader"}]}"#
        )
        #expect(plan.distances == .latinAmerica && plan.needsPermission)
        let regions = ["MX", "MX", "CO", "AR", "CL"]
        let times = plan.distances?.roundTrips(from: "AR", among: regions)
        #expect(times == ["MX": 70, "CO": 50, "CL": 50])
    }

    @Test(arguments: [
        (#"{"drill": "x", "faults": [{"cut_link": "leader", "for": "5s"}]}"#, "the other end"),
        (#"{"drill": "x", "faults": [{"delay": "all", "for": "5s", "by": "2s"}]}"#, "at most 1s"),
        (#"{"drill": "x", "faults": [{"loss": "all", "for": "5s", "percent": 31}]}"#, "1 to 30"),
        (#"{"drill": "x", "faults": [{"kill": "all", "for": "5s", "to": "all"}]}"#, "no meaning"),
        (#"{"drill": "x", "faults": [{"transfer": "leader"}], "round_trips": []}"#, "1 to 64"),
        (#"{"drill": "x", "faults": [{"transfer": "leader"}], "round_trips": [40]}"#, "40ms"),
        (#"{"faults": []}"#, "must have a member named drill"),
        (#"{"drill": "Leader kill", "faults": []}"#, "1 to 64 of a-z"),
        (#"{"drill": "x", "faults": []}"#, "from 1 to 32 faults"),
        (#"{"drill": "x", "faults": [{"kill": "leader"}]}"#, "how long it lasts"),
        (#"{"drill": "x", "faults": [{"kill": "boss", "for": "5s"}]}"#, "'boss' is no node"),
        (#"{"drill": "x", "faults": [{"for": "5s"}]}"#, "what happens to which node"),
        (
            #"{"drill": "x", "faults": [{"kill": "leader", "pause": "leader", "for": "5s"}]}"#,
            "what happens to which node"
        ),
        (#"{"drill": "x", "faults": [{"kill": "leader", "for": "5"}]}"#, "not a duration"),
        (#"{"drill": "x", "faults": [{"kill": "leader", "for": "11m"}]}"#, "at most 10m"),
        (#"{"drill": "x", "faults": [{"clock": "leader", "for": "5s"}]}"#, "by how much"),
        (#"{"drill": "x", "faults": [{"kill": "leader", "for": 5}]}"#, "needs a unit"),
        (#"{"drill": "x", "faults": [{"kill": 2, "for": "5s"}]}"#, "'2.0' is no node"),
        (
            #"{"drill": "x", "faults": [{"kill": "leader", "for": "5s", "by": "1s"}]}"#,
            "by has no meaning for kill"
        ),
        (
            #"{"drill": "x", "faults": [{"slow_disk": "leader", "for": "5s", "by": "11s"}]}"#,
            "at most 10s"
        ),
        (
            #"{"drill": "x", "faults": [{"transfer": "leader"}], "stop_when": {"converged": "1s"}}"#,
            "unknown member \"converged\""
        ),
        (
            #"{"drill": "x", "faults": [{"kill": "all", "for": "5s"}], "load": {"writers": 0}}"#,
            "writers must be from 1 to 50"
        ),
        (
            #"{"drill": "x", "faults": [{"kill": "all", "for": "5s"}], "objectives": {"speed": 1}}"#,
            "unknown member \"speed\""
        ),
    ])
    func aMistakeIsNamed(json: String, message: String) throws {
        let error = #expect(throws: FlagsError.self) { try self.plan(json) }
        #expect(error?.message.contains(message) == true, "\(error?.message ?? "")")
    }
}
