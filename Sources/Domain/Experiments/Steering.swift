package import FlagStore
package import Flags
internal import Statistics

/// Decides what the leader does about one experiment.
package struct Steering: Sendable {
    /// The time after which a metric without any data raises an alert.
    private static let silenceMilliseconds: Int64 = 15 * 60_000
    /// The time after which a due step that lacks its proof raises an alert.
    private static let stallMilliseconds: Int64 = 60 * 60_000
    /// The time after which a step without a control group raises an alert, if no earlier step had one.
    private static let unwatchedMilliseconds: Int64 = 5_000
    /// The companies for which one step turns the feature off; harm to a further one takes the guardrail's action.
    private static let companiesOffMax = 5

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
            // A new minute starts without what the last one has shown.
            let summary = self.data.summary.guardrails
            let age = self.now.milliseconds(since: experiment.phaseStartedAt)
            guard summary.minute == 0 || summary.isMinuteTelling(at: age) else { return nil }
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
            experiment: self.experiment,
            summary: self.data.summary,
            signals: self.signals,
            ageMilliseconds: self.ageMilliseconds
        )
        let known = earlier.filter(\.company.isEmpty).flatMap(\.evidence)
        let all = analysis.results()
        let results = all.filter { result in !known.contains { $0.covers(result) } }
        let local = all.filter(self.turnsOffCompany)
        for action in [Guardrail.Action.rollback, .pause, .warn] {
            if action == .pause, let first = local.first {
                var decision = self.decision(.breach, .pause, evidence: [first])
                decision.company = first.slice?.name ?? ""
                return decision
            }
            let breached = results.filter {
                $0.status == .breached && $0.guardrail.action == action && !local.contains($0)
            }
            if !breached.isEmpty { return self.decision(.breach, action, evidence: breached) }
        }
        let predicted = results.filter { $0.status == .predicted }
        if !predicted.isEmpty {
            let pauses = predicted.contains {
                $0.guardrail.pauseOnPrediction && $0.reason != .outage
            }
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
        // Weak signs of harm mostly fade with some more data.
        let isHeld = isStepDue && self.now >= self.signals.waitEnd ?? self.now
        let suspects = results.filter {
            isHeld && [.overLimit, .outage, .pointsToHarm].contains($0.reason)
        }
        if suspects.contains(where: { !$0.permitsProgress }) {
            return self.decision(.predictedBreach, .warn, evidence: suspects)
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

    /// Whether the harm is that of one company, and the guardrail turns the feature off for it alone.
    private func turnsOffCompany(_ result: GuardrailResult) -> Bool {
        guard result.guardrail.offForCompany, let slice = result.slice, slice.kind == .company
        else { return false }
        return (result.status == .breached || result.reason == .massFailure)
            && self.experiment.companiesTurnedOff.count < Self.companiesOffMax
            && self.signals.canTurnOff(slice.name)
    }

    /// Whether a guardrail cannot check the feature, and waiting is unlikely to change that.
    private func isBlind(_ result: GuardrailResult, isStepDue: Bool) -> Bool {
        guard result.status != .notApplicable else {
            // At 0 % nobody can be harmed. A step at 100 % only completes what has been compared.
            guard result.lacksControl, self.experiment.lastComparison(of: result.guardrail) == nil
            else { return false }
            return isStepDue || self.ageMilliseconds >= Self.unwatchedMilliseconds
        }
        // The periods of a bandit are too many for an alert in each.
        let isNew =
            self.experiment.isRelease
            || !self.experiment.decisions.flatMap(\.evidence).contains { $0.covers(result) }
        guard [.unknown, .undecided].contains(result.status), isNew else { return false }
        guard result.guardrail.metric != nil else {
            return self.signals.failingQueries.contains(result.guardrail.query)
        }
        if self.data.unitCount >= ExperimentLimits.unitsMax
            || self.signals.lacksRoomForUnits && self.data.droppedEvents > 0
        {
            return true
        }
        let isOverdue = self.ageMilliseconds >= Self.silenceMilliseconds
        switch result.reason {
        case nil, .unproven, .newUnits, .valuesUnderWay, .overLimit, .outage, .pointsToHarm,
            .worseThanBefore, .massFailure:
            return false
        case .proofRequired:
            return isStepDue && !result.permitsProgress
                && self.ageMilliseconds >= Self.stallMilliseconds
        case .noData: return isOverdue
        case .silence: return isStepDue
        case .missingValues, .extraEvaluations, .cap: return isOverdue || isStepDue
        case .unexposedUnits:
            // An error without a time counts when it arrives, so its exposure can be in the previous step.
            let (unexposed, exposed) = (result.found ?? 0, result.expected ?? 0)
            let isLate = ReportDelay(ageMilliseconds: self.ageMilliseconds).explains(
                exposed,
                of: exposed + unexposed
            )
            return isOverdue || isStepDue && !isLate
        }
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

extension GuardrailResult {
    /// Whether a decision with this evidence has dealt with another result of the same phase.
    ///
    /// Evidence from before format level 4 has no reason.
    fileprivate func covers(_ other: GuardrailResult) -> Bool {
        // Growing evidence of one harm would otherwise raise an alert for each of its stages.
        let stages: [Reason?] = [.overLimit, .pointsToHarm]
        let isSame =
            [nil, other.reason].contains(self.reason)
            || stages.contains(other.reason) && (stages + [.massFailure]).contains(self.reason)
        return self.guardrail == other.guardrail
            && (self.status == .breached || self.status == other.status && isSame)
    }
}
