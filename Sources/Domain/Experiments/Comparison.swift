internal import FlagStore
internal import Flags
internal import Statistics

/// One metric in a treatment arm and in the control arm.
struct Comparison {
    /// Units per arm below which nothing is concluded.
    static let unitsMin = 50
    /// Units with an event that the normal approximation needs.
    static let eventUnitsMin = 10
    /// Standard errors beyond which arms are unbalanced (p < 0.001).
    static let imbalanceMax = 3.29

    let control: Sample
    let treatment: Sample
    /// Whether the data suffice for the normal approximation.
    let isReliable: Bool
    /// Whether a covariate adjusts the difference.
    let isAdjusted: Bool
    /// The variance per unit of both arms together.
    private let pooledVariance: Double

    /// Compares sums; `nil` if the metric has no value in one of the arms.
    init?(_ metric: FlagMetric, control: MetricSums, treatment: MetricSums) {
        let (first, second) = (Moments(control), Moments(treatment))
        let pooled = first + second
        self.isAdjusted =
            !metric.covariate.isEmpty && pooled.varianceY > 0
            && Self.hasBalancedCovariate(control, treatment)
        let slope = self.isAdjusted ? pooled.slope : 0
        guard let controlSample = metric.sample(first, slope: slope),
            let treatmentSample = metric.sample(second, slope: slope)
        else { return nil }
        self.control = controlSample
        self.treatment = treatmentSample
        self.pooledVariance = metric.sample(pooled, slope: slope)?.variance ?? 0
        let smaller = control.units < treatment.units ? control : treatment
        let expected =
            (control.nonzeroUnits + treatment.nonzeroUnits) * smaller.units
            / (control.units + treatment.units)
        // A missing event is evidence too, so the expected number suffices.
        self.isReliable =
            smaller.units >= Self.unitsMin
            && max(expected, smaller.nonzeroUnits) >= Self.eventUnitsMin
            && min(metric.measuredUnits(control), metric.measuredUnits(treatment))
                >= Double(Self.eventUnitsMin)
    }

    /// Compares quantiles.
    ///
    /// With many equal values they have no variance, and no reliable interval.
    init?(control: Sample?, treatment: Sample?) {
        guard let control, let treatment else { return nil }
        self.control = control
        self.treatment = treatment
        self.isAdjusted = false
        self.pooledVariance = max(control.variance, treatment.variance)
        self.isReliable =
            min(control.count, treatment.count) >= Double(Self.unitsMin)
            && min(control.variance, treatment.variance) > 0
    }

    /// Whether the arms agree in the covariate's mean, and in the share of units that have it.
    ///
    /// Otherwise the variation affects its reporting, and an adjustment would create a difference.
    private static func hasBalancedCovariate(_ a: MetricSums, _ b: MetricSums) -> Bool {
        guard a.units > 0, b.units > 0 else { return false }
        let (first, second) = (Moments(a), Moments(b))
        return !Self.sharesDiffer((a.unitsWithY, a.units), (b.unitsWithY, b.units))
            && !Self.isImbalance(
                first.meanY - second.meanY,
                variance: (first + second).varianceY,
                a.units,
                b.units
            )
    }

    /// Whether two arms are unbalanced in the share of their units that have some property.
    static func sharesDiffer(_ a: (some: Int, all: Int), _ b: (some: Int, all: Int)) -> Bool {
        guard a.all > 0, b.all > 0 else { return false }
        let share = Double(a.some + b.some) / Double(a.all + b.all)
        let gap = Double(a.some) / Double(a.all) - Double(b.some) / Double(b.all)
        return Self.isImbalance(gap, variance: share * (1 - share), a.all, b.all)
    }

    private static func isImbalance(_ gap: Double, variance: Double, _ a: Int, _ b: Int) -> Bool {
        abs(gap) > Self.imbalanceMax * (variance * (1 / Double(a) + 1 / Double(b))).squareRoot()
    }

    var difference: Estimate { self.treatment.difference(to: self.control) }

    /// The relative difference; `nil` if the control's value is too close to zero to divide by it.
    var lift: Estimate? {
        abs(self.control.estimate.score) >= 5 ? self.treatment.lift(over: self.control) : nil
    }

    /// The difference with the larger of the pooled and the unpooled standard error.
    ///
    /// A small arm that has seen few large values by chance also underestimates its variance. At a rollout
    /// of 1 %, the unpooled error alone would raise many false alarms.
    var cautiousDifference: Estimate {
        var difference = self.difference
        let pooled = self.pooledVariance * (1 / self.control.count + 1 / self.treatment.count)
        // The lower limit keeps rounding errors between constant values from counting as a difference.
        difference.standardError = max(
            difference.standardError,
            pooled.squareRoot(),
            abs(self.control.value) * 1e-12
        )
        return difference
    }
}

extension FlagMetric {
    /// 1 if an increase is an improvement, otherwise -1.
    var direction: Double { self.lowerIsBetter ? -1 : 1 }

    /// The number of units that tell something about the metric.
    ///
    /// For means and rates, it allows for denominators of different sizes.
    func measuredUnits(_ sums: MetricSums) -> Double {
        guard self.isRatio, self.per != BuiltInEvent.evaluation.rawValue else {
            return Double(sums.units)
        }
        guard sums.yy > 0 else { return 0 }
        return max(Double(sums.nonzeroUnits), sums.effectiveUnits)
    }

    /// The units of a group; for a mean, only those with a value.
    func reportingUnits(_ sums: MetricSums) -> Int {
        self.aggregation == .mean ? sums.unitsWithY : sums.units
    }

    /// The metric in a group; `nil` if its denominator is zero.
    func sample(_ moments: Moments, slope: Double = 0) -> Sample? {
        guard moments.count > 0 else { return nil }
        if self.isRatio { return moments.ratio }
        if self.aggregation == .share, slope == 0 {
            return Sample(count: moments.count, proportion: moments.meanX)
        }
        return moments.mean(slope: slope)
    }
}

extension MetricSums {
    /// The size of the arm by the spread of its denominators (Kish's effective sample size).
    var effectiveUnits: Double {
        self.yy > 0 ? self.y.double * self.y.double / self.yy.double : 0
    }
}

extension Moments {
    init(_ sums: MetricSums) {
        self.init(
            count: sums.units,
            x: sums.x,
            y: sums.y,
            xx: sums.xx,
            yy: sums.yy,
            xy: sums.xy,
            scale: Double(EventTotal.scale)
        )
    }
}

extension ResultInterval {
    init(_ estimate: Double, _ interval: Interval) {
        self.init(estimate: estimate, lower: interval.lower, upper: interval.upper)
    }
}
