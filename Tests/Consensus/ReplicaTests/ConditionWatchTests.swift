import PeerProtocol
import Raft
import Replica
import Testing

/// When a node takes itself for one that clients should leave.
struct ConditionWatchTests {
    private var watch = ConditionWatch()

    /// Lets it look so often at the same.
    private mutating func observe(
        _ count: Int,
        leader: Bool = true,
        applied: UInt64 = 100,
        committed: UInt64 = 100
    ) {
        for _ in 0..<count {
            self.watch.observe(
                hasLeader: leader,
                applied: LogIndex(applied),
                committed: LogIndex(committed)
            )
        }
    }

    private var condition: Vitals.Condition { self.watch.condition(isDiskFull: false) }

    @Test mutating func anElectionIsNoReasonToLeave() {
        for _ in 0..<10 {
            self.observe(ReplicaLimits.behindObservations, leader: false)
            #expect(!self.watch.isBehind)
            self.observe(1)
        }
        #expect(self.condition == .well)
    }

    @Test mutating func aNodeWithoutALeaderIsLeftAfterTwoSeconds() {
        self.observe(ReplicaLimits.behindObservations + 1, leader: false)
        #expect(self.watch.isBehind)
        #expect(self.condition == .noLeader)
    }

    @Test mutating func aNodeThatTrailsTheOthersAllTheTimeIsNotBehind() {
        // A second behind, and never further: what it lacks now it has a second later.
        for second in 1...60 as ClosedRange<UInt64> {
            self.observe(4, applied: second * 1_000, committed: (second + 1) * 1_000)
        }
        #expect(!self.watch.isBehind)
    }

    @Test mutating func aNodeThatLacksWhatOthersHadTwoSecondsAgoIsBehind() {
        for step in 0...ReplicaLimits.behindObservations {
            #expect(!self.watch.isBehind)
            // Others go on, and it does too, but not as far as they were.
            self.observe(1, applied: 100 + UInt64(step), committed: 1_000 + UInt64(step) * 100)
        }
        #expect(self.watch.isBehind)
        #expect(self.condition == .behind)
    }

    @Test mutating func aNodeThatCatchesUpStaysBehindUntilItLacksNothing() {
        self.observe(20, applied: 100, committed: 100_000)
        for applied in stride(from: 10_000 as UInt64, to: 100_000, by: 10_000) {
            self.observe(4, applied: applied, committed: 100_000)
            #expect(self.watch.isBehind, "at \(applied)")
        }
        self.observe(ReplicaLimits.soundObservations, applied: 100_000, committed: 100_000)
        #expect(self.watch.isBehind, "others may not have told yet how far they are")
        self.observe(1, applied: 100_000, committed: 100_000)
        #expect(self.condition == .well)
    }

    @Test mutating func aFullDiskIsToldAtOnceAndIsNoReasonToLeaveWhileNothingIsMissing() {
        self.observe(20)
        #expect(self.watch.condition(isDiskFull: true) == .diskFull)
        #expect(!self.watch.isBehind)
        self.observe(20, committed: 101)
        #expect(self.watch.condition(isDiskFull: true) == .diskFull)
        #expect(self.watch.isBehind)
    }
}
