import FlagStore
import Flags
import SizeTestKit
import Testing

/// What has changed since a revision, from the state alone.
@Suite struct SinceTests {
    private static func ruleset(_ store: FlagStore) -> Ruleset {
        Ruleset(
            environment: Log.production,
            revision: store.applied,
            flags: (store.flags(in: Log.production) ?? []).map(\.flag),
            segments: store.segments(in: Log.production) ?? []
        )
    }

    @Test(arguments: TestSize.sample(UInt64(1)...6))
    func theChangesBringAnEarlierRulesetUpToDate(seed: UInt64) {
        var commands = RandomCommands(seed: seed, isCurrent: true)
        var earlier: [Ruleset] = []
        var (applied, refused) = (0, 0)
        for _ in 0..<200 {
            for _ in 0..<10 { _ = commands.step() }
            let store = FlagStore(restoring: commands.log.store.contents())
            let now = Self.ruleset(store)
            for var ruleset in earlier.suffix(8) {
                let since = store.changes(
                    in: Log.production,
                    after: ruleset.revision,
                    countMax: .max
                )
                guard let since else {
                    refused += 1
                    continue
                }
                applied += since.count
                ruleset.apply(since)
                #expect(Set(ruleset.flags) == Set(now.flags))
                #expect(Set(ruleset.segments) == Set(now.segments))
            }
            earlier.append(now)
        }
        #expect(applied > 100 && refused > 0)
    }

    @Test func removalsBeforeLevel3AreAssumed() {
        var log = Log.prepared()
        let before = log.store.applied
        #expect(log.store.changes(in: Log.production, after: before, countMax: 1) == nil)
        for raise in Command.formatRaises { log.apply(raise) }
        #expect(log.store.changes(in: Log.production, after: before, countMax: 1) == nil)
        #expect(log.store.changes(in: Log.production, after: log.store.applied, countMax: 1) == [])
    }
}
