import ClusterTestKit
import SizeTestKit
import TeamSimulation
import Testing

struct TeamRunTests {
    /// They change no flag, right or setting of an organization that remains.
    private static let others: Set = [
        "evaluate", "evaluateAll", "eventsForContext", "previewRelease", "publish", "acknowledge",
        "report", "reportUsage", "reportObservations",
        "createPlatformToken", "revokePlatformToken", "removeOrganization",
    ]

    @Test func everyOperationThatChangesSomethingHasAnAction() throws {
        let paths = try Acme.start().get("/api/v1/openapi.json")["paths"].members
        let operations = paths.filter { !$0.key.hasPrefix("/cluster/") }.values.flatMap { path in
            ["post", "put", "patch", "delete"].compactMap {
                path[$0].members["operationId"]?.string
            }
        }
        let actions = Set(
            TeamSimulation.Operation.allCases.filter { $0 != .exportFile }.map(\.rawValue)
        )
        #expect(Set(operations).subtracting(Self.others) == actions)
    }

    @Test(arguments: TestSize.sample([1, 8] as [UInt64]))
    func aTeamGetsWorkDoneAndIsRefusedSome(seed: UInt64) throws {
        let run = try TeamRun(seed: seed, actions: 150)
        #expect(run.servedChanges > 3)
        #expect(run.tallies.values.contains { $0.succeeded < $0.sent })
        #expect(!run.violations.contains { $0.check == .serverError })
    }

    @Test(arguments: [[3, 40, 99], [99], [0, 1, 2, 99]])
    func aScriptShrinksToTheStepsThatAreNeeded(needed: [Int]) {
        #expect(Array(0..<100).shrunk { Set($0).isSuperset(of: needed) ? $0 : nil } == needed)
    }
}
