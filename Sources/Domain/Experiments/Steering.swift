package import FlagStore
package import Flags
internal import Statistics

/// Decides what the leader does about one experiment.
package struct Steering: Sendable {
    private let experiment: Experiment
    private let data: PhaseData
    private let signals: Signals
    private let now: Timestamp

    package init(
        _ experiment: Experiment,
        _ data: PhaseData,
        signals: Signals = Signals(),
        now: Timestamp
    ) {
        self.experiment = experiment
        self.data = data
        self.signals = signals
        self.now = now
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
        var command = SteeringCommand(
            environment: experiment.environment,
            flag: experiment.flag,
            experiment: experiment.id,
            basedOn: experiment.revision
        )
        guard experiment.isRunning else {
            guard experiment.result == nil else { return nil }
            command.result = experiment.analyzed(self.data, signals: self.signals, now: self.now)
            return command
        }
        if let alarm = self.alarm() {
            command.decision = alarm
        } else if isStepDue {
            let result = experiment.analyzed(self.data, signals: self.signals, now: self.now)
            guard result.recommendation == .ship else { return nil }
            command.decision = self.decision(.passed, evidence: result.guardrails)
        } else {
            guard let goal = experiment.plan.goal, self.isCheckpointDue else { return nil }
            let results = GoalAnalysis(plan: experiment.plan, goal: goal, data: self.data).results()
            command.checkpoint = Experiment.Checkpoint(time: self.now, goal: results)
            guard let bandit = experiment.plan.bandit else { return command }
            guard Bandit.isComplete(results), !self.quality.hasBrokenSplit else { return nil }
            command.decision = self.decision(.periodEnded)
            command.decision?.weights = Bandit.weights(
                Bandit.results(experiment, goal: goal, current: results),
                floor: bandit.floor
            )
        }
        return command
    }

    private var quality: DataQuality { DataQuality(self.experiment.plan, self.data) }

    private var isCheckpointDue: Bool {
        if let bandit = self.experiment.plan.bandit {
            return self.experiment.phaseStartedAt.advanced(by: Int64(bandit.periodSeconds) * 1_000)
                <= self.now
        }
        let last = self.experiment.checkpoints.last?.time ?? self.experiment.startedAt
        return self.experiment.days(at: self.now) > self.experiment.days(at: last)
    }

    /// The most severe problem that was not yet decided in this phase.
    private func alarm() -> SteeringDecision? {
        let earlier = self.experiment.decisions.filter { $0.phase == self.experiment.phase }
        let results = GuardrailAnalysis(self.experiment, self.data.summary, self.signals).results()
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
        let isBroken =
            self.quality.sampleRatio?.sequentialPValue ?? 1 < DataQuality.sampleRatioAlpha
        return isBroken && !earlier.contains { $0.cause == .brokenSplit }
            ? self.decision(.brokenSplit, .warn) : nil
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
