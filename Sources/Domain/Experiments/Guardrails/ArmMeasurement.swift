internal import FlagStore
internal import Flags

/// One guardrail in one arm: its test on everybody, and on each slice.
struct ArmMeasurement {
    typealias Slice = (slice: UnitSlice, summary: SliceSummary)

    /// The evaluations after which a control group without any unit counts as missing.
    private static let evaluationsForControl = 200
    /// The share of failed evaluations that counts as a mass failure, and their least number if all fail.
    private static let massFailure = (share: 0.2, errors: 5.0)
    /// What a slice needs to explain a breach: its own p-value, the alpha at which the rest is well, and how many
    /// times the rest's excess it has.
    private static let explaining = (pValue: 0.001, restAlpha: 0.02, excessFactor: 10.0)

    let guardrail: Guardrail
    let position: Int
    let arm: Int
    let analysis: GuardrailAnalysis
    /// The result for everybody.
    private(set) var overall: GuardrailResult
    /// The companies for which this phase has turned the feature off, and whose past counts no more.
    private let excluded: [UnitSlice]
    /// Those that failed without the feature in an earlier step, and would make either group look bad.
    private let failing: [UnitSlice]
    private var slices: [(result: GuardrailResult, summary: SliceSummary)] = []
    private let budget: AlarmBudget

    var experiment: Experiment { self.analysis.experiment }
    var summary: GuardrailSummary { self.analysis.summary.guardrails }
    var hasControl: Bool { self.experiment.plan.variations[0].weight > 0 }

    init(
        of guardrail: Guardrail,
        at position: Int,
        arm: Int,
        slices: [Slice],
        in analysis: GuardrailAnalysis
    ) {
        let (experiment, plan) = (analysis.experiment, analysis.experiment.plan)
        (self.guardrail, self.position, self.arm, self.analysis) = (
            guardrail, position, arm, analysis
        )
        self.excluded = experiment.companiesTurnedOff.map { UnitSlice(kind: .company, name: $0) }
        let failing = experiment.decisions.filter { $0.cause == .passed }.flatMap(\.evidence).filter
        { $0.guardrail.metric == guardrail.metric }.flatMap(\.failingCompanies)
        self.failing = Set(failing).map { UnitSlice(kind: .company, name: $0) }
        self.budget = AlarmBudget(
            alpha: plan.significanceLevel,
            guardrails: plan.guardrails.count,
            comparisons: (plan.variations.count - 1) * max(1, Int(experiment.releaseSteps))
        )
        self.overall = GuardrailResult(guardrail: guardrail, status: .unknown)
        self.overall = self.test(guardrail, at: position, without: self.excluded + self.failing)
        self.slices = self.testSlices(slices)
        if self.overall.reason == .outage, self.isOutageOver {
            self.overall = self.overall.saying(.undecided, nil)
        }
        if !self.hasControl, guardrail.threshold == nil { self.overall.status = .notApplicable }
    }

    /// Whether the feature, and both groups together, are within the threshold in the latest minute.
    ///
    /// A past outage says nothing about the feature.
    private var isOutageOver: Bool {
        guard self.summary.isMinuteTelling(at: self.analysis.ageMilliseconds),
            let inputs = self.slices.first(where: { $0.result.slice?.kind == .recent })?.result
                .inputs,
            let feature = inputs.feature, let test = HarmTest(self.guardrail, inputs)
        else { return false }
        let groups = [feature, inputs.control].compactMap(\.self)
        let events = groups.reduce(0) { $0 + $1.events }
        let value = groups.reduce(0) { $0 + $1.value * $1.events } / events
        return events >= 30
            && ![value, feature.value].contains { test.exceedsLimit($0, beside: nil) }
    }

