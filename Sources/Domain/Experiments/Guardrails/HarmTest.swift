internal import FlagStore
package import Flags
internal import Statistics

/// Judges one guardrail in one slice of the units.
///
/// It reads only the inputs that the result stores, so every decision can be computed again.
struct HarmTest {
    /// The multiples of alpha within which a p-value predicts a breach, and holds a step.
    private static let predictingFactor = 4.0
    private static let holdingFactor = 25.0
    /// The units with the feature that the default tolerance needs, so that a rare and severe harm can appear at all.
    static let unitsForDefault: UInt64 = 1_000
    /// The share of units that a harmful event may always affect: no data could prove a fraction of zero.
    private static let rareShare = 0.0025
    /// The milliseconds that a relative margin always allows: no user notices them, and a cold cache can cause them.
    private static let unnoticedLatency = 1.0

    private let guardrail: Guardrail
    private let metric: FlagMetric
    private let inputs: GuardrailInputs
    private let feature: GroupFigures
    /// Whether the mean of the units counts beside that of the events; a percentile is about events alone.
    private let weighsUnits: Bool
    private var control: GroupFigures? { self.inputs.control }

    /// `nil` if no unit with the feature has a value.
    init?(_ guardrail: Guardrail, _ inputs: GuardrailInputs) {
        guard let feature = inputs.feature else { return nil }
        (self.guardrail, self.metric) = (guardrail.tested, guardrail.testedMetric)
        (self.inputs, self.feature) = (inputs, feature)
        self.weighsUnits = guardrail.metric?.quantile == nil
    }

    /// Whether the feature is too bad, and if not, why it has not passed.
    func verdict(
        in slice: UnitSlice?
    ) -> (status: GuardrailResult.Status, reason: GuardrailResult.Reason?) {
        let pValue = self.isHarmful ? self.inputs.pValue : 1
        if pValue <= self.inputs.alpha { return (.breached, nil) }
        // A plan or a region can exceed a threshold by its nature.
        let isBeyond = [nil, .recent, .variation].contains(slice?.kind) && self.provesExcess
        if isBeyond, self.inputs.lacksControl || self.isControlHealthy { return (.breached, nil) }
        if pValue <= (isBeyond ? Self.holdingFactor : Self.predictingFactor) * self.inputs.alpha {
            return (.predicted, .pointsToHarm)
        }
        if slice == nil, self.isGross { return (.predicted, .overLimit) }
        if isBeyond { return (.predicted, self.excess) }
        if slice == nil, self.rulesOutHarm { return (.passed, nil) }
        if pValue <= Self.holdingFactor * self.inputs.alpha { return (.undecided, .pointsToHarm) }
        if slice == nil, self.isOverThreshold { return (.undecided, self.excess) }
        return (self.bounds == nil ? .unknown : .undecided, nil)
    }

    // MARK: The size of the harm

    /// How much worse a value is than another.
    private func harm(_ value: Double, beside other: Double) -> Double {
        (other - value) * self.metric.direction
    }

    /// The guardrail's margin in the unit of the metric; 0 if it has none.
    private func margin(beside control: Double) -> Double {
        guard let margin = self.guardrail.margin else { return 0 }
        guard self.guardrail.relative else { return margin }
        let least = self.metric.unit == .milliseconds ? Self.unnoticedLatency : 0
        return max(least, margin * abs(control))
    }

    /// Whether the feature's value is beyond the guardrail's limit, beside this value of the control group.
    func exceedsLimit(_ value: Double, beside control: Double?) -> Bool {
        guard let threshold = self.guardrail.threshold else {
            guard let control else { return false }
            return self.harm(value, beside: control) > self.margin(beside: control)
        }
        return self.harm(value, beside: threshold) > 0
            && control.map { self.harm(value, beside: $0) > abs($0) / 10 } ?? true
    }

    /// One busy unit or one outlier can hide harm from one of the estimates, but not from both.
    private var isHarmful: Bool {
        self.exceedsLimit(self.feature.value, beside: self.control?.value)
            || self.weighsUnits
                && self.exceedsLimit(self.feature.typicalValue, beside: self.control?.typicalValue)
    }

