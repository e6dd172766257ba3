extension Experiment {
    /// Whether it accepts observations.
    package var isRunning: Bool { self.stoppedAt == nil }

    /// Whether it measures the guarded release with the same id.
    package var isRelease: Bool { self.releaseSteps > 0 }

    /// The time since which its weights apply.
    package var splitStartedAt: Timestamp {
        self.plan.hasPeriodCohorts
            ? self.checkpoints.last?.time ?? self.startedAt : self.phaseStartedAt
    }

    /// The whole seconds from its start to `time`.
    package func seconds(until time: Timestamp) -> UInt32 {
        UInt32(clamping: time.milliseconds(since: self.startedAt) / 1_000)
    }

    /// The cohort of the units that are first exposed at `time`, in seconds since the start.
    ///
    /// In a bandit, it is the start of their period. Otherwise it is the last second of a span that grows with
    /// the experiment's age, up to 1/32 of it: a year has fewer than 700 cohorts.
    package func cohort(at time: Timestamp) -> UInt32 {
        guard self.plan.bandit == nil else {
            return self.checkpoints.last { $0.time <= time }.map { self.seconds(until: $0.time) }
                ?? 0
        }
        let second = self.seconds(until: time)
        return second | UInt32.max >> (second.leadingZeroBitCount + 6)
    }
}

extension ExperimentPlan {
    /// The accepted probability of a false alarm.
    package var significanceLevel: Double { self.alpha ?? 0.05 }

    /// Whether outcomes count from a unit's first exposure, and the goal only within a conversion window.
    package var hasWindow: Bool { self.windowSeconds > 0 }

    /// The length of the conversion window.
    package var windowMilliseconds: Int64 { Int64(self.windowSeconds) * 1_000 }

    /// Whether it is a bandit that keeps its units across periods, so that outcomes find the period of their exposure.
    package var hasPeriodCohorts: Bool { self.hasWindow && self.bandit != nil }

    /// The events that count only from a unit's first exposure.
    ///
    /// A covariate describes the time before it.
    package var timedEvents: [String] {
        let metrics = self.metrics
        return metrics.flatMap(\.timedEvents).filter { event in
            !metrics.contains { $0.covariate == event }
        }
    }

    /// The events whose single values a guardrail takes a percentile of.
    package var percentileEvents: [String] {
        let metrics = self.guardrails.compactMap(\.metric).filter {
            $0.quantile != nil && $0.aggregation == .mean
        }
        return self.events.filter { event in metrics.contains { $0.event == event } }
    }

    /// The goal, the metrics of the guardrails, and the secondary goals.
    package var metrics: [FlagMetric] {
        ([self.goal] + self.guardrails.map(\.metric)).compactMap { $0 } + self.secondaryGoals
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

extension Bias {
    /// The excluded data, or the part of the method, that can explain a result.
    package enum Cause: String, Hashable, Sendable, CaseIterable {
        case lateEvents = "late_events"
        case unexposedUnits = "unexposed_units"
        case outcomesBeforeExposure = "outcomes_before_exposure"
        case outcomesAfterWindow = "outcomes_after_window"
        case covariate, cap
        case unitsWithoutValue = "units_without_value"
    }
}

extension GuardrailResult {
    /// The state of a guardrail, from the least to the most alarming.
    package enum Status: String, Hashable, Sendable, CaseIterable {
        case notApplicable = "not_applicable"
        case passed, undecided, unknown, predicted, breached
    }

    /// Why a guardrail has not passed, from the least to the most alarming.
    package enum Reason: String, Hashable, Sendable, CaseIterable {
        case unproven
        case newUnits = "new_units"
        case proofRequired = "proof_required"
        case valuesUnderWay = "values_under_way"
        case silence
        case noData = "no_data"
        case missingValues = "missing_values"
        case extraEvaluations = "extra_evaluations"
        case unexposedUnits = "unexposed_units"
        case cap
        case overLimit = "over_limit"
        case outage
        case pointsToHarm = "points_to_harm"
        case worseThanBefore = "worse_than_before"
        case massFailure = "mass_failure"
    }
}

extension UnitSlice {
    /// What the units of a slice have in common.
    package enum Kind: String, Hashable, Sendable, CaseIterable {
        case recent, variation, plan, region, company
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
