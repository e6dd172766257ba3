import BanderaClientProtocol
import BanderaUsage
import BanderaWire
import FlagStore
import Flags
import Measurement
import Replica
import Service
import Testing

/// What a node counted gets into the log once, whatever happens on the way.
struct UsagePostingTests {
    @Test func nothingIsWrittenWhileNothingWasCounted() {
        var posting = UsagePosting()
        var aggregator = UsageAggregator(node: 1)
        #expect(posting.next(&aggregator) == nil)
    }

    @Test func batchesAreWrittenOneByOneWithinASession() throws {
        var posting = UsagePosting()
        var aggregator = UsageAggregator(node: 1)
        aggregator.drop(7)
        let opening = try Self.next(&posting, &aggregator)
        #expect(opening == WriteRequest(command: .openSession))
        #expect(posting.next(&aggregator) == nil)
        posting.answered(.success(.done(Revision(5))), &aggregator)
        let first = try Self.next(&posting, &aggregator)
        #expect(first.session == Revision(5) && first.sequence == 1)
        #expect(Self.dropped(first) == 7)
        aggregator.drop(3)
        #expect(posting.next(&aggregator) == nil)
        posting.answered(.success(.done(Revision(6))), &aggregator)
        let second = try Self.next(&posting, &aggregator)
        #expect(second.sequence == 2)
        #expect(Self.dropped(second) == 3)
    }

    @Test func observationsNeitherHastenNorStarveUsage() throws {
        let queue = EventQueue()
        var (posting, aggregator) = Self.opened(queue)
        aggregator.drop(7)
        #expect(posting.next(&aggregator, .observations) == nil)
        #expect(queue.add(try Self.report(units: 20_000)))
        #expect(posting.next(&aggregator, .observations).map(Self.dropped) == 0)
        #expect(posting.hasBacklog)
        // The interval of usage ends while that batch is being written.
        #expect(posting.next(&aggregator) == nil)
        posting.answered(.success(.done(Revision(9))), &aggregator)
        #expect(posting.next(&aggregator, .backlog).map(Self.dropped) == 7)
    }

    @Test func observationsThatCannotBeWrittenCountAsDroppedOnce() throws {
        let queue = EventQueue()
        var (posting, aggregator) = Self.opened(queue)
        #expect(queue.add(try Self.report(units: 3)))
        for expected in [Self.observations(units: 3), Self.observations(units: 3).asDropped] {
            #expect(Self.batch(try Self.next(&posting, &aggregator))?.observations == [expected])
            posting.answered(.failure(Status(code: .invalidArgument)), &aggregator)
        }
        #expect(posting.isEmpty)
    }

    @Test func eventsThatAnotherNodeHasOvertakenAreWrittenAgain() throws {
        let queue = EventQueue()
        var (posting, aggregator) = Self.opened(queue)
        #expect(queue.add(try Self.report(units: 3)))
        let first = try Self.next(&posting, &aggregator)
        posting.answered(.success(.refused(Refusal(code: .stale, message: "late"))), &aggregator)
        let again = posting.next(&aggregator, .backlog)
        #expect(again?.command == first.command && again?.sequence == first.sequence + 1)
    }

    @Test func aBatchWhoseOutcomeIsUnknownIsRepeatedUnderItsNumber() throws {
        var (posting, aggregator) = Self.opened()
        aggregator.drop(7)
        let first = try Self.next(&posting, &aggregator)
        for code in [StatusCode.unknown, .unavailable, .resourceExhausted] {
            posting.answered(.failure(Status(code: code)), &aggregator)
            aggregator.drop(1)
            #expect(posting.next(&aggregator) == first)
        }
        posting.answered(.success(.done(Revision(9))), &aggregator)
        // What came meanwhile was not forgotten.
        #expect(posting.next(&aggregator).map { Self.dropped($0) } == 3)
    }

    @Test func aBatchIsCountedInTheNextSessionWhenItCannotHaveBeenWritten() throws {
        var (posting, aggregator) = Self.opened()
        Self.count(4, &aggregator)
        _ = posting.next(&aggregator)
        posting.answered(Self.expired, &aggregator)
        #expect(posting.next(&aggregator)?.command == .openSession)
        posting.answered(.success(.done(Revision(20))), &aggregator)
        let again = try Self.next(&posting, &aggregator)
        #expect(again.session == Revision(20) && again.sequence == 1)
        #expect(Self.evaluations(again) == 4 && Self.dropped(again) == 0)
    }

