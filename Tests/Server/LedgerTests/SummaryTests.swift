import FlagStore
import Flags
import Ledger
import SizeTestKit
import Synchronization
import Testing

@Suite struct SummaryTests {
    @Test(arguments: TestSize.sample([51, 52, 53] as [UInt64]))
    func activationsGiveTheNumberOfLiveFlagsAtEveryRevision(seed: UInt64) throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var wanderer = Wanderer(seed: seed)
        var states: [FlagStore] = []
        for _ in 0..<300 {
            wanderer.step()
            states.append(wanderer.log.store)
        }
        try wanderer.log.record(in: ledger)
        func activations(upTo store: FlagStore, rowsMax: Int) throws -> Activations {
            try ledger.activations(
                in: RecordedLog.production,
                since: Timestamp(milliseconds: .min),
                upTo: store,
                rowsMax: rowsMax
            )
        }
        // The record store is ahead of this state.
        let found = try activations(upTo: states[250], rowsMax: 10_000)
        #expect(!found.isCut && !found.events.isEmpty)
        for store in states[...250] {
            let sum = found.events.filter { $0.revision <= store.applied }.map(\.change).reduce(
                0,
                +
            )
            #expect(sum == store.view(of: RecordedLog.production)?.servingCount)
        }
        #expect(try activations(upTo: states[250], rowsMax: 3).isCut)
    }

    @Test func onlySlowReadsAreReused() throws {
        let clock = Mutex(ContinuousClock.now)
        let reads = SlowReads { clock.withLock { $0 } }
        var count = 0
        func read(_ key: String, milliseconds: Int) throws -> Int {
            try reads.result(for: key) {
                clock.withLock { $0 += .milliseconds(milliseconds) }
                count += 1
                return count
            }
        }
        #expect(try read("a", milliseconds: 19) == 1)
        #expect(try read("a", milliseconds: 100) == 2)
        #expect(try read("a", milliseconds: 100) == 2)
        #expect(try read("b", milliseconds: 2_000) == 3)
        #expect(try read("a", milliseconds: 100) == 4)
    }
}
