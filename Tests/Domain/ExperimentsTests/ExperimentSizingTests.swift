import Experiments
import Flags
import SizeTestKit
import Testing

@Suite("The size of an experiment")
struct ExperimentSizingTests {
    @Test("The planned size has the planned power")
    func power() throws {
        let units = try ExperimentSizing(baseline: 0.12, effect: 0.012).units
        let sizing = try ExperimentSizing(
            baseline: 0.12,
            effect: 0.012,
            unitsPerDay: Double(units + 1) / 14
        )
        #expect(sizing.days == 14)
        #expect(abs(sizing.weeks[1].power - 0.8) < 0.001)
        #expect(try ExperimentSizing(baseline: 0.12, effect: 0.012, arms: 3).units > units * 3 / 2)
        #expect(
            try ExperimentSizing(baseline: 0.12, effect: 0.012, weights: [9, 1]).units > units * 2
        )
    }

    @Test("Extreme estimates are sized or refused")
    func extremes() {
        let numbers: [Double] = [0, -1, 1e-300, 1e-5, 0.4, 1, 1e9, 1e12, .infinity, .nan]
        for baseline in numbers {
            for effect in numbers {
                for deviation in [nil] + numbers {
                    for traffic in TestSize.sample(numbers, step: 5) {
                        guard
                            let sizing = try? ExperimentSizing(
                                baseline: baseline,
                                deviation: deviation,
                                effect: effect,
                                unitsPerDay: traffic
                            )
                        else { continue }
                        #expect(sizing.units >= 100 && (1...12).contains(sizing.weeks.count))
                        #expect(sizing.weeks.allSatisfy { (0...1).contains($0.power) })
                    }
                }
            }
        }
    }
}
