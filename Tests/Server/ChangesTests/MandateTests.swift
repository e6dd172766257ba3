import ClusterTestKit
import FlagStore
import Flags
import Testing
import VirtualCluster

/// Authors, locks and approvals are checked when a change runs, and whatever blocks it says so at once.
struct MandateTests {

    @Test(arguments: [
        ("member remove ben", "only 0 of 1 valid approvals"),
        ("token revoke ben", "only 0 of 1 valid approvals"),
        ("member put ben --role developer", "only 0 of 1 valid approvals"),
        ("environment put acme/production --approvals 2", "only 1 of 2 valid approvals"),
        ("member remove ana", "may no longer make changes"),
    ])
    func aBlockedScheduleIsAnnouncedAndMarked(command: String, cause: String) throws {
        let team = try ReleaseTeam()
        let id = try team.approvedSchedule()
        try team.admin.cluster.restart(1)
        #expect(try team.warnings("\(command) --dry-run").contains(cause))
        #expect(try team.warnings(command).contains("this stops change set \(id)"))
        #expect(
            try team.eva.run("schedule list")["change_sets"][0]["problem"].string.contains(cause)
        )
        for page in ["releases", ""] {
            #expect(try team.eva.visitor().page(page).text.lowercased().contains(cause))
        }
        #expect(try team.rollout(afterHours: 3) == 10)
        #expect(try team.admin.changeSet(id)["change_set"]["state"] == "failed")
    }

    @Test func theApprovalOfABlockedScheduleSaysSo() throws {
        let team = try ReleaseTeam()
        let id = try team.ana.run("flag rollout pay 90 --propose --at 2h")["id"]
        try team.admin.run("member remove ana")
        #expect(try team.ben.command("proposal approve \(id)").error.contains("\(id) will not run"))
    }

    @Test(arguments: ["member remove zoe", "member put zoe --role viewer"])
    func anAdministratorLeavesNoUnnamedToken(command: String) throws {
        let admin = try ReleaseTeam().admin
        let zoe = try admin.addMember("zoe", role: "organization_admin")
        _ = try zoe.addMember("puppet", role: "organization_admin").createToken(
            "hidden",
            role: "organization_admin"
        )
        let warnings = try admin.command(command).error
        #expect(warnings.contains("puppet") && warnings.contains("do not know: hidden"))
    }

    @Test func aLowerRuleReturnsAProposalToItsReviewer() throws {
        let team = try ReleaseTeam()
        try team.admin.run("environment put acme/production --approvals 2")
        let id = try team.ana.run("flag rollout pay 90 --propose")["proposal"]
        try team.ben.run("proposal approve \(id)")
        #expect(try team.warnings("member remove eva").contains("too few members remain"))
        #expect(try team.ben.run("proposal list --inbox")["proposals"] == [])
        try team.admin.requireApproval()
        #expect(try team.ben.run("proposal list --inbox")["proposals"].single()["id"] == id)
    }

    @Test func theMarkEndsWithItsCause() throws {
        let team = try ReleaseTeam()
        _ = try team.approvedSchedule()
        for role in ["viewer", "release_manager"] {
            try team.admin.run("member put ben --role \(role)")
        }
        #expect(try team.eva.run("schedule list")["change_sets"][0]["problem"] == .null)
        #expect(try team.rollout(afterHours: 3) == 90)
    }

    @Test func aStoppedScheduleTakesThoseThatBuildOnIt() throws {
        let admin = try ReleaseTeam().admin
        _ = try admin.schedule([
            .part("updateFlag", ["key": "pay", "rollout_percentage": 50]),
            .part("createFlag", ["key": "cart"]),
        ])
        let later = try admin.schedule([.enabling("cart")])
        let answer = try admin.updateFlag("pay", ["rollout_percentage": 20])
        #expect(answer["warnings"].description.contains("this stops change set \(later)"))
    }

    @Test func aStoppedScheduleTakesThoseThatWereReviewedOnIt() throws {
        let team = try ReleaseTeam()
        try team.ana.run("flag rollout pay 1 --at 1h")
        let later = try team.ana.run("flag update pay --target-plans PRO --propose --at 2h")["id"]
        #expect(try team.warnings("flag rollout pay 50").contains("this stops change set \(later)"))
    }

    @Test func aProposedReleaseOutlastsAnEditOfItsLiveSegment() throws {
        let team = try ReleaseTeam()
        let segment = "\(Acme.production)/segments/beta"
        try team.admin.send("PUT", segment, ["included": ["u1"]])
        try team.admin.updateFlag("pay", ["rules": .rules(forSegment: "beta")])
        let id = try team.ana.run("release start pay --steps 20%:1h,100% --propose")["proposal"]
        try team.admin.send("PUT", segment, ["included": ["u2"]])
        try team.ben.run("proposal approve \(id) --yes")
        #expect(try team.rollout() == 20)
    }

    @Test func aSegmentThatNoFlagServesNamesTheProposalThatItOutdates() throws {
        let team = try ReleaseTeam()
        let segment = "\(Acme.production)/segments/beta"
        try team.admin.send("PUT", segment, ["included": ["u1"]])
        let id = try team.ana.run("flag update pay --propose --add-rule", "segment beta -> on")[
            "proposal"
        ]
        let answer = try team.admin.send("PUT", segment, ["included": ["u2"]])
        #expect(answer["warnings"].description.contains("this stops proposal \(id)"))
    }

    @Test(arguments: ["--propose", "--at 5h"])
    func aStepThatFollowsAtOnceNamesWhatItStops(terms: String) throws {
        let team = try ReleaseTeam()
        try team.ana.run("release start pay --steps 20%:manual,100%")
        let waiting = try team.ana.run("flag archive pay \(terms)")
        let id = waiting[terms == "--propose" ? "proposal" : "id"]
        #expect(try team.warnings("release approve pay").contains(" \(id)"))
    }

    @Test func aNewValueNamesTheProposalThatItOutdates() throws {
        let team = try ReleaseTeam()
        func values(_ text: JSON) -> JSON {
            ["variations": [["name": "on", "value": text], ["name": "off", "value": "old"]]]
        }
        try team.admin.createFlag("text", values("a"))
        let id = try team.ana.send("PATCH", "\(Acme.flags)/text?proposal", values("b"))["proposal"]
        #expect(
            try team.admin.updateFlag("text", values("c"))["warnings"].description.contains(
                "this stops proposal \(id)"
            )
        )
    }

    @Test func aDryRunPredictsTheRefusalOfALaterSchedule() throws {
        let team = try ReleaseTeam()
        let path = "\(Acme.flags)/pay/overrides"
        let unlocked: JSON = ["level": "company", "subject": "bank", "variation": "on"]
        try team.admin.send(
            "PUT",
            path,
            ["level": "company", "subject": "bank", "variation": "off", "locked": true]
        )
        try team.admin.send("PUT", "\(path)?at=1h", unlocked)
        for query in ["at=2h&dry_run", "at=2h"] {
            try team.ana.request("PUT", "\(path)?\(query)", unlocked).problem(403)
        }
    }

    @Test func aMoveKeepsTheComments() throws {
        let team = try ReleaseTeam()
        let old = try team.ana.run("flag rollout pay 90 --propose --at 2h")["id"]
        try team.ben.run("proposal comment \(old) later")
        try team.ana.run("schedule move \(old) --at 2d")
        try team.admin.cluster.restart(1)
        #expect(
            try team.ben.run("proposal list")["proposals"].single()["comments"].single()["body"]
                == "later"
        )
    }

    @Test func onlyWhatCanBeProposedGetsThatAdvice() throws {
        let team = try ReleaseTeam()
        let id = try team.approvedSchedule()
        let dan = try team.admin.addMember("dan", role: "developer")
        for command in [
            "flag rollout pay 5", "flag rollout pay 5 --at 1h",
            "release start pay --steps 20%:1h,100%",
        ] {
            #expect(try dan.refusal(command).contains("--propose"))
        }
        for command in ["schedule cancel \(id)", "flag emergency-rollback pay --reason errors"] {
            #expect(try !dan.refusal(command).contains("--propose"))
        }
    }

    @Test func aCauseNamesNothingThatItsReaderMayNotRead() throws {
        let admin = try ReleaseTeam().admin
        let ada = try admin.addMember("ada", role: "organization_admin")
        _ = try ada.schedule([
            ["operation": "putCompany", "id": "globex", "name": "Globex"],
            .part("updateFlag", ["key": "pay", "rollout_percentage": 50]),
        ])
        try admin.run("member put ada --role release_manager")
        let scoped = try admin.createToken(
            "ci",
            role: "release_manager",
            [
                "scopes": ["release"], "environment": "production",
                "expires_at": "\(admin.futureDay)T00:00:00Z",
            ]
        )
        for (reader, isNamed) in [(admin, true), (scoped, false)] {
            let problem = try reader.run("schedule list")["change_sets"].single()["problem"].string
            #expect(!problem.isEmpty && problem.contains("globex") == isNamed)
        }
    }

    @Test func aLockBlocksAProposal() throws {
        let team = try ReleaseTeam()
        let id = try team.ana.run("flag update pay --off-variation on --propose")["proposal"]
        let lock: JSON = [
            "level": "company", "subject": "bank", "variation": "off", "locked": true,
        ]
        let answer = try team.admin.send("PUT", "\(Acme.flags)/pay/overrides", lock)
        #expect(answer["warnings"].description.contains("this stops proposal \(id)"))
        #expect(try team.ben.run("proposal list --inbox")["proposals"] == [])
        #expect(try team.ben.output("proposal list -o table").contains("blocked"))
    }

    @Test func aTakeOverKeepsTimeAndReasonButNoApproval() throws {
        let team = try ReleaseTeam()
        let old = try team.approvedSchedule()
        try team.admin.run("member remove ana")
        let new = try team.eva.run("schedule take-over \(old)")["id"]
        let before = try team.admin.changeSet(old)["change_set"]
        #expect(
            before.values(of: "state", "problem") == ["cancelled", "replaced by change set \(new)"]
        )
        #expect(
            try team.admin.changeSet(new)["change_set"].values(
                of: "state",
                "at",
                "reason",
                "author"
            ) == ["proposed", before["at"], "wave", "member/acme/eva"]
        )
        #expect(
            try team.ben.refusal("schedule take-over \(old)").contains(
                "was replaced by change set \(new)"
            )
        )
        try team.ben.run("proposal approve \(new)")
        #expect(try team.rollout(afterHours: 3) == 90)
    }

    @Test func aScheduleMoves() throws {
        let team = try ReleaseTeam()
        let old = try team.ana.run("flag rollout pay 90 --at 2h")["id"]
        #expect(try team.ana.refusal("schedule move \(old) --at 2001-01-01").contains("has passed"))
        let developer = try team.admin.addMember("dan", role: "developer")
        #expect(
            try developer.refusal("schedule move \(old) --at 1d --propose").contains(
                "release_manager"
            )
        )
        let new = try team.ana.run("schedule move \(old) --at 2d")["id"]
        #expect(try team.rollout(afterHours: 3) == 10)
        #expect(try team.ana.run("schedule move \(new) --at now")["state"] == "applied")
        #expect(try team.rollout() == 90)
        #expect(try team.ana.run("schedule list")["change_sets"] == [])
    }

    @Test(arguments: [true, false]) func aLaterScheduleFollowsOneThatMoved(isApproved: Bool) throws
    {
        let team = try ReleaseTeam()
        let old = try team.approvedSchedule()
        let later = try team.ana.run("flag update pay --target-plans PRO --propose --at 5h")["id"]
        try team.ben.run("proposal approve \(later)")
        try team.ana.command("schedule move \(old)", status: 2)
        let moved = try team.ana.command("schedule move \(old) --at 3h")
        #expect(moved.error.contains("new approvals") && !moved.error.contains("this stops"))
        try team.ben.run("proposal \(isApproved ? "approve" : "reject") \(moved.json["id"])")
        #expect(try team.rollout(afterHours: 6) == (isApproved ? 90 : 10))
        #expect(
            try team.admin.changeSet(later)["change_set"]["state"]
                == (isApproved ? "applied" : "failed")
        )
    }

    @Test func anOutdatedProposalCannotBeTakenOver() throws {
        let team = try ReleaseTeam()
        let id = try team.ana.run("flag rollout pay 90 --propose")["proposal"]
        try team.ben.run("flag emergency-rollback pay --reason errors")
        #expect(try team.eva.refusal("proposal take-over \(id)").contains("outdated"))
    }

    @Test(arguments: [
        "flag rollout pay 90", "flag rollout pay 90 --at 1h",
        "release start pay --steps 20%:1h,90%",
    ])
    func aDeveloperProposesButDoesNotDecide(command: String) throws {
        let team = try ReleaseTeam()
        let dan = try team.admin.addMember("dan", role: "developer")
        #expect(try dan.refusal(command).contains("release_manager"))
        try dan.run("\(command) --propose")
        let id = try team.ben.run("proposal list --inbox")["proposals"].single()["id"]
        #expect(
            try team.admin.addMember("dora", role: "developer").refusal("proposal approve \(id)")
                .contains("release_manager")
        )
        #expect(try team.rollout() == 10)
        try team.ben.run("proposal approve \(id)")
        #expect(try team.rollout(afterHours: 2) == 90)
    }

    @Test func proposingGivesNoFurtherPermission() throws {
        let team = try ReleaseTeam()
        let lock: JSON = [
            "level": "company", "subject": "bank", "variation": "off", "locked": true,
        ]
        try team.admin.addMember("dan", role: "developer").request(
            "PUT",
            "\(Acme.flags)/pay/overrides?proposal",
            lock
        ).problem(403)
        let scoped = try team.admin.createToken(
            "ci",
            role: "developer",
            [
                "scopes": ["prepare"], "environment": "production",
                "expires_at": "\(team.admin.futureDay)T00:00:00Z",
            ]
        )
        for user in [scoped, try team.admin.addMember("vic", role: "viewer")] {
            try user.request("PATCH", "\(Acme.flags)/pay?proposal", ["enabled": false]).problem(403)
        }
        #expect(try team.ben.run("proposal list")["proposals"] == [])
    }

    @Test func aRuleThatTheTeamCannotMeetIsRefused() throws {
        let ada = try ReleaseTeam().admin.addMember("ada", role: "organization_admin")
        #expect(
            try ada.refusal("environment put acme/production --approvals 4").contains(
                "can give (3)"
            )
        )
        try ada.run("environment put acme/production --approvals 3")
    }

}
