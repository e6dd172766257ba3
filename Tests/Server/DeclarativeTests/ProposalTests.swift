import ClusterTestKit
import Testing

struct ProposalTests {
    @Test func aReviewedActivationDoesNotRunWithoutTheReductionBeforeIt() throws {
        let admin = try Acme.start()
        try admin.run("flag create pay --rollout 100")
        try admin.requireApproval()
        let small = try admin.run("flag rollout pay 1 --at 1d")["id"]
        let launch = try admin.run("flag activate pay --at 2d --propose")["id"]
        let end = try admin.run("flag disable pay --at 3d --propose")["id"]
        let warning = try admin.command("schedule cancel \(small)").error
        #expect(warning.contains("this stops change set \(launch)"))
        let proposals = try admin.run("proposal list")["proposals"].array
        let states = Set(proposals.map { "\($0["id"]) \($0["state"].string)" })
        #expect(states == ["\(launch) outdated", "\(end) open"])
    }

    @Test func aProposalWarnsOfAnEarlierScheduleThatWouldFail() throws {
        let admin = try Acme.start()
        try admin.apply(["segments": [["key": "s"]], "flags": [["key": "pay"]]])
        try admin.apply(file(["key": "pay", "rules": .rules(forSegment: "s")]), "--at 1d")
        try admin.apply(["segments": []], "--prune")
        let launch = try admin.run("flag activate pay --at 2d --propose")["id"]
        #expect(try admin.output("proposal show \(launch) -o table").contains("but would fail now"))
    }

    @Test func aPlanLeavesOutAScheduleThatLacksApprovals() throws {
        let admin = try Acme.start()
        try admin.run("flag create pay")
        try admin.run("flag activate pay --at 1d")
        try admin.requireApproval()
        let warning = try admin.command("flag activate pay --at 2d --propose").error
        #expect(warning.contains("but would fail now") && !warning.contains("changes nothing"))
    }

    @Test func aScheduleNeedsTheApprovalsOfItsTime() throws {
        let admin = try Acme.start()
        try admin.run("flag create pay")
        try admin.requireApproval()
        let launch = try admin.run("flag activate pay --at 2d --propose")["id"]
        let later = try admin.command("flag rollout pay 50 --at 3d", status: 1)
        #expect(later.error.contains("--propose"))
        let earlier = try admin.command("flag rollout pay 50 --at 1d")
        #expect(earlier.error.contains("this stops change set \(launch)"))
    }

    @Test func anActivationNamesTheLaterScheduleThatWillLackAnApproval() throws {
        let admin = try Acme.start()
        try admin.run("flag create pay")
        try admin.requireApproval()
        let later = try admin.run("flag rollout pay 50 --at 3d")["id"]
        let warning = try admin.command("flag activate pay --at 2d --propose").error
        #expect(warning.contains("this stops change set \(later)"))
        #expect(warning.contains("asks for an approval"))
    }

    @Test func anApprovedProposalIsUndoneByItsID() throws {
        let admin = try Acme.start()
        try admin.apply(file(live("a")))
        let ana = try admin.addMember("ana", token: ["environment": "production"])
        let eva = try admin.addMember("eva", token: ["environment": "production"])
        try admin.requireApproval()
        let id = try ana.run("flag rollout a 60 --propose")["revision"]
        try eva.run("proposal approve \(id) --yes")
        let changes = try admin.run("undo \(id) --propose")["changes"]
        #expect(changes.each("after").each("rollout_percentage") == [100])
    }

    @Test func tablesShowTheTimeZoneOfTheOrganization() throws {
        let admin = try Acme.start()
        try admin.send("PUT", Acme.path, ["time_zone": "America/Bogota"])
        try admin.apply(file(live("a")))
        try admin.apply(file(live("b")), "--propose")
        for command in ["audit", "flag history a", "proposal list"] {
            #expect(try admin.output("\(command) -o table").contains("-05:00"))
        }
        #expect(try admin.output("proposal list -o table").contains("1 flag: b"))
    }
}
