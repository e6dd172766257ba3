import FlagStore
import Flags
import Ledger
import Testing

/// Refused calls and reads, as they are recorded and asked for.
@Suite struct CallTests {
    private static let hour: Int64 = 3_600_000

    private static func everything(_ organization: String = "acme") -> CallSelection {
        CallSelection(
            organization: organization,
            since: Timestamp(milliseconds: .min),
            until: Timestamp(milliseconds: .max)
        )
    }

    private static func call(
        _ actor: String,
        _ method: String = "get",
        of organization: String = "acme"
    ) -> CallCount {
        CallCount(actor: actor, organization: organization, method: method, count: 1)
    }

    private static func log() -> RecordedLog {
        var log = RecordedLog.furnished()
        log.raiseFormat()
        return log
    }

    @Test func aBusyReaderCostsOneRowAnHour() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = Self.log()
        for _ in 0..<120 {
            let batch = UsageBatch(node: 1, reads: [Self.call("member/acme/luis#laptop")])
            log.apply(.recordUsage(batch), after: 60_000)
        }
        try log.record(in: ledger)
        let rows = try ledger.calls(Self.everything()).rows
        #expect((2...3).contains(rows.count))
        #expect(rows.reduce(0) { $0 + $1.count } == 120)
        #expect(rows.allSatisfy { !$0.place.isDenied && $0.last >= $0.place.start })
        #expect(rows.last?.last == log.store.time)
    }

    @Test func anHourHasOnlySoManyRowsOfReads() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = Self.log()
        for block in 0..<45 {
            let reads = (0..<250).map { Self.call("a\(block)-\($0)") }
            log.apply(.recordUsage(UsageBatch(node: 1, reads: reads)))
        }
        try log.record(in: ledger)
        #expect(try folder.count("SELECT count(*) FROM read_calls") <= 10_001)
        #expect(try folder.count("SELECT sum(count) FROM read_calls") == 45 * 250)
        // What was counted together belongs to nobody in particular.
        #expect(try ledger.calls(Self.everything("")).rows.map(\.place.actor) == ["(others)"])
    }

    @Test func portionsHaveEveryRowOnce() throws {
        let folder = try TemporaryFolder()
        var limits = LedgerLimits()
        limits.historyRowsMax = 3
        let ledger = try folder.open(limits: limits)
        var log = Self.log()
        for step in 0..<4 {
            let calls = ["a", "b"].map { Self.call($0, "m\(step % 2)") }
            log.apply(
                .recordUsage(UsageBatch(node: 1, denied: calls, reads: calls)),
                after: Self.hour / 2
            )
        }
        try log.record(in: ledger)
        var selection = Self.everything()
        var places: [CallPlace] = []
        while true {
            let page = try ledger.calls(selection)
            #expect(page.rows.count <= 3)
            places += page.rows.map(\.place)
            guard page.hasMore else { break }
            selection.after = page.rows.last?.place
        }
        #expect(places.count == 16)
        #expect(places == places.sorted() && Set(places).count == places.count)
    }

    @Test func actorsAndTimesAreSelected() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = Self.log()
        let reads = ["member/acme/luis#laptop", "operator/ana"].map { Self.call($0) }
        log.apply(.recordUsage(UsageBatch(node: 1, reads: reads)))
        let first = log.store.time
        log.apply(.recordUsage(UsageBatch(node: 1, reads: reads)), after: 2 * Self.hour)
        try log.record(in: ledger)
        var selection = Self.everything()
        selection.actor = "luis"
        #expect(try ledger.calls(selection).rows.count == 2)
        selection.since = first.advanced(by: 1)
        #expect(try ledger.calls(selection).rows.map(\.last) == [log.store.time])
        selection.since = first
        selection.until = first.advanced(by: 1)
        #expect(try ledger.calls(selection).rows.map(\.last) == [first])
    }

    @Test func peopleOfOtherOrganizationsAreNotNamed() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = Self.log()
        let actors = [
            "member/acme/ana", "member/globex/eve", "token/globex/ci", "operator/root", "anonymous",
            "token//admin",
        ]
        log.apply(.recordUsage(UsageBatch(node: 1, denied: actors.map { Self.call($0) })))
        try log.record(in: ledger)
        var selection = Self.everything()
        #expect(Set(try ledger.calls(selection).rows.map(\.place.actor)) == Set(actors))
        selection.namesOthers = false
        let rows = try ledger.calls(selection).rows
        let foreign = try #require(rows.first { $0.place.actor == "(another organization)" })
        #expect(foreign.count == 2 && rows.count == 5)
        selection.actor = "eve"
        #expect(try ledger.calls(selection).rows.isEmpty)
    }

    @Test func anOrganizationDoesNotInheritTheCallsOfARemovedOne() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = Self.log()
        log.apply(.recordUsage(UsageBatch(node: 1, reads: [Self.call("member/acme/old")])))
        log.apply(.tenancy(TenancyCommand(kind: .removeOrganization("acme"))))
        log.apply(.putOrganization(Organization(id: "acme", name: "Another")))
        log.apply(.recordUsage(UsageBatch(node: 1, reads: [Self.call("member/acme/new")])))
        try log.record(in: ledger)
        let rows = try ledger.calls(Self.everything()).rows
        #expect(rows.map(\.place.actor) == ["member/acme/new"])
    }

    @Test("Release 591e845 has no table for reads, and its nodes must hold the same")
    func readsAreNotRecordedAtTheFirstLevel() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = RecordedLog.furnished()
        let calls = [Self.call("a")]
        let applied = log.apply(.recordUsage(UsageBatch(node: 1, denied: calls, reads: calls)))
        #expect(applied.effects == [.denied(calls, at: log.store.time)])
        try log.record(in: ledger)
        #expect(try ledger.calls(Self.everything()).rows.map(\.place.isDenied) == [true])
    }
}