    /// Tests a guardrail of the plan, or a companion of one, on everybody.
    ///
    /// - Parameter parts: slices that do not overlap; they have no scores of companions.
    func test(
        _ guardrail: Guardrail,
        at position: Int,
        without parts: [UnitSlice] = [],
        alpha: Double? = nil
    ) -> GuardrailResult {
        let everybody = self.summary.everybody
        var groups = (
            feature: everybody[position, arm: self.arm], control: everybody[position, arm: 0]
        )
        for slice in Set(parts) {
            guard let part = self.summary[slice] else { continue }
            groups.feature = groups.feature.removing(part[position, arm: self.arm])
            if slice.kind != .variation {
                groups.control = groups.control.removing(part[position, arm: 0])
            }
        }
        let alpha =
            alpha
            ?? self.budget.alpha(
                of: nil,
                units: everybody.units,
                evaluations: everybody.evaluations
            )
        return self.test(guardrail, in: nil, groups, alpha: alpha)
    }

    private func testSlices(
        _ labeled: [Slice]
    ) -> [(result: GuardrailResult, summary: SliceSummary)] {
        let everybody = self.summary.everybody
        // Only sums over events mean the same in a minute as in a whole step.
        let recent: [Slice] =
            self.guardrail.metric?.isRatio == true
            ? [(UnitSlice(kind: .recent), self.summary.recent)] : []
        let slices = (recent + labeled).filter { slice, summary in
            // The other slices still contain the companies that are turned off.
            guard self.excluded.isEmpty else {
                return slice.kind == .company && !self.excluded.contains(slice)
            }
            guard slice.kind == .variation else { return true }
            let units = summary[self.position, arm: self.arm].sums.units
            return units > 0 && units < everybody[self.position, arm: self.arm].sums.units
        }
        let counts = Dictionary(slices.map { ($0.slice.kind, 1.0) }, uniquingKeysWith: +)
        return slices.map { slice, summary in
            let compared = slice.kind == .variation ? everybody : summary
            let alpha = self.budget.alpha(
                of: slice.kind,
                among: slice.kind == .recent
                    ? AlarmBudget.rank(ofMinute: self.summary.minute) : counts[slice.kind] ?? 1,
                units: compared.units,
                evaluations: compared.evaluations
            )
            let groups = (summary[self.position, arm: self.arm], compared[self.position, arm: 0])
            return (self.test(self.guardrail, in: slice, groups, alpha: alpha), summary)
        }
    }

    private func test(
        _ guardrail: Guardrail,
        in slice: UnitSlice?,
        _ groups: (feature: GroupSummary, control: GroupSummary),
        alpha: Double
    ) -> GuardrailResult {
        let isControlEmpty =
            self.analysis.summary.armUnits[0] == 0
            && self.summary.everybody.evaluations >= Self.evaluationsForControl
        let inputs = GuardrailInputs(
            guardrail,
            feature: groups.feature,
            control: groups.control,
            alpha: alpha,
            boundAlpha: self.experiment.plan.significanceLevel,
            lacksControl: !self.hasControl || isControlEmpty
        )
        return GuardrailResult(guardrail, in: slice, from: inputs)
    }

    /// The result for everybody, and each slice that points to harm.
    ///
    /// The smallest slice without which everybody is well comes first, so that the evidence names it.
    var harms: [GuardrailResult] {
        let found = self.slices.map(\.result).filter { result in
            guard result.status == .breached || result.reason != nil else { return false }
            // Slices still contain the companies that fail anyway, so only their comparison counts.
            return self.failing.isEmpty || result.reason == .pointsToHarm
                || result.inputs.map { $0.pValue <= $0.alpha } == true
        }
        let results = [self.overall] + found
        let cause = results.first { $0.status == .breached }.flatMap {
            self.cause(of: $0, among: found)
        }
        return [cause].compactMap(\.self) + results + self.massFailures
    }

