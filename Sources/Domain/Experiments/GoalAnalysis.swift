internal import FlagStore
internal import Flags
internal import Statistics

/// Compares the goal metric of each variation with the control group.
struct GoalAnalysis {
    private let plan: ExperimentPlan
    private let goal: FlagMetric
    /// The values of each arm's units.
    private let unitValues: () -> [[(x: Int64, y: Int64)]]
    private var sums: [MetricSums]
    /// The value at which `capQuantile` caps a unit.
    private(set) var cap: Double?

    /// Creates the analysis of some cohorts; without a conversion window, of all units.
    init(plan: ExperimentPlan, goal: FlagMetric, data: PhaseData, cohorts: Range<Int> = 0..<Int.max)
    {
        let sums = data.attribution?.goalSums(in: cohorts) ?? data.summary.sums(of: goal)
        self.init(plan: plan, goal: goal, sums: sums) {
            let reader = MetricReader(goal, events: plan.events)
            var values: [[(x: Int64, y: Int64)]] = plan.variations.map { _ in [] }
            data.forEachUnit { _, record in
                guard let arm = record.arm, cohorts.contains(Int(record.timeline.cohort)) else {
                    return
                }
                values[arm].append(reader.value(of: data.attribution?.windowed(record) ?? record))
            }
            return values
        }
    }

    /// Creates the analysis of sums; only a percentile calls `unitValues`.
    init(
        plan: ExperimentPlan,
        goal: FlagMetric,
        sums: [MetricSums],
        unitValues: @escaping () -> [[(x: Int64, y: Int64)]] = { [] }
    ) {
        (self.plan, self.goal, self.sums, self.unitValues) = (plan, goal, sums, unitValues)
        if let level = goal.capQuantile { self.winsorize(at: level) }
    }

    /// The result of each arm.
    ///
    /// Quantiles and `capQuantile` read all units; everything else reads only sums.
    func results() -> [ArmResult] {
        [MetricResult(metric: self.goal, arms: self.uncorrected())].corrected(as: self.plan)[0].arms
    }

    /// The result of each arm, without a finding.
    func uncorrected() -> [ArmResult] {
        let (samples, comparisons) = self.compare()
        return self.plan.variations.indices.map { arm in
            var result = ArmResult(
                variation: self.plan.variations[arm].variation,
                units: UInt64(self.sums[arm].units),
                value: samples[arm]?.value,
                variance: samples[arm]?.variance
            )
            if self.goal.aggregation == .mean {
                let sums = self.sums[arm]
                result.unitsWithoutValue = UInt64(sums.units - sums.unitsWithY)
            }
            if arm > 0, let comparison = comparisons[arm], comparison.isReliable {
                self.test(comparison, arm: arm, &result)
            }
            return result
        }
    }

    private func test(_ comparison: Comparison, arm: Int, _ result: inout ArmResult) {
        let (difference, alpha) = (comparison.difference, self.plan.significanceLevel)
        // A comparison sees only two of the arms.
        let weight =
            Double(self.plan.variations[0].weight) + Double(self.plan.variations[arm].weight)
        let planned = Double(self.plan.plannedUnits) * weight / Double(WeightedVariation.total)
        let test = SequentialTest(alpha: alpha, tunedFor: planned > 0 ? planned : nil)
        result.adjusted = comparison.isAdjusted
        result.variance = comparison.treatment.variance
        result.difference = ResultInterval(difference.value, test.interval(difference))
        if let lift = comparison.lift {
            result.lift = comparison.treatment.liftInterval(
                over: comparison.control,
                criticalValue: test.criticalValue(count: lift.count)
            ).map { ResultInterval(lift.value, $0) }
        }
        result.pValue = test.pValue(comparison.cautiousDifference)
        guard let welch = WelchTest(comparison.control, comparison.treatment) else { return }
        result.welch = ResultInterval(difference.value, welch.interval(difference, alpha: alpha))
        result.welchPValue = welch.pValue(difference)
        let chance = Posterior(comparison.lift ?? difference).chanceOfIncrease
        result.chanceToWin = self.goal.lowerIsBetter ? 1 - chance : chance
    }

    private func compare() -> ([Sample?], [Comparison?]) {
        if let level = self.goal.quantile {
            let samples = self.unitValues().map {
                OrderStatistics($0.compactMap(self.number))?.sample(quantile: level)
            }
            return (samples, samples.map { Comparison(control: samples[0], treatment: $0) })
        }
        let sums = self.sums
        return (
            sums.map { self.goal.sample(Moments($0)) },
            sums.map { Comparison(self.goal, control: sums[0], treatment: $0) }
        )
    }

    /// All arms have the same cap.
    ///
    /// It ignores zeros: otherwise a rare event would be capped at zero.
    private mutating func winsorize(at level: Double) {
        let values = self.unitValues()
        let nonzero = values.joined().filter { $0.x != 0 }.map { Double($0.x) }
        let cap = Int64(OrderStatistics(nonzero)?.quantile(level).rounded() ?? 0)
        self.cap = nonzero.isEmpty ? nil : Double(cap) / Double(EventTotal.scale)
        self.sums = values.map { arm in
            arm.reduce(into: MetricSums()) { $0.add((x: $1.x == 0 ? 0 : min($1.x, cap), y: $1.y)) }
        }
    }

    private func number(_ value: (x: Int64, y: Int64)) -> Double? {
        let denominator = self.goal.isRatio ? value.y : EventTotal.scale
        return denominator == 0 ? nil : Double(value.x) / Double(denominator)
    }
}

extension [MetricResult] {
    /// Corrects the p-values for all comparisons together, and sets the findings.
    func corrected(as plan: ExperimentPlan) -> [MetricResult] {
        let correction: Correction = plan.falseDiscoveryRate ? .benjaminiHochberg : .holm
        let places = self.indices.flatMap { row in
            self[row].arms.indices.dropFirst().map { (row, $0) }
        }
        let adjusted = correction.adjust(places.map { self[$0].arms[$1].pValue ?? 1 })
        var results = self
        for ((row, arm), pValue) in zip(places, adjusted) {
            guard let difference = self[row].arms[arm].difference?.estimate else { continue }
            let finding: ArmResult.Finding =
                difference * self[row].metric.direction > 0 ? .better : .worse
            results[row].arms[arm].pValue = pValue
            results[row].arms[arm].finding = pValue < plan.significanceLevel ? finding : .undecided
        }
        return results
    }
}
