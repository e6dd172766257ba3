import BanderaValues
import ClusterTestKit
import Testing
import VirtualCluster

/// Schedules that end or start an access, beside other decisions about the same users.
extension TimedAccessTests {
    private func warnings(_ command: String) throws -> String {
        try self.admin.command(command).error
    }

    @Test(arguments: ["", "--user ana", "--plan FREE"], [2, 4])
    func theEndOfAWindowEndsNoOtherOff(whom: String, hour: Int) throws {
        try self.admin.run("flag on pay --plan FREE")
        try self.admin.run("flag off pay \(whom) --at 3h")
        let id = try self.admin.run("flag on pay \(whom) --at 5h")["id"]
        let bob = try self.admin.addMember("bob")
        let warnings = try bob.command("flag off pay \(whom) --at \(hour)h").error
        #expect(warnings.contains("stops change set \(id)") && !warnings.contains("cancel \(id)"))
        #expect(try self.admin.output("schedule list").contains("an earlier schedule"))
        #expect(try !self.gets("--user ana --plan FREE", after: 5))
    }

    @Test func aScheduledDisableOutlastsEveryOlderWindow() throws {
        for (verb, hour) in [("off", 1), ("on", 3), ("off", 4), ("on", 5)] {
            try self.admin.run("flag \(verb) pay --at \(hour)h")
        }
        try self.admin.addMember("bob").run("flag disable pay --at 2h")
        #expect(try !self.gets("--user ana", after: 3) && !self.gets("--user ana", after: 2))
    }

    @Test func whoMovesTheEndOfAWindowKnowsTheOtherOff() throws {
        try self.admin.run("flag off pay --at 1h")
        let id = try self.admin.run("flag on pay --at 3h")["id"]
        try self.admin.addMember("bob").run("flag off pay --at 2h")
        try self.admin.run("schedule move \(id) --at 4h")
        #expect(try self.gets("--user ana", after: 4))
    }

    @Test(
        arguments: ["", "--user ana"],
        [[1, 2, 3, 4], [3, 4, 1, 2], [4, 3, 2, 1], [4, 2, 1, 3]]
    )
    func windowsAreScheduledInAnyOrder(whom: String, hours: [Int]) throws {
        for hour in hours {
            try self.admin.run("flag \(hour % 2 == 0 ? "on" : "off") pay \(whom) --at \(hour)h")
        }
        let served = try (1...4).map { _ in try self.gets("--user ana", after: 1) }
        #expect(served == [false, true, false, true])
    }

    @Test(
        arguments: [
            ["", "add beta eva luis", "remove beta eva"],
            ["exclude beta eva", "add beta eva luis", "exclude beta eva"],
            ["add block eva luis", "remove block eva luis", "add block eva"],
        ],
        [false, true]
    )
    func aRepeatedBlockOverrulesAnOlderSchedule(edits: [String], isColleague: Bool) throws {
        if edits[0].contains("block") { try self.admin.run("segment add beta eva luis") }
        if !edits[0].isEmpty { try self.admin.run("segment \(edits[0])") }
        try self.admin.run("segment \(edits[2])")
        try self.admin.run("segment \(edits[1]) --at 1h")
        let other = isColleague ? try self.admin.addMember("bob") : self.admin
        for option in [" --dry-run", ""] {
            let warnings = try other.command("segment \(edits[2])\(option)").error
            #expect(warnings.contains("opposite for eva") && !warnings.contains("still"))
        }
        #expect(try !self.gets("--user eva", after: 1) && self.gets("--user luis"))
    }

    @Test(arguments: ["segment add beta eva", "segment put beta --include ana,eva", "apply -f -"])
    func aRepeatedRemovalStopsASetThatHasNoOtherWay(command: String) throws {
        let file = "segments: [{key: beta, included: [ana, eva]}]"
        try self.admin.command("\(command) --at 1h", input: file)
        #expect(try self.warnings("segment remove beta eva").contains("this stops change set"))
        #expect(try !self.gets("--user eva", after: 1))
    }

