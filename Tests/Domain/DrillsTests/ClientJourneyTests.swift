import Drills
import Testing

struct ClientJourneyTests {
    private static let second: UInt64 = 1_000_000_000

    @Test func clientsThatGoTheSameWayAreOneMove() {
        var recording = DrillRecording(startedAt: 0)
        recording.inject(at: 10 * Self.second)
        let journeys = [UInt64(1), 2, 3].map { delay in
            var journey = ClientJourney(region: "MX")
            journey.connected(to: 1, in: "MX", at: Self.second)
            journey.lost(at: 10 * Self.second)
            #expect(!journey.isConnected)
            journey.connected(
                to: delay == 3 ? 3 : 2,
                in: "CO",
                at: (10 + delay) * Self.second
            )
            #expect(journey.isConnected && !journey.isHome)
            if delay != 2 { journey.connected(to: 1, in: "MX", at: (20 + delay) * Self.second) }
            return journey
        }
        let moves = ClientJourney.moves(of: journeys, in: recording)
        #expect(moves.map(\.to) == [2, 3])
        #expect(moves.map(\.clients) == [2, 1])
        #expect(moves.map(\.downtime) == [2_000, 3_000])
        // One of the two has not returned.
        #expect(moves.map(\.returned) == [nil, 13_000])
        #expect(journeys.map(\.isHome) == [true, false, true])
        // The way home is no loss.
        #expect(journeys.map(\.reconnectedAt) == [11, 12, 13].map { $0 * Self.second })
    }

    @Test func anotherNodeOfTheRegionIsHome() {
        var recording = DrillRecording(startedAt: 0)
        recording.inject(at: Self.second)
        var journey = ClientJourney(region: "MX")
        journey.connected(to: 1, in: "MX", at: 0)
        journey.lost(at: Self.second)
        journey.connected(to: 2, in: "MX", at: 2 * Self.second)
        #expect(journey.isHome)
        let moves = ClientJourney.moves(of: [journey], in: recording)
        #expect(moves.map(\.to) == [2] && moves.map(\.returned) == [1_000])
    }

    @Test func aConnectionThatIsStillMissingCounts() {
        var journey = ClientJourney(region: "MX")
        journey.lost(at: 5)
        #expect(journey.longestDowntime(until: 100) == 0)
        journey.connected(to: 1, in: "MX", at: 10)
        journey.lost(at: 20)
        journey.lost(at: 30)
        #expect(journey.longestDowntime(until: 100) == 80)
        journey.connected(to: 1, in: "MX", at: 40)
        #expect(journey.longestDowntime(until: 100) == 20)
        #expect(ClientJourney.moves(of: [journey], in: DrillRecording(startedAt: 0)) == [])
    }
}
