internal import FlagStore
package import Flags
internal import Statistics

/// Checks the guardrails of an experiment or of a release's current step.
struct GuardrailAnalysis {
    /// The share of units that a cap may clip without further proof.
    private static let outlierShare = 0.01

    private let experiment: Experiment
    var plan: ExperimentPlan { self.experiment.plan }
    let summary: PhaseSummary
    private let signals: Signals
    let test: SequentialTest
    private let ageMilliseconds: Int64
    private var delay: ReportDelay { ReportDelay(ageMilliseconds: self.ageMilliseconds) }

    /// Creates the analysis of a phase that has served users for `ageMilliseconds`.
    init(
        _ experiment: Experiment,
        _ summary: PhaseSummary,
        _ signals: Signals,
        ageMilliseconds: Int64
    ) {
        self.experiment = experiment
        self.ageMilliseconds = ageMilliseconds
        self.summary = summary
        self.signals = signals
        // Bonferroni: the probability of a false alarm holds for the whole release.
        let plan = experiment.plan
        let tests =
            plan.guardrails.count * (plan.variations.count - 1)
            * max(1, Int(experiment.releaseSteps))
        self.test = SequentialTest(alpha: plan.significanceLevel / Double(max(1, tests)))
    }

    func results() -> [GuardrailResult] {
        self.plan.guardrails.map { guardrail in
            guard let metric = guardrail.metric else { return self.checkQuery(guardrail) }
            let arms = self.plan.variations.indices.dropFirst().filter {
                self.plan.variations[$0].weight > 0
            }
            let results = arms.map {
                self.checkPercentile(guardrail, arm: $0) ?? self.check(guardrail, metric, arm: $0)
            }
            let worst = GuardrailResult.Status.allCases.last { status in
                results.contains { $0.status == status }
            }
            return results.first { $0.status == worst }
                ?? GuardrailResult(guardrail: guardrail, status: .notApplicable)
        }
    }

    private func checkQuery(_ guardrail: Guardrail) -> GuardrailResult {
        var result = GuardrailResult(guardrail: guardrail, status: .unknown)
        switch self.signals.readings[guardrail.query] {
        case .value(let value), .partial(let value):
            result.status = value > guardrail.threshold ?? 0 ? .breached : .passed
            // Results hold only finite numbers.
            result.value = value.isFinite ? value : nil
            if value.isInfinite { result.problem = "the result is \(value > 0 ? "+" : "-")Inf" }
            if self.signals.readings[guardrail.query] == .partial(value) {
                if result.status == .passed { result.status = .unknown }
                if value < .infinity { result.problem = Signals.Reading.partialProblem }
            }
        case .problem(let problem), .invalid(let problem): result.problem = problem
        case nil: break
        }
        return result
    }

    /// Checks an arm, and then what its figures leave out: excluded and unexposed units, extra evaluations, and clipped or missing values.
    private func check(_ guardrail: Guardrail, _ metric: FlagMetric, arm: Int) -> GuardrailResult {
        let statistics = self.summary.statistics(of: metric)
        let window = self.signals.windowStart?.sums(of: metric)
        var result = self.judge(guardrail, statistics, arm: arm, windowStart: window)
        guard result.status != .breached else { return result }
        if self.summary.multipleExposures > 0 {
            let all = self.summary.statistics(of: metric, withOverlap: true)
            let excluded = all.sums[arm].units - statistics.sums[arm].units
            var second = self.judge(guardrail, all, arm: arm)
            // Such units are busier than others, so they would bias a comparison toward a breach.
            if excluded > 0, second.status == .breached, guardrail.threshold != nil {
                second.hold(.overlap, units: excluded)
                return second
            }
            if excluded > 0, result.status == .passed, second.status != .passed {
                result.hold(.overlap, units: excluded)
            }
        }
        if result.status == .notApplicable {
            self.checkEarlierControl(&result, statistics, arm: arm)
            return result
        }
        guard result.status != .predicted else { return result }
        if let warning = self.checkBusyUnits(result, statistics, arm: arm) { return warning }
        self.checkEvaluations(&result, statistics, arm: arm)
        guard result.status != .predicted else { return result }
        self.checkCap(&result, statistics, arm: arm)
        MissingValues(metric, self.summary, arm: arm, test: self.test, delay: self.delay)?
            .check(&result, in: self.experiment)
        self.checkUnexposedUnits(&result, statistics, arm: arm)
        if result.status == .passed, metric == .errorRate {
            let tolerance = result.tolerance
            let limit = guardrail.threshold ?? ((result.controlValue ?? 0) + (tolerance ?? 0))
            self.signals.usage?.check(
                &result,
                limit: limit,
                tolerance: tolerance,
                sums: statistics.sums
            )
        }
        return result
    }

