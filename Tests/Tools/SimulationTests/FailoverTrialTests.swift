import Simulation
import SizeTestKit
import Testing

/// Failover at a distance, in simulated time and with fixed seeds.
///
/// `bandera-sim failovers` runs many more.
struct FailoverTrialTests {
    /// Round trips of 40, 50 and 70 ms.
    private static let americas: [UInt64] = [15_000, 5_000, 20_000]
    /// Round trips of 160, 220 and 300 ms.
    private static let continents: [UInt64] = [60_000, 20_000, 90_000]

    private func outcomes(
        _ fault: FailoverTrial.Fault,
        _ regions: [UInt64],
        nodes: Int = 3,
        seeds: Int
    ) -> [FailoverTrial.Outcome] {
        (1...UInt64(TestSize.count(seeds))).map { seed in
            let outcome = FailoverTrial(fault, nodes: nodes, regionDelays: regions, seed: seed)
                .run()
            #expect(outcome.violations.isEmpty && outcome.failedWrites == 0, "seed \(seed)")
            return outcome
        }
    }

    @Test(arguments: [3, 5]) func aCrashCostsFiveRoundTripsAtMost(nodes: Int) {
        let outcomes = self.outcomes(.kill, Self.americas, nodes: nodes, seeds: 20)
        let quick = outcomes.count { $0.withoutWritesAtOneNode <= 350_000 && $0.elections == 1 }
        #expect(quick >= outcomes.count - 1)
    }

    @Test func aCrashInOneRackCostsNoTimeout() {
        #expect(self.outcomes(.kill, [], seeds: 5).allSatisfy { $0.withoutWrites < 60_000 })
    }

    @Test(arguments: [FailoverTrial.Fault.pause, .partition])
    func aSilentLeaderIsReplacedByOneElection(fault: FailoverTrial.Fault) {
        for outcome in self.outcomes(fault, Self.americas, seeds: 5) {
            #expect(outcome.elections == 1 && outcome.withoutWritesAtOneNode < 1_300_000)
        }
    }

    @Test(.fullSize) func leadershipLeavesABrokenLinkOnce() {
        for outcome in self.outcomes(.brokenLink, Self.americas, seeds: 3) {
            #expect(outcome.elections == 1 && outcome.withoutWritesAtOneNode < 6_500_000)
        }
    }

    @Test(.fullSize, arguments: [Self.americas, Self.continents])
    func lossCausesNoElection(regions: [UInt64]) {
        #expect(self.outcomes(.loss, regions, seeds: 3).allSatisfy { $0.elections == 0 })
    }

    @Test(arguments: [Self.americas, Self.continents])
    func aWriteTakesTheRoundTripsThatItMust(regions: [UInt64]) {
        for outcome in self.outcomes(.none, regions, seeds: 5) {
            #expect((1...1.1).contains(outcome.latencyRatio))
        }
    }
}
