internal import FlagStore
package import Flags

/// Checks the guardrails of an experiment or of a release's current step.
struct GuardrailAnalysis {
    let experiment: Experiment
    let summary: PhaseSummary
    let signals: Signals
    /// The time for which the phase has served users.
    let ageMilliseconds: Int64

    func results() -> [GuardrailResult] {
        let (plan, summary) = (self.experiment.plan, self.summary.guardrails)
        let arms = plan.variations.indices.dropFirst().filter { plan.variations[$0].weight > 0 }
        let slices = summary.slices
        return plan.guardrails.map { guardrail in
            guard let position = summary.position(of: guardrail) else {
                return self.checkQuery(guardrail)
            }
            let results = arms.map { arm in
                self.result(
                    of: ArmMeasurement(
                        of: guardrail,
                        at: position,
                        arm: arm,
                        slices: slices,
                        in: self
                    )
                )
            }
            return results.worst ?? GuardrailResult(guardrail: guardrail, status: .notApplicable)
        }
    }

    /// The worst of what the test and the checks of the data find, or else how long the step waits.
    private func result(of measurement: ArmMeasurement) -> GuardrailResult {
        let findings = measurement.harms + DataChecks(measurement).findings
        var result = findings.worst ?? measurement.overall
        if result.reason == nil, [.unknown, .undecided].contains(result.status) {
            (result.reason, result.waitsUntil) = self.wait(for: result)
        }
        result.variation = self.experiment.plan.variations[measurement.arm].variation
        result.failingCompanies = measurement.companiesFailingWithoutFeature
        return result
    }

    /// A step in which nothing points to harm waits only while that tells more.
    private func wait(for result: GuardrailResult) -> (GuardrailResult.Reason, until: Timestamp?) {
        guard self.experiment.isRunning || !self.experiment.isRelease,
            result.guardrail.action != .warn
        else { return (.unproven, nil) }
        let summary = self.summary.guardrails
        // A steady stream brings a quarter of the units in the last quarter of the time. Among few, that can be none.
        let isGrowing =
            10 * (summary.units(arrivingAfter: self.ageMilliseconds / 4 * 3) + 2)
            > summary.everybody.units
        let start = self.experiment.phaseStartedAt
        guard self.experiment.waivesProof else {
            let growth = result.inputs.flatMap { HarmTest(result.guardrail, $0)?.growthForProof }
            guard isGrowing, let growth, growth < 1_000 else { return (.proofRequired, nil) }
            return (
                .proofRequired, start.advanced(by: Int64(Double(self.ageMilliseconds) * growth))
            )
        }
        // A step at 100 % only completes what has been compared.
        let isLast =
            result.inputs?.lacksControl == true
            && self.experiment.lastComparison(of: result.guardrail) != nil
        // Without reports, the lack of new units says nothing.
        if !isLast, summary.isSilent(at: self.ageMilliseconds) { return (.silence, nil) }
        guard isGrowing, !isLast, let end = self.signals.waitEnd,
            start.advanced(by: self.ageMilliseconds) < end
        else { return (.unproven, nil) }
        return (.newUnits, end)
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
}

extension [GuardrailResult] {
    /// The first of the most alarming ones.
    var worst: GuardrailResult? { self.max { $0.severity < $1.severity } }
}

extension GuardrailResult {
    /// Orders results from the least to the most alarming.
    package var severity: Int {
        let reason = self.reason.flatMap(Reason.allCases.firstIndex).map { $0 + 1 } ?? 0
        return switch self.status {
        case .notApplicable: 0
        case .passed: 1
        case .undecided, .unknown: 100 + reason
        case .predicted: 200 + reason
        case .breached: 300
        }
    }

    /// Whether all units have the feature, so that it has nothing to compare them with.
    package var lacksControl: Bool { self.status == .notApplicable && !self.variation.isEmpty }

    /// Whether it lets a release advance.
    ///
    /// A guardrail that only warns never holds it.
    package var permitsProgress: Bool {
        self.status == .passed || self.status == .notApplicable || self.reason == .unproven
            || self.guardrail.action == .warn
    }

    /// The same figures with another verdict.
    func saying(
        _ status: Status,
        _ reason: Reason?,
        found: Double? = nil,
        expected: Double? = nil
    ) -> GuardrailResult {
        var result = self
        (result.status, result.reason, result.found, result.expected) = (
            status, reason, found, expected
        )
        return result
    }
}
