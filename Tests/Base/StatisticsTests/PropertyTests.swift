import Raft
import Statistics
import Testing

struct PropertyTests {
    private func moments(_ values: [Int128]) -> Moments {
        Moments(
            count: values.count,
            x: values.reduce(0, +),
            y: 0,
            xx: values.reduce(0) { $0 + $1 * $1 },
            yy: 0,
            xy: 0,
            scale: 1
        )
    }

    @Test(arguments: UInt64(1)...20)
    func varianceSurvivesMergingAndLargeMeans(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        let values = (0..<100).map { _ in Int128(random.next(in: 0...50)) }
        let cut = Int(random.next(in: 0...100))
        let merged = self.moments(Array(values[..<cut])) + self.moments(Array(values[cut...]))
        let shifted = self.moments(values.map { $0 - 999_999_999_999_000 })
        let variance = self.moments(values).mean().variance
        expectClose([merged.mean().variance, shifted.mean().variance], [variance, variance])
    }

    @Test func intervalsAgreeWithPValues() throws {
        var random = SplitMix64(seed: 1)
        let test = SequentialTest(alpha: 0.05)
        for sign in (0..<500).map({ $0.isMultiple(of: 2) ? 1.0 : -1.0 }) {
            let arms = (0..<2).map { _ in
                Sample(
                    count: Double(random.next(in: 50...5_000)),
                    value: sign * Double(random.next(in: 100...110)),
                    variance: 900
                )
            }
            let difference = arms[1].difference(to: arms[0])
            let lift = try #require(
                arms[1].liftInterval(
                    over: arms[0],
                    criticalValue: test.criticalValue(count: difference.count)
                )
            )
            for interval in [test.interval(difference), lift] {
                let excludesZero = difference.value > 0 ? interval.lower > 0 : interval.upper < 0
                #expect(excludesZero == (test.pValue(difference) < 0.05))
            }
        }
    }

    @Test(arguments: [0, 0.01, 1, 100.0])
    func chanceOfTheMaximumMatchesTheClosedForm(variance: Double) {
        let (a, b) = (
            Sample(count: 1, value: 0, variance: 1),
            Sample(count: 1, value: 0.7, variance: variance)
        )
        let chance = Posterior(b.difference(to: a)).chanceOfIncrease
        expectClose(
            Posterior.chancesOfMaximum([a.estimate, b.estimate]),
            [1 - chance, chance],
            within: 0.001
        )
    }

    @Test func sequentialSampleRatioRarelyAlarms() {
        var random = SplitMix64(seed: 1)
        let alarms = (0..<200).count { _ in
            var counts = [0.0, 0.0]
            return (0..<100).contains { _ in
                let inside = Double(random.next().nonzeroBitCount)
                counts = [counts[0] + 64 - inside, counts[1] + inside]
                return SampleRatio(counts: counts, weights: [1, 1])?.sequentialPValue ?? 0 < 0.05
            }
        }
        #expect(alarms <= 15)
    }
}
