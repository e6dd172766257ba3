import BanderaValues
import ClusterTestKit
import Testing
import VirtualCluster

struct ScheduleTests {
    @Test func aChangeIsScheduledShownAndCancelled() throws {
        let admin = try Acme.startWithPay()
        let day = admin.futureDay
        try admin.run("organization put acme --time-zone America/Mexico_City")
        let text = try admin.output("flag rollout pay 50 -o table --at", ["\(day) 09:00"])
        let id = try admin.run("schedule list")["change_sets"].single()["id"]
        #expect(text.contains("\(day)T09:00:00"))
        #expect(text.contains("bandera schedule cancel \(id)"))
        #expect(try admin.run("flag get pay")["rollout_percentage"] == 100)
        let shown = try admin.output("schedule show \(id) -o table")
        #expect(shown.contains("rollout_percentage: 100 -> 50"))
        #expect(try admin.refusal("undo \(id)").contains("cancel it instead"))
        try admin.run("schedule cancel \(id)")
        #expect(try admin.run("schedule list")["change_sets"] == [])
    }

    @Test func anInvalidTimeChangesNothing() throws {
        let admin = try Acme.startWithPay()
        for time in ["", "2020-01-01 09:00", "soon"] {
            #expect(try admin.outcome("flag disable pay --at", [time]).status != 0, "\(time)")
            #expect(try admin.run("flag get pay")["enabled"] == true, "\(time)")
        }
    }

    @Test func pastSkippedAndAmbiguousTimesAreRejected() throws {
        let admin = try Acme.startWithTwoFlags()
        try admin.send("PUT", Acme.path, ["time_zone": "Europe/Madrid"])
        let year = try #require(Int(admin.cluster.now.rfc3339.prefix(4))) + 1
        let spring = try self.lastSunday(of: "\(year)-03")
        let autumn = try self.lastSunday(of: "\(year)-10")
        for (time, words) in [
            "2020-01-01+09:00": "has passed", "\(spring)+02:30": "does not exist",
            "\(autumn)+02:30": "twice", "": "at must",
        ] {
            let set = try admin.submit([.enabling("a")], query: "at=\(time)").problem(400)
            #expect(set.contains(words))
            let single = try admin.request("PATCH", "\(Acme.flags)/a?at=\(time)", ["enabled": true])
            #expect(try single.problem(400).contains(words))
        }
        let valid = "at=\(year)-03-01+09:00"
        let rollback = try admin.request("POST", "\(Acme.flags)/a/emergency-rollback?\(valid)")
        #expect(try rollback.problem(400).contains("cannot be scheduled"))
        #expect(try admin.enabledFlags().isEmpty)
        #expect(try admin.get(Acme.changeSets)["change_sets"] == [])
        let scheduled = try admin.submit([.enabling("a")], query: valid).success()
        #expect(scheduled["at"].string.hasPrefix("\(year)-03-01T08:00"))
    }

    @Test func aStartDateOnALiveFlagSuggestsASchedule() throws {
        let admin = try Acme.startWithPay()
        let outcome = try admin.outcome("flag update pay --start \(admin.futureDay)T09:00:00Z")
        #expect(outcome.error.contains("--at"))
    }

    @Test func aRepeatedDurationGivesTheSameSet() throws {
        let admin = try Acme.startWithPay()
        let first = try admin.run("flag rollout pay 50 --at 2d12h")
        #expect(first["state"] == "scheduled")
        let expected = admin.cluster.now.advanced(by: 60 * 3_600_000)
        let error = try Timestamp(parsing: first["at"].string).milliseconds(since: expected)
        #expect(abs(error) < 60_000)
        admin.cluster.advance(by: .seconds(2))
        let again = try admin.send(
            "PATCH",
            "\(Acme.flags)/pay?at=2d12h",
            ["rollout_percentage": 50]
        )
        #expect(again.values(of: "id", "at") == first.values(of: "id", "at"))
        #expect(again["repeated"] == true)
        let other = try #require(admin.run("flag rollout pay 50 --at 3d")["id"].int)
        #expect(try #require(first["id"].int) != other)
        for (time, words) in [
            "0s": "has passed", "2x": "not a duration", "731d": "days ahead",
            "99999999999d": "days ahead",
        ] {
            #expect(try admin.refusal("flag disable pay --at", time).contains(words), "\(time)")
        }
    }

