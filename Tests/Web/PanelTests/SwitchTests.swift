import ClusterTestKit
import Testing
import VirtualCluster

struct SwitchTests {
    private let admin: User
    private let panel: Visitor

    init() throws {
        self.admin = try Acme.start()
        self.panel = try self.admin.visitor()
        try self.admin.run("company put globex --name Globex")
        try self.admin.run("flag create dark")
    }

    private func gets(_ options: String) throws -> Bool {
        try self.admin.run("evaluate dark --user u \(options)")["value"] == true
    }

    @Test func theSwitchAsksForWhom() throws {
        let action = "\(Visitor.home)/do/flag-switch"
        let first = try self.panel.visit(action, ["switch": "on dark"]).text
        #expect(first.contains("For whom?") && !first.contains("As before"))
        let form = ["switch": "on dark", "who": "some", "companies": "Globex"]
        _ = try self.panel.act("flag-switch", form)
        #expect(try self.gets("--company globex") && !self.gets("--company other"))

        try self.admin.run("flag off dark")
        #expect(try self.panel.visit(action, ["switch": "on dark"]).text.contains("As before"))
        _ = try self.panel.act("flag-switch", ["switch": "on dark"])
        #expect(try self.gets("--company globex") && !self.gets("--company other"))
    }

    @Test func aFlagWhosePilotHasEndedIsNotProposedForEverybody() throws {
        for command in ["on dark --company globex", "off dark --company globex", "off dark"] {
            try self.admin.run("flag \(command)")
        }
        let page = try self.panel.visit("\(Visitor.home)/do/flag-switch", ["switch": "on dark"])
        #expect(page.text.contains(#"value="some" checked"#))
    }

    @Test func aReopenedFlagIsOfferedItsEarlierShare() throws {
        try self.admin.run("flag on dark 40% --plan A")
        try self.admin.run("flag emergency-rollback dark --reason errors")
        let answer = try self.admin.command("flag reopen dark -o table")
        #expect(!(answer.output + answer.error).contains("whole audience"))
        let page = try self.panel.visit("\(Visitor.home)/do/flag-switch", ["switch": "on dark"])
        #expect(page.text.contains("As before") && page.text.contains("40"))
    }