    /// Without a control group, an earlier one can predict a breach, but cannot confirm it.
    private func checkEarlierControl(
        _ result: inout GuardrailResult,
        _ statistics: MetricSummary,
        arm: Int
    ) {
        let (guardrail, sums) = (result.guardrail, statistics.sums)
        guard
            let earlier = EarlierControl(
                guardrail,
                in: self.experiment,
                ageMilliseconds: self.ageMilliseconds
            )
        else { return }
        var maximum = guardrail
        maximum.threshold = earlier.limit
        let second = self.judge(maximum, statistics, arm: arm)
        if second.status == .breached {
            (result.status, result.value, result.cappedUnits) = (
                .predicted, second.value, second.cappedUnits
            )
            result.hold(.worseThanEarlierControl, found: second.value ?? 0, expected: earlier.value)
        } else if statistics.metric == .errorRate {
            self.signals.usage?.check(
                &result,
                limit: earlier.limit,
                tolerance: earlier.tolerance,
                sums: sums
            )
        }
    }

    /// A guardrail must also pass if the errors or latencies of eligible units without an exposure are the feature's.
    ///
    /// Other outcomes, such as purchases, need no evaluation of the flag.
    private func checkUnexposedUnits(
        _ result: inout GuardrailResult,
        _ statistics: MetricSummary,
        arm: Int
    ) {
        let (guardrail, metric, sums) = (result.guardrail, statistics.metric, statistics.sums)
        let unexposed =
            self.signals.measuresEverybody ? statistics.unexposedSums : statistics.eligibleSums
        guard result.status == .passed, BuiltInEvent.alwaysCounts(metric.event),
            unexposed.units >= Comparison.eventUnitsMin
        else { return }
        var treatment = sums[arm]
        treatment.add(unexposed)
        let all = ArmPair(control: sums[0], treatment: treatment)
        let second =
            guardrail.threshold.map { self.compare(guardrail, metric, all, { _ in all }, with: $0) }
            ?? self.compareWithControl(guardrail, metric, all, { _ in all })
        guard second.status != .passed else { return }
        let exposed = sums.reduce(0) { $0 + $1.nonzeroUnits }
        result.hold(.unexposedUnits, found: Double(unexposed.units), expected: Double(exposed))
    }

    /// If the feature's number of evaluations flatters a rate, it must also pass with that of the control group.
    ///
    /// This check cannot breach, because the feature's units may really be that much more active.
    private func checkEvaluations(
        _ result: inout GuardrailResult,
        _ statistics: MetricSummary,
        arm: Int
    ) {
        let (guardrail, metric, sums) = (result.guardrail, statistics.metric, statistics.sums)
        guard metric.per == BuiltInEvent.evaluation.rawValue, !result.unreported,
            min(sums[0].units, sums[arm].units) >= Comparison.unitsMin
        else { return }
        let plain = ArmPair(control: sums[0], treatment: sums[arm])
        // One bot can hide the difference in the plain figures.
        let weighted = ArmPair(statistics.histograms, arm: arm, capping: \.ofWeights)
        let uneven = [plain, weighted].first {
            let (control, treatment) = ($0.control.denominators, $0.treatment.denominators)
            return metric.lowerIsBetter
                ? self.test.shows(control, below: treatment)
                : self.test.shows(treatment, below: control)
        }
        guard let uneven, uneven.control.y > 0 else { return }
        let usual = uneven.control.y / Int128(uneven.control.units)
        let even = ArmPair(
            control: plain.control.withDenominator(usual),
            treatment: plain.treatment.withDenominator(usual)
        )
        var second =
            guardrail.threshold.map {
                self.compare(guardrail, metric, even, { _ in even }, with: $0)
            } ?? self.compareWithControl(guardrail, metric, even, { _ in even })
        guard second.status.isWorse(than: result.status) else { return }
        if second.status == .breached { second.status = .predicted }
        second.variation = result.variation
        second.hold(
            .unequalEvaluations,
            found: uneven.treatment.denominators.value,
            expected: uneven.control.denominators.value
        )
        result = second
    }

