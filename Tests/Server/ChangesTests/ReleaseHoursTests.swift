import ClusterTestKit
import Flags
import Testing
import VirtualCluster

struct ReleaseHoursTests {
    @Test func aStepWaitsForWorkingHours() throws {
        let team = try self.teamAtMidnight()
        try team.ana.run(
            "release start pay --steps 20%:1h,50%:1h,100% --hours",
            "Mon-Sun 09:00-17:00"
        )
        #expect(try team.rollout(afterHours: 2) == 20)
        let shown = try team.ana.output("release show pay -o table")
        #expect(shown.contains("its working hours, until") && shown.contains("T09:00:00"))
        #expect(shown.contains("steps begin Mon-Sun 09:00-17:00 UTC"))
        #expect(
            try team.ana.request("GET", "\(Acme.flags)/pay/release/wait").text.contains("T09:00:00")
        )
        // The night does not count for the hold of the next step.
        #expect(try team.rollout(afterHours: 7) == 50)
        #expect(try team.rollout(afterHours: 2) == 100)
    }

    @Test func aLateApprovalWaitsButASkipDoesNot() throws {
        let team = try self.teamAtMidnight()
        try team.ana.run(
            "release start pay --steps 20%:manual,50%:1h,100% --hours",
            "Mon-Sun 00:00-01:00"
        )
        #expect(try team.rollout(afterHours: 2) == 20)
        try team.ana.run("release approve pay")
        #expect(try team.rollout() == 20)
        #expect(try team.rollout(afterHours: 22) == 50)
        #expect(try team.rollout(afterHours: 2) == 50)
        try team.ana.run("release skip pay")
        #expect(try team.rollout() == 100)
    }

    @Test func thePreviewUsesTheZoneOfTheHours() throws {
        let team = try self.teamAtMidnight()
        let preview = "release preview pay --steps 20%:1h,100% --hours"
        let steps = try team.ana.run(preview, "Mon-Sun 09:00-17:00 America/Bogota")["steps"]
        #expect(steps[1]["earliest_start"].string.contains("T14:00:00"))
        #expect(
            try team.ana.refusal(preview, "Mon 09:00-17:00 Mars/Olympus").contains(
                "unknown time zone"
            )
        )
    }

    @Test func aReleaseKeepsTheChangesOfItsZone() throws {
        let team = try ReleaseTeam()
        try team.ana.run(
            "release start pay --steps 20%:1h,100% --hours",
            "Mon-Fri 09:00-17:00 America/New_York"
        )
        let offsets = try team.ana.run("release show pay")["plan"]["utc_offsets"].array
        #expect(offsets.count >= 7)
        for offset in offsets.dropFirst() {
            #expect(
                offset["since"].string.contains(
                    offset["minutes"] == -240 ? "T07:00:00Z" : "T06:00:00Z"
                )
            )
        }
    }

    /// A minute after midnight in UTC.
    private func teamAtMidnight() throws -> ReleaseTeam {
        let team = try ReleaseTeam()
        let cluster = team.admin.cluster
        cluster.skip(.milliseconds(86_460_000 - cluster.now.milliseconds % 86_400_000))
        return team
    }
}
