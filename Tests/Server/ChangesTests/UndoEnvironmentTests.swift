import ClusterTestKit
import Testing

/// An undo that names an environment changes no other.
@Suite struct UndoEnvironmentTests {
    private let admin: User

    init() throws {
        self.admin = try Acme.start()
        try self.admin.send("PUT", Acme.staging, [:])
        try self.admin.run("flag create pay --all-environments --on")
    }

    /// Whether a user gets the flag in staging, and in production.
    private func served() throws -> [Bool] {
        try ["staging", "production"].map {
            try self.admin.run("evaluate pay --user ana -e \($0)")["value"] == true
        }
    }

    @Test(arguments: ["flag off pay", "flag disable pay"])
    func skipsLaterChangesOfOtherEnvironments(change: String) throws {
        try self.admin.run("\(change) -e staging")
        try self.admin.run(change)
        try self.admin.run("flag on pay --at 2d")
        try self.admin.run("undo -e staging")
        #expect(try self.served() == [true, false])
    }

    @Test func takesTheEnvironmentAndTheFlagOverHTTP() throws {
        try self.admin.run("flag off pay -e staging")
        try self.admin.run("flag off pay")
        try self.admin.run("flag create other")
        try self.admin.send("POST", "\(Acme.path)/undo", ["environment": "staging"])
        #expect(try self.served() == [true, false])
        try self.admin.send(
            "POST",
            "\(Acme.path)/undo",
            ["environment": "production", "flag": "pay"]
        )
        #expect(try self.served() == [true, true])
    }

    @Test(arguments: [
        "release start pay --steps 5%:1h,100%", "experiment start pay --goal conversion",
    ])
    func aStartSuggestsAWayBackThatWorks(start: String) throws {
        try self.admin.run("flag off pay -e staging")
        let answer = try self.admin.output("\(start) --turn-on -e staging -o table")
        let suggestion = try #require(answer.split(separator: "'bandera ").last).prefix {
            $0 != "'"
        }
        try self.admin.run(String(suggestion))
    }

    @Test func refusesTheIDOfAnotherEnvironment() throws {
        let id = try self.admin.run("flag off pay")["id"]
        #expect(try self.admin.refusal("undo \(id) -e staging").contains("production"))
        #expect(try self.served() == [true, false])
    }

    @Test(arguments: ["undo -e staging", "undo pay -e staging"])
    func aChangeOfSeveralEnvironmentsNeedsItsID(command: String) throws {
        let refusal = try self.admin.refusal(command)
        #expect(try self.served() == [true, true])
        let id = try #require(refusal.firstMatch(of: /change (\d+) also changed production/)).1
        #expect(try self.admin.run("undo \(id) -e staging").actions.count == 2)
    }

    @Test func aChangeOfTheOrganizationCountsInEveryEnvironment() throws {
        try self.admin.run("flag off pay -e staging")
        try self.admin.run("plan put GOLD -e staging")
        #expect(try self.admin.refusal("undo -e stagign").contains("stagign"))
        #expect(try self.admin.run("undo -e staging").actions == ["remove GOLD"])
    }

    @Test func aDefaultEnvironmentSelectsNoChange() throws {
        try self.admin.run("flag off pay")
        try self.admin.run("flag off pay -e staging")
        try self.admin.run("undo")
        #expect(try self.served() == [true, false])
    }
}