    /// Predicts a breach, with the plain figures, if busy units far exceed a maximum that has no verdict.
    private func checkBusyUnits(
        _ open: GuardrailResult,
        _ statistics: MetricSummary,
        arm: Int
    ) -> GuardrailResult? {
        let (metric, sums, histograms) = (statistics.metric, statistics.sums, statistics.histograms)
        guard open.status != .passed, let maximum = open.guardrail.threshold, !histograms.isEmpty,
            BusyUnits(metric: metric, arms: ArmPair(histograms, arm: arm, capping: \.ofValues))
                .exceed(maximum)
        else { return nil }
        let plain = ArmPair(control: sums[0], treatment: sums[arm])
        var result = MetricCheck(open.guardrail, metric, plain, test: self.test).result
        (result.status, result.variation) = (.predicted, open.variation)
        result.hold(.busyUnits, units: 0)
        return result
    }

    /// If a cap clips more than outliers, the guardrail must also pass without it.
    private func checkCap(_ result: inout GuardrailResult, _ statistics: MetricSummary, arm: Int) {
        let (guardrail, metric) = (result.guardrail, statistics.metric)
        // Clipping flatters the feature's units if lower is better, and otherwise lowers the control's value.
        let group = metric.lowerIsBetter ? arm : 0
        let clipped = statistics.clippedUnits[group]
        if guardrail.isDisabledByCap { return result.hold(.cap, units: clipped) }
        guard result.status == .passed, metric.lowerIsBetter || guardrail.threshold == nil,
            Double(clipped) > Self.outlierShare
                * Double(metric.reportingUnits(statistics.sums[group]))
        else { return }
        let uncapped = self.summary.statistics(of: metric.uncapped)
        if self.judge(guardrail, uncapped, arm: arm).status != .passed {
            result.hold(.cap, units: clipped)
        }
    }

    private func judge(
        _ guardrail: Guardrail,
        _ statistics: MetricSummary,
        arm: Int,
        windowStart: [MetricSums]? = nil
    ) -> GuardrailResult {
        let (metric, sums, histograms) = (statistics.metric, statistics.sums, statistics.histograms)
        let plain = ArmPair(control: sums[0], treatment: sums[arm])
        func capped(_ select: (UnitHistogram.Caps) -> UnitHistogram.Caps) -> ArmPair {
            histograms.isEmpty ? plain : ArmPair(histograms, arm: arm, capping: select)
        }
        var result = MetricCheck(guardrail, metric, plain, test: self.test).result
        if guardrail.threshold == nil, self.plan.variations[0].weight == 0 {
            result.status = .notApplicable
        } else if BuiltInEvent(rawValue: metric.event) == nil,
            sums.allSatisfy({ $0.nonzeroUnits == 0 })
        {
            // The name may be misspelled, so the absence of events is no evidence.
            result.unreported = true
        } else if let threshold = guardrail.threshold {
            result = self.compare(guardrail, metric, plain, capped, with: threshold)
            if result.status != .breached, let start = windowStart {
                let control = MetricWindow(metric: metric, start: start[0], end: sums[0])
                MetricWindow(metric: metric, start: start[arm], end: sums[arm])
                    .check(threshold, control: control, &result)
            }
        } else {
            result = self.compareWithControl(guardrail, metric, plain, capped)
        }
        if result.status == .unknown || result.status == .notApplicable,
            TotalFailure(metric: metric, threshold: guardrail.threshold, arms: capped({ $0 }))
                .isEvident
        {
            result.status = .predicted
        }
        result.variation = self.plan.variations[arm].variation
        return result
    }

