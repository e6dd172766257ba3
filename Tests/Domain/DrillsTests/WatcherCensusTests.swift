import Drills
import Testing

struct WatcherCensusTests {
    @Test func aFailoverLastsUntilTheLastSubscriberHasMoved() {
        var census = WatcherCensus(count: 2)
        census.began(at: 1)
        census.began(at: 2)
        #expect(census.isComplete)
        #expect(census.backAt == nil)

        census.lost(0, at: 10)
        census.began(at: 11)
        #expect(census.backAt == 11)
        #expect(census.movedAt == nil)

        census.lost(1, at: 20)
        #expect(census.movedAt == nil)
        census.began(at: 21)
        #expect(census.lostAt == 10)
        #expect(census.movedAt == 21)
    }

    @Test(arguments: [DrillFault.kill, .restart, .corruptLog])
    func onlyTheEndOfAProcessMakesEverySubscriberMove(_ fault: DrillFault) {
        var census = WatcherCensus(count: 2)
        census.began(at: 1)
        census.began(at: 2)
        #expect(census.outage(after: [.pause]) == nil)

        census.lost(0, at: 10)
        #expect(census.outage(after: [.pause])?.upperBound == .max)
        census.began(at: 11)
        #expect(census.outage(after: [.pause]) == 10..<11)
        #expect(census.outage(after: [.pause, fault])?.upperBound == .max)

        census.lost(1, at: 20)
        census.began(at: 21)
        #expect(census.outage(after: [fault]) == 10..<21)
    }
}
