import ClusterTestKit
import Testing
import VirtualCluster

/// Every door shows the same plan.
struct PlanTests {
    private static let composed = "Caf\u{E9}"
    private static let decomposed = "Cafe\u{301}"

    /// A patch of `pay`, and a part of the warning about it.
    private static let patches: [(JSON, String)] = [
        (["targets": [["variation": "off", "values": ["\(composed)"]]]], "encoded differently"),
        (["target_plans": ["PREMUM"]], "did you mean 'PREMIUM'"),
        (["end_date": "2020-01-01T00:00:00Z"], "end date of flag pay has passed"),
        (
            [
                "enabled": true,
                "variations": [["name": "on", "value": "yes"], ["name": "off", "value": "no"]],
            ],
            "write true and false"
        ),
        (["rollout_percentage": 10], "this stops change set"),
    ]

    private static func start() throws -> User {
        let admin = try Acme.startWithPay()
        try admin.send("PUT", "\(Acme.path)/plans/PREMIUM", [:])
        try admin.send(
            "PUT",
            "\(Acme.production)/segments/pilots",
            ["included": ["\(Self.decomposed)"]]
        )
        try admin.createFlag("receipt", ["prerequisites": [["flag": "pay", "variations": ["on"]]]])
        _ = try admin.schedule([.part("updateFlag", ["key": "pay", "rollout_percentage": 50])])
        return admin
    }

    @Test(arguments: patches)
    func writesSetsAndFilesHaveOnePlan(patch: JSON, warning: String) throws {
        let admin = try Self.start()
        let flag = patch.merging(["key": "pay"])
        let plan = try admin.send("PATCH", "\(Acme.flags)/pay?dry_run=true", patch)
        #expect(plan["warnings"].array.count { $0.string.contains(warning) } == 1)
        #expect(plan["effects"] != .null)
        #expect(plan["rights"].each("role") == ["release_manager"])
        let set = try admin.submit([.part("updateFlag", flag)], query: "dry_run=true").success()
        #expect(set["rights"] == plan["rights"])
        let state: JSON = ["enabled": true, "status": "active", "rollout_percentage": 100]
        let file: JSON = ["flags": [state.merging(flag)]]
        let applied = try admin.command("apply -f - --dry-run", input: file.description).json
        for other in [set, applied, try admin.updateFlag("pay", patch)] {
            #expect(
                other.values(of: "warnings", "effects") == plan.values(of: "warnings", "effects")
            )
        }
    }

    @Test(arguments: [false, true])
    func aReviewerSeesTheWarningsOfTheAuthor(isSet: Bool) throws {
        let admin = try Self.start()
        let ana = try admin.addMember("ana")
        try admin.requireApproval()
        let patch: JSON = ["target_plans": ["PREMUM"]]
        if isSet {
            try ana.submit(
                [.part("updateFlag", patch.merging(["key": "pay"]))],
                query: "proposal=true"
            ).success()
        } else {
            #expect(
                try ana.send("PATCH", "\(Acme.flags)/pay?proposal=true&dry_run=true", patch)[
                    "approvals"
                ] == 1
            )
            try ana.send("PATCH", "\(Acme.flags)/pay?proposal=true", patch)
        }
        let ben = try admin.addMember("ben")
        let id = try ben.get("\(Acme.path)/inbox")["proposals"][0]["id"]
        for command in ["proposal show \(id)", "proposal approve \(id) --dry-run"] {
            #expect(
                try ben.run(command)["warnings"].description.ranges(of: "has no plan").count == 1
            )
        }
        let page = try ben.visitor().page("approvals").text
        #expect(page.ranges(of: "has no plan").count == 1)
        #expect(page.contains(#"data-impact="loss""#))
    }

    @Test func thePanelWarnsOfAnotherSpelling() throws {
        let form = ["key": "pay", "level": "user", "subject": Self.composed, "variation": "off"]
        let review = try Self.start().visitor().visit("\(Visitor.home)/do/flag-override", form).text
        #expect(review.ranges(of: "looks like a name in segment pilots").count == 1)
    }

    @Test func onlyReadersOfPlansAndCompaniesGetSuggestions() throws {
        let answer = try Self.start().limited(to: "release_manager").updateFlag(
            "pay",
            ["target_plans": ["PREMUM"]]
        )
        #expect(answer["warnings"] == ["organization acme has no plan 'PREMUM'"])
    }

    @Test func theEffectsOfSeveralOrganizationsNameTheirEnvironments() throws {
        let admin = try Acme.startWithPay()
        try admin.createFlag("pay", in: admin.createOrganization("globex"))
        let flags: [JSON] = ["acme", "globex"].map {
            ["key": "pay", "status": "active", "environment": "\($0)/production"]
        }
        let answer = try admin.command(
            "apply -f -",
            input: JSON(["flags": JSON(flags)]).description
        ).json
        #expect(
            answer["effects"].array.map { $0["message"].string.prefix { $0 != ":" } } == [
                "acme/production", "globex/production",
            ]
        )
    }

    @Test func aFileThatMovesAHostStillNamesItsLosses() throws {
        let admin = try Acme.startWithPay()
        try admin.send("PUT", "/api/v1/organizations/able", ["branding": ["host": "flags.example"]])
        let file: JSON = [
            "organizations": [
                ["id": "able", "name": "Able"],
                ["id": "acme", "name": "Acme", "branding": ["host": "flags.example"]],
            ],
            "flags": [["key": "pay", "status": "active"]],
        ]
        #expect(
            try admin.command("apply -f - --dry-run", input: file.description).json["effects"].each(
                "kind"
            ) == ["loss"]
        )
    }

    @Test func theWarningsOfAProposalNeedTheRightToReadAllOfIt() throws {
        let admin = try Self.start()
        let company: JSON = [
            "operation": "putCompany", "organization": "acme", "id": "bank",
            "attributes": ["city": "\(Self.composed)"],
        ]
        let id = try admin.submit(
            [.part("updateFlag", ["key": "receipt", "enabled": false]), company],
            query: "proposal=true"
        ).success()["id"]
        let path = "\(Acme.production)/proposals?effects_of=\(id)"
        #expect(try admin.get(path)["warnings"].description.contains("company bank"))
        #expect(try admin.limited(to: "release_manager").get(path)["warnings"] == .null)
    }

    @Test func aPlanTellsAnotherTenantNothing() throws {
        let admin = try Self.start()
        let ana = try admin.addMember("ana")
        try admin.createOrganization("globex")
        let part: JSON = [
            "operation": "updateFlag", "environment": "globex/production", "key": "pay",
            "enabled": false,
        ]
        let before = try ana.submit([part], query: "dry_run=true").problem(400)
        try admin.createFlag("pay", in: "/api/v1/environments/globex/production")
        #expect(try ana.submit([part], query: "dry_run=true").problem(400) == before)
    }
}
