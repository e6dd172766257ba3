internal import FlagStore
internal import Flags
internal import Statistics

/// Detects that the feature lacks values of a mean, which says nothing about requests that hang.
struct MissingValues {
    /// The fraction of the control group's share of units with a value at which practically none has one.
    private static let noneShare = 0.01
    /// The `irregularity` below which units read the flag a fixed number of times for each value.
    private static let irregularityMax = 0.05
    /// The most that the control group's irregularity adds to that, unless more values can be under way.
    private static let allowanceMax = 0.1

    private let metric: FlagMetric
    private let summary: PhaseSummary
    private let arm: Int
    private let test: SequentialTest
    private let delay: ReportDelay
    private let control: MetricSums
    private let treatment: MetricSums

    /// `nil` unless the metric is a mean, and the arm has enough units.
    init?(
        _ metric: FlagMetric,
        _ summary: PhaseSummary,
        arm: Int,
        test: SequentialTest,
        delay: ReportDelay
    ) {
        let sums = summary.sums(of: metric)
        guard metric.aggregation == .mean, sums[arm].units >= Comparison.unitsMin else {
            return nil
        }
        (self.metric, self.summary, self.arm, self.test) = (metric, summary, arm, test)
        (self.delay, self.control, self.treatment) = (delay, sums[0], sums[arm])
    }

    /// Holds or breaches the guardrail if values are missing.
    func check(_ result: inout GuardrailResult, in experiment: Experiment) {
        guard self.control.units >= Comparison.unitsMin else {
            return self.checkWithoutControl(&result, in: experiment)
        }
        if self.hasFewerUnitsWithValue {
            let (found, expected) = (self.treatment.reporting.value, self.control.reporting.value)
            result.hold(.missingValues, units: self.treatment.units - self.treatment.unitsWithY)
            // Nobody buys any more, or every request hangs.
            if found <= Self.noneShare * expected,
                !self.metric.lowerIsBetter || !self.delay.explains(found, of: expected)
            {
                result.status = .breached
            }
        }
        guard result.status == .passed, let rates = self.reportingRates else { return }
        if self.test.shows(self.treatment.denominators, below: self.control.denominators) {
            result.hold(.fewerValues, units: 0)
        } else if let expected = rates.control, let found = rates.treatment,
            self.test.shows(found, below: expected), self.isIrregular
        {
            result.hold(.unansweredEvaluations, found: found.value, expected: expected.value)
        } else if let sums = self.reports?.sums {
            // Fewer reads can offset repeated attempts, and one hang in each request looks like a second read.
            let (found, usual) = (sums[self.arm].denominators, sums[0].denominators)
            if self.test.shows(found, below: usual) || self.test.shows(usual, below: found) {
                result.note(.unevenEvaluations, found: found.value, expected: usual.value)
            }
        }
    }

    /// Compares a cost with the control group of an earlier step, or else with one value per evaluation.
    private func checkWithoutControl(_ result: inout GuardrailResult, in experiment: Experiment) {
        guard result.guardrail.threshold != nil, let rates = self.reportingRates else { return }
        var found = self.treatment.reporting
        let all = Sample(count: found.count, proportion: 1)
        let earlier = self.earlierShare(of: result.guardrail, in: experiment)
        let expected = earlier?.share ?? all
        found.variance = max(found.variance, expected.variance)
        let doubt: GuardrailDoubt
        if self.test.shows(found, below: expected) {
            doubt = .missingValuesAlone
        } else if result.status == .passed, earlier == nil, let rate = rates.treatment,
            self.test.shows(rate, below: all), self.isIrregular
        {
            (doubt, found) = (.unansweredEvaluationsAlone, rate)
        } else {
            return
        }
        let isUnderWay = self.delay.explains(
            found.value,
            of: expected.value,
            baseline: earlier?.delay
        )
        result.hold(
            isUnderWay ? .valuesUnderWay : doubt,
            found: found.value,
            expected: expected.value
        )
        if result.doubt == .missingValuesAlone {
            result.blockingUnits = UInt64(self.treatment.units - self.treatment.unitsWithY)
        }
    }

    /// The share of units with a value in the last control group, allowing for fewer evaluations in this step.
    private func earlierShare(
        of guardrail: Guardrail,
        in experiment: Experiment
    ) -> (share: Sample, delay: ReportDelay)? {
        let passes = experiment.decisions.filter { $0.cause == .passed }
        for (decision, start) in zip(passes, [experiment.startedAt] + passes.map(\.time)).reversed()
        {
            let quality = decision.quality
            guard let units = quality.arms.first?.units, units >= Comparison.unitsMin,
                let evidence = decision.evidence.first(where: { $0.guardrail == guardrail })
            else { continue }
            let before = 1 + Double(quality.repeatedExposures) / Double(quality.units)
            let now = self.reports?.sums[self.arm].denominators.value ?? 1
            let share = min(1, Double(evidence.controlUnits) / Double(units))
            return (
                Sample(count: Double(units), proportion: share).thinned(to: min(1, now / before)),
                ReportDelay(ageMilliseconds: decision.time.milliseconds(since: start))
            )
        }
        return nil
    }

    private var hasFewerUnitsWithValue: Bool {
        var (expected, found) = (self.control.reporting, self.treatment.reporting)
        let share =
            Double(self.control.unitsWithY + self.treatment.unitsWithY)
            / (expected.count + found.count)
        (expected.variance, found.variance) = (share * (1 - share), share * (1 - share))
        let gap = expected.difference(to: found)
        // The normal approximation needs some units that lack a value, and some that should have one.
        return min(self.treatment.units - self.treatment.unitsWithY, Int(share * found.count))
            >= Comparison.eventUnitsMin
            && gap.score > self.test.oneSidedCriticalValue(count: gap.count)
    }

    private var reports: MetricSummary? {
        self.metric.reportingRate.map { self.summary.statistics(of: $0) }
    }

    /// The values per evaluation, with the weights of busy units capped; `nil` unless the metric is a cost.
    private var reportingRates: (control: Sample?, treatment: Sample?)? {
        guard let histograms = self.reports?.histograms, !histograms.isEmpty else { return nil }
        let arms = ArmPair(histograms, arm: self.arm, capping: \.ofWeights)
        return (Moments(arms.control).ratio, Moments(arms.treatment).ratio)
    }

    private var isIrregular: Bool {
        let allowance = min(self.irregularity(of: 0) ?? 0, max(Self.allowanceMax, self.delay.share))
        return self.irregularity(of: self.arm) ?? 1 > Self.irregularityMax + allowance
    }

    /// The variance of a unit's number of values that its evaluations do not explain, per value.
    ///
    /// It is about the share of requests that hang at random, and 0 if each request reads the flag equally often.
    private func irregularity(of arm: Int) -> Double? {
        guard let sums = self.reports?.sums[arm], let rate = Moments(sums).ratio,
            rate.value > 0
        else { return nil }
        return rate.variance * sums.denominators.value / rate.value
    }
}

extension MetricSums {
    /// The share of units with a denominator.
    fileprivate var reporting: Sample {
        Sample(count: Double(self.units), proportion: Double(self.unitsWithY) / Double(self.units))
    }
}
