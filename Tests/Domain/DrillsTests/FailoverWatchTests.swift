import Drills
import Testing

struct FailoverWatchTests {
    private func view(
        _ leader: UInt64?,
        _ applied: UInt64,
        term: UInt64 = 1,
        isWell: Bool = true
    ) -> FailoverWatch.View {
        FailoverWatch.View(leader: leader, term: term, applied: applied, isWell: isWell)
    }

    @Test func aLostLeaderIsNoticedAndReplacedOnce() {
        var watch = FailoverWatch(nodes: [1, 2, 3], leader: 1)
        #expect(watch.heard(self.view(1, 10), from: 2) == [])
        watch.began(failing: [1])
        #expect(watch.isExpectant)
        #expect(watch.heard(self.view(nil, 10), from: 1) == [])
        #expect(watch.heard(self.view(nil, 10), from: 3) == [.noticed(by: 3)])
        // Others may go on to name the old leader for a while.
        #expect(watch.heard(self.view(1, 10), from: 2) == [])
        #expect(watch.heard(self.view(nil, 10), from: 2) == [])
        #expect(watch.heard(self.view(2, 11, term: 2), from: 2) == [.elected(2)])
        #expect(watch.heard(self.view(1, 10), from: 1) == [])
        #expect(watch.heard(self.view(2, 11, term: 2), from: 3) == [])
        #expect(!watch.isExpectant)
    }

    @Test func aLeaderThatReturnsIsElectedAgain() {
        var watch = FailoverWatch(nodes: [1, 2, 3], leader: 1)
        _ = watch.heard(self.view(1, 10), from: 2)
        watch.began(failing: [1, 3])
        #expect(watch.heard(self.view(nil, 10), from: 2) == [.noticed(by: 2)])
        watch.ended()
        #expect(watch.heard(self.view(1, 10, term: 3), from: 2) == [.elected(1)])
        #expect(watch.heard(self.view(1, 10, term: 3), from: 3) == [.caughtUp(3)])
    }

    @Test func allAreWellWhenEachHasWhatTheFirstOneHad() {
        var watch = FailoverWatch(nodes: [1, 2], leader: 2)
        watch.began(failing: [1])
        _ = watch.heard(self.view(2, 50), from: 2)
        watch.ended()
        #expect(watch.heard(self.view(2, 20), from: 1) == [])
        #expect(watch.heard(self.view(2, 60, isWell: false), from: 1) == [])
        #expect(watch.heard(self.view(2, 55), from: 2) == [])
        #expect(!watch.isConverged)
        #expect(watch.heard(self.view(2, 50), from: 1) == [.caughtUp(1), .converged])
        #expect(watch.isConverged)
        watch.began(failing: [])
        #expect(!watch.isConverged)
    }
}