    /// The smallest slice that explains a breach.
    ///
    /// It needs no proof of its own: harm is proven already, so naming its place raises no further alarm.
    private func cause(
        of breach: GuardrailResult,
        among found: [GuardrailResult]
    ) -> GuardrailResult? {
        let usual = self.overall.controlValue ?? self.guardrail.tested.threshold ?? 0
        let direction = self.guardrail.testedMetric.direction
        let excess = { (result: GuardrailResult) in (usual - (result.value ?? usual)) * direction }
        // A company can be the only one of its plan or region.
        let size = { (result: GuardrailResult) in
            (result.units, result.slice?.kind == .company ? 0 : 1)
        }
        for var result in self.slices.map(\.result).sorted(by: { size($0) < size($1) }) {
            guard let slice = result.slice, slice.kind != .recent else { continue }
            let parts = [slice] + (slice.kind == .company ? self.excluded + self.failing : [])
            let rest = { self.test(self.guardrail, at: self.position, without: parts, alpha: $0) }
            if result.status == .breached, found.contains(result), case let rest = rest(nil),
                rest.status != .breached, rest.reason == nil
            {
                return result
            }
            // A breach in a part can leave everybody well without any slice.
            guard breach.slice == nil || result.inputs?.pValue ?? 1 <= Self.explaining.pValue,
                excess(result) > 0,
                !self.failing.contains(slice), case let rest = rest(Self.explaining.restAlpha),
                rest.units > 0,
                rest.status != .breached,
                Self.explaining.excessFactor * excess(rest) <= excess(result)
            else { continue }
            if result.status != .breached { result.proof = breach.inputs }
            return result.saying(.breached, nil)
        }
        return nil
    }

    // MARK: Groups that are too small for a test

    /// Everybody or a company, if much fails with the feature and nothing shows that this is usual.
    private var massFailures: [GuardrailResult] {
        let companies = self.slices.filter {
            $0.result.slice.map { $0.kind == .company && !self.failing.contains($0) } == true
        }
        let found = (companies + [(self.overall, self.summary.everybody)]).compactMap {
            result,
            summary -> GuardrailResult? in
            guard result.status != .breached, let inputs = result.inputs,
                let feature = inputs.feature,
                // One user of several is no company.
                self.isMassFailure(feature), feature.affectedUnits >= min(3, summary.units)
            else { return nil }
            let usual = max(result.controlValue ?? 0, self.overall.controlValue ?? 0)
            guard feature.value >= 5 * usual,
                HarmTest(self.guardrail, inputs)?.exceedsLimit(feature.value, beside: usual) == true
            else { return nil }
            return result.saying(.predicted, .massFailure, expected: self.overall.controlValue)
        }
        // If several companies fail and everybody does, it is no company's harm.
        return found.count > 2 && found.last?.slice == nil ? found.suffix(1) : found
    }

    /// The companies that later steps must not blame on the feature; in an outage, none stands out.
    var companiesFailingWithoutFeature: [String] {
        let usual = self.overall.inputs?.control?.typicalValue ?? 0
        return self.slices.compactMap { result, _ in
            guard result.slice?.kind == .company, let control = result.inputs?.control else {
                return nil
            }
            return self.isMassFailure(control) && control.value >= 5 * usual
                ? result.slice?.name : nil
        }
    }

    private func isMassFailure(_ group: GroupFigures) -> Bool {
        self.guardrail.metric.map { $0.isProportion && $0.isRatio && $0.lowerIsBetter } == true
            && min(group.value, group.typicalValue) >= Self.massFailure.share
            && group.value * group.value * group.events >= Self.massFailure.errors
    }
}

extension Experiment {
    /// The companies for which a guardrail has turned the feature off in the current phase.
    var companiesTurnedOff: [String] {
        self.decisions.filter { $0.phase == self.phase && !$0.company.isEmpty }.map(\.company)
    }
}

extension GuardrailSummary {
    /// Whether no report has arrived in the last quarter of a phase of this age.
    func isSilent(at milliseconds: Int64) -> Bool {
        Int64(self.minute + 1) * 60_000 < milliseconds / 4 * 3
    }

    /// Whether the latest minute has lasted long enough to tell anything, at this age of the phase.
    func isMinuteTelling(at milliseconds: Int64) -> Bool {
        milliseconds >= Int64(self.minute) * 60_000 + 30_000
    }
}