    private func compare(
        _ guardrail: Guardrail,
        _ metric: FlagMetric,
        _ plain: ArmPair,
        _ capped: ((UnitHistogram.Caps) -> UnitHistogram.Caps) -> ArmPair,
        with threshold: Double
    ) -> GuardrailResult {
        func compare(_ arms: ArmPair) -> GuardrailResult {
            var check = MetricCheck(guardrail, metric, arms, test: self.test)
            check.compare(with: threshold)
            return check.result
        }
        var result = compare(plain)
        result.confirm(capped(\.ofWeights), compare)
        // A cap lowers the value, so it can prove only that a maximum is exceeded.
        if metric.lowerIsBetter {
            let isWeighted = result.cappedUnits > 0
            result.reconsider(capped { isWeighted ? $0 : $0.ofValues }, compare)
        }
        return result
    }

    private func compareWithControl(
        _ guardrail: Guardrail,
        _ metric: FlagMetric,
        _ plain: ArmPair,
        _ capped: ((UnitHistogram.Caps) -> UnitHistogram.Caps) -> ArmPair
    ) -> GuardrailResult {
        let robust = capped { $0 }
        func compare(_ arms: ArmPair) -> GuardrailResult {
            var check = MetricCheck(guardrail, metric, arms, test: self.test)
            check.compareWithControl(
                Tolerance(guardrail, metric, control: arms.control, capped: robust.control)
            )
            return check.result
        }
        // A unit with most of an arm's events, such as a health check, sets the arm's ratio
        // without widening its interval.
        func isDominated(_ sums: MetricSums) -> Bool {
            metric.isRatio && sums.effectiveUnits < Double(Comparison.eventUnitsMin)
        }
        let isSkewed = isDominated(plain.control) || isDominated(plain.treatment)
        var result = compare(isSkewed ? capped(\.ofWeights) : plain)
        if isDominated(plain.treatment) {
            // It may also be the largest customer, whose harm counts in full.
            let full = compare(plain)
            if full.status.isWorse(than: result.status) { result = full }
        }
        if result.status == .passed { result.confirm(capped(\.ofWeights), compare) }
        result.reconsider(robust, compare)
        return result
    }
}

extension GuardrailResult.Status {
    fileprivate func isWorse(than other: Self) -> Bool {
        Self.allCases.drop { $0 != other }.dropFirst().contains(self)
    }
}

extension GuardrailResult {
    /// Repeats a check with the weights of busy units capped, and keeps the worse result.
    ///
    /// The good events of a few bots would otherwise dilute the harm to all other units.
    fileprivate mutating func confirm(_ weighted: ArmPair, _ check: (ArmPair) -> GuardrailResult) {
        guard weighted.cappedUnits > 0 else { return }
        let second = check(weighted)
        if second.status.isWorse(than: self.status) { self = second }
    }

    /// Repeats an open check with extreme units capped.
    ///
    /// Such a unit widens an interval by more than it moves the estimate, so it can hide a breach. The cap
    /// never lets a guardrail pass, because the extreme units may be the harm.
    fileprivate mutating func reconsider(_ capped: ArmPair, _ check: (ArmPair) -> GuardrailResult) {
        guard capped.cappedUnits > 0, self.status != .passed, self.status != .breached else {
            return
        }
        let second = check(capped)
        if second.status == .breached { self = second }
        if second.status == .passed { self.blockingUnits = second.cappedUnits }
    }

    /// Whether all units have the feature, so that it has nothing to compare them with.
    package var lacksControl: Bool { self.status == .notApplicable && !self.variation.isEmpty }

    /// Whether it is unknown because a group has no data at all.
    var lacksData: Bool {
        guard self.status == .unknown, let metric = self.guardrail.metric else { return false }
        let isSilent = !metric.lowerIsBetter && self.value == 0 && self.controlValue ?? 0 == 0
        return self.unreported || isSilent || self.value == nil
            || self.guardrail.threshold == nil && self.controlValue == nil
    }

    /// Whether it holds a step only because its interval is too wide.
    var lacksUnits: Bool {
        [.unknown, .undecided].contains(self.status) && self.guardrail.metric != nil
            && [nil, .unequalEvaluations, .valuesUnderWay].contains(self.doubt) && !self.lacksData
            && !self.permitsProgress
    }

    /// Whether it lets a release advance.
    ///
    /// A guardrail that only warns never holds it.
    package var permitsProgress: Bool {
        self.status == .passed || self.status == .notApplicable || self.guardrail.action == .warn
    }
}
