import BanderaReleases
import FlagStore
import Flags
import Testing

/// The replicated time is put right: nothing waits for the wrong one to come, and nothing is lost.
struct TimeTests {
    private static let day: Int64 = 86_400_000
    private static let wrong = 200 * day
    private static let key = FlagKey("checkout")

    private func at(_ milliseconds: Int64) -> Timestamp { Timestamp(milliseconds: milliseconds) }

    @Test("the time becomes the command's, and goes on from there")
    func theTimeGoesBackOnce() {
        var log = Log.prepared()
        log.apply(.openSession, after: Self.wrong)
        let applied = log.apply(.cluster(.correctTime), after: -Self.wrong)
        #expect(applied.refusal == nil)
        #expect(applied.time == self.at(log.time) && log.store.time == self.at(log.time))
        log.apply(.openSession, after: -1_000)
        #expect(log.store.time == self.at(log.time + 1_000))
        #expect(log.apply(.cluster(.correctTime), after: 5_000).effects.isEmpty)
    }

    @Test("a step that began in the wrong time holds as long as planned, from the correction on")
    func releasesGoOn() {
        var log = Log.prepared()
        log.create("checkout")
        let steps = [10_000, 50_000].map {
            ReleaseStep(
                rollout: RolloutPercentage(thousandths: $0),
                holdMilliseconds: 2 * Self.day
            )
        }
        log.apply(
            .startRelease(Log.production, Self.key, ReleasePlan(steps: steps)),
            after: Self.wrong
        )
        log.apply(.cluster(.correctTime), after: -Self.wrong)
        let due = self.at(log.time + 2 * Self.day)
        #expect(log.store.nextDue == due)
        #expect(log.store.due(now: self.at(due.milliseconds - 1), limit: 9).isEmpty)
        let commands = log.store.due(now: due, limit: 9)
        #expect(commands.count == 1)
        for command in commands {
            #expect(log.apply(command, after: 2 * Self.day).refusal == nil)
        }
        #expect(log.flag("checkout")?.rollout.thousandths == 50_000)
    }

    @Test("a step that began before, and a pause, keep what was right of them")
    func rightMomentsStay() {
        var log = Log.prepared()
        log.create("checkout")
        let step = ReleaseStep(rollout: .all, holdMilliseconds: 300 * Self.day)
        log.apply(.startRelease(Log.production, Self.key, ReleasePlan(steps: [step])))
        let due = log.store.nextDue
        log.apply(.openSession, after: Self.wrong)
        #expect(log.apply(.cluster(.correctTime), after: -Self.wrong).releases.isEmpty)
        #expect(log.store.nextDue == due)
        let pause = Command.controlRelease(Log.production, Self.key, .pause, step: 0)
        log.apply(pause, after: Self.wrong)
        let paused = log.apply(.cluster(.correctTime), after: -Self.wrong).releases.first
        #expect(paused?.pausedAt == self.at(log.time))
        #expect(paused?.stepStartedAt == self.at(log.time))
    }

    @Test("a date that was recorded too early is recorded again when it comes, and only then")
    func datesComeAgain() throws {
        var log = Log.prepared()
        let start = self.at(log.time + 10 * Self.day)
        log.create("checkout") { $0.start = start }
        log.apply(
            .recordSchedule(Log.production, Self.key, .start, date: start),
            after: Self.wrong
        )
        log.apply(.cluster(.correctTime), after: -Self.wrong)
        let now = self.at(log.time)
        let restored = FlagStore(restoring: log.store.contents())
        let withdrawal = log.store.due(now: now, limit: 9)
        #expect(withdrawal.count == 1 && restored.due(now: now, limit: 9) == withdrawal)
        let applied = log.apply(try #require(withdrawal.first))
        #expect(applied.row?.action == .update)
        #expect(log.flag("checkout")?.recordedStart == nil)
        #expect(log.store.due(now: now, limit: 9).isEmpty && log.store.nextDue == start)
        let again = log.apply(
            .recordSchedule(Log.production, Self.key, .start, date: start),
            after: 10 * Self.day
        )
        #expect(again.row?.action == .scheduleStart)
        #expect(log.store.due(now: start, limit: 9).isEmpty)
    }

    @Test("sessions of the wrong time end, and the one that corrects it goes on")
    func sessionsEnd() throws {
        var log = Log.prepared()
        let idle = try #require(log.apply(.openSession, after: Self.wrong).session).id
        let own = try #require(log.apply(.openSession).session).id
        log.apply(
            .cluster(.correctTime),
            session: own,
            sequence: 1,
            after: -Self.wrong
        )
        let next = log.apply(.openSession)
        #expect(next.expiredSessions == [idle])
        #expect(log.store.session(own) != nil)
        #expect(log.apply(.openSession, after: 3_600_000).expiredSessions.contains(own))
    }

    @Test("a token that only the wrong time has ended may correct it")
    func aTokenThatSeemsExpired() {
        var log = Log.prepared()
        let token = AccessToken(
            id: "root",
            organization: "",
            role: .superAdmin,
            sha256: String(repeating: "a", count: 64),
            expiresAt: self.at(log.time + 90 * Self.day)
        )
        #expect(log.apply(.createToken(token)).refusal == nil)
        log.apply(.openSession, after: Self.wrong)
        let applied = log.apply(.cluster(.correctTime), token: "root", after: -Self.wrong)
        #expect(applied.refusal == nil)
        #expect(log.store.time == self.at(log.time))
        let late = log.apply(.cluster(.correctTime), token: "root", after: 91 * Self.day)
        #expect(late.refusal == .permissionDenied)
    }

    @Test("a quota of writes is counted on by the right time")
    func quotas() {
        var log = Log.prepared()
        var organization = Organization(id: "acme", name: "Acme")
        organization.quotas.writesPerSecond = 1
        log.apply(.putOrganization(organization))
        log.create("a")
        log.apply(.openSession, after: Self.wrong)
        log.create("b")
        log.apply(.cluster(.correctTime), after: -Self.wrong)
        log.time += 1_000
        #expect(log.create("c").refusal == nil)
        #expect(log.create("d").refusal == .quotaExceeded)
    }
}
