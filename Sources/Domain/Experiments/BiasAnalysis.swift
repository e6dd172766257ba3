internal import FlagStore
internal import Flags
internal import Statistics

/// Looks for other explanations of a result than the variations.
///
/// Excluded data or a method explain a lead if less than half of it is left without the exclusion or the method.
struct BiasAnalysis {
    private typealias Pair = (winner: Int, loser: Int)

    /// Standard errors beyond which a deviation supports a suspicion (p < 0.05).
    private static let suspiciousScore = 1.96

    private let experiment: Experiment
    private var plan: ExperimentPlan { self.experiment.plan }
    private let result: ExperimentResult
    private let data: PhaseData
    /// The sums of the goal in the analyzed cohorts, and in all cohorts.
    private let sums: [MetricSums]
    private let allSums: [MetricSums]

    init(
        _ experiment: Experiment,
        _ result: ExperimentResult,
        _ data: PhaseData,
        cohorts: Range<Int>
    ) {
        (self.experiment, self.result, self.data) = (experiment, result, data)
        let whole = experiment.plan.goal.map(data.summary.sums) ?? []
        self.sums = data.attribution?.goalSums(in: cohorts) ?? whole
        self.allSums = data.attribution?.goalSums(in: 0..<Int.max) ?? whole
    }

    func biases() -> [Bias] { Bias.Cause.allCases.filter(self.isPresent).map(Bias.init(cause:)) }

    /// The comparisons that a decision would rest on.
    private var pairs: [Pair] {
        let arms = self.result.goal
        guard let leader = arms.firstIndex(where: { $0.variation == self.result.leader }) else {
            return arms.indices.filter { arms[$0].finding == .worse }.map { (0, $0) }
        }
        return arms.indices.filter { $0 != leader && ($0 == 0 || self.plan.bandit != nil) }
            .map { (leader, $0) }
    }

    private func isPresent(_ cause: Bias.Cause) -> Bool {
        if cause == .lateEvents, self.hasManyLateEvents { return true }
        guard let goal = self.plan.goal else { return false }
        // The arms of a bandit have their units from different times.
        let hasFixedSplit = self.plan.bandit == nil
        func explains(_ check: (Pair, FlagMetric) -> Bool) -> Bool {
            self.pairs.contains { check($0, goal) }
        }
        return switch cause {
        case .lateEvents: explains(self.lateEvents)
        case .unexposedUnits: hasFixedSplit && explains(self.unexposedUnits)
        case .outcomesBeforeExposure: hasFixedSplit && self.differsBeforeExposure
        case .outcomesAfterWindow: explains(self.outcomesAfterWindow)
        case .covariate: hasFixedSplit && explains(self.covariate)
        case .cap: explains(self.cap)
        case .unitsWithoutValue: explains(self.unitsWithoutValue)
        }
    }

    /// Whether a finding or a passed guardrail lacks many late events.
    private var hasManyLateEvents: Bool {
        // Whatever is under way when a release ends comes late, and decides nothing.
        guard self.experiment.isRunning || !self.experiment.isRelease else { return false }
        let hasPassed = self.result.guardrails.contains {
            ($0.status == .passed || $0.reason == .unproven) && $0.guardrail.metric != nil
        }
        return (hasPassed || !self.pairs.isEmpty) && self.experiment.hasManyLateEvents(self.data)
    }

    /// Randomized arms are alike before the exposure.
    private var differsBeforeExposure: Bool {
        guard let early = self.data.attribution?.unitsWithEarlyOutcomes else { return false }
        let units = self.data.summary.armUnits
        return units.indices.dropFirst().contains {
            early[0] + early[$0] >= Comparison.eventUnitsMin
                && Comparison.sharesDiffer((early[0], units[0]), (early[$0], units[$0]))
        }
    }

    /// Their kind and arm are unknown, so they are taken for typical outcomes of one arm.
    private func lateEvents(_ pair: Pair, _ goal: FlagMetric) -> Bool {
        guard goal.aggregation != .mean, self.data.lateEvents >= Comparison.eventUnitsMin else {
            return false
        }
        let (first, second) = (self.sums[pair.winner], self.sums[pair.loser])
        let typical =
            Double(first.x + second.x) / Double(max(1, first.nonzeroUnits + second.nonzeroUnits))
        let late = SIMD2(Double(self.data.lateEvents) * typical, 0)
        return [pair.winner, pair.loser].contains { arm in
            self.losesLead(pair, goal) { $0 == arm ? late : .zero }
        }
    }

