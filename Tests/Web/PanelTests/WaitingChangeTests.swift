import ClusterTestKit
import Testing
import VirtualCluster

/// Proposing, taking over and retrying through the panel's forms.
struct WaitingChangeTests {
    @Test func aDeveloperProposesWhereApprovalsAreRequired() throws {
        let admin = try Acme.start()
        try admin.createFlag("pay", ["enabled": false])
        let dan = try admin.addMember("dan", role: "developer").visitor()
        #expect(try dan.act("flag-switch", ["switch": "on pay"]).status == 403)
        try admin.requireApproval()
        #expect(try dan.act("flag-switch", ["switch": "on pay"]).status == 200)
        #expect(try admin.flag("pay")["enabled"] == false)
        let ben = try admin.addMember("ben")
        try ben.run("proposal approve \(ben.run("proposal list --inbox")["proposals"][0]["id"])")
        #expect(try admin.flag("pay")["enabled"] == true)
    }

    @Test func aBlockedScheduleIsTakenOver() throws {
        let admin = try Acme.start()
        try admin.createFlag("pay")
        let id = try admin.addMember("ana").run("flag rollout pay 50 --at 2d")["id"]
        try admin.run("member remove ana")
        let ben = try admin.addMember("ben").visitor()
        #expect(try ben.page("flags").text.contains("a scheduled change is blocked"))
        #expect(try ben.page("releases").text.contains("Take over…"))
        #expect(try ben.act("change-resubmit", ["id": "\(id)"]).status == 200)
        #expect(try admin.run("schedule list")["change_sets"].each("author") == ["member/acme/ben"])
        #expect(try ben.page("releases").text.contains("Move…"))
    }

    @Test func aRollbackNamesAllThatItStopped() throws {
        let admin = try Acme.start()
        try admin.createFlag("pay")
        try admin.createFlag("cart", ["prerequisites": [["flag": "pay", "variations": ["on"]]]])
        let id = try admin.run("flag rollout pay 50 --at 2d")["id"]
        let alert = try admin.run("flag emergency-rollback pay --reason errors")["revision"]
        let page = try admin.addMember("ben").visitor().page("alerts/\(alert)").text
        #expect(page.contains("off too: cart.") && page.contains("change sets: \(id)."))
    }

    @Test func aProposalSaysWhatItLacksAfterALowerRule() throws {
        let admin = try Acme.start()
        try admin.createFlag("pay")
        try admin.send("PUT", Acme.production, ["approvals": 2])
        let id = try admin.addMember("ana").run("flag rollout pay 50 --propose")["proposal"]
        try admin.addMember("ben").run("proposal approve \(id)")
        try admin.requireApproval()
        #expect(try admin.addMember("eva").visitor().page("approvals").text.contains("once more"))
    }

    @Test func aReleaseIsRetried() throws {
        let admin = try Acme.start()
        try admin.createFlag("pay", ["rollout_percentage": 0])
        try admin.run("release start pay --steps 5%:manual,100%")
        try admin.run("flag emergency-rollback pay --reason errors")
        let ben = try admin.addMember("ben").visitor()
        #expect(try ben.page("flags/pay").text.contains("Try the release again…"))
        #expect(try ben.act("release-retry", ["key": "pay"]).status == 200)
        #expect(try admin.flag("pay")["rollout_percentage"] == 5)
    }
}
