import Flags
import Testing

@testable import CLI
@testable import Declarative

/// `é` is one character, or `e` and an accent: Swift takes both for equal, evaluation does not.
@Suite struct SpellingTests {
    private static let composed = "Caf\u{E9}"
    private static let decomposed = "Cafe\u{301}"

    /// Each kind of text in each kind of object; `%` stands for the text.
    private static let files = [
        "organizations: [{id: acme, name: %}]",
        "environments: [{id: acme/production, name: %}]",
        "plans: [{id: A, name: %}]",
        "plans: [{id: A, name: a, description: %}]",
        "companies: [{id: A, name: %}]",
        "companies: [{id: A, name: a, attributes: {city: %}}]",
        "companies: [{id: A, name: a, attributes: {%: 1}}]",
        "companies: [{id: A, name: a, attributes: {place: {%: 1}}}]",
        "segments: [{key: a, name: %}]",
        "segments: [{key: a, description: %}]",
        "segments: [{key: a, attribute: %}]",
        "segments: [{key: a, included: [%]}]",
        "segments: [{key: a, excluded: [%]}]",
        "segments: [{key: a, rules: [{clauses: [{attribute: city, operator: in, values: [%]}]}]}]",
        "flags: [{key: a, name: %}]",
        "flags: [{key: a, description: %}]",
        "flags: [{key: a, tags: [%]}]",
        "flags: [{key: a, owner: %}]",
        "flags: [{key: a, target_plans: [%]}]",
        "flags: [{key: a, target_roles: [%]}]",
        "flags: [{key: a, target_companies: [%]}]",
        "flags: [{key: a, target_regions: [%]}]",
        "flags: [{key: a, variations: [{name: %, value: 1}]}]",
        "flags: [{key: a, variations: [{name: b, value: %}]}]",
        "flags: [{key: a, variations: [{name: b, value: {%: 1}}]}]",
        "flags: [{key: a, targets: [{variation: on, values: [%]}]}]",
        "flags: [{key: a, targets: [{variation: on, attribute: %, values: [a]}]}]",
        "flags: [{key: a, overrides: [{level: user, subject: %, variation: on}]}]",
        "flags: [{key: a, rules: [{id: r, description: %, serve: {variation: on}}]}]",
        """
        flags: [{key: a, rules: [{id: r, clauses: [{attribute: %, operator: exists}], \
        serve: {variation: on}}]}]
        """,
        """
        flags: [{key: a, rules: [{id: r, clauses: [{attribute: c, operator: in, values: [%]}], \
        serve: {variation: on}}]}]
        """,
    ]

    private static func desired(_ file: String, _ text: String) throws -> DesiredState {
        var content = "environment: acme/production\n"
        for character in file { content += character == "%" ? text : String(character) }
        return try DeclarativeFileTests.desired(content)
    }

    @Test("A corrected spelling is written, whatever it is in", arguments: Self.files)
    func corrections(file: String) throws {
        let present = CurrentState(holding: try Self.desired(file, Self.decomposed))
        let same = try ApplyPlan.steps(
            from: present,
            to: try Self.desired(file, Self.decomposed),
            isPruning: false
        )
        #expect(same.isEmpty)
        let steps = try ApplyPlan.steps(
            from: present,
            to: try Self.desired(file, Self.composed),
            isPruning: false
        )
        let texts = steps.flatMap(\.commands).map(Self.text).joined().unicodeScalars
        #expect(texts.contains("\u{E9}") && !texts.contains("\u{301}"))
    }

    private static func text(_ command: Command) -> String {
        guard case .updateFlag(_, _, let patch) = command else { return "\(command)" }
        return "\(patch.values.document)"
    }

    @Test("A name in another spelling than elsewhere is warned about, a corrected one is not")
    func warnings() throws {
        let segment = "segments: [{key: pilots, included: [%]}]"
        let flag = "flags: [{key: a, targets: [{variation: on, values: [%]}]}]"
        func warnings(_ file: String, _ text: String) throws -> [String] {
            let present = CurrentState(holding: try Self.desired(segment, Self.decomposed))
            let steps = try ApplyPlan.steps(
                from: present,
                to: try Self.desired(file, text),
                isPruning: false
            )
            return ApplyWarnings.foreseen(about: steps, from: present)
        }
        let found = try warnings(flag, Self.composed)
        #expect(found.count == 1)
        #expect(found.first?.contains("in flag a looks like a name in segment pilots") == true)
        #expect(try warnings(flag, Self.decomposed).isEmpty)
        #expect(try warnings(segment, Self.composed).isEmpty)
    }
}

extension CurrentState {
    /// The state of a cluster to which a file was applied.
    init(holding desired: DesiredState) {
        self.init()
        for item in desired.organizations { self.organizations[item.id] = item }
        for item in desired.environments { self.environments[item.id] = item }
        for item in desired.plans { self.plans["\(item.organization)/\(item.id)"] = item }
        for item in desired.companies { self.companies["\(item.organization)/\(item.id)"] = item }
        let time = Timestamp(milliseconds: 1_770_000_000_000)
        for item in desired.segments {
            self.segments[item.environment, default: [:]][item.definition.key] = Segment(
                definition: item.definition,
                createdAt: time,
                createdBy: "ana",
                updatedAt: time,
                updatedBy: "ana",
                revision: Revision(2)
            )
        }
        for item in desired.flags {
            guard let definition = try? item.definition.validatedInAnyStatus() else { continue }
            self.flags[item.environment, default: [:]][definition.key] = Flags.Flag(
                creating: definition,
                time: time,
                actor: "ana",
                revision: Revision(2)
            )
        }
    }
}
