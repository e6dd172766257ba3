import ClusterTestKit
import Testing
import VirtualCluster

/// The groups of the switch under the other ways to change a flag.
struct SwitchGroupTests {
    private let admin: User

    init() throws {
        self.admin = try Acme.start()
        try self.admin.run("flag create dark")
        try self.admin.run("flag on dark 0.001% --if country=MX")
        try self.admin.run("flag on dark 0.002% --plan A")
    }

    /// Whether a user of each group gets the flag, and one of neither.
    private func served() throws -> [Bool] {
        try ["--attribute country=MX", "--plan A", "--attribute country=DE"].map {
            try self.admin.run("evaluate dark --user u \($0)")["value"] == true
        }
    }

    @Test(arguments: ["flag rollout dark 100", "flag on dark 100%"])
    func theRolloutRaisesEveryGroupUntilItIsUndone(command: String) throws {
        try self.admin.run(command)
        #expect(try self.served() == [true, true, false])
        try self.admin.run("undo")
        #expect(try self.served() == [false, false, false])
    }

    @Test func aReleaseRaisesEveryGroupAndItsRetryStartsLow() throws {
        try self.admin.run("release start dark --steps 0.003%:1h,100%:1h")
        try self.admin.run("release skip dark")
        #expect(try self.served() == [true, true, false])
        try self.admin.run("flag emergency-rollback dark --reason x")
        try self.admin.run("release retry dark")
        #expect(try self.served() == [false, false, false])
    }

    @Test func guardrailsMeasureTheGroupOfTheRolloutAndNameTheOthers() throws {
        let warnings = try self.admin.command("release start dark").error
        #expect(
            warnings.contains("does not measure this group: plan in A")
                && !warnings.contains("lose")
        )
        let steps = try self.admin.output(
            "flag explain dark --user u --attribute country=MX -o table"
        )
        #expect(steps.contains("rollout of 5 %") || steps.contains("rollout is at 5 %"), "\(steps)")
    }

    @Test func onBringsAllGroupsBackAfterARollback() throws {
        try self.admin.run("flag rollout dark 100")
        try self.admin.run("flag emergency-rollback dark --reason x")
        try self.admin.run("flag on dark --after-rollback")
        #expect(try self.served() == [true, true, false])
    }

    @Test func aStepForOneRegionLimitsEveryGroup() throws {
        try self.admin.run("release start dark --steps 100%:regions=CO:1h,100%:regions=*")
        #expect(try self.served() == [false, false, false])
        #expect(try self.admin.refusal("flag on dark 100% --everybody").contains("release"))
        try self.admin.run("release skip dark")
        #expect(try self.served() == [true, true, false])
    }

    @Test func anExperimentMovesNoGroupThatItCannotMeasure() throws {
        #expect(
            try self.admin.refusal("experiment start dark --goal conversion").contains(
                "one segment"
            )
        )
    }

    @Test func aShareNeverGoesToAnotherGroup() throws {
        try self.admin.run("flag on dark --plan A --only")
        let lowered = try self.admin.run("flag on dark 0.001% --plan A")["id"]
        try self.admin.run("flag on dark --plan A --at 1h")
        try self.admin.run("flag on dark 0.001% --everybody")
        #expect(try self.admin.outcome("undo \(lowered)").status == 1)
        self.admin.cluster.skip(.seconds(2 * 3_600))
        #expect(try self.served() == [false, false, false])
    }

    @Test func aCopyTakesTheGroupsWithoutTheirShares() throws {
        try self.admin.send("PUT", Acme.staging, [:])
        try self.admin.run("flag rollout dark 100")
        try self.admin.run("flag clone dark copy")
        try self.admin.run("flag promote dark --from production --to staging")
        for flag in ["copy", "dark -e staging"] {
            let gets = { (plan: String) in
                try self.admin.run("evaluate \(flag) --user u --plan \(plan)")["value"] == true
            }
            try self.admin.run("flag on \(flag) --rollout 0.001")
            #expect(try !gets("A"))
            try self.admin.run("flag on \(flag) --rollout 100")
            #expect(try gets("A") && !gets("B"))
        }
    }

    @Test(arguments: ["flag on dark --plan A --only", "flag on dark --plan A"])
    func aPromotedPilotLeavesTheSharesWithTheirGroups(command: String) throws {
        try self.admin.run(command)
        try self.admin.run("flag rollout dark 100")
        try self.admin.send("PUT", Acme.staging, [:])
        try self.admin.run("flag create dark --target on=ana -e staging")
        try self.admin.run("flag promote dark --from staging --to production")
        #expect(try self.served().contains(true) && !self.served()[2])
    }

    @Test func theRolloutOfAFileMovesTheGroups() throws {
        let file = try self.admin.output("export -o json").replacing(
            /("rollout_percentage": ?)0.001/
        ) { "\($0.1)100" }
        try self.admin.command("apply -f -", input: file)
        #expect(try self.served() == [true, true, false])
    }

    @Test func anAddedRuleTakesEffect() throws {
        try self.admin.run("flag update dark --add-rule country=DE")
        #expect(try self.served() == [false, false, true])
        try self.admin.run("flag rollout dark 100")
        #expect(try self.served() == [true, true, true])
    }

    @Test func anExportHoldsTheGroups() throws {
        let file = try self.admin.output("export")
        #expect(try self.admin.command("apply -f -", input: file).json["state"] == "unchanged")
    }

    @Test(arguments: [
        "flag get dark", "flag history dark", "flag explain dark --user u", "flag rollout dark 5",
        "audit",
        "release start dark", "undo --dry-run",
    ])
    func noTextShowsAGeneratedRule(command: String) throws {
        let outcome = try self.admin.outcome("\(command) -o wide")
        #expect(
            outcome.status == 0 && !(outcome.output + outcome.error).contains("-rollout"),
            "\(outcome)"
        )
    }

    @Test func anExceptionSaysWhoMadeItAndWhy() throws {
        try self.admin.addMember("ana").run("flag off dark --company bank --reason crash")
        try self.admin.run("flag off dark --company shop")
        let lines = try self.admin.output("flag get dark -o table").split(separator: "\n")
        let line = try #require(lines.first { $0.contains("off for company bank") })
        #expect(line.contains("ana") && line.hasSuffix(": crash)"))
    }
}
