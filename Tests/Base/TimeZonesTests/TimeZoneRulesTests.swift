import BanderaValues
import SizeTestKit
import Testing
import TimeZones

@Suite struct TimeZoneRulesTests {
    /// Seconds of the years 1900 through 2200, as many on each run, and the same ones.
    private static let times: [Int64] = {
        var state: UInt64 = 13
        return (0..<1_500).map { _ in
            state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            return Int64(state >> 33) * 4 - 2_208_988_800
        }
    }()

    @Test(arguments: SystemZones.names)
    func clocksShowWhatTheSystemSays(zone: String) throws {
        let rules = try #require(try SystemZones.rules(zone))
        let expected = try SystemZones.offsets(zone, at: Self.times)
        let found = Self.times.map { rules.offsetSeconds(at: Timestamp(milliseconds: $0 * 1_000)) }
        try #require(expected.count == Self.times.count)
        for (time, pair) in zip(Self.times, zip(found, expected)) where pair.0 != pair.1 {
            Issue.record("\(zone) at \(time): \(pair.0), not \(pair.1)")
            return
        }
    }

    @Test(arguments: SystemZones.names)
    func whatAClockShowsLeadsBackToTheMoment(zone: String) throws {
        let rules = try #require(try SystemZones.rules(zone))
        for time in Self.times {
            let moment = Timestamp(milliseconds: time * 1_000 + 7)
            let shown = moment.advanced(by: rules.offsetSeconds(at: moment) * 1_000)
            let back = try #require(rules.moment(showing: shown))
            // Clocks that are set back show an hour twice; the earlier one is meant.
            #expect(back <= moment)
            #expect(back.advanced(by: rules.offsetSeconds(at: back) * 1_000) == shown)
        }
    }

    @Test func aMomentIsShownWithItsOffset() throws {
        let mexico = try #require(try SystemZones.rules("America/Mexico_City"))
        let moment = try Timestamp(parsing: "2026-12-24T06:00:00Z")
        #expect(mexico.rfc3339(moment) == "2026-12-24T00:00:00-06:00")
        #expect(try Timestamp(parsing: mexico.rfc3339(moment)) == moment)
        #expect(TimeZoneRules.utc.rfc3339(moment) == "2026-12-24T06:00:00Z")
    }

    @Test func aDamagedFileIsRefusedAtAnyByte() throws {
        #expect(TimeZoneRules(name: "x", tzif: []) == nil)
        let bytes = try SystemZones.bytes("Europe/Madrid")
        for count in stride(from: 0, to: bytes.count - 1, by: 3) {
            #expect(TimeZoneRules(name: "x", tzif: Array(bytes[..<count])) == nil)
        }
        for index in TestSize.sample(bytes.indices) {
            var damaged = bytes
            damaged[index] ^= 0xFF
            let rules = TimeZoneRules(name: "x", tzif: damaged)
            _ = rules?.offsetSeconds(at: Timestamp(milliseconds: 1_800_000_000_000))
        }
    }
}
