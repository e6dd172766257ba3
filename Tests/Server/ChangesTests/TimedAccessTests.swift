import ClusterTestKit
import Testing
import VirtualCluster

/// The end of somebody's access holds, whatever becomes of the changes around it.
struct TimedAccessTests {
    let admin: User

    init() throws {
        self.admin = try Acme.start()
        try self.admin.run("flag create pay")
        try self.admin.run("segment add beta ana")
        try self.admin.run("segment add block zoe")
        try self.admin.run("flag on pay --segment beta")
        try self.admin.run("flag off pay --segment block")
    }

    func gets(_ context: String, after hours: Int = 0) throws -> Bool {
        if hours > 0 { self.admin.cluster.skip(.seconds(hours * 3_600 + 1)) }
        return try self.admin.run("evaluate pay \(context)")["value"] == true
    }

    @Test(arguments: ["--company", "--user"]) func itIsScheduledBeforeTheStart(kind: String) throws
    {
        let context = kind == "--user" ? "--user c5" : "--user u --company c5"
        try self.admin.run("flag off pay \(kind) c5 --at 2h")
        #expect(try !self.admin.command("flag on pay \(kind) c5 --at 1h").error.contains("stops"))
        #expect(try self.gets(context, after: 1))
        #expect(try !self.gets(context, after: 1))
    }

    @Test func itOutlastsTheCancelledStartOfAnother() throws {
        try self.admin.run("flag on pay --company c5")
        let id = try self.admin.run("flag on pay --company c6 --at 1h")["id"]
        try self.admin.run("flag off pay --company c5 --at 2h")
        #expect(try !self.admin.command("schedule cancel \(id)").error.contains("stops"))
        #expect(try !self.gets("--user u --company c5", after: 2))
        #expect(try !self.gets("--user u --company c6"))
        #expect(try self.gets("--user ana"))
    }

    @Test(arguments: ["add block", "exclude beta", "remove beta"], [false, true])
    func anUndoLeavesWhatAColleagueHasRepeated(edit: String, isColleague: Bool) throws {
        try self.admin.run("segment add beta eva")
        let id = try self.admin.run("segment \(edit) ana eva")["id"]
        let other = isColleague ? try self.admin.addMember("bob") : self.admin
        #expect(try other.run("segment \(edit) ana")["state"] == "unchanged")
        try self.admin.run("undo \(id) --yes")
        #expect(try self.gets("--user ana") != isColleague)
        #expect(try self.gets("--user eva"))
    }

    @Test(arguments: ["", "--at 1h"]) func aWaitingReplacementIsNamed(at: String) throws {
        let id = try self.admin.run("segment add beta ana --only --at 2h")["id"]
        let warning = try self.admin.command("segment add beta eva \(at)").error
        #expect(warning.contains("change set \(id) will replace the list"))
    }

    @Test func anIDThatHasLostItsZerosIsNamed() throws {
        try self.admin.run("segment add beta 00123")
        #expect(try self.admin.command("segment exclude beta 123").error.contains(#""00123""#))
    }

    @Test(arguments: ["on", "off"]) func theSwitchesOfOtherCompaniesOutlastACancellation(
        verb: String
    ) throws {
        if verb == "off" { try self.admin.run("flag on pay --company c1,c2,c3") }
        let ids = try (1...3).map {
            try self.admin.run("flag \(verb) pay --company c\($0) --at \($0)h")["id"]
        }
        try self.admin.run("schedule cancel \(ids[0])")
        self.admin.cluster.skip(.seconds(3 * 3_600 + 1))
        let served = try (1...3).map { try self.gets("--user u --company c\($0)") }
        #expect(served == (verb == "on" ? [false, true, true] : [true, false, false]))
    }

    @Test func theEndOfAWaveOutlastsAnEarlyOne() throws {
        try self.admin.run("flag on pay --company c1,c2")
        try self.admin.run("flag off pay --company c1,c2 --at 1h")
        try self.admin.run("flag off pay --company c1")
        #expect(try !self.gets("--user u --company c2", after: 1))
    }

    /// A start for c1, a start for c2 and an end for c3, an hour apart.
    private func scheduleThreeCompanies() throws -> [JSON] {
        try self.admin.run("flag on pay --company c3")
        return try ["on", "on", "off"].enumerated().map {
            try self.admin.run("flag \($1) pay --company c\($0 + 1) --at \($0 + 1)h")["id"]
        }
    }

    private func companies(after hours: Int) throws -> [Bool] {
        self.admin.cluster.skip(.seconds(hours * 3_600 + 1))
        return try (1...3).map { try self.gets("--user u --company c\($0)") }
    }

    @Test func anIncidentOfOneCompanyStopsOnlyItsOwnStart() throws {
        let ids = try self.scheduleThreeCompanies()
        let warning = try self.admin.command("flag off pay --company c1").error
        #expect(ids.map { warning.contains("stops change set \($0)") } == [true, false, false])
        #expect(!warning.contains("holds against"))
        #expect(try self.companies(after: 3) == [false, true, false])
    }

