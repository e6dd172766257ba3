import ClusterTestKit
import Testing
import VirtualCluster

/// Working hours and changed guardrails through the panel's forms.
struct ReleaseGuardrailsTests {
    @Test func aReleaseGetsHoursAndThenOtherGuardrails() throws {
        let admin = try Acme.start()
        try admin.createFlag("pay", ["rollout_percentage": 0])
        let ben = try admin.addMember("ben").visitor()
        #expect(try ben.page("releases/guardrails?flag=pay").text.contains("no running release"))
        #expect(
            try ben.act(
                "release-start",
                ["key": "pay", "plan": "guarded", "hours": "Tue 09:00-17:00"]
            ).status == 200
        )
        let releases = try ben.page("releases").text
        #expect(releases.contains("Change the guardrails…"))
        #expect(try ben.page("releases/guardrails?flag=pay").text.contains("Wait for proof"))
        let revision = try admin.flag("pay")["revision"].string
        let statuses = try ["250ms", "900ms"].map { limit in
            try ben.act(
                "release-guardrails",
                [
                    "key": "pay", "revision": revision, "guardrail": "latency", "test": "threshold",
                    "limit": limit,
                ]
            ).status
        }
        #expect(
            statuses[0] == 200 && statuses[1] != 200,
            "the second form has not seen the first change"
        )
        #expect(try ben.page("audit").text.contains("changed the guardrails of"))
        let plan = try admin.run("release show pay")["plan"]
        #expect(
            plan["hours"] == "Tue 09:00-17:00 UTC" && plan["guardrails"].each("threshold") == [250]
        )
    }
}
