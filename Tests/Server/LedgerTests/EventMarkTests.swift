import BanderaUsage
import FlagStore
import Flags
import Ledger
import SizeTestKit
import Testing

/// Marks and uncounted events are recorded as the store has them.
struct EventMarkTests {
    @Test(.fullSize) func marksExpireByAgeAndNumberAndGoWithTheirOrganization() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = RecordedLog.furnished()
        for raise in Command.formatRaises { log.apply(raise) }
        let half = UInt64(UsageLimits.marksMax / 2)
        let steps: [(keys: Range<UInt64>, after: Int64, kept: Int)] = [
            (0..<2, 1, 1), (1..<half + 1, 1, 2), (half..<2 * half, 1, 2),
            (0..<1, UsageLimits.markMilliseconds, 1),
        ]
        for step in steps {
            var batch = UsageBatch(node: 1)
            batch.marks = [
                EventMarks(
                    organization: "acme",
                    table: .serverEvents,
                    revision: log.store.applied,
                    marks: step.keys.map { EventMarks.Mark(key: $0, value: ~$0) }
                )
            ]
            let causes = [EventCount(cause: "late", count: 1)]
            batch.uncounted = [UncountedEvents(environment: RecordedLog.production, causes: causes)]
            log.apply(.recordUsage(batch), after: step.after)
            try log.record(in: ledger)
            #expect(log.store.contents().marks.count == step.kept)
        }
        #expect(log.store.uncountedEvents(in: RecordedLog.production).map(\.count) == [4])
        #expect(try ledger.load() == log.store.contents())
        log.apply(.tenancy(TenancyCommand(kind: .removeOrganization("acme"))))
        try log.record(in: ledger)
        #expect(try ledger.load() == log.store.contents() && log.store.contents().marks.isEmpty)
    }
}