    @Test func aStartIsMovedPastTheOthers() throws {
        let ids = try self.scheduleThreeCompanies()
        try self.admin.run("schedule move \(ids[0]) --at 4h")
        #expect(try self.companies(after: 3) == [false, true, false])
        #expect(try self.companies(after: 1) == [true, true, false])
    }

    @Test func aStartThatIsMovedAheadBringsNoOther() throws {
        let ids = try self.scheduleThreeCompanies()
        try self.admin.run("schedule move \(ids[1]) --at now")
        #expect(try self.companies(after: 0) == [false, true, true])
        #expect(try self.companies(after: 3) == [true, true, false])
    }

    @Test(arguments: ["--company c3", "--plan FREE", "--segment beta"])
    func anEndOutlastsARejectedProposal(group: String) throws {
        try self.admin.run("flag on pay --company c1,c2")
        try self.admin.run("flag on pay --everybody")
        let id = try self.admin.run("flag off pay --region DE --propose --at 1h")["id"]
        try self.admin.run("flag off pay \(group) --at 2h")
        try self.admin.addMember("bob").run("proposal reject \(id)")
        #expect(try !self.gets("--user ana --company c3 --plan FREE", after: 2))
        #expect(try self.gets("--user u --region DE"))
    }

    @Test func anEndOutlastsAnIncidentOfItsCompany() throws {
        _ = try self.scheduleThreeCompanies()
        try self.admin.run("flag off pay --company c3")
        try self.admin.run("flag on pay --company c3")
        #expect(try self.companies(after: 3) == [true, true, false])
    }

    @Test func aLaterStartEndsNoIncident() throws {
        try self.admin.run("flag on pay --company c1")
        try self.admin.run("flag off pay --company c1 --at 1h")
        let id = try self.admin.run("flag on pay --company c1 --at 2h")["id"]
        #expect(try self.admin.command("flag off pay --company c1").error.contains("set \(id)"))
        #expect(try !self.gets("--user u --company c1", after: 2))
    }

    @Test func aStartTurnsNoFlagOnForOthers() throws {
        try self.admin.run("flag create new")
        try self.admin.run("flag rollout new 10")
        let first = try self.admin.run("flag on new --at 1h")["id"]
        let id = try self.admin.run("flag on new --company c1 --at 2h")["id"]
        #expect(try self.admin.command("schedule cancel \(first)").error.contains("set \(id)"))
        self.admin.cluster.skip(.seconds(2 * 3_600 + 1))
        #expect(try self.admin.run("flag get new")["enabled"] == false)
    }

    @Test(arguments: ["--company c1", "--plan FREE", ""], [false, true])
    func anUndoEndsNoOffThatAColleagueHasRepeated(group: String, isColleague: Bool) throws {
        try self.admin.run("flag on pay --everybody")
        let id = try self.admin.run("flag off pay \(group)")["id"]
        let other = isColleague ? try self.admin.addMember("bob") : self.admin
        #expect(try other.run("flag off pay \(group)")["state"] == "unchanged")
        let refusal = try self.admin.outcome("undo \(id) --yes").error
        #expect(refusal.contains("bob") == isColleague)
        #expect(try self.gets("--user u --company c1 --plan FREE") != isColleague)
    }

    @Test func anEndAlsoHoldsForAUserWhoWasOffWhenItWasScheduled() throws {
        try self.admin.run("flag off pay --user ana")
        let id = try self.admin.run("flag off pay --user ana,eva --at 1h")["id"]
        #expect(try self.admin.command("flag on pay --user ana,eva").error.contains("set \(id)"))
        #expect(try self.gets("--user ana"))
        #expect(try !self.gets("--user ana", after: 1) && !self.gets("--user eva"))
    }

    @Test func aStartOutlastsTheFirstOneOfANewFlag() throws {
        try self.admin.run("flag create new")
        let first = try self.admin.run("flag on new --company c1 --at 1h")["id"]
        try self.admin.run("flag on new --company c2 --at 2h")
        try self.admin.run("schedule cancel \(first)")
        self.admin.cluster.skip(.seconds(2 * 3_600 + 1))
        let served = try ["c1", "c2"].map {
            try self.admin.run("evaluate new --user u --company \($0)")["value"]
        }
        #expect(served == [false, true])
    }

