import ArgumentParser
import Flags
import Testing

@testable import CLI

/// Adding to lists and removing from them leaves what others put there.
@Suite struct FlagListChangesTests {
    private static func rule(_ id: String, serving variation: String = "on") -> Rule {
        Rule(
            id: id,
            clauses: [Clause(attribute: "plan", .isIn, [.string("PRO")])],
            serve: .variation(variation)
        )
    }

    private static func flag() -> Flags.Flag {
        var flag = makeFlag()
        flag.labels.tags = ["checkout", "search"]
        flag.targeting.targets = [
            Target(variation: "on", values: ["ana", "luis"]),
            Target(variation: "on", attribute: "company", values: ["ana"]),
        ]
        flag.targeting.rules = [Self.rule("beta"), Self.rule("staff")]
        flag.targeting.prerequisites = [Prerequisite(flag: FlagKey("crm"), variations: ["on"])]
        return flag
    }

    private func patch(_ arguments: String...) throws -> FlagPatch {
        let options = try FlagListOptions.parse(arguments)
        var patch = FlagPatch()
        try options.changes().add(to: &patch, for: Self.flag())
        return patch
    }

    @Test func tagsAreAddedAndRemoved() throws {
        let patch = try self.patch("--add-tag", "new,search", "--remove-tag", "checkout")
        #expect(patch.tags == ["new", "search"])
        #expect(patch.targets == nil && patch.rules == nil)
    }

    @Test func aUserHasOneTarget() throws {
        let patch = try self.patch("--add-target", "off=luis,eva")
        #expect(
            patch.targets == [
                Target(variation: "on", values: ["ana"]),
                Target(variation: "off", values: ["luis", "eva"]),
                Target(variation: "on", attribute: "company", values: ["ana"]),
            ]
        )
    }

    @Test func aRuleKeepsItsPlace() throws {
        let added = #"{"id":"beta","clauses":[],"serve":{"variation":"off"}}"#
        let last = #"{"id":"new","clauses":[],"serve":{"variation":"on"}}"#
        let patch = try self.patch(
            "--add-rule",
            added,
            "--add-rule",
            last,
            "--remove-rule",
            "staff"
        )
        #expect(patch.rules?.map(\.id) == ["beta", "new"])
        #expect(patch.rules?.first?.serve == .variation("off"))
    }

    @Test func anUnknownRuleIsNamedWithTheKnownOnes() {
        let failure = #expect(throws: CommandFailure.self) {
            try self.patch("--remove-rule", "betta")
        }
        #expect(failure?.description.contains("its rules are: beta, staff") == true)
    }

    @Test func aRuleWithoutAnIdIsRefused() {
        let rule = #"{"id":"","clauses":[],"serve":{"variation":"on"}}"#
        let failure = #expect(throws: CommandFailure.self) { try self.patch("--add-rule", rule) }
        #expect(failure?.description.contains("needs an \"id\"") == true)
    }

    @Test(arguments: [
        ["--remove-tag", "nothing"], ["--remove-target", "off=ana"], ["--remove-target", "eva"],
        ["--remove-prerequisite", "crm=off"], ["--add-tag", "a", "--remove-tag", "a"],
        ["--add-target", "on=eva", "--add-target", "off=eva"],
    ])
    func whatIsNotThereOrNamedTwiceIsRefused(_ arguments: [String]) {
        #expect(throws: CommandFailure.self) {
            var patch = FlagPatch()
            try FlagListOptions.parse(arguments).changes().add(to: &patch, for: Self.flag())
        }
    }

    @Test func aWholeListAndAPartOfItContradict() throws {
        let options = try FlagListOptions.parse(["--add-tag", "new"])
        var patch = FlagPatch()
        patch.tags = []
        let changes = try options.changes()
        #expect(throws: CommandFailure.self) { try changes.add(to: &patch, for: Self.flag()) }
    }
}