    @Test func timesAreInTheZoneOfTheOrganization() throws {
        let admin = try Acme.startWithPay()
        try admin.run("organization put acme --time-zone America/Mexico_City")
        let ana = try admin.addMember("ana", token: ["environment": "production"])
        for day in ["2024-01-01", "2999-01-01"] {
            let refusal = try ana.refusal("flag disable pay --at", "\(day) 01:00")
            #expect(refusal.contains("\(day)T01:00:00"))
            #expect(refusal.contains("-06:00 (America/Mexico_City)"))
            #expect(!refusal.contains("Z"))
        }
        let day = admin.futureDay
        try ana.run("flag rollout pay 50 --at", "\(day) 09:00")
        #expect(try ana.output("schedule list -o table").contains("\(day)T09:00:00"))
        #expect(try ana.outcome("flag rollout pay 5").error.contains("\(day)T09:00:00"))
        admin.cluster.advance(by: .seconds(3))
        #expect(try admin.run("alert list")["alerts"].array.count == 1)
        let table = try ana.output("alert list -o table")
        #expect(table.contains("scheduled for \(day)T09:00:00"))
        #expect(table.ranges(of: "-06:00").count == 2)
    }

    @Test func onlyAnExplicitEnvironmentFiltersSchedulesAndAlerts() throws {
        var admin = try Acme.startWithPay()
        try admin.createFlag("pay", in: Acme.staging)
        for environment in ["acme/production", "acme/staging"] {
            try admin.run("flag emergency-rollback pay -e \(environment)")
            try admin.run("flag update pay --description later -e \(environment) --at", admin.later)
        }
        admin.variables["BANDERA_ENVIRONMENT"] = "acme/staging"
        for (command, member) in ["schedule": "change_sets", "alert": "alerts"] {
            let found = try admin.run("\(command) list -e acme/staging")[member].single()
                .description
            #expect(found.contains("staging"))
            #expect(!found.contains("production"))
            let all = try JSON(parsing: admin.output("\(command) list --organization acme"))
            #expect(all[member].array.count == 2)
        }
    }

    @Test func aConflictStopsAScheduleAndRaisesAnAlert() throws {
        let admin = try Acme.startWithTwoFlags()
        let id = try admin.schedule([.part("updateFlag", ["key": "a", "rollout_percentage": 50])])
        #expect(try admin.updateFlag("a", ["tags": ["new"]]).members["warnings"] == nil)
        let warnings = try admin.updateFlag("a", ["rollout_percentage": 5])["warnings"]
        #expect(warnings.description.contains("stops change set \(id)"))
        admin.cluster.advance(by: .seconds(3))
        let message = try admin.get("\(Acme.path)/alerts")["alerts"].single()["message"].string
        #expect(message.contains("Change set \(id)"))
        #expect(message.contains("rollout_percentage"))
        #expect(try admin.changeSet(id)["change_set"]["state"] == "failed")
    }

    @Test func aScheduleSurvivesACrashOfTheLeader() throws {
        let admin = try Acme.startWithTwoFlags(nodes: 3)
        let id = try admin.schedule([.enabling("a"), .enabling("b")])
        let leader = try admin.cluster.leader()
        try admin.cluster.kill(leader)
        try admin.cluster.start(leader)
        try admin.cluster.waitUntilCurrent()
        let shown = try admin.at(node: leader).changeSet(id)
        #expect(shown["change_set"]["state"] == "scheduled")
        #expect(shown["plan"].actions.count == 2)
        try admin.request("POST", "\(Acme.changeSets)/\(id)/cancel").success()
        #expect(try admin.get(Acme.changeSets)["change_sets"] == [])
    }

    /// The date of the last Sunday in a month of 31 days.
    private func lastSunday(of month: String) throws -> String {
        let days = try Timestamp(parsing: "\(month)-31T00:00:00Z").milliseconds / 86_400_000
        // Day 0 was a Thursday.
        let weekday = (days + 4) % 7
        return "\(month)-\(31 - weekday)"
    }
}
