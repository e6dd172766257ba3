import BanderaChecksum
import FlagStore
import Flags
import Ledger
import SizeTestKit
import Testing

/// Compares pruned record stores with one that keeps everything.
@Suite struct PruningPropertyTests {
    @Test(arguments: TestSize.sample(UInt64(71)...74))
    func answersAreEqualOrRefused(seed: UInt64) throws {
        let folders = try (0..<3).map { _ in try TemporaryFolder() }
        defer { withExtendedLifetime(folders) {} }
        let (whole, pruned, late) = try (folders[0].open(), folders[1].open(), folders[2].open())
        var wanderer = Wanderer(seed: seed, removing: seed % 2 == 0 ? .everything : .flags)
        var records: [LedgerRecord] = []
        var cut = Revision.zero
        for round in 0..<10 {
            for _ in 0..<45 { wanderer.step() }
            if round == 0 { wanderer.log.raiseFormat() }
            records += wanderer.log.pending
            let applied = wanderer.log.store.applied
            try whole.record(wanderer.log.pending, applied: applied)
            try wanderer.log.record(in: pruned)
            let organization = ["other", "acme"][round % 2]
            let end = Revision(applied.rawValue - UInt64(wanderer.pick(55)))
            cut = max(cut, end)
            for _ in 0..<6 {
                let revision = Revision(
                    applied.rawValue - UInt64(wanderer.pick(min(200, Int(applied.rawValue))))
                )
                try Self.compare(whole, pruned, at: revision, mayRefuse: revision < cut)
            }
            let time = wanderer.log.store.time.advanced(by: -86_400_000)
            let lines = try pruned.oldUsage(of: organization, before: time)
            wanderer.log.prune(
                .pruneUsage(organization, time, PortableSHA256.hash(lines.utf8.span).hex)
            )
            wanderer.log.prune(.pruneHistory(organization, end))
            records += wanderer.log.pending
            try wanderer.log.record(in: pruned)
            #expect(try pruned.verifyHistory(organization).firstBad == nil)
            #expect(try pruned.oldRows(of: organization, before: time).usage == 0)
            try Self.compareHistories(whole, pruned)
        }
        try late.record(records, applied: wanderer.log.store.applied)
        #expect(try late.digest() == pruned.digest())
        #expect(try pruned.load() == wanderer.log.store.contents())
        #expect(try pruned.verifyHistory("acme").pruned > 50)
    }

    private static func compare(
        _ whole: Ledger,
        _ pruned: Ledger,
        at revision: Revision,
        mayRefuse: Bool
    ) throws {
        func expectSame<Answer: Equatable>(_ read: (Ledger) throws -> Answer) {
            let expected = Result { try read(whole) }
            do {
                let found = try read(pruned)
                #expect(try found == expected.get(), "revision \(revision)")
            } catch {
                guard case .success = expected else { return }
                #expect(
                    mayRefuse && (error as? LedgerError)?.code == .pruned,
                    "\(revision): \(error)"
                )
            }
        }
        let time = try whole.time(of: revision) ?? Timestamp(milliseconds: 0)
        // The rows about pruning have times of their own.
        if try whole.revision(at: time) == revision { expectSame { try $0.time(of: revision) } }
        for environment in Wanderer.environments {
            expectSame { try $0.contents(of: environment, asOf: revision) }
            expectSame { try $0.contents(of: environment, asOf: $0.revision(at: time)).flags }
            for key in ["a", "b", "c", "d"] {
                expectSame { try $0.flag(environment, FlagKey(key), asOf: revision) }
            }
        }
    }

    private static func compareHistories(_ whole: Ledger, _ pruned: Ledger) throws {
        for environment in Wanderer.environments {
            let selection = AuditSelection(organization: environment.organization, limit: 1)
            let cut = try pruned.audit(selection).prunedThrough
            for key in ["a", "c", "d"] {
                let all = try whole.history(environment, FlagKey(key), limit: 1_000).rows
                let rest = try pruned.history(environment, FlagKey(key), limit: 1_000)
                #expect(rest.rows == all.filter { $0.revision > cut })
                #expect(rest.isPruned == (rest.rows.count < all.count))
            }
        }
    }
}

extension RecordedLog {
    mutating func prune(_ kind: TenancyCommand.Kind) {
        self.apply(.tenancy(TenancyCommand(kind: kind)))
    }
}
