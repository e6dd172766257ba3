import ClusterTestKit
import Testing
import VirtualCluster

/// Switches beside the segments and files that name the same IDs.
extension TimedAccessTests {
    @Test func aRepeatedBlockNamesTheUserWhoPassesIt() throws {
        try self.admin.run("flag on pay --user zoe")
        #expect(try self.admin.command("segment add block zoe").error.contains("stays on for"))
    }

    @Test func aRequestThatChangesNothingNamesTheEnd() throws {
        let file =
            "flags: [{key: pay, enabled: true, status: active, rollout_percentage: 0, rules: [], targets: [{variation: 'on', attribute: company, values: [c1]}]}]"
        try self.admin.command("apply -f -", input: file)
        let id = try self.admin.run("flag off pay --company c1 --at 1h")["id"]
        let reminder = "turned off for c1 by change set \(id)"
        #expect(try self.admin.command("flag on pay --company c1").error.contains(reminder))
        #expect(
            try self.admin.command("apply -f - --source git", input: file).error.contains(reminder)
        )
        #expect(try !self.admin.command("flag on pay --company c2").error.contains("still"))
    }

    @Test func filesThatBlockAUserStopTheirStart() throws {
        let id = try self.admin.run("flag on pay --user eva --at 1h")["id"]
        let file = "segments: [{key: block, included: [zoe, eva]}]"
        #expect(
            try self.admin.command("apply -f - --source git", input: file).error.contains(
                "stops change set \(id)"
            )
        )
        #expect(try !self.gets("--user eva", after: 1))
    }

    @Test func aSwitchNamesTheRemovalThatItOutlasts() throws {
        let id = try self.admin.run("segment remove beta ana --at 1h")["id"]
        try self.admin.run("flag off pay --user ana")
        #expect(
            try self.admin.command("flag on pay --user ana").error.contains(
                "set \(id) will take ana"
            )
        )
        try self.admin.run("undo")
        try self.admin.run("flag remove-exception pay --user ana")
        #expect(try self.gets("--user ana") && !self.gets("--user ana", after: 1))
    }

    @Test func aListNamesTheNewMemberWhoHasAnException() throws {
        try self.admin.run("flag off pay --user eva")
        #expect(
            try self.admin.command("segment add beta eva luis").error.contains(
                #"stays off for "eva","#
            )
        )
    }

    @Test func anUndoHeedsALongEndThatFoundNothingToDo() throws {
        let users = (0...64).map { "u\($0)" }.joined(separator: " ")
        try self.admin.run("segment add beta \(users)")
        try self.admin.run("segment remove beta \(users) --at 1h")
        let mistake = try self.admin.run("segment add beta wrong --only")["id"]
        self.admin.cluster.skip(.seconds(3_601))
        #expect(try self.admin.command("undo \(mistake) --yes").error.contains(#""u0""#))
        #expect(try !self.admin.run("segment get beta")["included"].array.contains("u64"))
    }

    @discardableResult
    private func commit(companies: String, _ options: String = "") throws -> String {
        let file =
            "flags: [{key: new, enabled: true, status: active, rollout_percentage: 100, target_companies: [\(companies)]}]"
        return try self.admin.command("apply -f - --source git \(options)", input: file).error
    }

    @Test func aCompanyThatAnIncidentHasNamedDoesNotLeaveInSilence() throws {
        try self.commit(companies: "c1, c2")
        try self.admin.run("flag off new --company c2")
        #expect(
            try self.admin.command("flag on new --company c2").error.contains(
                "now names company c2"
            )
        )
        #expect(try self.commit(companies: "c1").contains(#"stays on for "c2""#))
    }

    @Test func filesThatAddACompanyNameTheEndOfItsTrial() throws {
        try self.commit(companies: "c1")
        try self.admin.run("flag on new --company c2")
        let id = try self.admin.run("flag off new --company c2 --at 1h")["id"]
        #expect(try self.commit(companies: "c1, c2").contains("set \(id)"))
    }

    @Test func theWayBackFromARollbackKeepsANarrowerAudience() throws {
        try self.commit(companies: "c1, c2")
        try self.admin.run("flag emergency-rollback new --reason incident")
        try self.commit(companies: "c1")
        #expect(
            try self.admin.refusal("flag on new --after-rollback").contains(
                "new --after-rollback 100%"
            )
        )
        try self.admin.run("flag on new --after-rollback 100%")
        let served = try ["c1", "c2"].map {
            try self.admin.run("evaluate new --user u --company \($0)")["value"]
        }
        #expect(served == [true, false])
    }

    @Test func aBlockNamesTheCompanyThatWillPassIt() throws {
        let file =
            "flags: [{key: new, enabled: true, status: active, rules: ['stop: segment block -> off']}]"
        try self.admin.command("apply -f -", input: file)
        let id = try self.admin.run("flag on new --company c1 --at 1h")["id"]
        #expect(
            try self.admin.command("segment add block eva").error.contains(
                "set \(id) will turn flag new on"
            )
        )
        try self.admin.run("flag off new --segment block")
        self.admin.cluster.skip(.seconds(3_601))
        let served = try ["eva", "u"].map {
            try self.admin.run("evaluate new --user \($0) --company c1")["value"]
        }
        #expect(served == [false, true])
    }

    @Test(arguments: [
        "segment exclude beta ana", "segment exclude beta ana --at 1h",
        "flag off pay --user ana --at 1h",
    ])
    func aScheduledPromotionEndsNoLaterStop(stop: String) throws {
        try self.admin.run("environment put acme/qa")
        for command in ["flag create new", "segment add beta ana", "flag on new --segment beta"] {
            for place in ["qa", "production"] { try self.admin.run("\(command) -e acme/\(place)") }
        }
        try self.admin.run("flag on new --user ana -e acme/qa")
        let id = try self.admin.run("flag promote new --from acme/qa --to acme/production --at 2h")[
            "id"
        ]
        let warning = try self.admin.command(stop.replacing("pay", with: "new")).error
        #expect(warning.contains("stops change set \(id)"))
        self.admin.cluster.skip(.seconds(7_201))
        #expect(try self.admin.run("evaluate new --user ana")["value"] == false)
    }

    @Test(arguments: ["add block", "exclude beta"]) func anUndoPassesNoLaterBlock(
        edit: String
    ) throws {
        try self.admin.run("flag on pay --user ana")
        let id = try self.admin.run("flag off pay --user ana")["id"]
        try self.admin.run("segment \(edit) ana")
        #expect(try self.admin.refusal("undo \(id) --yes").contains(#"has kept "ana""#))
        #expect(try !self.gets("--user ana"))
    }

    @Test func aScheduledExclusionNamesTheAddThatItOutlasts() throws {
        let id = try self.admin.run("segment add beta ana --at 2h")["id"]
        #expect(
            try self.admin.command("segment exclude beta ana --at 1h").error.contains(
                "set \(id) adds ana later"
            )
        )
        try self.admin.run("segment add beta ana --at 2h")
        #expect(try !self.gets("--user ana", after: 1) && self.gets("--user ana", after: 1))
    }

    @Test(arguments: ["", "--at 1h"]) func anOffNamesTheFilesThatAddItsCompany(at: String) throws {
        try self.commit(companies: "c1")
        try self.commit(companies: "c1, c2", "--at 2h")
        #expect(
            try self.admin.command("flag off new --company c2 \(at)").error.contains(
                "also holds against"
            )
        )
    }

    @Test func aBlockNamesEachCompanyThatWillPassIt() throws {
        let file =
            "flags: [{key: new, enabled: true, status: active, rules: ['stop: segment block -> off']}]"
        try self.admin.command("apply -f -", input: file)
        try self.admin.run("flag on new --company c1")
        for company in ["c1", "c2", "c3"] {
            try self.admin.run("flag on new --company \(company) --at 1h")
        }
        let warnings = try self.admin.command("segment add block eva").error
        #expect(
            warnings.contains(#"stays on for "c1""#) && warnings.contains(#"on for "c2", "c3""#)
        )
    }
}
