internal import FlagStore
internal import Flags
internal import Statistics

/// Thompson sampling over the periods of a bandit.
enum Bandit {
    /// The change of a weight that ends a period even if it has too few units.
    static let urgentShift = WeightedVariation.total / 20

    /// Whether each arm of a period has enough units for its mean and variance.
    static func isComplete(_ period: [ArmResult]) -> Bool {
        period.allSatisfy { $0.units >= Comparison.unitsMin && $0.value != nil }
    }

    /// The result of each arm in the current period.
    static func currentPeriod(
        _ experiment: Experiment,
        goal: FlagMetric,
        _ data: PhaseData
    ) -> [ArmResult] {
        GoalAnalysis(
            plan: experiment.plan,
            goal: goal,
            data: data,
            cohorts: experiment.currentPeriod
        ).results()
    }

    /// The result of each arm over the periods, and whether later outcomes can still change it.
    ///
    /// A period that is too young favors the arm with quick outcomes, so it counts only after its conversion
    /// window. A young bandit waits for half of its age instead: otherwise a long window would keep all weights equal.
    static func results(
        _ experiment: Experiment,
        goal: FlagMetric,
        _ data: PhaseData,
        now: Timestamp
    ) -> (arms: [ArmResult], isProvisional: Bool) {
        let all = GoalAnalysis(plan: experiment.plan, goal: goal, data: data).results()
        guard let cohorts = data.attribution?.cohorts else {
            return (
                Self.combine(experiment.checkpoints.map(\.goal) + [all], goal: goal, totals: all),
                false
            )
        }
        let (age, window) = (
            Int(experiment.seconds(until: now)), Int(experiment.plan.windowSeconds)
        )
        let starts = Set(
            cohorts + experiment.checkpoints.map { experiment.seconds(until: $0.time) }
        ).map(Int.init).sorted()
        let wait = min(window, age / 2 + 1)
        // A window that is short for the period does not delay it.
        let settled = zip(starts, starts.dropFirst() + [age]).filter { start, end in
            end - (end - start) / 20 <= age - wait
        }
        let periods = settled.suffix(ExperimentLimits.checkpointsMax).map { start, _ in
            GoalAnalysis(plan: experiment.plan, goal: goal, data: data, cohorts: start..<start + 1)
                .results()
        }
        let isProvisional = wait < window || !periods.contains(where: Self.isComplete)
        return (Self.combine(periods, goal: goal, totals: all), isProvisional)
    }

    /// Combines periods, and computes each arm's chance to be the best; without a complete one, returns the totals.
    ///
    /// A period has the same weight in all arms. Plain totals would favor the arm that had the most traffic
    /// on good days (Simpson's paradox).
    private static func combine(
        _ all: [[ArmResult]],
        goal: FlagMetric,
        totals: [ArmResult]
    ) -> [ArmResult] {
        let periods = all.filter { $0.count == totals.count && Self.isComplete($0) }
        guard !periods.isEmpty else {
            return totals.map {
                ArmResult(variation: $0.variation, units: $0.units, value: $0.value)
            }
        }
        // The harmonic mean of the sizes is proportional to the precision of a period's differences.
        let precisions = periods.map { 1 / $0.reduce(0) { $0 + 1 / Double($1.units) } }
        let sum = precisions.reduce(0, +)
        let samples = totals.indices.map { arm in
            var (units, value, squaredError) = (0.0, 0.0, 0.0)
            for (period, precision) in zip(periods, precisions) {
                // An arm without events so far is not known exactly.
                let typical = period.compactMap(\.variance).reduce(0, +) / Double(period.count)
                let (result, weight) = (period[arm], precision / sum)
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
                variation: totals[arm].variation,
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

extension Experiment {
    /// The cohort of the current period of a bandit.
    var currentPeriod: Range<Int> {
        let start = Int(self.seconds(until: self.splitStartedAt))
        return self.plan.hasWindow ? start..<start + 1 : 0..<Int.max
    }
}