    /// Outcomes without an exposure are normal for users who do not take part.
    ///
    /// Lost exposures also shrink their arm.
    private func unexposedUnits(_ pair: Pair, _ goal: FlagMetric) -> Bool {
        guard let unexposed = self.data.attribution?.unexposedSums, unexposed.units > 0 else {
            return false
        }
        let shares = self.result.quality.arms.map(\.share)
        let part =
            Double((self.plan.share ?? .all).thousandths)
            / Double(RolloutPercentage.all.thousandths)
        // The units outside the experiment's share behave like the control group.
        let outside = (1 - part) / (part * shares[0])
        let normal = Double(self.allSums[0].nonzeroUnits) * outside
        let excess =
            Double(unexposed.units) - normal
            - Self.suspiciousScore * (normal * (1 + outside)).squareRoot()
        return [(pair.winner, pair.loser), (pair.loser, pair.winner)].contains { arm, other in
            let (units, ratio) = (Double(self.allSums[arm].units), shares[arm] / shares[other])
            let expected = Double(self.allSums[other].units) * ratio
            let (lack, error) = (expected - units, (expected * ratio + units).squareRoot())
            // More of them than the arm can lack have another cause, and then only a clear lack counts.
            let lost =
                excess <= lack + Comparison.imbalanceMax * error
                ? excess : lack > Self.suspiciousScore * error ? lack : 0
            guard lost > 0 else { return false }
            let weight = lost / Double(unexposed.units) * Double(self.sums[arm].units) / units
            return self.losesLead(pair, goal) {
                $0 == arm ? unexposed.fraction(of: goal) * weight : .zero
            }
        }
    }

    private func outcomesAfterWindow(_ pair: Pair, _ goal: FlagMetric) -> Bool {
        guard self.result.quality.outcomesAfterWindow > 0 else { return false }
        let whole = self.data.summary.sums(of: goal)
        return self.losesLead(pair, goal) {
            whole[$0].fraction(of: goal) - self.allSums[$0].fraction(of: goal)
        }
    }

    /// The test of a covariate's balance is no more precise than the unadjusted comparison.
    ///
    /// It therefore misses an effect on the covariate that the far more precise adjusted comparison reports.
    private func covariate(_ pair: Pair, _ goal: FlagMetric) -> Bool {
        let arm = self.result.goal[max(pair.winner, pair.loser)]
        guard arm.adjusted, let difference = arm.difference?.estimate else { return false }
        return self.lead(pair, goal) < abs(difference) / 2
    }

    /// A cap is meant to remove a few extreme units, so its effect must also exceed their noise.
    private func cap(_ pair: Pair, _ goal: FlagMetric) -> Bool {
        guard let sums = goal.capQuantile == nil ? self.data.attribution?.uncappedSums : self.sums,
            let winner = goal.sample(Moments(sums[pair.winner])),
            let loser = goal.sample(Moments(sums[pair.loser]))
        else { return false }
        let (lead, uncapped) = (self.lead(pair, goal), winner.difference(to: loser))
        let shift = lead - uncapped.value * goal.direction
        return lead > 0 && shift > max(lead / 2, Self.suspiciousScore * uncapped.standardError)
    }

    /// A mean can improve only because the units with the worst values no longer have one.
    private func unitsWithoutValue(_ pair: Pair, _ goal: FlagMetric) -> Bool {
        let arms = [pair.winner, pair.loser]
        let counts = arms.map { (self.sums[$0].unitsWithY, self.sums[$0].units) }
        guard goal.aggregation == .mean, Comparison.sharesDiffer(counts[0], counts[1]) else {
            return false
        }
        let shares = counts.map { Double($0.0) / Double($0.1) }
        let values = arms.map { abs(self.result.goal[$0].value ?? 0) }
        let missing = abs(shares[0] - shares[1]) / max(shares[0], shares[1])
        return missing * max(values[0], values[1]) > self.lead(pair, goal) / 2
    }

    /// The reported lead, without adjustment by a covariate.
    private func lead(_ pair: Pair, _ goal: FlagMetric) -> Double {
        let arms = self.result.goal
        return ((arms[pair.winner].value ?? 0) - (arms[pair.loser].value ?? 0)) * goal.direction
    }

    /// Whether less than half of the lead is left if each arm also counts `excluded`.
    private func losesLead(
        _ pair: Pair,
        _ goal: FlagMetric,
        excluded: (Int) -> SIMD2<Double>
    ) -> Bool {
        func lead(_ extra: (Int) -> SIMD2<Double>) -> Double {
            let winner = self.sums[pair.winner].fraction(of: goal) + extra(pair.winner)
            let loser = self.sums[pair.loser].fraction(of: goal) + extra(pair.loser)
            return (winner.x / winner.y - loser.x / loser.y) * goal.direction
        }
        let counted = lead { _ in .zero }
        return counted > 0 && lead(excluded) < counted / 2
    }
}

extension Experiment {
    /// Whether the events that came late in this phase exceed a tenth of its exposures.
    func hasManyLateEvents(_ data: PhaseData) -> Bool {
        // The count runs through all steps, the exposures are those of the current one.
        let earlier = self.decisions.last { $0.cause == .passed }?.quality.lateEvents ?? 0
        let late = data.lateEvents - min(earlier, data.lateEvents)
        let exposures = Int64(data.summary.armUnits.reduce(0, +)) + data.summary.repeatedExposures
        return late >= Comparison.eventUnitsMin && late > exposures / 10
    }
}

extension MetricSums {
    /// The numerator and the denominator of the metric.
    fileprivate func fraction(of metric: FlagMetric) -> SIMD2<Double> {
        let units = Double(self.units) * Double(EventTotal.scale)
        return SIMD2(Double(self.x), metric.isRatio ? Double(self.y) : units)
    }
}
