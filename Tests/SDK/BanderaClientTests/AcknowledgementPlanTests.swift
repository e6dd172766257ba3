import BanderaClient
import BanderaClientProtocol
import Flags
import Testing

@Suite struct AcknowledgementPlanTests {
    private var plan = AcknowledgementPlan(delay: 20)

    private mutating func change(
        _ revision: UInt64,
        at time: Int64,
        isUrgent: Bool = false,
        coalesced: Bool = false
    ) -> AcknowledgementPlan.Action {
        let change = Change(
            revision: Revision(revision),
            environment: EnvironmentID(organization: "acme", environment: "production"),
            item: .segmentRemoved("beta"),
            isUrgent: isUrgent
        )
        self.plan.received(
            .changes(.init(revision: change.revision, changes: [change], coalesced: coalesced))
        )
        return self.plan.processed(change.revision, now: Moment(time))
    }

    /// Acknowledges revision 5 at 20 ms.
    private mutating func begin() {
        _ = self.change(5, at: 0)
        _ = self.plan.tick(Moment(20))
    }

    private func sent(_ revision: UInt64, delay: UInt32) -> AcknowledgementPlan.Action {
        .acknowledge(WatchAcknowledgement(revision: Revision(revision), delayMilliseconds: delay))
    }

    @Test mutating func manyRevisionsShareOneMessage() {
        #expect(self.change(5, at: 0) == .wait(until: Moment(20)))
        #expect(self.change(6, at: 1) == .none)
        #expect(self.change(9, at: 19) == .none)
        #expect(self.plan.tick(Moment(20)) == self.sent(9, delay: 20))
        #expect(self.plan.tick(Moment(21)) == .none)
    }

    @Test mutating func aBurstDoesNotWaitForTheTimer() {
        let batch = UInt64(ClientLimits.acknowledgementBatchMax)
        for revision in 1..<batch { _ = self.change(revision, at: 0) }
        #expect(self.change(batch, at: 3) == self.sent(batch, delay: 3))
    }

    @Test mutating func frequentChangesAreAcknowledgedOnceASecond() {
        self.begin()
        #expect(self.change(6, at: 100) == .wait(until: Moment(1_020)))
        #expect(self.change(7, at: 900) == .none)
        #expect(self.plan.tick(Moment(1_020)) == self.sent(7, delay: 920))
        #expect(self.change(8, at: 5_000) == .wait(until: Moment(5_020)))
    }

    @Test mutating func aRollbackIsAcknowledgedAtOnce() {
        self.begin()
        _ = self.change(6, at: 100)
        #expect(self.change(7, at: 130, isUrgent: true) == self.sent(7, delay: 30))
        #expect(self.plan.tick(Moment(1_020)) == .none)
    }

    @Test mutating func whatMayHideARollbackIsAcknowledgedSoon() {
        self.begin()
        _ = self.change(6, at: 100)
        #expect(self.change(8, at: 200, coalesced: true) == .wait(until: Moment(220)))
        #expect(self.plan.tick(Moment(220)) == self.sent(8, delay: 120))
        self.plan.received(.resync(reason: "slow"))
        #expect(self.plan.processed(Revision(90), now: Moment(300)) == .wait(until: Moment(320)))
    }

    @Test mutating func theDelayCountsFromTheFirstChangeAndNotFromABookmark() {
        self.begin()
        self.plan.received(.bookmark(revision: Revision(6)))
        _ = self.plan.processed(Revision(6), now: Moment(100))
        _ = self.change(7, at: 1_000)
        #expect(self.plan.tick(Moment(1_020)) == self.sent(7, delay: 20))
    }

    @Test mutating func theSameRevisionIsAcknowledgedOnce() {
        self.begin()
        #expect(self.plan.processed(Revision(5), now: Moment(30)) == .none)
    }

    @Test mutating func anEarlyTickWaitsOn() {
        _ = self.change(5, at: 0)
        #expect(self.plan.tick(Moment(10)) == .wait(until: Moment(20)))
    }

    @Test mutating func anotherNodeIsToldAgain() {
        self.begin()
        self.plan.reopened()
        #expect(self.plan.processed(Revision(5), now: Moment(30)) == .wait(until: Moment(50)))
        #expect(self.plan.tick(Moment(50)) == self.sent(5, delay: 0))
    }
}
