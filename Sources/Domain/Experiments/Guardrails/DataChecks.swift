internal import FlagStore
internal import Flags
internal import Statistics

/// Looks for harm that the figures of a guardrail cannot show.
///
/// The checks are independent of each other and of the verdict, and the worst finding counts.
struct DataChecks {
    private let measurement: ArmMeasurement
    private var guardrail: Guardrail { self.measurement.guardrail }
    private var overall: GuardrailResult { self.measurement.overall }
    private var analysis: GuardrailAnalysis { self.measurement.analysis }
    private var delay: ReportDelay { ReportDelay(ageMilliseconds: self.analysis.ageMilliseconds) }

    init(_ measurement: ArmMeasurement) { self.measurement = measurement }

    var findings: [GuardrailResult] {
        [
            self.noData, self.fewerValues, self.unansweredEvaluations, self.extraEvaluations,
            self.unexposedUnits,
            self.cap, self.worseThanBefore,
        ].compactMap(\.self)
    }

    /// The absence of an event other than an error is no evidence: its name may be misspelled.
    private var noData: GuardrailResult? {
        guard self.overall.status != .notApplicable, let metric = self.guardrail.metric else {
            return nil
        }
        let isExposed = self.measurement.summary.everybody.units > 0
        let isReported = self.analysis.summary.sums(of: metric).contains {
            $0.nonzeroUnits > 0 || metric.aggregation == .mean && $0.y > 0
        }
        guard !isExposed || !isReported && metric.event != BuiltInEvent.error.rawValue else {
            return nil
        }
        var result = self.overall.saying(.unknown, .noData)
        result.unreported = isExposed
        return result
    }

    /// A mean says nothing about requests that hang, or about users who buy nothing.
    private var fewerValues: GuardrailResult? {
        guard let values = self.test(self.guardrail.valuesPerUnit), values.status == .breached,
            let found = values.value, let expected = values.controlValue
        else { return nil }
        // Nobody buys any more, or every request hangs.
        let isTotal =
            found <= expected / 100
            && !(self.guardrail.metric?.lowerIsBetter == true
                && self.delay.explains(found, of: expected))
        return self.overall.saying(
            isTotal ? .breached : .undecided,
            .missingValues,
            found: found,
            expected: expected
        )
    }

    /// Hanging requests that are repeated leave evaluations without a value.
    private var unansweredEvaluations: GuardrailResult? {
        guard let companion = self.guardrail.valuesPerEvaluation, let rates = self.test(companion),
            let found = rates.value, rates.units >= Comparison.unitsMin
        else { return nil }
        // A feature that reads the flag a fixed number of times for each value is regular.
        let allowance = min(self.irregularity(of: companion, in: 0), max(0.1, self.delay.share))
        let isIrregular =
            self.irregularity(of: companion, in: self.measurement.arm) > 0.05 + allowance
        guard !self.measurement.hasControl else {
            guard rates.status == .breached, isIrregular else { return nil }
            return self.overall.saying(
                .undecided,
                .missingValues,
                found: found,
                expected: rates.controlValue
            )
        }
        let earlier = self.earlierValuesPerEvaluation
        let expected = earlier?.rate ?? 1
        let error = 3 * (rates.inputs?.feature?.standardError ?? 0)
        guard self.guardrail.threshold != nil, found < expected - max(expected / 10, error),
            isIrregular
        else { return nil }
        let isUnderWay = self.delay.explains(found, of: expected, baseline: earlier?.delay)
        return self.overall.saying(
            .undecided,
            isUnderWay ? .valuesUnderWay : .missingValues,
            found: found,
            expected: expected
        )
    }

    /// A rate must also be within its limit with the control group's number of evaluations.
    private var extraEvaluations: GuardrailResult? {
        guard let counts = self.test(self.guardrail.evaluationsPerUnit), counts.status == .breached,
            let found = counts.inputs?.feature?.typicalValue,
            let expected = counts.inputs?.control?.typicalValue,
            expected > 0, let value = self.overall.value,
            self.exceedsLimit(value * found / expected)
        else { return nil }
        return self.overall.saying(.undecided, .extraEvaluations, found: found, expected: expected)
    }

