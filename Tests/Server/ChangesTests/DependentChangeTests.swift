import ClusterTestKit
import Testing
import VirtualCluster

/// Waiting changes whose results depend on other schedules, or on other flags.
struct DependentChangeTests {
    private let team: ReleaseTeam

    init() throws { self.team = try ReleaseTeam() }

    private func approved(_ command: String) throws -> JSON {
        self.team.admin.cluster.skip(.seconds(1))
        let id = try self.team.ana.run("\(command) --propose")["id"]
        try self.team.ben.run("proposal approve \(id)")
        return id
    }

    private func addCart() throws {
        try self.team.admin.createFlag(
            "cart",
            ["prerequisites": [["flag": "pay", "variations": ["on"]]]]
        )
    }

    @Test(
        arguments: ["flag rollout pay 100", "release start pay --steps 50%:1h,100%"],
        [false, true]
    )
    func aReviewFallsWithTheRestrictionThatItAssumed(command: String, isMoved: Bool) throws {
        var first = try self.approved("flag update pay --target-plans PRO --at 1h")
        let later = try self.approved("\(command) --at 2h")
        if isMoved {
            self.team.admin.cluster.skip(.seconds(1))
            first = try self.team.ana.run("schedule move \(first) --at 90m")["id"]
        }
        #expect(
            try self.team.warnings("schedule cancel \(first)").contains("stops change set \(later)")
        )
        #expect(try self.team.rollout(afterHours: 4) == 10)
    }

    @Test(arguments: [false, true]) func aLaterProposalStopsNoApprovedSchedule(
        isWithdrawn: Bool
    ) throws {
        _ = try self.team.approvedSchedule()
        self.team.admin.cluster.skip(.seconds(1))
        let dan = try self.team.admin.addMember("dan", role: "developer")
        let id = try dan.run("flag update pay --target-plans PRO --at 1h --propose")["id"]
        if isWithdrawn { try dan.run("proposal reject \(id)") }
        #expect(try self.team.rollout(afterHours: 3) == 90)
    }

    @Test func aReleasePausesWhileItsPrerequisiteIsOff() throws {
        try self.addCart()
        try self.team.ana.run("release start cart --steps 5%:1h,25%:1h,100%")
        let warnings = try self.team.warnings("flag emergency-rollback pay --reason x")
        #expect(warnings.contains("release of cart: its prerequisite pay is off"))
        _ = try self.team.rollout(afterHours: 3)
        #expect(try self.team.admin.flag("cart")["rollout_percentage"] == 5)
        #expect(try self.team.warnings("release resume cart").contains("prerequisite pay is off"))
    }

    @Test func aPlanNamesTheLossesThatSchedulesThenBring() throws {
        try self.team.admin.createFlag("cart")
        try self.team.ana.run("flag rollout pay 100")
        let id = try self.team.ana.run("flag disable pay --at 1h")["id"]
        let warnings = try self.team.warnings("flag update cart --add-prerequisite pay=on")
        #expect(
            warnings.contains("change set \(id)") && warnings.contains("all users lose flag cart")
        )
    }

    @Test func aPlanNamesTheGainThatAnEarlierSchedulePrevents() throws {
        try self.addCart()
        try self.team.ana.run("flag rollout cart 0")
        try self.team.ana.run("flag disable pay --at 1h")
        #expect(
            try self.team.warnings("flag rollout cart 100 --at 2h")
                .contains("earlier schedules: no user gets another value of flag cart")
        )
    }

    @Test func anEmergencyNamesTheScheduleThatWasPlannedOnOneThatItStops() throws {
        try self.team.admin.createFlag("cart")
        let file = "flags: [{key: pay}, {key: cart}]"
        try self.team.ana.command(
            "apply -f - --at 1h",
            input: file.replacing("}", with: ", status: paused}")
        )
        let id = try self.team.ana.run("flag update cart --description later --at 2h")["id"]
        let warnings = try self.team.warnings("flag emergency-rollback pay --reason x")
        #expect(warnings.contains("change set \(id)") && warnings.contains("still runs"))
    }

    @Test func aRestoredRoleNamesTheScheduleThatItUnblocks() throws {
        let id = try self.team.approvedSchedule()
        try self.team.admin.run("member put ana --role viewer")
        let warnings = try self.team.warnings("member put ana --role release_manager --dry-run")
        #expect(warnings.contains("this unblocks change set \(id)"))
    }

    @Test func aRemovalNamesTheApprovalsOfThePersonsTokens() throws {
        let zoe = try self.team.admin.addMember("zoe", role: "organization_admin")
        let script = try zoe.createToken("script", role: "release_manager")
        let id = try self.team.ana.run("flag rollout pay 90 --propose --at 2h")["id"]
        try script.run("proposal approve \(id)")
        #expect(try self.team.warnings("member remove zoe").contains(": \(id)"))
    }

    @Test func theApprovalOfAScheduleShowsItsEffects() throws {
        let id = try self.team.ana.run("flag rollout pay 0 --propose --at 2h")["id"]
        #expect(
            try self.team.ben.output("proposal approve \(id) -o table").contains("lose flag pay")
        )
    }

    @Test func aGainNamesTheValuesOfRulesToo() throws {
        let rule =
            #"{"id":"r","clauses":[{"attribute":"os","operator":"in","values":["ios"]}],"serve":{"variation":"tap"}}"#
        try self.team.ana.run(
            "flag create text --enabled --status active --rollout 10 --rule \(rule)"
                + " --variation on=1 --variation tap=2 --variation off=0"
        )
        let effect = try self.team.ana.run("flag rollout text 100")["effects"][0]["message"].string
        #expect(effect.contains("value 1 or 2") || effect.contains("value 2 or 1"))
    }

    @Test func aLowerRuleNamesTheReleaseThatItUnblocks() throws {
        try self.team.ana.run("release start pay --steps 20%:1h,100%")
        try self.team.admin.requireApproval()
        let warnings = try self.team.warnings("environment put acme/production --approvals 0")
        #expect(warnings.contains("this unblocks the next step of the release of pay"))
    }

    @Test(arguments: [1, 99]) func aTargetDoesNotHideTheSizeOfARollout(percent: Int) throws {
        try self.team.ana.run("flag update pay --target on=qa")
        let effects = try self.team.ana.run("flag rollout pay \(percent)")["effects"]
        #expect(effects.description.contains("its rollout goes from 10 % to \(percent) %"))
    }
}
