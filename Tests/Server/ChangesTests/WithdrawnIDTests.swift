import ClusterTestKit
import Testing
import VirtualCluster

/// Somebody takes a customer of the files out of a flag, and the files then change in a way that no merge can follow.
struct WithdrawnIDTests {
    /// The files before, the removal, the files that would bring the customer back, and those without the customer.
    private static let cases = [
        [
            "targets: [{variation: 'on', values: [c1, c2]}]",
            "flag update pay --remove-target c1", "rules: ['p: segment all -> on']",
            "rules: ['p: segment some -> on']",
        ],
        [
            "overrides: [{level: company, subject: c1, variation: 'on'}]",
            "flag override remove pay --for company=c1", "rules: ['p: company in c1, c3 -> on']",
            "rules: ['p: company in c3 -> on']",
        ],
        [
            "rules: ['p: company in c1, c2 -> on']",
            "flag update pay --add-rule|p: company in c2 -> on",
            "rules: ['p: company in c1, c2, c3 -> on']", "rules: ['p: company in c2, c3 -> on']",
        ],
        [
            "rollout_percentage: 100, target_companies: [c1, c2]",
            "flag update pay --target-companies c2",
            "rollout_percentage: 100, target_companies: [c1]",
            "rollout_percentage: 100, target_companies: [c3]",
        ],
    ]

    private let admin: User

    init() throws { self.admin = try Acme.start() }

    private func file(_ fields: String) -> String {
        """
        segments: [{key: all, included: [c1, c3]}, {key: some, included: [c3]}]
        flags: [{key: pay, enabled: true, status: active, \(fields)}]
        """
    }

    private func commit(_ fields: String, _ option: String = "") throws {
        try self.admin.command("apply -f - --source git \(option)", input: self.file(fields))
    }

    private func refusal(_ file: String) throws -> String {
        let outcome = try self.admin.outcome("apply -f - --source git", input: file)
        #expect(outcome.status != 0)
        return outcome.error
    }

    private func edit(_ command: String) throws {
        let parts = command.split(separator: "|").map(String.init)
        try self.admin.command(parts[0], Array(parts.dropFirst()))
    }

    /// - Parameter id: that of a user, and of their company.
    private func gets(_ id: String) throws -> Bool {
        try self.admin.run("evaluate pay --user \(id) --company \(id)")["value"] == true
    }

    @Test(arguments: Self.cases) func theFilesAreRefusedUntilTheyLackTheCustomer(
        steps: [String]
    ) throws {
        try self.commit(steps[0])
        try self.edit(steps[1])
        try self.commit("\(steps[0]), description: Payments")
        for verb in ["diff", "apply"] {
            let outcome = try self.admin.outcome(
                "\(verb) -f - --source git",
                input: self.file(steps[2])
            )
            #expect(outcome.status != 0 && outcome.error.contains(#"would be on again for "c1""#))
        }
        #expect(try !self.gets("c1"))
        try self.commit(steps[3])
        #expect(try !self.gets("c1") && self.gets("c3"))
    }

    @Test(arguments: Self.cases, ["by hand", "overwrite", "two commits"])
    func theCustomerReturnsOnPurpose(steps: [String], way: String) throws {
        try self.commit(steps[0])
        try self.edit(steps[1])
        if way == "by hand" { try self.admin.run("flag on pay --user c1 --company c1") }
        if way == "two commits" { try self.commit(steps[3]) }
        try self.commit(steps[2], way == "overwrite" ? "--overwrite" : "")
        #expect(try self.gets("c1"))
    }

    @Test func aCorrectionFollowsAnUndo() throws {
        try self.commit("rules: []")
        try self.commit("rules: ['p: company in c1, c2 -> on']")
        try self.admin.run("undo --yes")
        try self.commit("rules: ['p: company in c1 -> on']")
        #expect(try self.gets("c1") && !self.gets("c2"))
    }

    @Test func aProposalThatAddsAnEarlierCustomerIsReplaced() throws {
        try self.commit(Self.cases[0][0])
        try self.edit(Self.cases[0][1])
        try self.commit("targets: [{variation: 'on', values: [c2]}]")
        try self.commit(Self.cases[0][0], "--propose")
        try self.commit(Self.cases[0][2])
        #expect(try self.gets("c1"))
    }

    @Test(arguments: ["undo --yes", "flag rollback pay --to REVISION --yes"])
    func aCustomerThatWasTakenBackStaysOutOfTheNextEdit(command: String) throws {
        try self.commit("rules: ['p: company in c2 -> on']")
        let revision = try self.admin.run("flag get pay")["revision"]
        try self.commit("rules: ['p: company in c2, c1 -> on']")
        try self.admin.run(command.replacing("REVISION", with: "\(revision)"))
        #expect(
            try self.refusal(self.file("rules: ['p: company in c2, c1, c3 -> on']")).contains(
                #""c1""#
            )
        )
        try self.commit("rules: ['p: company in c2, c3 -> on']")
        #expect(try !self.gets("c1") && self.gets("c3"))
    }

    @Test(arguments: [
        [
            "company not in c2", "--add-rule|p: company not in c2, c1 -> on",
            "company not in c2, c4", "company not in c2, c4, c1",
        ],
        ["segment all", "--remove-rule p", "segment all, some", ""],
    ])
    func aRuleThatWasNarrowedStaysSo(steps: [String]) throws {
        let fields = { (condition: String) in
            condition.isEmpty ? "rules: []" : "rules: ['p: \(condition) -> on']"
        }
        try self.commit(fields(steps[0]))
        try self.edit("flag update pay \(steps[1])")
        #expect(try self.refusal(self.file(fields(steps[2]))).contains("nothing was changed"))
        try self.commit(fields(steps[3]))
        #expect(try !self.gets("c1"))
    }

    /// The segment before, the edit by hand, and then the segment and the flag of the refused files.
    @Test(arguments: [
        [
            "rules: ['company in c1, c2']", "segment put s --rule|company in c2",
            "rules: ['company in c1, c2, c3']", "rules: ['p: segment s -> on']",
        ],
        [
            "included: [c1, c2]", "segment remove s c1", "rules: ['user in c1, c2']",
            "rules: ['p: segment s -> on']",
        ],
        [
            "included: [c1, c2]", "segment remove s c1", "included: [c1, c2]",
            "targets: [{variation: 'on', values: [c1, c2]}]",
        ],
        [
            "rules: ['company in c1, c2']", "segment exclude s c1", "rules: ['company in c1, c2']",
            "rules: ['p: company in c1, c2 -> on']",
        ],
    ])
    func aSegmentInAnotherFormKeepsTheEdit(steps: [String]) throws {
        let file = { (segment: String, flag: String) in
            "segments: [{key: s, \(segment)}]\nflags: [{key: pay, enabled: true, status: active, \(flag)}]"
        }
        try self.admin.command(
            "apply -f - --source git",
            input: file(steps[0], "rules: ['p: segment s -> on']")
        )
        try self.edit(steps[1])
        #expect(try self.refusal(file(steps[2], steps[3])).contains("nothing was changed"))
        #expect(try !self.gets("c1") && self.gets("c2"))
    }
}
