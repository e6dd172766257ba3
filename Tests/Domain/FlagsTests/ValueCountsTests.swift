import Flags
import PropertyTestKit
import Testing

struct ValueCountsTests {
    @Test(
        arguments: [
            (0, 0), (100, 100), (101, 110), (500_000, 500_000), (500_001, 510_000),
            (-1_234, -1_300),
        ] as [(Int64, Double)]
    )
    func aLevelHasTwoDigits(number: Int64, rounded: Double) {
        #expect(ValueLevel(number).number == rounded)
    }

    @Test(arguments: 1...10 as ClosedRange<UInt64>)
    func quantilesAreCloseAndRemovalUndoesAddition(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let numbers = (0..<200).map { _ in
            Int64.random(in: 1_000...1 << Int.random(in: 12...40, using: &random), using: &random)
        }
        var counts = ValueCounts()
        for number in numbers { counts.add(1, at: ValueLevel(number), of: 3) }
        let quantile = try #require(counts.quantile(0.95, of: 3))
        #expect(
            abs(quantile / Double(numbers.sorted()[189]) - 1) <= 0.1
                && counts.quantile(0.95, of: 2) == nil
        )
        #expect(
            ValueCounts(entries: counts.entries) == counts
                && ValueCounts(entries: counts.entries.reversed()) == nil
        )
        #expect(ValueCounts(entries: [0xFFFF << 40 | 1]) == nil, "no number has this level")
        let same = counts
        counts.add(same, sign: -1)
        #expect(counts.isEmpty)
    }
}