    /// Whether there are far too many harmful events, even if they come from too few busy units for a proof.
    ///
    /// Amounts do not count, because one outlier can make their mean as large as it likes.
    private var isGross: Bool {
        guard self.metric.lowerIsBetter, !self.metric.usesValues,
            self.exceedsLimit(self.feature.value, beside: self.control?.value)
        else { return false }
        let usual = self.control.map { max($0.value, $0.typicalValue) } ?? 0
        let limit = max(2 * (self.guardrail.threshold ?? 0), 5 * usual)
        return (self.feature.value - limit) * self.feature.events >= 50
    }

    // MARK: Thresholds

    /// Without any event, the application may not report the metric at all.
    private var isReported: Bool {
        self.feature.affectedUnits > 0 || self.control?.affectedUnits ?? 0 > 0
    }

    private var isOverThreshold: Bool {
        guard self.isReported, let threshold = self.guardrail.threshold else { return false }
        // Units with few events can be worse by nature, such as by cold caches.
        let isUsual =
            self.control.map { self.harm($0.typicalValue, beside: threshold) > 0 }
            ?? self.metric.usesValues
        return self.harm(self.feature.value, beside: threshold) > 0
            || self.weighsUnits && !isUsual
                && self.harm(self.feature.typicalValue, beside: threshold) > 0
    }

    /// Whether the feature alone is significantly beyond the threshold.
    private var provesExcess: Bool {
        guard self.isReported, let threshold = self.guardrail.threshold,
            self.harm(self.feature.value, beside: threshold) > 0
        else { return false }
        if self.metric.isProportion {
            // Chernoff's bound holds for any scores between 0 and 1, and so for few units too.
            let (score, limit) =
                self.metric.lowerIsBetter
                ? (self.feature.typicalValue, threshold)
                : (1 - self.feature.typicalValue, 1 - threshold)
            return Sample(count: Double(self.feature.units), proportion: score).chernoffBound(
                mean: limit
            ) <= self.inputs.alpha
        }
        guard let error = self.feature.standardError, self.feature.units >= Comparison.unitsMin,
            self.feature.affectedUnits >= Comparison.eventUnitsMin
        else { return false }
        return Normal.cdf(-self.harm(self.feature.value, beside: threshold) / error)
            <= self.inputs.alpha
    }

    /// Whether the control group has had enough events to show a general outage, and shows none.
    private var isControlHealthy: Bool {
        guard let control, let threshold = self.guardrail.threshold,
            self.harm(control.value, beside: threshold) <= 0
        else { return false }
        let (better, worse) = (
            min(control.value, self.feature.value), max(control.value, self.feature.value)
        )
        return 3 * better <= worse && control.events * (self.metric.usesValues ? 1 : worse) >= 20
    }

    /// Tells an excess of the feature from one of both groups.
    private var excess: GuardrailResult.Reason {
        guard let control, let threshold = self.guardrail.threshold else { return .overLimit }
        // A small group can have had more of an outage than the other.
        let allowance = self.harm(control.value, beside: threshold) > 0 ? 2 : 0.25
        let isAsBad =
            self.harm(self.feature.value, beside: control.value) <= allowance * abs(control.value)
        return self.harm(self.feature.value, beside: threshold) > 0 && isAsBad
            ? .outage : .overLimit
    }

    // MARK: Ruling harm out

    /// The harm that a comparison must rule out, in the unit of the metric; `nil` with a threshold.
    var tolerance: Double? {
        guard self.guardrail.threshold == nil else { return nil }
        if let margin = self.guardrail.margin, !self.guardrail.relative { return margin }
        guard let control else { return nil }
        // An outlier must not widen it.
        let usual =
            self.metric.usesValues
            ? min(abs(control.value), abs(control.typicalValue)) : abs(control.value)
        if self.guardrail.margin != nil, usual > 0 { return self.margin(beside: usual) }
        // The fraction grows as events get rarer, so that the number of units that it takes stays about the same.
        let affected = Double(control.affectedUnits) / Double(control.units)
        let fraction = min(
            max(0.1, 0.05 / affected.squareRoot()),
            self.metric.lowerIsBetter ? 0.5 : 0.2
        )
        guard self.metric.lowerIsBetter, !self.metric.usesValues else {
            return fraction * usual
        }
        return max(Self.rareShare * (usual < affected ? usual / affected : 1), fraction * usual)
    }

