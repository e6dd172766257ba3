import BanderaUsage
import Flags
import Testing

@Suite struct UsageSpansTests {
    private static let ages: [Int64] = [
        0, 1, 59_999, 3_600_001, 86_400_000, 172_900_000, 7_000_000_123, 7_800_000_000,
        200_000_000_000,
    ]

    @Test(arguments: ages, ages)
    func spansAreWholeKeptPeriodsWithoutGaps(fromAge: Int64, toAge: Int64) {
        guard fromAge > toAge else { return }
        let now = Fixture.midnight.advanced(by: 45_296_789)
        let (from, to) = (now.advanced(by: -fromAge), now.advanced(by: -toAge))
        let cut = UsageSpans(from: from, to: to, now: now)
        #expect(cut.range.lowerBound <= max(from, UsageResolution.day.oldestKept(at: now)))
        #expect(cut.range.upperBound >= to && cut.spans.count <= 5)
        var next = cut.range.lowerBound
        for (resolution, range) in cut.spans {
            #expect(range.lowerBound == next && resolution.start(of: next) == next)
            #expect(resolution.start(of: range.upperBound) == range.upperBound)
            #expect(next >= resolution.oldestKept(at: now))
            next = range.upperBound
        }
        #expect(next == cut.range.upperBound)
    }
}