    @Test func anIncidentTakesOnlyItsCompanyOutOfAStart() throws {
        try self.admin.run("flag on pay --company c1,c2 --at 1h")
        #expect(
            try self.admin.command("flag off pay --company c1").error.contains("opposite for c1")
        )
        #expect(try self.companies(after: 1) == [false, true, false])
    }

    @Test(arguments: [("on", "off"), ("off", "on")])
    func schedulesOfOneCompanyRunInTheOrderOfTheirTimes(now: String, between: String) throws {
        try self.admin.run("flag \(now) pay --company c1")
        try self.admin.run("flag \(now) pay --company c1 --at 2h")
        try self.admin.run("flag \(between) pay --company c1 --at 1h")
        #expect(try self.companies(after: 1)[0] == (between == "on"))
        #expect(try self.companies(after: 1)[0] == (now == "on"))
    }

    @Test func aStartThatIsMovedPastItsEndNamesThat() throws {
        let start = try self.admin.run("flag on pay --company c1 --at 1h")["id"]
        let end = try self.admin.run("flag off pay --company c1 --at 2h")["id"]
        let warning = try self.admin.command("schedule move \(start) --at 3h").error
        #expect(warning.contains("after change set \(end), which does the opposite for c1"))
    }

    @Test(arguments: [2, 200]) func theEndOfManyOutlastsAnIncidentOfOne(count: Int) throws {
        let users = (1...count).map { "u\($0)" }.joined(separator: ",")
        try self.admin.run("flag on pay --user \(users)")
        try self.admin.run("flag off pay --user \(users) --at 1h")
        try self.admin.run("flag off pay --user u1")
        try self.admin.run("undo")
        try self.admin.cluster.restart()
        #expect(try self.gets("--user u1") && !self.gets("--user u1", after: 1))
    }

    @Test func anEndOutlastsARollback() throws {
        try self.admin.run("flag on pay --company c1,c2")
        try self.admin.run("flag off pay --company c1 --at 1h")
        try self.admin.run("flag emergency-rollback pay --reason incident")
        try self.admin.run("flag on pay --after-rollback")
        #expect(try self.companies(after: 1) == [false, true, false])
    }

    @Test(arguments: ["flag off pay", "flag emergency-rollback pay --reason incident"])
    func theEndOfAWholeBetaOutlastsAnIncident(incident: String) throws {
        try self.admin.run("flag off pay --at 1h")
        try self.admin.run(incident)
        try self.admin.run("flag on pay --after-rollback")
        #expect(try self.gets("--user ana") && !self.gets("--user ana", after: 1))
    }

    @Test(arguments: ["", "--at 1h"]) func aLaunchNamesTheEndOfATrial(at: String) throws {
        try self.admin.run("flag on pay --company c1")
        let id = try self.admin.run("flag off pay --company c1 --at 2h")["id"]
        #expect(
            try self.admin.command("flag on pay --everybody \(at)").error.contains(
                "off for c1 by change set \(id)"
            )
        )
    }

    @Test(arguments: ["on", "remove-exception"], [false, true])
    func aRepeatedOffOverrulesAnOlderSchedule(verb: String, isColleague: Bool) throws {
        try self.admin.run("flag on pay --everybody")
        try self.admin.run("flag off pay --company c1,c2")
        try self.admin.run("flag \(verb) pay --company c1,c2 --at 1h")
        let other = isColleague ? try self.admin.addMember("bob") : self.admin
        let warning = try other.command("flag off pay --company c1").error
        #expect(warning.contains("opposite for c1") && !warning.contains("still"))
        #expect(try self.companies(after: 1) == [false, true, true])
    }

    @Test func aRepeatedOverrideIsADecisionToo() throws {
        let command = "flag override set pay off --for user=ana"
        let id = try self.admin.run(command)["revision"]
        let end = try self.admin.run("flag override remove pay --for user=ana --at 1h")["id"]
        #expect(
            try self.admin.addMember("bob").command(command).error.contains(
                "stops change set \(end)"
            )
        )
        #expect(try self.admin.refusal("undo \(id) --yes").contains("bob"))
        #expect(try !self.gets("--user ana"))
    }

    @Test(arguments: [
        "flag disable pay", "flag override set pay off --for user=eva",
        "flag override remove pay --for user=eva",
    ])
    func anEndInAnotherFormOutlastsARollbackAndARejectedMove(end: String) throws {
        try self.admin.run("flag override set pay on --for user=eva")
        let id = try self.admin.run("\(end) --at 1h")["id"]
        let move = try self.admin.addMember("amy").run("schedule move \(id) --at 2h --propose")[
            "id"
        ]
        try self.admin.addMember("bob").run("proposal reject \(move)")
        try self.admin.run("flag emergency-rollback pay --reason incident")
        try self.admin.run("flag on pay --after-rollback")
        #expect(try self.gets("--user eva") && !self.gets("--user eva", after: 1))
    }

    @Test func aRepeatedDisableIsADecisionToo() throws {
        let id = try self.admin.run("flag off pay")["id"]
        try self.admin.addMember("bob").run("flag disable pay")
        #expect(try self.admin.refusal("undo \(id) --yes").contains("bob"))
    }

    @Test(arguments: ["undo", "remove-exception", "on"])
    func aLaterOverrideOutlastsTheEndOfAnException(end: String) throws {
        let id = try self.admin.run("flag off pay --user ana")["id"]
        if end != "undo" { try self.admin.run("flag \(end) pay --user ana --at 1h") }
        try self.admin.addMember("bob").run("flag override set pay off --for user=ana")
        if end == "undo" { try self.admin.run("undo \(id) --yes") }
        #expect(try !self.gets("--user ana", after: 1))
    }
}