    @Test func aRepeatedStartLeavesTheEnd() throws {
        let id = try self.admin.run("segment put beta --include eva,luis --at 1h")["id"]
        let warnings = try self.warnings("segment add beta ana")
        #expect(warnings.contains("set \(id) will still remove ana"))
        #expect(warnings.contains("other IDs too (2)"))
        #expect(try !self.gets("--user ana", after: 1))
    }

    @Test(arguments: [[1, 2], [2, 1]]) func replacementsRunInTheOrderOfTheirTimes(
        hours: [Int]
    ) throws {
        for hour in hours {
            let warnings = try self.warnings("segment add beta u\(hour) --only --at \(hour)h")
            #expect(!warnings.contains("will stay"))
        }
        try self.admin.run("segment add beta eva")
        #expect(try self.gets("--user u1", after: 1))
        try self.admin.cluster.restart()
        #expect(try !self.gets("--user u1", after: 1))
        #expect(try self.gets("--user u2") && self.gets("--user eva") && !self.gets("--user ana"))
    }

    @Test(arguments: ["flag update pay --remove-target u1", "flag off pay --user u1"])
    func theRemovalOfTargetsOutlastsAnEarlyOne(command: String) throws {
        try self.admin.run("flag on pay --user u1,u2,u3")
        let id = try self.admin.run("flag update pay --remove-target u1,u2 --at 1h")["id"]
        let warnings = try self.warnings(command)
        #expect(warnings.contains("set \(id)") && warnings.contains("names u1 too"))
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try (1...3).map { try self.gets("--user u\($0)") } == [false, false, true])
    }

    @Test(arguments: ["on", "move"]) func noTrialIsScheduledAfterTheEndDate(verb: String) throws {
        let id = try self.admin.run("flag on pay --user eva --at 1h")["id"]
        let end = self.admin.cluster.now.advanced(by: 7_200_000).rfc3339
        try self.admin.run("flag update pay --end \(end)")
        let command = verb == "on" ? "flag on pay --user luis" : "schedule move \(id)"
        #expect(try self.admin.refusal("\(command) --at 3h").contains("end date"))
    }

    @Test func anEndDateBlocksALaterTrial() throws {
        let id = try self.admin.run("flag on pay --user eva --at 3h")["id"]
        let end = self.admin.cluster.now.advanced(by: 7_200_000).rfc3339
        #expect(
            try self.warnings("flag update pay --end \(end)").contains("stops change set \(id)")
        )
        #expect(try self.admin.output("schedule list").contains("end date"))
    }

    @Test func aScheduledGroupIsForNobodyAfterTheEndDate() throws {
        let end = self.admin.cluster.now.advanced(by: 7_200_000).rfc3339
        try self.admin.run("flag update pay --end \(end)")
        #expect(try self.admin.output("flag on pay --plan PRO --at 3h").contains("nobody"))
    }

    @Test func anExceptionEndsAfterTheOverrideThatItHasPassed() throws {
        try self.admin.run("flag override set pay on --for plan=PRO")
        try self.admin.run("flag off pay --company c1")
        try self.admin.run("flag override remove pay --for plan=PRO")
        #expect(try !self.gets("--user ana --company c1 --plan PRO"))
        try self.admin.run("flag remove-exception pay --company c1")
        #expect(try self.gets("--user ana --company c1 --plan PRO"))
    }

    @Test(arguments: [
        ["flag off pay", "flag on pay"],
        ["flag off pay --user ana", "flag on pay --user ana"],
        ["segment add block ana", "segment remove block ana"],
    ])
    func aProposedOffThatChangesNothingDecidesAtOnce(commands: [String]) throws {
        try self.admin.run(commands[0])
        let id = try self.admin.run("\(commands[1]) --at 1h")["id"]
        let bob = try self.admin.addMember("bob")
        try self.admin.run("environment put acme/production --approvals 1")
        let outcome = try bob.command("\(commands[0]) --propose")
        #expect(
            outcome.error.contains("stops change set \(id)") && outcome.output.contains("unchanged")
        )
        try self.admin.run("environment put acme/production --approvals 0")
        #expect(try !self.gets("--user ana", after: 1))
    }

    @Test(arguments: [
        ["flag off pay", "flag on pay"],
        ["flag off pay --user ana", "flag on pay --user ana"],
        ["segment remove beta ana", "segment add beta ana"],
    ])
    func aLaterStartNamesTheScheduledEndOfAColleague(commands: [String]) throws {
        try self.admin.addMember("bob").run("\(commands[0]) --at 1h --reason contract")
        try self.admin.run("\(commands[0]) --at 2h")
        let warnings = try self.warnings("\(commands[1]) --at 3h")
        #expect(warnings.contains("bob") && warnings.contains("contract"))
        try self.admin.run("\(commands[0]) --at 4h")
        #expect(try !self.warnings("\(commands[1]) --at 5h").contains("contract"))
    }

    @Test func aCompanyIsNotNamedBehindItsSegment() throws {
        try self.admin.run("segment add trial c1 c2 --attribute company")
        try self.admin.run("flag off pay --segment trial")
        #expect(try self.admin.refusal("flag on pay --company c1").contains("segment remove trial"))
        try self.admin.run("segment remove trial c1")
        try self.admin.run("flag on pay --company c1")
        #expect(try self.gets("--user u --company c1"))
    }

    @Test func aWindowThatEndsEarlyLeavesTheLaterSchedules() throws {
        for (verb, hour) in [("off", 1), ("on", 2), ("off", 4), ("on", 5)] {
            try self.admin.run("flag \(verb) pay --at \(hour)h")
        }
        try self.admin.run("flag on pay --user eva --at 3h")
        #expect(try !self.gets("--user ana", after: 1))
        #expect(try !self.warnings("flag on pay").contains("stops"))
        #expect(try self.gets("--user eva", after: 2) && !self.gets("--user ana", after: 1))
        #expect(try self.gets("--user ana", after: 1))
    }

    @Test func theEndOfAnIncidentNamesTheWindowThatHasLostItsEnd() throws {
        try self.admin.run("flag off pay --at 1h")
        try self.admin.run("flag on pay --at 2h")
        try self.admin.run("flag off pay")
        #expect(try self.warnings("flag on pay").contains("no schedule turns it on again"))
    }

    @Test func aSecondBlockOutlastsTheEndOfAPlannedOne() throws {
        try self.admin.run("segment add block ana --at 1h")
        try self.admin.run("segment remove block ana --at 2h")
        try self.admin.addMember("bob").run("segment add block ana")
        #expect(try !self.gets("--user ana", after: 2))
    }

    @Test func oneCompanyIsKeptOutOfAScheduledEnd() throws {
        try self.admin.run("flag on pay --company c1,c2")
        let at = try self.admin.run("flag off pay --company c1,c2 --at 1h")["at"].string
        #expect(try self.warnings("flag on pay --company c1").contains("(--at \(at))"))
        try self.admin.run("flag on pay --company c1 --at \(at)")
        #expect(
            try self.gets("--user u --company c1", after: 1) && !self.gets("--user u --company c2")
        )
    }

    @Test func anOffStopsTheScheduledLockOfItsCompany() throws {
        let id = try self.admin.run("flag override set pay on --for company=c1 --locked --at 1h")[
            "id"
        ]
        #expect(try self.warnings("flag off pay --company c1").contains("stops change set \(id)"))
        #expect(try !self.gets("--user u --company c1", after: 1))
    }

    @Test func aTrialThatRunsLateDoesNotFailAtTheEndDate() throws {
        let id = try self.admin.run("flag on pay --user eva --at 1h")["id"]
        let end = self.admin.cluster.now.advanced(by: 7_200_000).rfc3339
        try self.admin.run("flag update pay --end \(end)")
        self.admin.cluster.skip(.seconds(3 * 3_600))
        #expect(try self.admin.changeSet(id)["change_set"]["state"] == "applied")
    }
}
