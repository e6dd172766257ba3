import BanderaCrypto
import ClusterTestKit
import Testing
import VirtualCluster

struct InvitationTests {
    private let path = "\(Acme.path)/members/ana/invitation"

    @Test func anInvitationWorksOnceAndCanBeReplaced() throws {
        let admin = try Acme.start()
        var stranger: Visitor { Visitor(admin.cluster) }
        let replaced = try admin.invite("ana")
        let code = try admin.invite("ana")
        #expect(try admin.send("POST", "\(self.path)?dry_run=true")["path"] == "")
        let luis = try admin.createToken("luis", role: "release_manager")
        #expect(try luis.request("POST", self.path).status == 403)
        #expect(try admin.request("POST", "\(Acme.path)/members/nobody/invitation").status == 404)
        let statuses = try [replaced, code, code].map { try stranger.invitation($0).status }
        #expect(statuses == [410, 200, 200])
        for (part, count) in [("short one", 1), ("a", 20), ("abcde", 60), ("bandera", 3)] {
            let password = String(repeating: part, count: count)
            #expect(try stranger.accept(code, password: password).status == 400, "\(part)")
        }
        #expect(try stranger.accept(code).status == 303)
        #expect(try stranger.invitation(code).text.contains("already used"))
        #expect(try admin.request("DELETE", self.path).status == 404)

        let link = try admin.run("member invite ana --organization acme")["link"].string
        try admin.run("member invite ana --organization acme --withdraw")
        try #require(link.hasPrefix(stranger.origin))
        let page = try stranger.visit(String(link.trimmingPrefix(stranger.origin)))
        #expect(page.text.contains("was withdrawn"))
        let accounts = try admin.run("member accounts --organization acme")["accounts"]
        #expect(accounts.each("password") == [true])
        #expect(accounts.each("invitation") == ["withdrawn"])
        let history = try admin.request("GET", "\(Acme.path)/history?kind=member").text
        #expect(history.contains("withdrawn"))
        #expect(!history.contains(SHA256.hex(Array(code.utf8))))
    }

    @Test func aReloadKeepsTheKeyOfTheAuthenticatorApp() throws {
        let admin = try Acme.start()
        let phone = Visitor(admin.cluster)
        let (ana, eva) = (try admin.invite("ana"), try admin.invite("eva"))
        let keys = try [ana, ana, eva].map {
            String(try #require(phone.invitation($0).text.firstMatch(of: /data-key>(.*?)</)).1)
        }
        #expect(keys[0] == keys[1] && keys[1] != keys[2])
    }

    @Test func theEmergencyLinkKnowsItsOrganization() throws {
        let admin = try Acme.start()
        let link = "\(Visitor.home)/emergency"
        #expect(try Visitor(admin.cluster).visit(link).text.contains("value=\"acme\""))
        try admin.createOrganization("globex")
        let other = try admin.addMember("ana").visitor().visit("/panel/globex/production/emergency")
        #expect(other.text.contains("Sign in to globex"))
    }

    @Test func anInvitationEndsWithTheAccessOfItsCreator() throws {
        let admin = try Acme.start()
        try admin.invite("ana")
        let eva = "\(Acme.path)/members/eva"
        func ends(token: String, after changes: (String, String, JSON?)...) throws -> Bool {
            try admin.send("PUT", eva, ["role": "organization_admin"])
            let creator = try admin.createToken(
                token,
                role: "organization_admin",
                ["member": "eva"]
            )
            let code = try creator.send("POST", self.path)["path"].string.code
            var stranger: Visitor { Visitor(admin.cluster) }
            #expect(try stranger.invitation(code).status == 200)
            let change = try stranger.step("setup/change", ["code": code])
            #expect([303, 404].contains(change.status))
            for (method, path, body) in changes { try admin.send(method, path, body) }
            return try stranger.invitation(code).text.contains("was withdrawn")
        }
        #expect(try !ends(token: "a"))
        #expect(try ends(token: "b", after: ("DELETE", "\(Acme.path)/tokens/b", nil)))
        #expect(try ends(token: "c", after: ("PUT", eva, ["role": "release_manager"])))
        #expect(
            try ends(
                token: "d",
                after: ("DELETE", eva, nil),
                ("PUT", eva, ["role": "organization_admin"])
            )
        )
        #expect(try admin.get("\(Acme.path)/accounts")["accounts"][0]["invitation"] == "withdrawn")
    }

    @Test func aMemberWhoCannotSignInIsNoApprover() throws {
        let admin = try Acme.start()
        try admin.createFlag("a")
        try admin.requireApproval()
        func isWarned() throws -> Bool {
            let change: JSON = [
                "operation": "updateFlag", "environment": "acme/production", "key": "a",
                "enabled": false,
            ]
            let path = "\(Acme.path)/change-sets?proposal=true&dry_run=true"
            let answer = try admin.send("POST", path, ["changes": [change]])
            return answer.description.contains("no member can approve")
        }
        try admin.invite("ana")
        #expect(try !isWarned())
        try admin.send("DELETE", self.path)
        #expect(try isWarned())
    }

    @Test func inviterAndInvitedApproveEachOther() throws {
        let admin = try Acme.start()
        let ana = Visitor(admin.cluster)
        let luis = Visitor(admin.cluster)
        let inviter = Visitor(admin.cluster)
        #expect(try SoftwarePasskey().register(in: ana, invitation: admin.invite("ana")) == 303)
        #expect(try luis.accept(admin.invite("luis")).status == 303)
        try inviter.signIn(token: admin.token)
        for key in ["a", "b", "c"] { try admin.createFlag(key) }
        try admin.requireApproval()
        for (key, author, approver) in [
            ("a", inviter, ana), ("b", luis, inviter), ("c", ana, luis),
        ] {
            let proposed = try author.act("flag-switch", ["switch": "off \(key)"])
            #expect(proposed.text.contains("Approval requested"))
            let proposals = try admin.get("\(Acme.production)/proposals")["proposals"]
            #expect(proposals.array.count == 1)
            let approval = ["proposal": proposals[0]["id"].string, "approve": "1"]
            #expect(try author.act("proposal-decide", approval).status >= 400)
            #expect(try approver.act("proposal-decide", approval).text.contains("data-done"))
        }
    }
}
