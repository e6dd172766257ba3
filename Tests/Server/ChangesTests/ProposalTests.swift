import ClusterTestKit
import Testing
import VirtualCluster

struct ProposalTests {
    @Test func anApprovedSetIsNotAppliedBeforeItsTime() throws {
        let admin = try Acme.startWithPay()
        let ana = try admin.addMember("ana")
        let id = try ana.run("flag rollout pay 50 --propose --at", admin.later)["id"]
        try admin.addMember("eva").run("proposal approve \(id) --yes")
        for state: JSON in ["scheduled", "cancelled"] {
            #expect(try admin.run("proposal list --finished")["proposals"].each("state") == [state])
            #expect(try admin.run("proposal show \(id)")["proposal"]["state"] == state)
            for command in ["list --finished", "show \(id)"] {
                let text = try admin.output("proposal \(command) -o table")
                #expect(text.contains(state.string))
                #expect(!text.contains("applied"))
            }
            try admin.run("schedule cancel \(id)")
        }
    }

    @Test func theStopOfAnExperimentNeedsAnApprovalWithoutAWinnerToo() throws {
        let admin = try Acme.start()
        let (ana, eva) = (try admin.addMember("ana"), try admin.addMember("eva"))
        try admin.run("flag create pay --on --rollout 30")
        try admin.run("experiment start pay --goal conversion")
        try admin.requireApproval()
        #expect(try ana.refusal("experiment stop pay").contains("approv"))
        let id = try ana.run("experiment stop pay --propose")["revision"]
        #expect(try eva.output("proposal show \(id) -o table").contains("without a winner"))
        try eva.run("proposal approve \(id) --yes")
        #expect(try admin.flag("pay")["rollout_percentage"] == 30)
    }

    @Test func aRepeatedProposalNamesTheFirst() throws {
        let admin = try Acme.startWithPay()
        let propose = "flag rollout pay 50 --propose"
        let id = try admin.run(propose)["proposal"]
        #expect(try admin.outcome(propose).error.contains("the same proposal, \(id)"))
    }

    @Test func anApprovalShowsTheWholeSetAndTheScheduleThatItStops() throws {
        let admin = try Acme.startWithStaging()
        let ana = try admin.addMember("ana")
        let eva = try admin.addMember("eva")
        for key in ["one", "two"] {
            try admin.createFlag(key, ["description": "new"], in: Acme.staging)
            try admin.createFlag(key)
        }
        let waiting = try admin.run("flag update one --description later --at", admin.later)["id"]
        let id = try ana.run("flag promote one two --from staging --to production --propose")["id"]
        let own = try ana.outcome("proposal approve \(id)")
        #expect(own.status == 4)
        #expect(own.error.contains("somebody else must"))
        #expect(!own.error.contains("new token"))
        let approval = try eva.outcome("proposal approve \(id) -o table")
        #expect(approval.error.contains("stops change set \(waiting)"))
        for words in ["~ flag one", "~ flag two", "bandera undo \(id)"] {
            #expect(approval.output.contains(words))
        }
    }

    @Test func anApprovedScheduleCanBeCancelledButNotRejected() throws {
        let admin = try Acme.startWithPay()
        let ana = try admin.addMember("ana")
        let eva = try admin.addMember("eva")
        let day = admin.futureDay
        let id = try ana.run("flag rollout pay 50 --propose --at", "\(day) 09:00")["id"]
        let text = try eva.output("proposal approve \(id) -o table")
        #expect(text.contains("rollout_percentage: 100 -> 50"))
        #expect(text.contains("scheduled change set \(id) in acme/production for \(day)"))
        #expect(try eva.refusal("proposal reject \(id)").contains("bandera schedule cancel \(id)"))
        try eva.run("schedule cancel \(id)")
        #expect(try eva.refusal("proposal reject \(id)").contains("was cancelled"))
    }

    @Test func concurrentApprovalsApplyAProposalOnce() throws {
        let admin = try Acme.startWithTwoFlags(nodes: 3)
        let ana = try admin.addMember("ana")
        let ben = try admin.addMember("ben")
        let eva = try admin.addMember("eva").at(node: 2)
        let release = JSON.part(
            "startRelease",
            ["flag": "c", "steps": [["rollout_percentage": 100]]]
        )
        let parts = [.enabling("a"), .enabling("b"), release]
        try admin.createFlag("c", ["rollout_percentage": 0])
        try admin.requireApproval()
        #expect(try ana.submit(parts).problem(409).contains("approval"))
        let id = try ana.submit(parts, query: "proposal=true").success()["id"]
        #expect(try ana.submit(parts, query: "proposal=true").success()["id"] == id)

        let inbox = "\(Acme.path)/inbox"
        #expect(try ana.get(inbox)["proposals"] == [])
        #expect(try ben.get(inbox)["proposals"].each("id") == [id])
        let plan = try ben.changeSet(id)["plan"]
        #expect(plan["changes"].each("subject").array.starts(with: ["a", "b"]))
        #expect(!plan.description.contains("outdates"))
        let listed = try ben.get("\(Acme.production)/proposals?effects_of=\(id)")
        #expect(!listed["effects"].array.isEmpty)
        let decision = "\(Acme.production)/proposals/\(id)/decision"
        let approval: JSON = ["approve": true]
        let dryRun = try ben.request("POST", "\(decision)?dry_run=true", approval).success()
        #expect(!dryRun["effects"].array.isEmpty)

        try admin.cluster.waitUntilCurrent()
        let requests = try [ben, eva].map { try $0.begin("POST", decision, text: approval.string) }
        let statuses = try requests.map { try $0.response().status }
        #expect(statuses.sorted() == [200, 409])
        #expect(try admin.enabledFlags() == ["a", "b", "c"])
        #expect(try ben.get(inbox)["proposals"] == [])
        let waited = try ben.request(
            "GET",
            "\(Acme.flags)/c/release/wait?release=\(id)&timeout=50s"
        )
        #expect(try waited.success()["release"]["flag"] == "c")
    }
}
