extension Experiment {
    /// Whether it accepts observations.
    package var isRunning: Bool { self.stoppedAt == nil }

    /// Whether it measures the guarded release with the same id.
    package var isRelease: Bool { self.releaseSteps > 0 }
}

extension ExperimentPlan {
    /// The accepted probability of a false alarm.
    package var significanceLevel: Double { self.alpha ?? 0.05 }

    /// The goal and the metrics of the guardrails.
    package var metrics: [FlagMetric] {
        ([self.goal] + self.guardrails.map(\.metric)).compactMap { $0 }
    }

    /// The events that the metrics need, each once.
    ///
    /// The first is `evaluation`.
    package var events: [String] {
        var events = [BuiltInEvent.evaluation.rawValue]
        for event in self.metrics.flatMap({ [$0.event, $0.per, $0.covariate] })
        where !event.isEmpty && !events.contains(event) {
            events.append(event)
        }
        return events
    }
}

// `experiments.proto` describes the cases of the following enums.

extension ArmResult {
    /// How an arm compares with the control group.
    package enum Finding: String, Hashable, Sendable, CaseIterable {
        case unknown, undecided, better, worse
    }
}

extension GuardrailResult {
    /// The state of a guardrail, from the least to the most alarming.
    package enum Status: String, Hashable, Sendable, CaseIterable {
        case notApplicable = "not_applicable"
        case passed, undecided, unknown, predicted, breached
    }
}

extension ExperimentResult {
    /// What the data allow.
    package enum Recommendation: String, Hashable, Sendable, CaseIterable {
        case noExposures = "no_exposures"
        case noOutcomes = "no_outcomes"
        case brokenSplit = "broken_split"
        case multipleExposures = "multiple_exposures"
        case guardrailBreached = "guardrail_breached"
        case keepMeasuring = "keep_measuring"
        case promising
        case ship
        case keepControl = "keep_control"
        case inconclusive
    }
}

extension SteeringDecision {
    /// Why the leader acted.
    package enum Cause: String, Hashable, Sendable, CaseIterable {
        case breach
        case predictedBreach = "predicted_breach"
        case brokenSplit = "broken_split"
        case passed
        case periodEnded = "period_ended"
    }

    /// All values of `label`.
    package static let labels = Cause.allCases.map(\.rawValue) + ["blind"]

    /// The cause as one word for logs and metrics.
    package var label: String { self.isBlind ? "blind" : self.cause.rawValue }
}
