import Flags
import Testing

@testable import CLI
@testable import Declarative

@Suite struct FilePlaceTests {
    private static let staging = EnvironmentID(organization: "acme", environment: "staging")

    private func desired(_ text: String) throws -> DesiredState {
        let file = try DeclarativeFile.parse(Array(text.utf8), path: "flags.yaml")
        return try DesiredState(file, in: Self.staging)
    }

    @Test(
        "A file that names another environment than --environment is refused",
        arguments: [
            ("environment: acme/production\nflags: [{key: a}]", "acme/production"),
            ("environment: acme/production\nplans: [{id: A}]", "acme/production"),
            ("flags: [{key: a}, {key: b, environment: acme/production}]", "acme/production"),
            ("segments: [{key: a, environment: globex/staging}]", "globex/staging"),
            ("organization: globex\nplans: [{id: A}]", "globex"),
            ("companies: [{id: a, organization: globex}]", "globex"),
        ]
    )
    func contradictions(text: String, named: String) throws {
        let desired = try self.desired(text)
        let failure = #expect(throws: FileFailure.self) {
            try desired.check(Self.staging, path: "flags.yaml")
        }
        #expect(
            failure?.what == "flags.yaml is about \(named), but --environment is acme/staging"
        )
        #expect(failure?.isConflict == false)
    }

    @Test(
        "A file that agrees with --environment, or leaves it open, is accepted",
        arguments: [
            "flags: [{key: a}]", "environment: acme/staging\nflags: [{key: a}]",
            "organization: acme\nplans: [{id: A}]\nflags: [{key: a}]",
            // An export of the whole organization begins with the environment of --environment.
            "environment: acme/staging\nflags: [{key: a, environment: acme/production}]",
            "organizations: [{id: globex}]",
        ]
    )
    func agreements(text: String) throws {
        try self.desired(text).check(Self.staging, path: "flags.yaml")
    }

    @Test("The default environment of another organization is not used for a file")
    func defaultsOfAnotherOrganization() {
        #expect(throws: FileFailure.self) {
            try self.desired("organization: globex\nflags: [{key: a}]")
        }
    }

    @Test("Answers name the environments of the file")
    func subjects() throws {
        let two = try self.desired("flags: [{key: a}, {key: b, environment: acme/production}]")
        #expect(two.subject == "acme/production, acme/staging")
        #expect(try self.desired("plans: [{id: A}]").subject == "acme")
        let steps = try ApplyPlan.steps(from: CurrentState(), to: two, isPruning: false)
        let changes = ApplyRendering.comparison(steps, with: two.subject).text
        #expect(changes.contains("+ flag a (acme/staging)\n"))
        #expect(changes.contains("+ flag b (acme/production)\n"))
        #expect(
            ApplyRendering.comparison([], with: two.subject).text
                == "no differences in acme/production, acme/staging"
        )
        #expect(
            ApplyRendering.document(steps, ApplyOutcome(), in: two.subject).text
                .hasSuffix("2 changes would be made in acme/production, acme/staging")
        )
    }
}
