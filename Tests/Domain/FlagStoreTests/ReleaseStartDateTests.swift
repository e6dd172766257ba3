import BanderaReleases
import FlagStore
import Flags
import Testing

/// A release of a flag that has a start date: its clock waits for the flag.
struct ReleaseStartDateTests {
    private static let key = FlagKey("checkout")
    private static let minute: Int64 = 60_000
    private static let plan = ReleasePlan(steps: [
        ReleaseStep(rollout: RolloutPercentage(thousandths: 10_000), holdMilliseconds: minute),
        ReleaseStep(rollout: .all),
    ])

    /// A release that was started ten minutes before its flag's start date.
    private static func waiting(
        format: UInt32 = FormatLevel.newest
    ) throws -> (log: Log, start: Timestamp) {
        var log = Log.prepared()
        for raise in Command.formatRaises.prefix(Int(format) - 1) { log.apply(raise) }
        let start = Timestamp(milliseconds: log.time + 10 * Self.minute)
        log.create("checkout") { $0.start = start }
        let applied = log.apply(.startRelease(Log.production, Self.key, Self.plan))
        #expect(applied.row?.action == .releaseStart, "\(applied.message)")
        return (log, start)
    }

    private static func due(_ log: Log) -> Timestamp? {
        log.store.releases(in: Log.production)?.first?.nextDue(evaluations: 0)
    }

    @Test func theFirstStepBeginsWithTheFlag() throws {
        var (log, start) = try Self.waiting()
        #expect(Self.due(log) == start.advanced(by: Self.minute))
        let early = log.apply(
            .advanceRelease(
                Log.production,
                Self.key,
                release: try #require(log.flag("checkout")?.release),
                step: 0
            ),
            after: 9 * Self.minute
        )
        #expect(early.refusal == .illegalTransition)
        #expect(log.flag("checkout")?.rollout.thousandths == 10_000)
    }

    @Test func anotherStartDateMovesTheRelease() throws {
        var (log, start) = try Self.waiting()
        let later = start.advanced(by: 5 * Self.minute)
        let applied = log.update("checkout") { $0.start = .at(later) }
        #expect(applied.releases.first?.stepStartedAt == later)
        #expect(Self.due(log) == later.advanced(by: Self.minute))
        log.update("checkout") { $0.start = FlagPatch.Bound.none }
        #expect(Self.due(log) == Timestamp(milliseconds: log.time + Self.minute))
    }

    @Test func aPauseBeforeTheStartCostsNothing() throws {
        var (log, start) = try Self.waiting()
        log.apply(.controlRelease(Log.production, Self.key, .pause, step: 0))
        log.apply(
            .controlRelease(Log.production, Self.key, .resume, step: 0),
            after: 5 * Self.minute
        )
        #expect(Self.due(log) == start.advanced(by: Self.minute))
    }

    /// Whoever takes the end date away later would else give everybody what few have tried.
    @Test func theEndDateOfTheFlagPausesTheRelease() throws {
        var log = Log.prepared()
        for raise in Command.formatRaises { log.apply(raise) }
        let end = Timestamp(milliseconds: log.time + Self.minute / 2)
        log.create("checkout") { $0.end = end }
        log.apply(.startRelease(Log.production, Self.key, Self.plan))
        let applied = log.apply(
            .recordSchedule(Log.production, Self.key, .end, date: end),
            after: Self.minute
        )
        #expect(applied.releases.first?.state == .paused, "\(applied.message)")
        #expect(Self.due(log) == nil)
    }

    /// Release 591e845 does not wait, and one of its nodes may judge the same commands.
    @Test func whileEarlierReleasesJudgeItNobodyWaits() throws {
        let (log, _) = try Self.waiting(format: FormatLevel.first)
        #expect(Self.due(log) == Timestamp(milliseconds: log.time + Self.minute))
    }
}
