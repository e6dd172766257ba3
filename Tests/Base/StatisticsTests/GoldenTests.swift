import Statistics
import Testing

func expectClose(
    _ actual: [Double],
    _ expected: [Double],
    within tolerance: Double = 1e-9,
    at location: SourceLocation = #_sourceLocation
) {
    let isClose = actual.elementsEqual(expected) { abs($0 - $1) <= tolerance }
    #expect(isClose, "\(actual) is not \(expected)", sourceLocation: location)
}

extension Interval {
    var ends: [Double] { [self.lower, self.upper] }
}

/// Numbers from gbstats, SciPy and statsmodels.
struct GoldenTests {
    private let control = Sample(count: 10_000, proportion: 0.048)
    private let treatment = Sample(count: 10_000, proportion: 0.054)
    private var difference: Estimate { self.treatment.difference(to: self.control) }
    private var lift: Estimate { self.treatment.lift(over: self.control) }

    @Test func welchOfMeans() throws {
        let a = Moments(count: 3_407, x: 139_687, y: 0, xx: 523_779_767, yy: 0, xy: 0, scale: 100)
            .mean()
        let b = Moments(count: 3_461, x: 242_270, y: 0, xx: 1_346_982_900, yy: 0, xy: 0, scale: 100)
            .mean()
        let test = try #require(WelchTest(a, b))
        func numbers(_ effect: Estimate) -> [Double] {
            [effect.value, test.pValue(effect)] + test.interval(effect, alpha: 0.05).ends
        }
        expectClose(numbers(b.lift(over: a)), [0.70732, 0.06191, -0.03526, 1.44989], within: 1e-5)
        expectClose(numbers(b.difference(to: a)), [0.29, 0.02016, 0.04538, 0.53462], within: 1e-5)
    }

    @Test func welchOfProportions() throws {
        let test = try #require(WelchTest(self.control, self.treatment))
        expectClose(test.interval(self.lift, alpha: 0.05).ends, [-0.0097668416, 0.2597668416])
        expectClose(
            test.interval(self.difference, alpha: 0.05).ends,
            [-0.0000977170, 0.0120977170]
        )
        expectClose([self.lift, self.difference].map(test.pValue), [0.0690743080, 0.0537857383])
    }

    @Test func sequential() {
        let test = SequentialTest(alpha: 0.05)
        expectClose(test.interval(self.lift).ends, [-0.0900068644, 0.3400068644])
        expectClose(test.interval(self.difference).ends, [-0.0037282908, 0.0157282908])
        expectClose([self.lift, self.difference].map(test.pValue), [1, 0.9429714477])
        expectClose([test.criticalValue(count: 10_000) / 100], [0.0306147722])
        let oneSided = test.oneSidedCriticalValue(count: 20_000)
        expectClose([self.difference.interval(criticalValue: oneSided).lower], [-0.0029228115])
    }

    @Test func bayesian() {
        let (flat, informed) = (Posterior(self.lift), Posterior(self.lift, priorDeviation: 0.3))
        expectClose(
            [flat.chanceOfIncrease, informed.chanceOfIncrease, informed.effect.value],
            [0.9654703464, 0.9618099270, 0.1187619071]
        )
        expectClose(
            flat.effect.interval(criticalValue: Normal.quantile(0.975)).ends,
            [-0.0097586596, 0.2597586596]
        )
    }

    @Test func sampleRatio() {
        let splits: [[Double]] = [[5_000, 5_200], [1_000, 1_200]]
        expectClose(
            splits.compactMap { SampleRatio(counts: $0, weights: [1, 1])?.pValue },
            [0.0476703807, 2.00787e-5]
        )
    }

    @Test func corrections() {
        expectClose(Correction.holm.adjust([0.03, 0.01, 0.2, 0.02]), [0.06, 0.04, 0.2, 0.06])
        expectClose(
            Correction.benjaminiHochberg.adjust([0.03, 0.01, 0.2, 0.02]),
            [0.04, 0.04, 0.2, 0.04]
        )
    }
}