    @Test func aDeveloperProposesAnExceptionForAPastedColumn() throws {
        try self.admin.run("flag on dark")
        try self.admin.requireApproval()
        let dan = try self.admin.addMember("dan", role: "developer").visitor()
        for side in ["on", "off"] {
            let form = try dan.visit(
                "\(Visitor.home)/do/flag-switch",
                ["switch": "\(side) dark", "who": "some"]
            )
            #expect(form.status == 200 && form.text.contains(#"name="regions""#))
        }
        _ = try dan.act("flag-switch", ["switch": "off dark", "who": "some", "users": "u\r\nv, w"])
        #expect(
            try self.panel.visit("\(Visitor.home)/approvals").text.contains(
                "Turn off dark for user u, v, w"
            )
        )
    }

    @Test func theSliderRaisesAGroupWithACondition() throws {
        try self.admin.run("flag on dark 0.001% --if orders>2")
        _ = try self.panel.act("flag-edit", ["key": "dark", "rollout": "100"])
        #expect(try self.gets("--attribute orders=3") && !self.gets("--attribute orders=many"))
        let page = try self.panel.visit("\(Visitor.home)/flags/dark").text
        #expect(!page.replacing(/<[^>]*>/, with: "").contains("-rollout"))
    }

    @Test func aFlagThatIsOffIsNotListedAsActive() throws {
        try self.admin.run("flag on dark")
        try self.admin.run("flag off dark")
        let isListed = try ["active", "off"].map {
            try self.panel.visit("\(Visitor.home)/flags?state=\($0)").text.contains("on dark")
        }
        #expect(isListed == [false, true])
    }

    @Test func thePlansShowTheSharesOfTheirGroups() throws {
        for (plan, share) in [("A", 17), ("B", 43)] {
            try self.admin.run("plan put \(plan)")
            try self.admin.run("flag on dark \(share)% --plan \(plan)")
        }
        let page = try self.panel.visit("\(Visitor.home)/plans").text
        #expect(page.matches(of: /"gives some">(\d+)/).map(\.1) == ["17", "43"])
    }

    @Test func aPlanThatAlwaysGetsAFlagLeavesAStoppedCompanyOff() throws {
        try self.admin.run("flag on dark")
        try self.admin.run("flag off dark --company globex")
        try self.admin.run("flag off dark --role GUEST")
        let trial = try self.admin.command("flag override set dark on --for plan=A --dry-run")
        #expect(trial.error.contains("although it is off for users where role in GUEST;"))
        _ = try self.panel.act("grant-features", ["cell": "dark A", "grant": "always"])
        #expect(try self.gets("--plan A") && !self.gets("--plan A --company globex"))
    }

    @Test(arguments: ["", "--locked"])
    func aPlansReviewSaysWhetherAStoppedCompanyStaysOff(lock: String) throws {
        try self.admin.run("flag on dark")
        try self.admin.run("flag off dark --company globex")
        try self.admin.run("flag override set dark off --for plan=A \(lock)")
        let form = ["cell": "dark A", "grant": "always"]
        let review = try self.panel.visit("\(Visitor.home)/do/grant-features", form).text
        _ = try self.panel.act("grant-features", form)
        #expect(review.contains("stays off") == lock.isEmpty)
        #expect(try self.gets("--plan A --company globex") != lock.isEmpty)
    }

    @Test func adviceNamesFieldsThatGiveEverybodyAShare() throws {
        try self.admin.run("flag on dark --role ADMIN")
        let review = try self.panel.visit(
            "\(Visitor.home)/do/flag-switch",
            ["switch": "on dark", "who": "some", "rollout": "5"]
        ).text
        #expect(review.contains("choose “Everybody”") && !review.contains("--everybody"))
        _ = try self.panel.act(
            "flag-switch",
            ["switch": "on dark", "who": "everybody", "rollout_of_all": "0.001"]
        )
        #expect(try self.gets("--role ADMIN") && !self.gets("--role GUEST"))
        #expect(try self.admin.output("flag get dark -o table").contains("0.001 %"))
    }

    @Test func pastedIDsAreSeparatedByCommas() throws {
        _ = try self.panel.act("segment-list", ["key": "beta", "ids": "u1, u2\r\n\"a, b\""])
        #expect(try self.admin.run("segment get beta")["included"] == ["u1", "u2", "a, b"])
    }

    @Test func aSecondGroupIsShownAsOneAddition() throws {
        try self.admin.run("flag on dark 60% --role ADMIN")
        let form = ["switch": "on dark", "who": "some", "roles": "GUEST", "rollout": "5"]
        let review = try self.panel.visit("\(Visitor.home)/do/flag-switch", form).text
        #expect(review.contains("Will also get it") && !review.contains("Will lose it"))
        _ = try self.panel.act("flag-switch", form)
        let history = try self.panel.visit("\(Visitor.home)/flags/dark/history").text
        #expect(history.contains("GUEST: 5") && !history.contains("is not GUEST"))
        let reason = try self.admin.output("flag explain dark --user u --role ADMIN -o table")
        #expect(reason.contains("that group is at 60 %"))
    }

    @Test func theLogsSayWhoWasTurnedOff() throws {
        try self.admin.run("flag on dark 5% --plan A")
        try self.admin.run("flag on dark 9% --role GUEST")
        try self.admin.run("flag off dark --company bank")
        try self.admin.run("flag off dark --region AR")
        for path in ["flags/dark/history", "audit"] {
            let page = try self.panel.visit("\(Visitor.home)/\(path)").text
            #expect(
                page.contains(/turned off (<[^>]*>)?dark(<[^>]*>)? for company bank/),
                "\(path)"
            )
            #expect(page.contains(" for users where region in AR"), "\(path)")
        }
        for path in ["flags/dark/environments", "audit"] {
            let page = try self.panel.visit("\(Visitor.home)/\(path)").text
            #expect(page.contains("GUEST: ") && !page.contains("is not A"), "\(path)")
        }
    }

    @Test func anExceptionIsRemovedFromItsRow() throws {
        try self.admin.run("flag on dark --plan A")
        try self.admin.run("flag off dark --company bank")
        #expect(
            try self.panel.visit("\(Visitor.home)/flags/dark").text.contains(#"name="exception""#)
        )
        _ = try self.panel.act(
            "flag-switch",
            [
                "switch": "off dark", "who": "some", "companies": "bank", "group": "fixed",
                "exception": "remove",
            ]
        )
        let served = try ["A", "B"].map {
            try self.admin.run("evaluate dark --user u --company bank --plan \($0)")["value"]
        }
        #expect(served == [true, false])
        for path in ["flags/dark/history", "audit"] {
            #expect(
                try self.panel.visit("\(Visitor.home)/\(path)").text.contains(
                    "removed the exception of"
                )
            )
        }
    }

    @Test func anOverrideBehindAnExceptionKeepsItsCellAndItsHistory() throws {
        try self.admin.run("plan put A")
        try self.admin.run("flag on dark 1%")
        try self.admin.run("flag override set dark on --for plan=A")
        try self.admin.run("flag off dark --role GUEST")
        #expect(try self.panel.visit("\(Visitor.home)/plans").text.contains("” with exceptions"))
        #expect(
            try self.panel.visit("\(Visitor.home)/flags/dark/history").text.contains("turned off")
        )
    }

    @Test func theAuditLogKeepsItsMeaningAfterANewOffVariation() throws {
        try self.admin.run("flag create color --value red --default gray")
        try self.admin.run("flag on color --company bank")
        try self.admin.run("flag on color --company shop")
        try self.admin.run("flag update color --on-variation off --off-variation on")
        #expect(try !self.panel.visit("\(Visitor.home)/audit").text.contains("turned off"))
    }

    @Test func aCoveredGroupHasItsRow() throws {
        try self.admin.run("flag on dark 50% --plan A,B")
        try self.admin.run("flag on dark 50% --plan A")
        let page = try self.panel.visit("\(Visitor.home)/flags/dark").text
        #expect(page.matches(of: /Change percentage…/).count == 2)
    }

    @Test func aListShowsItsSize() throws {
        try self.admin.run("segment add beta a b c")
        try self.admin.run("flag on dark --segment beta")
        let page = try self.panel.visit("\(Visitor.home)/flags/dark").text
        #expect(
            page.contains("beta (3 IDs)") && page.contains("Lists decide for 3 users")
                && !page.contains("have it")
        )
    }

    @Test func aNewFlagNeedsAReviewOnlyIfSomebodyGetsIt() throws {
        let action = "\(Visitor.home)/do/flag-create"
        try self.panel.visit(action, ["key": "plain", "type": "boolean"])
        #expect(try self.admin.flag("plain")["status"] == "draft")
        let form = ["key": "live", "type": "boolean", "start": "on"]
        try self.panel.visit(action, form)
        #expect(try self.admin.lacksFlag("live"))
        _ = try self.panel.act("flag-create", form)
        #expect(try self.admin.run("evaluate live --user u")["value"] == true)
    }

    @Test(arguments: ["rol = AGENT", "Región = MX", "empresa = globex", "Plan = A"])
    func aConditionOnAMisnamedFieldIsRefused(condition: String) throws {
        try self.admin.run("flag on dark")
        let review = { (condition: String) in
            let form = ["switch": "off dark", "who": "some", "condition": condition]
            return try self.panel.visit("\(Visitor.home)/do/flag-switch", form).text
        }
        #expect(try review(condition).contains("is not the field"))
        #expect(try review("\"" + condition.replacing(" =", with: "\" =")).contains("will be off"))
    }

    @Test(arguments: [["regions": "CL"], ["segments": "beta"]])
    func aSampleWithoutTheAffectedUsersGivesNoEstimate(group: [String: String]) throws {
        try self.admin.run("segment add beta a b c")
        try self.admin.run("company put globex --region MX")
        try self.admin.run("flag on dark --segment beta")
        try self.admin.run("flag on dark --everybody")
        let form = group.merging(["switch": "off dark", "who": "some"]) { $1 }
        let review = try self.panel.visit("\(Visitor.home)/do/flag-switch", form).text
        #expect(review.contains("No estimate") && !review.contains("nobody in the sample"))
    }

    @Test func thePlaygroundSaysWhyAGroupWasTurnedOff() throws {
        try self.admin.run("flag on dark")
        try self.admin.run("flag off dark --plan A --region CL --reason taxes")
        let explains = try ["CL", "MX"].map {
            try self.panel.visit("\(Visitor.home)/playground?flag=dark&user=u&plan=A&region=\($0)")
                .text.contains("taxes")
        }
        #expect(explains == [true, false])
    }

    @Test func anApprovalIsTitledWithItsAct() throws {
        try self.admin.requireApproval()
        let dan = try self.admin.addMember("dan", role: "developer")
        let id = try #require(dan.run("flag on dark --company globex --propose")["id"].int)
        let review = try self.admin.addMember("luis").visitor().visit(
            "\(Visitor.home)/do/proposal-decide",
            ["proposal": "\(id)", "approve": "yes"]
        )
        #expect(review.text.contains("Approve: Turn on dark for company Globex"))
    }

    @Test func aReviewSaysOnceWhoGetsAFlagBack() throws {
        for command in ["on dark --company globex", "on dark --user ana", "off dark"] {
            try self.admin.run("flag \(command)")
        }
        let review = try self.panel.visit("\(Visitor.home)/do/flag-switch", ["switch": "on dark"])
        let parts = review.text.split(separator: "<summary>Details", maxSplits: 1)
        #expect(parts.map { $0.contains("goes live") } == [false, true])
    }

    @Test func aDownloadedListMakesTheSameSegment() throws {
        try self.admin.run("segment add firms --attribute company globex initech")
        _ = try self.panel.act(
            "segment-list",
            ["key": "firms", "ids": "initech", "mode": "exclude"]
        )
        let file = try self.panel.visit("\(Visitor.home)/segments/firms?download=ids").text
        try self.admin.command("segment add copy -f -", input: file)
        let copy = try self.admin.run("segment get copy")
        #expect(copy["attribute"] == "company" && copy["included"] == ["globex"])
    }
}
