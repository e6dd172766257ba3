internal import Flags
internal import Statistics

/// Thompson sampling over the periods of a bandit.
enum Bandit {
    /// Whether each arm of a period has enough units for its mean and variance.
    static func isComplete(_ period: [ArmResult]) -> Bool {
        period.allSatisfy { $0.units >= Comparison.unitsMin && $0.value != nil }
    }

    /// Combines the earlier periods with the current one, and computes each arm's chance to be the best.
    ///
    /// A period has the same weight in all arms. Plain totals would favor the arm that had the most traffic
    /// on good days (Simpson's paradox).
    static func results(
        _ experiment: Experiment,
        goal: FlagMetric,
        current: [ArmResult]
    ) -> [ArmResult] {
        let periods = (experiment.checkpoints.map(\.goal) + [current]).filter {
            $0.count == current.count && Self.isComplete($0)
        }
        guard !periods.isEmpty else {
            return current.map {
                ArmResult(variation: $0.variation, units: $0.units, value: $0.value)
            }
        }
        // The harmonic mean of the sizes is proportional to the precision of a period's differences.
        let precisions = periods.map { 1 / $0.reduce(0) { $0 + 1 / Double($1.units) } }
        let total = precisions.reduce(0, +)
        let samples = current.indices.map { arm in
            var (units, value, squaredError) = (0.0, 0.0, 0.0)
            for (period, precision) in zip(periods, precisions) {
                // An arm without events so far is not known exactly.
                let typical = period.compactMap(\.variance).reduce(0, +) / Double(period.count)
                let (result, weight) = (period[arm], precision / total)
                units += Double(result.units)
                value += weight * (result.value ?? 0)
                squaredError +=
                    weight * weight * max(result.variance ?? 0, typical) / Double(result.units)
            }
            return Sample(
                count: units,
                value: value * goal.direction,
                variance: squaredError * units
            )
        }
        let chances = Posterior.chancesOfMaximum(samples.map(\.estimate))
        return samples.enumerated().map { arm, sample in
            ArmResult(
                variation: current[arm].variation,
                units: periods.reduce(0) { $0 &+ $1[arm].units },
                value: sample.value * goal.direction,
                variance: sample.variance,
                chanceToWin: chances[arm]
            )
        }
    }

    /// Gives each arm the floor, and divides the rest by the chance to be the best.
    static func weights(_ results: [ArmResult], floor: Double) -> [WeightedVariation] {
        let rest = 1 - floor * Double(results.count)
        var (share, assigned) = (0.0, UInt32(0))
        return results.map { result in
            share += floor + rest * (result.chanceToWin ?? 0)
            // Rounding the running total makes the weights add up exactly.
            let end = max(
                assigned,
                UInt32((min(1, max(0, share)) * Double(WeightedVariation.total)).rounded())
            )
            defer { assigned = end }
            return WeightedVariation(variation: result.variation, weight: end - assigned)
        }
    }
}