    @Test func aBatchThatMayHaveBeenWrittenIsDroppedWithItsSessionAndNotCountedTwice() throws {
        var (posting, aggregator) = Self.opened()
        Self.count(4, &aggregator)
        _ = posting.next(&aggregator)
        posting.answered(.failure(Status(code: .unknown)), &aggregator)
        _ = posting.next(&aggregator)
        posting.answered(Self.expired, &aggregator)
        _ = posting.next(&aggregator)
        posting.answered(.success(.done(Revision(20))), &aggregator)
        let again = try Self.next(&posting, &aggregator)
        #expect(Self.evaluations(again) == 0 && Self.dropped(again) == 4)
    }

    @Test func aBatchThatCanNeverBeWrittenIsDroppedAndDoesNotStopTheOthers() throws {
        var (posting, aggregator) = Self.opened()
        Self.count(4, &aggregator)
        let first = try Self.next(&posting, &aggregator)
        posting.answered(.failure(Status(code: .invalidArgument)), &aggregator)
        Self.count(5, &aggregator)
        let second = try Self.next(&posting, &aggregator)
        #expect(second.sequence > first.sequence)
        #expect(Self.evaluations(second) == 5 && Self.dropped(second) == 4)
    }

    @Test func whoHasMoreThanOneBatchSaysSo() throws {
        var (posting, aggregator) = Self.opened()
        let counts = UsageLimits.rowsPerBatchMax + 1
        for index in 0..<counts { Self.count(1, &aggregator, flag: "f\(index)") }
        _ = try Self.next(&posting, &aggregator)
        #expect(posting.isBehind)
        posting.answered(.success(.done(Revision(9))), &aggregator)
        _ = try Self.next(&posting, &aggregator)
        #expect(!posting.isBehind)
    }

    // MARK: Helpers

    private static func next(
        _ posting: inout UsagePosting,
        _ aggregator: inout UsageAggregator
    ) throws -> WriteRequest {
        let request = posting.next(&aggregator)
        return try #require(request)
    }

    private static let expired = Result<Outcome, Status>.success(
        .refused(Refusal(code: .sessionExpired, message: "gone"))
    )

    private static func opened(
        _ queue: EventQueue = EventQueue()
    ) -> (UsagePosting, UsageAggregator) {
        var posting = UsagePosting(batchers: [EventBatcher(queue, node: 1, isPublic: false)])
        var aggregator = UsageAggregator(node: 1)
        aggregator.drop(1)
        _ = posting.next(&aggregator)
        posting.answered(.success(.done(Revision(5))), &aggregator)
        _ = posting.next(&aggregator)
        posting.answered(.success(.done(Revision(6))), &aggregator)
        return (posting, aggregator)
    }

    private static func count(
        _ evaluations: UInt64,
        _ aggregator: inout UsageAggregator,
        flag: String = "f"
    ) {
        var counts = UsageCounts()
        counts.evaluations = evaluations
        aggregator.add(
            UsageKey(flag: FlagKey(flag), variation: "on"),
            counts,
            in: EnvironmentID(organization: "acme", environment: "production"),
            at: Timestamp(milliseconds: 60_000)
        )
    }

    private static func report(units: UInt64) throws -> CountedReport {
        let (production, now) = ("acme/production" as EnvironmentID, Timestamp(milliseconds: 1))
        var store = FlagStore()
        for command in Command.formatRaises + [
            .putOrganization(Organization(id: "acme", name: "Acme")),
            .putEnvironment(Environment(id: production, name: "Production")),
            .createFlag(production, FlagDefinition(key: "f")),
        ] {
            let revision = Revision(store.applied.rawValue + 1)
            _ = store.apply(command, stamp: CommandStamp(revision: revision, time: now, actor: "a"))
        }
        var report = UsageReport(environment: production, start: now)
        report.observations = [Self.observations(units: units)]
        return try #require(EventIntake.read(report, from: Caller(node: 1), store, now: now))
    }

    private static func observations(units: UInt64) -> Observations {
        let record = UnitRecord(arms: 1, totals: [EventTotal(count: 1)])
        let rows = (0..<units).map { Observations.Row(unit: $0, record: record) }
        return Observations(
            environment: "acme/production",
            flag: "f",
            phase: Revision(2),
            rows: rows
        )
    }

    private static func batch(_ request: WriteRequest) -> UsageBatch? {
        if case .recordUsage(let batch) = request.command { batch } else { nil }
    }

    private static func dropped(_ request: WriteRequest) -> UInt64 {
        Self.batch(request)?.dropped ?? 0
    }

    private static func evaluations(_ request: WriteRequest) -> UInt64 {
        Self.batch(request)?.rows.filter { $0.dimension == .total }
            .reduce(0) { $0 + $1.counts.evaluations } ?? 0
    }
}