    /// The same if the errors or latencies of eligible units without an exposure are the feature's.
    ///
    /// Other outcomes, such as purchases, need no evaluation of the flag.
    private var unexposedUnits: GuardrailResult? {
        let (summary, position) = (self.measurement.summary, self.measurement.position)
        let unexposed =
            (self.analysis.signals.measuresEverybody ? summary.unexposed : summary.eligible)[
                position
            ]
        var all = summary.everybody[position, arm: self.measurement.arm].sums
        let exposed = all.nonzeroUnits + summary.everybody[position, arm: 0].sums.nonzeroUnits
        all.add(unexposed)
        guard BuiltInEvent.alwaysCounts(self.guardrail.testedMetric.event),
            self.guardrail.testedMetric.quantile == nil,
            unexposed.units >= Comparison.eventUnitsMin, all.y > 0,
            self.exceedsLimit(Double(all.x) / Double(all.y))
        else { return nil }
        return self.overall.saying(
            .undecided,
            .unexposedUnits,
            found: Double(unexposed.units),
            expected: Double(exposed)
        )
    }

    private var cap: GuardrailResult? {
        guard let uncapped = self.test(self.guardrail.uncapped), uncapped.status == .breached else {
            return nil
        }
        return self.overall.saying(.undecided, .cap, found: uncapped.value)
    }

    /// Without a control group, an earlier one can predict a breach, but cannot confirm it.
    private var worseThanBefore: GuardrailResult? {
        guard self.overall.status == .notApplicable,
            let earlier = EarlierControl(
                self.guardrail,
                in: self.analysis.experiment,
                ageMilliseconds: self.analysis.ageMilliseconds
            ),
            let inputs = self.overall.inputs
        else { return nil }
        var maximum = self.guardrail
        maximum.threshold = earlier.limit
        maximum.metric?.quantile = nil
        guard GuardrailResult(maximum, in: nil, from: inputs).status == .breached else {
            return nil
        }
        return self.overall.saying(.predicted, .worseThanBefore, expected: earlier.value)
    }

    private func test(_ companion: Guardrail?) -> GuardrailResult? {
        guard let companion, let position = self.measurement.summary.position(of: companion) else {
            return nil
        }
        return self.measurement.test(companion, at: position)
    }

    /// Whether the feature could not pass with this value.
    private func exceedsLimit(_ value: Double) -> Bool {
        let (tested, direction) = (self.guardrail.tested, self.guardrail.testedMetric.direction)
        let compared = self.overall.controlValue.map {
            $0 - direction * (self.overall.tolerance ?? 0)
        }
        return (tested.threshold ?? compared).map { ($0 - value) * direction > 0 } ?? false
    }

    /// The variance of a unit's number of values that its evaluations do not explain, per value.
    ///
    /// It is about the share of requests that hang at random, and 0 if each request reads the flag equally often.
    private func irregularity(of companion: Guardrail, in arm: Int) -> Double {
        guard let position = self.measurement.summary.position(of: companion) else { return 0 }
        let moments = Moments(self.measurement.summary.everybody[position, arm: arm].sums)
        guard let rate = moments.ratio else { return 0 }
        return rate.value > 0 ? rate.variance * moments.meanY / rate.value : 1
    }

    /// The values per evaluation in the last step that had a control group.
    private var earlierValuesPerEvaluation: (rate: Double, delay: ReportDelay)? {
        guard
            let (evidence, quality, age) = self.analysis.experiment.lastComparison(
                of: self.guardrail
            )
        else { return nil }
        let values = [evidence.inputs?.feature, evidence.inputs?.control].compactMap { $0?.events }
            .reduce(0, +)
        // Decisions from before format level 4 have only the units with a value.
        let known = max(values, Double(evidence.units) + Double(evidence.controlUnits))
        return (
            known / max(1, Double(quality.units) + Double(quality.repeatedExposures)),
            ReportDelay(ageMilliseconds: age)
        )
    }
}
