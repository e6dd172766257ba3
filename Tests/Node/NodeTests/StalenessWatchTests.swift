import NIOCore
import Testing

@testable import Node

struct StalenessWatchTests {
    private func at(_ milliseconds: Int64) -> NIODeadline {
        .uptimeNanoseconds(0) + .milliseconds(milliseconds)
    }

    @Test func aRestartIsInDoubtUntilAReadSucceeds() {
        var watch = StalenessWatch(hasState: true, now: self.at(0))
        let reads = [0, 100].map { watch.tick(self.at($0)) }
        watch.read(since: self.at(0), succeeded: false)
        #expect(reads == [true, false] && watch.isInDoubt(at: self.at(150)))
        let isRepeated = watch.tick(self.at(200))
        watch.read(since: self.at(200), succeeded: true)
        #expect(isRepeated && !watch.isInDoubt(at: self.at(250)))
    }

    @Test func aReadFromBeforeAFreezeConfirmsNothing() {
        var watch = StalenessWatch(hasState: true, now: self.at(0))
        _ = [0, 5_000].map { watch.tick(self.at($0)) }
        watch.read(since: self.at(0), succeeded: true)
        #expect(watch.isInDoubt(at: self.at(5_000)))
    }

    @Test func callsWaitOnlyWhileTheDoubtIsRecent() {
        var watch = StalenessWatch(hasState: true, now: self.at(0))
        #expect(watch.isConfirming(at: self.at(0)))
        for second in 0...5 as ClosedRange<Int64> { _ = watch.tick(self.at(second * 1_000)) }
        #expect(watch.isInDoubt(at: self.at(5_000)) && !watch.isConfirming(at: self.at(5_000)))
        #expect(watch.isConfirming(at: self.at(8_000)), "a freeze is a new doubt")
    }

    @Test func aFreezeShowsBeforeTheNextTick() {
        let watch = StalenessWatch(hasState: false, now: self.at(0))
        #expect(!watch.isInDoubt(at: self.at(1_000)) && watch.isInDoubt(at: self.at(3_000)))
    }
}
