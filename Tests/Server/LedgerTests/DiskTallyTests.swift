import BanderaChecksum
import FlagStore
import Flags
import Ledger
import Testing

struct DiskTallyTests {
    private let folder: TemporaryFolder

    init() throws { self.folder = try TemporaryFolder() }

    private func complete(
        _ begun: DiskTally = DiskTally(),
        in ledger: Ledger,
        bytesMax: Int = 1 << 30
    ) throws -> DiskTally {
        var tally = begun
        repeat {
            tally = try ledger.continuing(tally, bytesMax: bytesMax)
        } while tally.completeAt == nil
        return tally
    }

    @Test func smallStepsCountEachRowOnce() throws {
        let ledger = try self.folder.open()
        var wanderer = Wanderer(seed: 51)
        for _ in 0..<400 { wanderer.step() }
        for _ in 0..<100 {
            let batch = wanderer.usage()
            wanderer.log.apply(.recordUsage(batch), after: 20_000)
        }
        try wanderer.log.record(in: ledger)
        let whole = try self.complete(in: ledger)
        #expect(whole.completeAt == wanderer.log.store.applied)
        #expect(try self.complete(in: ledger, bytesMax: 1).bytes == whole.bytes)
        try self.folder.edit("DELETE FROM feature_usage")
        #expect(try self.complete(in: ledger).bytes["acme"] ?? 0 < whole.bytes["acme"] ?? 0)
    }

    @Test func aTallyFollowsNewHistory() throws {
        let ledger = try self.folder.open()
        var log = RecordedLog.furnished()
        try log.record(in: ledger)
        let first = try self.complete(in: ledger)
        log.update("plain") { $0.name = "another name" }
        try log.record(in: ledger)
        let continued = try self.complete(first, in: ledger)
        #expect(continued.bytes["acme"] ?? 0 > first.bytes["acme"] ?? 0)
        #expect(try continued.bytes == self.complete(in: ledger).bytes)
    }

    @Test(arguments: [1, 1 << 30]) func aTallyFollowsPruning(bytesMax: Int) throws {
        let ledger = try self.folder.open()
        var wanderer = Wanderer(seed: 51)
        wanderer.log.raiseFormat()
        for _ in 0..<100 { wanderer.step() }
        for _ in 0..<30 {
            let batch = wanderer.usage()
            wanderer.log.apply(.recordUsage(batch))
        }
        try wanderer.log.record(in: ledger)
        var tally = try self.complete(in: ledger)
        let (now, end) = (wanderer.log.store.time, wanderer.log.store.applied)
        let hash = PortableSHA256.hash(try ledger.oldUsage(of: "acme", before: now).utf8.span).hex
        for step: TenancyCommand.Kind in [
            .pruneUsage("acme", now, hash), .pruneHistory("acme", end),
        ] {
            let before = tally.bytes["acme"] ?? 0
            wanderer.log.prune(step)
            try wanderer.log.record(in: ledger)
            tally = try self.complete(tally, in: ledger, bytesMax: bytesMax)
            #expect(tally.bytes["acme"] ?? 0 < before)
            #expect(try tally.bytes == self.complete(in: ledger).bytes)
        }
    }

    @Test func aLedgerKnowsHowNearItIsToTheLimitsOfASnapshot() throws {
        var limits = LedgerLimits()
        limits.stateRowsMax = 2
        let ledger = try self.folder.open(limits: limits)
        #expect(try ledger.percentOfSnapshotLimits() == 0)
        var log = RecordedLog.furnished()
        try log.record(in: ledger)
        #expect(try ledger.percentOfSnapshotLimits() > 100)
    }
}
