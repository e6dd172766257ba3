import ClusterTestKit
import Testing
import VirtualCluster

/// A review shows the result of a change, with all that goes live and all that follows.
struct ReviewTests {
    private static let phones: JSON = [
        [
            "id": "qa", "serve": ["variation": "on"],
            "clauses": [["attribute": "device", "operator": "in", "values": ["ios", "android"]]],
        ]
    ]

    private func messages(_ answer: JSON) -> [String] {
        answer["effects"].array.map { $0["message"].string }
    }

    @Test func aGainNamesTheResult() throws {
        let admin = try Acme.start()
        try admin.createFlag("pay", ["rollout_percentage": 60])
        #expect(
            self.messages(try admin.run("flag rollout pay 80")) == [
                "80 % of users get flag pay (before: 60 %)"
            ]
        )
    }

    @Test func theApproverSeesTheTargetingOfADraft() throws {
        let admin = try Acme.start()
        let ana = try admin.addMember("ana")
        let luis = try admin.addMember("luis")
        try admin.send("PUT", "\(Acme.production)/segments/beta", ["included": ["a", "b"]])
        try admin.send(
            "POST",
            Acme.flags,
            [
                "key": "wallet",
                "rules": JSON(Self.phones.array + JSON.rules(forSegment: "beta").array),
                "targets": [["variation": "on", "values": ["eva"]]],
                "overrides": [["level": "company", "subject": "bank", "variation": "off"]],
            ]
        )
        try admin.requireApproval()
        try ana.run("release start wallet --steps 5%:1h,100% --turn-on --propose")
        let id = try luis.get("\(Acme.path)/inbox")["proposals"][0]["id"]
        let shown = try luis.output("proposal show \(id) -o table")
        let page = try luis.visitor().page("approvals").text
        let parts = [
            "qa of flag wallet goes live and serves on", "android", "to: named users (1)",
            "serves off, regardless of the rollout, to: company bank", "includes: named users (2)",
            "at step 2 of the release (rollout: 100 %), after 1h at the earliest, without a further approval",
        ]
        #expect(parts.filter { !shown.contains($0) || !page.contains($0) } == [])
        #expect(!shown.contains("% of users"))
        let dialog = try luis.visitor().visit(
            "\(Visitor.home)/do/proposal-decide",
            ["proposal": "\(id)", "approve": "1"]
        ).text
        #expect((parts + ["No estimate"]).filter { !dialog.contains($0) } == [])
    }

    @Test func thePanelGivesNoFigureThatARuleMakesFalse() throws {
        let admin = try Acme.start()
        try admin.createFlag("wallet", ["rollout_percentage": 5, "rules": Self.phones])
        let visitor = try admin.visitor()
        let page = try visitor.page("flags/wallet").text
        #expect(page.contains("No estimate: the result depends on device"))
        #expect(!page.contains("have it <b>"))
        #expect(try visitor.page("flags").text.contains("by rules"))
    }

    @Test func stepsWithoutAWaitNameTheirEnd() throws {
        let admin = try Acme.start()
        try admin.createFlag("pay", ["rollout_percentage": 0])
        let answer = try admin.run("release start pay --steps 5%,25%,100%")
        #expect(self.messages(answer) == ["all users get flag pay"])
        #expect(answer["warnings"][0].string.contains("goes on to step 3 (100 %) at once"))
    }

    @Test func theReviewOfADevelopersReleaseNamesItsEnd() throws {
        let admin = try Acme.start()
        try admin.createFlag("pay", ["rollout_percentage": 0])
        let dan = try admin.addMember("dan", role: "developer")
        let luis = try admin.addMember("luis")
        try admin.requireApproval()
        let id = try dan.run("release start pay --steps 5%,100% --propose")["proposal"]
        #expect(
            self.messages(try luis.run("proposal show \(id)")) == [
                "once approved, all users get flag pay"
            ]
        )
    }

    @Test func anApprovalNamesTheStepsThatItAllows() throws {
        let admin = try Acme.start()
        try admin.createFlag("pay", ["rollout_percentage": 0])
        let steps = "5%:approvals=1,20%:1h,30%:2h,50%:manual,100%"
        try admin.addMember("ana").run("release start pay --steps \(steps)")
        #expect(
            self.messages(try admin.addMember("luis").run("release approve pay")) == [
                "20 % of users get flag pay (before: 5 %)",
                "50 % of users get flag pay (before: 20 %) at step 4 of the release, after 3h at the earliest, without a further approval",
                "all users get flag pay (before: 50 %) at step 5 of the release, after a further approval",
            ]
        )
    }

    @Test func aNewValueHasEffects() throws {
        let admin = try Acme.start()
        func limit(_ value: JSON) -> JSON {
            ["variations": [["name": "on", "value": value], ["name": "off", "value": 1]]]
        }
        try admin.createFlag("limit", limit(10))
        for query in ["?dry_run", ""] {
            let answer = try admin.send("PATCH", "\(Acme.flags)/limit\(query)", limit(20))
            #expect(self.messages(answer) == ["all users get another value of flag limit: 20"])
        }
    }

    @Test func longRulesFitAnAnswer() throws {
        let admin = try Acme.start()
        let long = JSON(stringLiteral: "e" + String(repeating: "\u{301}", count: 100))
        let clause: JSON = [
            "attribute": "a", "operator": "contains",
            "values": JSON(Array(repeating: long, count: 12)),
        ]
        let clauses = JSON(Array(repeating: clause, count: 5))
        try admin.send(
            "PUT",
            "\(Acme.production)/segments/beta",
            ["rules": JSON(Array(repeating: ["clauses": clauses], count: 5))]
        )
        try admin.createFlag("pay", ["enabled": false, "rules": .rules(forSegment: "beta")])
        #expect(
            try admin.run("flag enable pay")["effects"].each("kind") == [
                "gain", "targeting", "targeting",
            ]
        )
    }
}
