internal import BanderaUsage
package import FlagStore
package import Flags

/// The errors and evaluations in the usage of a flag.
///
/// Unlike the groups of a step, usage tells variations apart and needs no targeting key.
package struct ErrorUsage: Sendable {
    /// The off variation.
    package var control = ErrorCounts()
    /// All other variations, by name.
    package var variations: [String: ErrorCounts] = [:]
    /// The contexts that lack a field of the audience, by field.
    package var lacking: [UsageDimension: ErrorCounts] = [:]

    package init() {}

    /// Everything that was ever reported.
    package init(of experiment: Experiment, in store: FlagStore) {
        let off = experiment.plan.variations.first?.variation
        for variation in store.totals(experiment.environment, experiment.flag)?.variations ?? []
        where !variation.name.isEmpty && variation.name != UsageRow.others {
            let counts = ErrorCounts(variation.counts)
            if variation.name == off {
                self.control = counts
            } else {
                self.variations[variation.name] = counts
            }
        }
        self.lacking = store.usageLackingFields[experiment.id] ?? [:]
    }

    /// All variations but the off variation.
    var feature: ErrorCounts { self.variations.values.reduce(ErrorCounts(), +) }

    /// The part that was reported after `start`.
    package func since(_ start: ErrorUsage) -> ErrorUsage {
        var usage = self
        usage.control -= start.control
        for (name, counts) in start.variations { usage.variations[name]? -= counts }
        for (field, counts) in start.lacking { usage.lacking[field]? -= counts }
        return usage
    }

    /// Holds a guardrail on the error rate that would let a step end, if the usage contradicts it.
    ///
    /// - Parameters:
    ///   - limit: the highest acceptable rate.
    ///   - tolerance: that of a comparison; `nil` for a threshold.
    ///   - sums: those of the step's groups.
    func check(
        _ result: inout GuardrailResult,
        limit: Double,
        tolerance: Double?,
        sums: [MetricSums]
    ) {
        let (feature, scale) = (self.feature, Double(EventTotal.scale))
        let measured = sums.reduce(0) { $0 + Double($1.x) / scale }
        // Errors of the same user are not independent.
        let dispersion = sums.reduce(0) { $0 + Double($1.xx) / (scale * scale) } / max(1, measured)
        func hold(_ doubt: GuardrailDoubt, _ counts: ErrorCounts, as status: GuardrailResult.Status)
        {
            result.hold(doubt, found: counts.errors, expected: counts.evaluations)
            result.status = status
        }
        // The off variation also has the errors that the control group lacks, such as late ones.
        let usual = tolerance.map { max(limit, (self.control.rate ?? 0) + $0) } ?? limit
        let served = self.variations.filter { $0.value.evaluations > 0 }
        let failing = served.filter { $0.value.exceeds(usual, dispersion: dispersion) }
        if failing.count < served.count,
            let worst = failing.max(by: { $0.value.errors < $1.value.errors })
        {
            result.variation = worst.key
            return hold(.failingVariation, worst.value, as: .predicted)
        }
        if feature.rate != nil, feature.exceeds(usual, dispersion: dispersion) {
            return hold(.uncountedErrors, feature, as: .undecided)
        }
        // Users outside the audience evaluate the flag with the contexts of their errors.
        for lacking in self.lacking.values.sorted(by: { $0.errors > $1.errors })
        where 2 * lacking.evaluations < lacking.errors {
            let complete = max(0, self.control.errors + feature.errors - lacking.errors)
            let counts = ErrorCounts(errors: lacking.errors, evaluations: feature.evaluations)
            // If the groups count errors without the field, the keys are right.
            guard measured <= 2 * complete, counts.rate != nil, counts.exceeds(limit) else {
                continue
            }
            return hold(.errorsWithoutAttributes, counts, as: .undecided)
        }
    }
}

extension ErrorCounts {
    /// The errors per evaluation; `nil` with too few evaluations.
    var rate: Double? {
        self.evaluations >= Double(Comparison.unitsMin) ? self.errors / self.evaluations : nil
    }

    /// Whether the rate is clearly above a limit.
    ///
    /// The square root of a count has a standard error of 1/2, times the root of its dispersion.
    func exceeds(_ limit: Double, dispersion: Double = 1) -> Bool {
        min(self.errors, self.evaluations) >= Double(Comparison.eventUnitsMin)
            && self.errors.squareRoot() - (limit * self.evaluations).squareRoot()
                > MetricWindow.criticalValue / 2 * max(1, dispersion).squareRoot()
    }
}
