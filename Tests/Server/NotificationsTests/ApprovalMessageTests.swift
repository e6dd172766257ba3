import ClusterTestKit
import Testing
import VirtualCluster

struct ApprovalMessageTests {
    private let hook = Inbox(name: "hook")
    private let admin: User
    private let ana: User
    private let eva: User

    init() throws {
        let cluster = try VirtualCluster(settings: ["BANDERA__WEB__URL": "https://flags.invalid"])
        self.admin = try Acme.start(on: cluster)
        self.ana = try self.admin.addMember("ana")
        self.eva = try self.admin.addMember("eva")
        try self.admin.createFlag("pay", ["rollout_percentage": 0])
        try self.save(self.hook, ["events": ["approvals"]])
    }

    private func save(_ inbox: Inbox, _ fields: JSON) throws {
        let channel: JSON = ["kind": "webhook", "url": "\(inbox.url)", "secret": "\(Inbox.secret)"]
        try self.admin.send("PUT", "\(Acme.path)/channels/\(inbox.name)", channel.merging(fields))
    }

    @discardableResult
    private func event(_ type: String, _ data: JSON) throws -> JSON {
        try self.admin.cluster.event("approval_\(type)", to: self.hook, data)
    }

    @Test func aProposalIsAnnouncedWithALinkAndThenItsDecision() throws {
        let other = Inbox(name: "other")
        try self.save(other, ["events": ["alerts", "flag_changed"]])
        let endings = [
            (self.eva, "reject", "rejected"), (self.ana, "reject", "withdrawn"),
            (self.eva, "approve --yes", "approved"),
        ]
        for (person, command, decision) in endings {
            let id = try self.ana.run("flag rollout pay 50 --propose --reason ready")["proposal"]
            let request = try self.event(
                "requested",
                ["proposal": id, "flag": "pay", "reason": "ready"]
            )
            let page = "/panel/acme/production/approvals"
            #expect(request["url"] == "https://flags.invalid\(page)#proposal-\(id)")
            #expect(
                request["summary"]
                    == "Approval requested: proposal \(id) (flag pay) in acme/production"
            )
            try person.run("proposal \(command) \(id) --reason seen")
            let data = try self.event("decided", ["proposal": id, "reason": "seen"])["data"]
            #expect(data["decision"] == "\(decision)")
            #expect(data["requested_by"] == request["data"]["actor"])
        }
        try self.admin.cluster.event("flag_changed", to: other)
        #expect(self.admin.cluster.requests(to: other).count == 1)
        #expect(self.admin.cluster.requests(to: self.hook).count == 6)
    }

    @Test func aProposalThatIsTakenOverIsNotRejected() throws {
        let id = try self.ana.run("flag rollout pay 50 --propose")["proposal"]
        try self.event("requested", ["proposal": id])
        try self.eva.run("proposal take-over \(id)")
        #expect(try self.event("decided", ["proposal": id])["data"]["decision"] == "cancelled")
    }

    @Test func aSetReachesTheChannelsOfEachOfItsEnvironments() throws {
        let staging = Inbox(name: "staging")
        try self.admin.send("PUT", Acme.staging, [:])
        try self.admin.createFlag("pay", in: Acme.staging)
        try self.save(
            staging,
            ["events": ["approvals"], "environments": ["staging"], "language": "es"]
        )
        try self.ana.run("flag rollout pay 50 --propose")
        let id = try self.ana.run("flag clone pay copy --all-environments --propose")["id"]
        try self.event("requested", ["proposal": id, "flags": ["copy"]])
        let message = try self.admin.cluster.event("approval_requested", to: staging)
        #expect(message["data"]["proposal"] == id)
        #expect(message["data"]["environment"] == "staging")
        #expect(message["summary"].string.hasPrefix("Aprobación solicitada"))
    }

    @Test func onlyStepsThatNeedApprovalsAreAnnounced() throws {
        let steps = "5%:1h:approvals=2, 10%:1h:approvals=1, 20%:1h, 50%:manual, 100%"
        try self.ana.run("release start pay --steps", steps)
        let request = try self.event("requested", ["step": 1, "flag": "pay"])
        #expect(request["url"].string.hasSuffix("/releases#release-pay"))
        try self.admin.addMember("leo").run("release approve pay")
        for action in ["approve", "pause", "resume", "skip", "skip", "skip", "abort"] {
            try self.eva.run("release \(action) pay")
        }
        try self.event("decided", ["step": 4])
        let all = JSON(try self.admin.cluster.messages(to: self.hook)).each("data")
        #expect(all.each("step") == [1, 1, 2, 2, 4, 4])
        #expect(all.each("decision") == [.null, "approved", .null, "approved", .null, "cancelled"])
    }

    @Test func aStepAsksAgainIfItsApproverHasLeft() throws {
        let cluster = self.admin.cluster
        try self.ana.run("release start pay --steps", "5%:1m:approvals=1, 100%")
        try self.eva.run("release approve pay")
        try self.event("decided", ["step": 1])
        try self.admin.send("DELETE", "\(Acme.path)/members/eva")
        cluster.skip(.seconds(120))
        try cluster.wait(for: "the second request") { cluster.requests(to: self.hook).count == 3 }
        #expect(try cluster.messages(to: self.hook).last?["type"] == "approval_requested")
    }
}