    /// The range of the value with a threshold, and otherwise of the difference; `nil` with too few units.
    var bounds: ResultInterval? {
        guard let error = self.feature.standardError, self.feature.units >= Comparison.unitsMin
        else { return nil }
        var (estimate, variance, units) = (
            self.feature.value, error * error, Double(self.feature.units)
        )
        if self.guardrail.threshold == nil {
            guard let control, let other = control.standardError,
                control.units >= Comparison.unitsMin
            else { return nil }
            // A small group that has seen few large values by chance also underestimates its variance.
            variance = max(variance, other * other * Double(control.units) / units) + other * other
            (estimate, units) = (estimate - control.value, units + Double(control.units))
        }
        let z = SequentialTest(
            alpha: self.inputs.boundAlpha,
            tunedFor: Double(Self.unitsForDefault)
        ).oneSidedCriticalValue(count: units)
        // As in Wilson's interval, events that nobody has had yet keep the range open.
        let unseen = self.metric.usesValues ? 0 : z / (2 * max(1, self.feature.events))
        let reach = z * ((variance + unseen * unseen).squareRoot() + unseen)
        let limit = self.metric.isProportion ? max(1, abs(estimate)) : .infinity
        let isSigned =
            self.guardrail.threshold == nil
            || self.metric.usesValues && (self.metric.unit == .plain || estimate < 0)
        return ResultInterval(
            estimate: estimate,
            lower: max(isSigned ? -limit : 0, estimate - reach),
            upper: min(limit, estimate + reach)
        )
    }

    /// The multiple of the present units at which the same figures would rule out harm; `nil` if they never would.
    var growthForProof: Double? {
        let isDefault = self.guardrail.threshold == nil && self.guardrail.margin == nil
        let least =
            Double(isDefault ? Self.unitsForDefault : UInt64(Comparison.unitsMin))
            / Double(self.feature.units)
        guard let bounds else { return max(least, 1.01) }
        let allowed = self.guardrail.threshold ?? -self.metric.direction * (self.tolerance ?? 0)
        let room = self.harm(allowed, beside: bounds.estimate)
        let reach = self.harm(
            self.metric.lowerIsBetter ? bounds.upper : bounds.lower,
            beside: bounds.estimate
        )
        return room > 0 ? max(least, reach * reach / (room * room)) : nil
    }

    private var rulesOutHarm: Bool {
        guard let growth = self.growthForProof, growth <= 1, !self.isOverThreshold else {
            return false
        }
        guard let tolerance = self.tolerance, let control else { return true }
        // The good events of a bot narrow the bounds, so the mean of the units then needs its own.
        let groups = [self.feature, control]
        let activity = groups.map { $0.events / Double($0.units) }
        let isDiluted = self.metric.isProportion && activity[0] > 2 * activity[1]
        let variance = groups.reduce(0) {
            $0 + $1.typicalValue * (1 - $1.typicalValue) / Double($1.units)
        }
        let reach = isDiluted ? 3 * max(0, variance).squareRoot() : 0
        return self.harm(self.feature.typicalValue, beside: control.typicalValue) + reach
            <= tolerance
    }
}

extension GuardrailResult {
    /// Judges a guardrail by these inputs alone, without the checks of the data's quality.
    package init(_ guardrail: Guardrail, in slice: UnitSlice?, from inputs: GuardrailInputs) {
        let test = HarmTest(guardrail, inputs)
        let (status, reason) = test?.verdict(in: slice) ?? (.unknown, nil)
        self.init(guardrail: guardrail, status: status)
        (self.slice, self.inputs, self.reason) = (slice, inputs, reason)
        (self.units, self.value) = (inputs.feature?.units ?? 0, inputs.feature?.value)
        (self.controlUnits, self.controlValue) = (inputs.control?.units ?? 0, inputs.control?.value)
        if slice == nil { (self.bounds, self.tolerance) = (test?.bounds, test?.tolerance) }
        if slice?.kind == .recent {
            self.recentEvents = UInt64(max(1, min(inputs.feature?.events ?? 0, 1e15)))
        }
    }
}
