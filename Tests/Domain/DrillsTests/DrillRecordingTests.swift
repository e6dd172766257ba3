import Drills
import Testing

struct DrillRecordingTests {
    private static let millisecond: UInt64 = 1_000_000

    private func at(_ milliseconds: UInt64) -> UInt64 { 5_000 + milliseconds * Self.millisecond }

    @Test func timeWithoutALeaderIsCountedForEachNode() {
        var recording = DrillRecording(startedAt: 0)
        recording.heard(from: 1, hasLeader: false, at: 10)
        recording.heard(from: 2, hasLeader: true, at: 20)
        recording.heard(from: 1, hasLeader: true, at: 40)
        recording.heard(from: 1, hasLeader: false, at: 90)
        #expect(recording.longestWithoutLeader == 30)
        recording.heard(from: 1, hasLeader: false, at: 190)
        #expect(recording.longestWithoutLeader == 100)
    }

    @Test func theLongestTimeWithoutWritesCountsFromTheFault() {
        var recording = DrillRecording(startedAt: self.at(0))
        recording.acknowledged(begunAt: self.at(1), at: self.at(2))
        // Before the fault nobody asks.
        recording.acknowledged(begunAt: self.at(900), at: self.at(901))
        #expect(recording.longestGap(until: self.at(950)) == 0)
        recording.inject(at: self.at(1_000))
        recording.acknowledged(begunAt: self.at(990), at: self.at(1_010))
        recording.acknowledged(begunAt: self.at(1_020), at: self.at(1_250))
        recording.acknowledged(begunAt: self.at(1_255), at: self.at(1_260))
        #expect(recording.longestGap(until: self.at(1_300)) == 240 * Self.millisecond)
        // One that lasts counts, too.
        #expect(recording.longestGap(until: self.at(3_260)) == 2_000 * Self.millisecond)
    }

    @Test func theFirstWriteIsOneThatWasBegunAfterTheFault() {
        var recording = DrillRecording(startedAt: self.at(0))
        recording.inject(at: self.at(100))
        recording.acknowledged(begunAt: self.at(99), at: self.at(101))
        recording.acknowledged(begunAt: self.at(110), at: self.at(130))
        recording.acknowledged(begunAt: self.at(131), at: self.at(135))
        #expect(recording.timeline.map(\.kind) == [.firstWrite])
        #expect(recording.timeline.first?.at == 30)
    }

    @Test func writesWhileNodesFailAreCounted() {
        var recording = DrillRecording(startedAt: self.at(0))
        recording.set(isFailing: true, at: self.at(10))
        recording.acknowledged(begunAt: self.at(9), at: self.at(11))
        recording.acknowledged(begunAt: self.at(10), at: self.at(12))
        recording.set(isFailing: false, at: self.at(20))
        recording.acknowledged(begunAt: self.at(21), at: self.at(22))
        #expect(recording.acceptedDuringFaults == 1)
        #expect(recording.writes.acknowledged == 3)
    }

    @Test func anIntervalBeginsWithTheFault() throws {
        var recording = DrillRecording(startedAt: self.at(0))
        for moment in stride(from: UInt64(0), to: 60_000, by: 20) {
            recording.acknowledged(begunAt: self.at(moment), at: self.at(moment) + 1_500_000)
        }
        recording.retriedWrite(at: self.at(3_100))
        recording.inject(at: self.at(3_030))
        let series = recording.series(until: self.at(60_000))
        #expect(series.count < 120)
        let first = try #require(series.first { $0.at == 0 })
        #expect(first.retried == 1)
        #expect(first.medianLatency == 1.5)
        #expect(series.allSatisfy { $0.acknowledged == Int($0.length / 20) })
        #expect(zip(series, series.dropFirst()).allSatisfy { $0.at + $0.length == $1.at })
    }

    @Test func anEmptyRecordingHasNoIntervals() {
        #expect(DrillRecording(startedAt: 7).series(until: 7) == [])
    }
}
