import BanderaReleases
import FlagStore
import Flags
import Testing

/// The leader does not propose a command again that a recovery has set aside.
struct SetAsideTests {
    private static let steps = [
        ReleaseStep(holdMilliseconds: 1_000), ReleaseStep(rollout: .all),
    ]

    @Test func aWriteIsPassedOver() {
        var log = Log.withCheckout()
        let revision = log.store.applied
        #expect(log.setAside(.archiveFlag(Log.production, Log.checkout)) == nil)
        #expect(log.store.applied > revision && log.flag("checkout")?.isArchived == false)
    }

    @Test func aScheduleIsCancelled() throws {
        var log = Log.withTwoFlags()
        let id = log.submit([Log.update("a") { $0.rollout = .all }], inDays: 1).answer
        try log.setAsideWhatIsDue(after: Log.day)
        #expect(log.set(id)?.state == .cancelled && log.store.nextDue == nil)
    }

    @Test func aReleaseIsPausedEvenWhereApprovalsAreRequired() throws {
        var log = Log.withCheckout()
        log.apply(.startRelease(Log.production, Log.checkout, ReleasePlan(steps: Self.steps)))
        log.apply(
            .putEnvironment(Environment(id: Log.production, name: "Production", approvals: 1))
        )
        let applied = try log.setAsideWhatIsDue(after: 2_000)
        #expect(applied.releases.map(\.state) == [.paused] && applied.releases.map(\.step) == [0])
        #expect(applied.rows.map(\.reason) == ["set aside"] && log.store.nextDue == nil)
    }

    @Test(arguments: [false, true]) func aDateStaysButIsNotRecordedAgain(isEnd: Bool) throws {
        var log = Log.prepared(isCurrent: true)
        let date = Timestamp(milliseconds: log.time + 1_000)
        log.create("checkout") { if isEnd { $0.end = date } else { $0.start = date } }
        let applied = try log.setAsideWhatIsDue(after: 2_000)
        let flag = try #require(log.flag("checkout"))
        #expect(applied.effects == [.flagErased(Log.production, flag)])
        #expect((isEnd ? flag.end : flag.start) == date && log.store.nextDue == nil)
        #expect(FlagStore(restoring: log.store.contents()).nextDue == nil)
    }

    @Test func aGuardedReleaseThatPassedItsStepIsPaused() {
        var log = Self.guarded()
        #expect(log.setAside(log.steering(.passed))?.releases.map(\.state) == [.paused])
        #expect(log.stored?.experiment.isRunning == true)
    }

    @Test(arguments: Guardrail.Action.allCases)
    func aBreachAbortsTheReleaseAndDropsItsData(action: Guardrail.Action) {
        var log = Self.guarded()
        #expect(log.setAside(log.steering(.breach, action))?.releases.map(\.state) == [.aborted])
        #expect(log.stored == nil && log.store.openExperiments.isEmpty)
        #expect(log.flag("checkout")?.phase == nil && log.flag("checkout")?.release == nil)
    }

    @Test(arguments: [false, true]) func anExperimentEndsAndAnotherCanStart(wasStopped: Bool) {
        var log = Log.withCheckout()
        log.startExperiment()
        if wasStopped { log.stopExperiment() }
        #expect(log.setAside(wasStopped ? log.steering() : log.steering(.breach, .warn)) != nil)
        #expect(log.stored == nil && log.store.openExperiments.isEmpty)
        #expect(log.startExperiment().refusal == nil)
    }

    private static func guarded() -> Log {
        var log = Log.withCheckout()
        let plan = ReleasePlan(steps: Self.steps, guardrails: [Guardrail(metric: .errorRate)])
        log.apply(.startRelease(Log.production, Log.checkout, plan))
        return log
    }
}

extension Log {
    fileprivate mutating func setAside(_ command: Command) -> Applied? {
        let stamp = CommandStamp(
            revision: Revision(self.store.applied.rawValue + 1),
            time: Timestamp(milliseconds: self.time),
            actor: "node/1",
            reason: "set aside"
        )
        return self.store.setAside(command, stamp: stamp)
    }

    fileprivate mutating func setAside(_ kind: TenancyCommand.Kind) -> Applied? {
        self.setAside(Command.tenancy(TenancyCommand(kind: kind)))
    }

    @discardableResult
    fileprivate mutating func setAsideWhatIsDue(after milliseconds: Int64) throws -> Applied {
        self.time += milliseconds
        let command = try #require(
            self.store.due(now: Timestamp(milliseconds: self.time), limit: 1).first
        )
        let applied = self.setAside(command)
        return try #require(applied)
    }
}
