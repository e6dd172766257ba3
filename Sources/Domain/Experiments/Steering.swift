package import FlagStore
package import Flags
internal import Statistics

/// Decides what the leader does about one experiment.
package struct Steering: Sendable {
    /// The time after which a metric without any data raises an alert.
    private static let silenceMilliseconds: Int64 = 15 * 60_000
    /// The time after which a due step that lacks units raises an alert.
    private static let stallMilliseconds: Int64 = 60 * 60_000
    /// The time after which a step without a control group raises an alert, if its guardrail never passed.
    private static let unwatchedMilliseconds: Int64 = 5_000

    private let experiment: Experiment
    private let data: PhaseData
    private let signals: Signals
    private let now: Timestamp
    /// The time for which users have been served in this phase.
    private let ageMilliseconds: Int64

    /// Creates the steering of the current phase.
    ///
    /// - Parameter flagStart: the scheduled start of the flag, before which no data can be expected.
    package init(
        _ experiment: Experiment,
        _ data: PhaseData,
        signals: Signals = Signals(),
        flagStart: Timestamp? = nil,
        now: Timestamp
    ) {
        self.experiment = experiment
        self.data = data
        self.signals = signals
        self.now = now
        let start = experiment.phaseStartedAt
        self.ageMilliseconds = now.milliseconds(since: max(start, flagStart ?? start))
    }

    /// Whether `command` takes time in proportion to the number of units; never for an alarm.
    package var readsAllUnits: Bool {
        self.experiment.plan.goal?.readsAllUnits == true
            && (!self.experiment.isRunning || self.isCheckpointDue && self.alarm() == nil)
    }

    /// The command to propose, if any.
    ///
    /// - Parameter isStepDue: whether the release runs and its step waits only for the guardrails.
    package func command(isStepDue: Bool = false) -> SteeringCommand? {
        let experiment = self.experiment
        var command = SteeringCommand(about: experiment)
        guard experiment.isRunning else {
            guard experiment.result == nil else { return nil }
            command.result = experiment.analyzed(self.data, signals: self.signals, now: self.now)
            return command
        }
        if let alarm = self.alarm(isStepDue: isStepDue) {
            command.decision = alarm
        } else if isStepDue {
            let result = experiment.analyzed(self.data, signals: self.signals, now: self.now)
            guard result.recommendation == .ship else { return nil }
            command.decision = self.decision(.passed, evidence: result.guardrails)
        } else {
            guard let goal = experiment.plan.goal, self.isCheckpointDue else { return nil }
            if let bandit = experiment.plan.bandit {
                return self.endOfPeriod(command, goal: goal, floor: bandit.floor)
            }
            let results = GoalAnalysis(plan: experiment.plan, goal: goal, data: self.data).results()
            command.checkpoint = Experiment.Checkpoint(time: self.now, goal: results)
        }
        return command
    }

    /// The command that ends the period of a bandit; `nil` if the period must go on.
    private func endOfPeriod(
        _ empty: SteeringCommand,
        goal: FlagMetric,
        floor: Double
    ) -> SteeringCommand? {
        let (experiment, old) = (self.experiment, self.experiment.plan.variations)
        let current = Bandit.currentPeriod(experiment, goal: goal, self.data)
        let isComplete = Bandit.isComplete(current)
        guard isComplete || experiment.plan.hasWindow, !self.quality.hasBrokenSplit else {
            return nil
        }
        let arms = Bandit.results(experiment, goal: goal, self.data, now: self.now).arms
        let weights =
            arms.contains { $0.chanceToWin == nil } ? old : Bandit.weights(arms, floor: floor)
        // Outcomes of earlier periods must move the traffic even if no new units come.
        guard
            isComplete
                || zip(weights, old).contains(where: { $0.weight > $1.weight + Bandit.urgentShift })
        else { return nil }
        var command = empty
        command.checkpoint = Experiment.Checkpoint(time: self.now, goal: current)
        command.decision = self.decision(.periodEnded)
        command.decision?.weights = weights
        return command
    }

    private var quality: DataQuality { DataQuality(self.experiment, self.data, now: self.now) }

    /// Whether the reports that were under way when the phase began have arrived.
    private var isSettled: Bool { self.ageMilliseconds >= FlagStore.transitMilliseconds }

    private var isCheckpointDue: Bool {
        if let bandit = self.experiment.plan.bandit {
            return self.experiment.splitStartedAt.advanced(by: Int64(bandit.periodSeconds) * 1_000)
                <= self.now
        }
        let last = self.experiment.checkpoints.last?.time ?? self.experiment.startedAt
        return self.experiment.days(at: self.now) > self.experiment.days(at: last)
    }

    /// The most severe problem that was not yet decided in this phase.
    private func alarm(isStepDue: Bool = false) -> SteeringDecision? {
        let earlier = self.experiment.decisions.filter { $0.phase == self.experiment.phase }
        let analysis = GuardrailAnalysis(
            self.experiment,
            self.data.summary,
            self.signals,
            ageMilliseconds: self.ageMilliseconds
        )
        let results = analysis.results()
            .filter { result in
                !earlier.flatMap(\.evidence).contains {
                    $0.guardrail == result.guardrail
                        && [.breached, result.status].contains($0.status)
                }
            }
        for action in [Guardrail.Action.rollback, .pause, .warn] {
            let breached = results.filter {
                $0.status == .breached && $0.guardrail.action == action
            }
            if !breached.isEmpty { return self.decision(.breach, action, evidence: breached) }
        }
        let predicted = results.filter { $0.status == .predicted }
        if !predicted.isEmpty {
            let pauses = predicted.contains { $0.guardrail.pauseOnPrediction }
            return self.decision(.predictedBreach, pauses ? .pause : .warn, evidence: predicted)
        }
        // An alert cannot be taken back, so it needs the test that holds at every look.
        let quality = self.quality
        let isBroken =
            quality.sampleRatioPValue != nil
            && quality.sampleRatio?.sequentialPValue ?? 1 < DataQuality.sampleRatioAlpha
        if isBroken, !earlier.contains(where: { $0.cause == .brokenSplit }) {
            return self.decision(.brokenSplit, .warn)
        }
        let blind = results.filter { self.isBlind($0, isStepDue: isStepDue) }
        let isLate =
            isStepDue && self.isSettled && self.experiment.hasManyLateEvents(self.data)
            && !earlier.contains(where: \.reportsLateEvents)
        guard !blind.isEmpty || isLate else { return nil }
        var decision = self.decision(.predictedBreach, .warn, evidence: blind)
        decision.isBlind = true
        return decision
    }

    /// Whether a guardrail cannot check the feature, and waiting is unlikely to change that.
    private func isBlind(_ result: GuardrailResult, isStepDue: Bool) -> Bool {
        func wasDecided(_ status: GuardrailResult.Status) -> Bool {
            self.experiment.decisions.lazy.flatMap(\.evidence).contains {
                $0.guardrail == result.guardrail && $0.status == status
            }
        }
        switch result.status {
        case .notApplicable:
            // At 0 % nobody can be harmed. A step at 100 % only completes what has passed.
            guard result.lacksControl, !wasDecided(.passed) else { return false }
            return isStepDue || self.ageMilliseconds >= Self.unwatchedMilliseconds
        case .unknown, .undecided:
            // The periods of a bandit are too many for an alert in each.
            guard self.experiment.isRelease || !wasDecided(result.status) else { return false }
            guard result.guardrail.metric != nil else {
                return self.signals.failingQueries.contains(result.guardrail.query)
            }
            let isOverdue = self.ageMilliseconds >= Self.silenceMilliseconds
            let isStalled = isStepDue && self.ageMilliseconds >= Self.stallMilliseconds
            let isDoubted =
                switch result.doubt {
                case nil, .unequalEvaluations, .valuesUnderWay: false
                case .unansweredEvaluations: self.isSettled
                case .unexposedUnits: isOverdue || !self.delayExplainsUnexposedUnits(result)
                default: true
                }
            return self.data.unitCount >= ExperimentLimits.unitsMax
                || self.signals.lacksRoomForUnits && self.data.droppedEvents > 0
                || result.lacksUnits && isStalled
                || result.lacksData && isOverdue || isDoubted && (isOverdue || isStepDue)
        case .passed, .predicted, .breached: return false
        }
    }

    /// An error without a time counts when it arrives, so its exposure can be in the previous step.
    private func delayExplainsUnexposedUnits(_ result: GuardrailResult) -> Bool {
        let (unexposed, exposed) = result.doubtedFigures
        return ReportDelay(ageMilliseconds: self.ageMilliseconds)
            .explains(exposed, of: exposed + unexposed)
    }

    private func decision(
        _ cause: SteeringDecision.Cause,
        _ action: Guardrail.Action? = nil,
        evidence: [GuardrailResult] = []
    ) -> SteeringDecision {
        SteeringDecision(
            time: self.now,
            phase: self.experiment.phase,
            cause: cause,
            action: action,
            evidence: evidence,
            quality: self.quality
        )
    }
}

extension SteeringCommand {
    /// A command without contents that is valid until the experiment changes.
    init(about experiment: Experiment) {
        self.init(
            environment: experiment.environment,
            flag: experiment.flag,
            experiment: experiment.id,
            basedOn: experiment.revision
        )
    }
}
