import Flags
import Synchronization
import Testing

@testable import CLI
@testable import Declarative

@Suite struct ApplyRunTests {
    private static let place = DeclarativeFileTests.environment

    private func waves(_ steps: [ApplyStep]) -> [[String]] {
        steps.waves.map { $0.map { steps[$0].difference.subject } }
    }

    @Test("Objects are made at the same time unless one needs the other")
    func creation() throws {
        let steps = try ApplyPlanTests.steps(
            """
            plans: [{id: A}, {id: B}]
            companies: [{id: c, plan: A}, {id: d}]
            flags:
              - {key: alone}
              - {key: needs, prerequisites: [{flag: needed, variations: [on]}]}
              - {key: needed}
            """
        )
        #expect(self.waves(steps) == [["A", "B", "d", "alone", "needed"], ["c", "needs"]])
    }

    @Test("What referred to an object before its change is changed first")
    func formerReferences() throws {
        var user = makeFlag()
        user.key = FlagKey("user")
        user.targeting.prerequisites = [Prerequisite(flag: FlagKey("used"), variations: ["on"])]
        var used = makeFlag()
        used.key = FlagKey("used")
        var state = CurrentState()
        state.flags[Self.place] = [user.key: user, used.key: used]
        let kept = "flags: [{key: user, status: active, salt: \(user.salt)}]"
        let pruned = try ApplyPlanTests.steps(kept, from: state, isPruning: true)
        #expect(self.waves(pruned) == [["user"], ["used"]])
        let both = "flags: [{key: user, salt: \(user.salt)}, {key: used, salt: \(used.salt)}]"
        #expect(try self.waves(ApplyPlanTests.steps(both, from: state)) == [["user"], ["used"]])
    }

    @Test("A host is released before another organization takes it")
    func hosts() throws {
        func organization(_ id: String, _ host: String) -> Organization {
            var organization = Organization(id: id, name: id)
            organization.branding.host = host
            return organization
        }
        var state = CurrentState()
        state.organizations["a"] = organization("a", "flags.example")
        let steps = try ApplyPlanTests.steps(
            "organizations: [{id: a, name: a}, {id: b, branding: {host: flags.example}}, {id: c}]",
            from: state
        )
        #expect(self.waves(steps) == [["a", "c"], ["b"]])
    }

    @Test("No more changes are in flight than an organization may make in a second")
    func quotas() throws {
        let steps = try ApplyPlanTests.steps("flags: [{key: a}]")
        var state = CurrentState()
        state.organizations["acme"] = Organization(id: "acme", name: "Acme")
        let most = ProgramLimits.changesInFlightMax
        #expect(SingleWrites(steps, reason: "", on: state).inFlight == most)
        state.organizations["acme"]?.quotas.writesPerSecond = 7
        #expect(SingleWrites(steps, reason: "", on: state).inFlight == 7)
    }

    @Test("After an error nothing more is begun, and what was begun is awaited")
    func errors() async {
        struct Refused: Error {}
        let begun = Atomic<Int>(0)
        let outcome = await Concurrently.run(Array(0..<100), limit: 4) { index in
            begun.add(1, ordering: .relaxed)
            if index == 2 { throw Refused() }
            return index
        }
        #expect(outcome.errors.map(\.index) == [2])
        #expect(outcome.results.map(\.index) == outcome.results.map(\.output))
        #expect(outcome.results.count + 1 == begun.load(ordering: .relaxed))
    }

    @Test("An interrupted run says how far it got")
    func interruption() async {
        let outcome = await Concurrently.run(
            Array(0..<100),
            limit: 3,
            goesOn: { $0 < 10 },
            { $0 }
        )
        #expect(outcome.results.map(\.index) == Array(0..<12))
    }

    @Test("Many changes are summed up unless --verbose is given")
    func summaries() throws {
        let count = ProgramLimits.changesPrintedMax
        func text(_ count: Int, isVerbose: Bool) throws -> [Substring] {
            let flags = (0..<count).map { "{key: f\($0)}" }.joined(separator: ", ")
            let steps = try ApplyPlanTests.steps("flags: [\(flags)]")
            var outcome = ApplyOutcome(count: count)
            let revisions = [Revision](repeating: Revision(1), count: count)
            outcome.add(revisions, of: StepSet.all(of: steps)[0])
            let before = ApplyRendering.changes(steps, isVerbose: isVerbose).text
            let after = ApplyRendering.document(
                steps,
                outcome,
                in: "acme/production",
                isVerbose: isVerbose
            )
            return (before + "\n" + after.text).split(separator: "\n")
        }
        #expect(try text(count, isVerbose: false).count > 2 * count)
        #expect(try text(count + 1, isVerbose: true).count > 2 * count)
        #expect(
            try text(count + 1, isVerbose: false) == [
                "create \(count + 1) flags (--verbose prints every change)",
                "\(count + 1) changes were made in acme/production",
            ]
        )
    }

    @Test func progress() {
        #expect(ProgressBar.text(0, of: 3) == "[                    ] 0 of 3")
        #expect(ProgressBar.text(1, of: 2) == "[==========          ] 1 of 2")
        #expect(ProgressBar.text(2, of: 2) == "[====================] 2 of 2")
    }
}
