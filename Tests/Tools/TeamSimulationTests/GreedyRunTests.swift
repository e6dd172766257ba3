import SizeTestKit
import TeamSimulation
import Testing

struct GreedyRunTests {
    /// They need an operator, a stream of the caller, or a release that ends.
    private static let refused: Set = [
        "auditPlatform", "callCountsPlatform", "verifyHistoryPlatform", "rankOrganizations",
        "getPlatformToken", "createPlatformToken", "revokePlatformToken", "acknowledge",
        "waitForRelease",
    ]

    @Test(.fullSize) func aGreedyTenantUsesEveryOperationAndBreaksNoPromise() throws {
        let run = try GreedyRun(seed: 1, divisor: 50)
        #expect(run.violations.map(\.description) == [])
        #expect(run.tallies.count > 100)
        #expect(run.tallies.filter { $0.value.sent == 0 }.keys.sorted() == [])
        let failed = Set(run.tallies.filter { $0.value.succeeded == 0 }.keys)
        #expect(failed.subtracting(Self.refused) == [])
    }
}
