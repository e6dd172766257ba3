import ClusterTestKit
import Testing
import VirtualCluster

/// The end of somebody's access holds, whatever becomes of the changes around it.
struct TimedAccessTests {
    private let admin: User

    init() throws {
        self.admin = try Acme.start()
        try self.admin.run("flag create pay")
        try self.admin.run("segment add beta ana")
        try self.admin.run("segment add block zoe")
        try self.admin.run("flag on pay --segment beta")
        try self.admin.run("flag off pay --segment block")
    }

    private func gets(_ context: String, after hours: Int = 0) throws -> Bool {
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

    @Test func aRepeatedBlockNamesTheUserWhoPassesIt() throws {
        try self.admin.run("flag on pay --user zoe")
        #expect(try self.admin.command("segment add block zoe").error.contains("stays on for"))
    }
}
